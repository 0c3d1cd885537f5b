package io.github.kafkak8s.chart;

import io.github.kafkak8s.chart.template.Raw;
import io.github.kafkak8s.config.ProgramJar;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * The subchart with the programs that ConfigMaps give to pods. A Helm release stores every file of a chart but none of its subcharts, and
 * the programs would take a fifth of its limit.
 */
final class ProgramsChart {
    private static final String NAME = "kafka-k8s-programs";

    private static final String FOLDER = "charts/" + NAME + "/";

    private ProgramsChart() {}

    /** The subchart's files for a chart with these templates: text by path within the chart's folder. */
    static Map<String, String> files(Collection<String> templates) {
        Map<String, String> files = new TreeMap<>();
        files.put(FOLDER + "Chart.yaml", """
                apiVersion: v2
                name: %s
                description: The programs that the pods and Jobs of kafka-k8s run.
                type: library
                version: 1.0.0
                """.formatted(NAME));
        for (ProgramJar program : ProgramJar.values()) {
            if (templates.stream().anyMatch(template -> template.contains(file(program)))) {
                files.put(FOLDER + file(program), program.base64());
            }
        }
        return files;
    }

    /** Reads a program in a template. Helm takes a missing file for an empty one, and pods would start without their program. */
    static Raw content(ProgramJar program) {
        return new Raw("{{ (get $.Subcharts \"" + NAME + "\").Files.Get \"" + file(program) + "\" | required \""
                + FOLDER + file(program)
                + " is missing. Copy the whole folder of the chart, and let no .helmignore leave this file out\" }}");
    }

    /** Base64, because output folders contain only text. */
    private static String file(ProgramJar program) {
        return "files/" + program.file() + ".base64";
    }
}

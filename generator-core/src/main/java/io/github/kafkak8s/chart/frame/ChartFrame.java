package io.github.kafkak8s.chart.frame;

import com.hubspot.jinjava.Jinjava;
import com.hubspot.jinjava.JinjavaConfig;
import com.hubspot.jinjava.interpret.RenderResult;
import com.hubspot.jinjava.lib.fn.ELFunctionDefinition;
import com.hubspot.jinjava.tree.parse.StringTokenScannerSymbols;
import io.github.kafkak8s.chart.switches.Switches;
import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.provisioning.TopicRules;
import io.github.kafkak8s.layout.Sha256;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of a chart that do not follow from objects: Chart.yaml, values.yaml, helpers, checks, notes and README.md. They are JinJava templates. */
public final class ChartFrame {
    /** The named templates come first, since checks.yaml contains their digest. */
    static final List<String> FILES = List.of(
            "templates/_addresses.tpl",
            "templates/_advice.tpl",
            "templates/_affinity.tpl",
            "templates/_changes.tpl",
            "templates/_clients.tpl",
            "templates/_connections.tpl",
            "templates/_losses.tpl",
            "templates/_helpers.tpl",
            "templates/_limits.tpl",
            "templates/_logins.tpl",
            "templates/_older-releases.tpl",
            "templates/_other-charts.tpl",
            "templates/_pods.tpl",
            "templates/_problems.tpl",
            "templates/_rules.tpl",
            "templates/_settings.tpl",
            "templates/_spellings.tpl",
            "templates/_switches.tpl",
            "templates/_topics.tpl",
            "templates/_users.tpl",
            "templates/_running.tpl",
            "templates/_upgrade.tpl",
            "templates/_values.tpl",
            "Chart.yaml",
            "README.md",
            "helmignore",
            "templates/NOTES.txt",
            "templates/checks.yaml",
            "templates/extra-objects.yaml",
            "templates/warnings.yaml",
            "values.yaml",
            "values-production.yaml");

    /** Each Helm release stores all templates, so comments stay in the sources. The action behind the comment trims the same blanks. */
    private static final Pattern COMMENT = Pattern.compile("(?s)\\{\\{- /\\*(?>.*?\\*/)}}\n(?=\\{\\{-)");

    private static final int ENOUGH_OF_DIGEST = 12;

    /** Helm itself refuses longer ones. */
    private static final int LONGEST_RELEASE = 53;

    /** The variables of the files that people read, which are about the defaults. */
    private final Map<String, Object> described;
    /** Those of the templates, which must know what the switches can add. */
    private final Map<String, Object> context;

    private final SortedMap<String, String> bodies;
    private final Switches switches;

    /**
     * The files for a description.
     *
     * @param info version and maintainers of the chart, for the template of Chart.yaml
     * @param bodies the templates that come from the description, text by path
     */
    public ChartFrame(KafkaCluster cluster, Object info, List<ChartValue> values, SortedMap<String, String> bodies) {
        this.bodies = bodies;
        this.switches = new Switches(cluster);
        this.described = new FrameContext(cluster, values).map();
        described.put("info", info);
        described.put("longestName", longestName(cluster));
        described.put(
                "valuesFile",
                ValuesFile.of(values, switches.sections(), !switches.names().isEmpty()));
        described.put("table", ValuesFile.table(values));
        this.context =
                cluster.chartSwitches().isEmpty() ? described : FrameSwitches.context(cluster, values, described);
        context.put("bodiesDigest", Sha256.hex(String.join("", bodies.values())).substring(0, ENOUGH_OF_DIGEST));
        context.put("mostTopicText", TopicRules.MOST_TEXT);
        context.put(
                "objectTemplates",
                Stream.concat(bodies.keySet().stream(), Stream.of("templates/extra-objects.yaml"))
                        .filter(path -> path.endsWith(".yaml"))
                        .map(path -> path.substring("templates/".length()))
                        .toList());
        // An upgrade is compared with what runs: these, whoever described them.
        context.put(
                "comparedTemplates",
                bodies.keySet().stream()
                        .filter(path -> path.matches(
                                ".*/(statefulset|configmap|persistentvolume|networkpolicy|.*service)\\.yaml"))
                        .map(path -> path.substring("templates/".length()))
                        .toList());
    }

    private static int longestName(KafkaCluster cluster) {
        int valid = 1;
        int invalid = LONGEST_RELEASE + 1;
        while (invalid - valid > 1) {
            int length = (valid + invalid) / 2;
            // The templates check the names that switches add.
            if (Check.problems(cluster.name("a".repeat(length))).isEmpty()) {
                valid = length;
            } else {
                invalid = length;
            }
        }
        return valid;
    }

    /** Text by path. A file that would be empty is left out. */
    public Map<String, String> files() {
        Jinjava jinjava = new Jinjava(JinjavaConfig.newBuilder()
                .withTokenScannerSymbols(new StringTokenScannerSymbols.Builder()
                        .withVariableStartString("[=")
                        .withVariableEndString("=]")
                        .withBlockStartString("[%")
                        .withBlockEndString("%]")
                        .withCommentStartString("[#")
                        .withCommentEndString("#]")
                        .build())
                .withTrimBlocks(true)
                .withLstripBlocks(true)
                .withFailOnUnknownTokens(true)
                .withNestedInterpretationEnabled(false)
                .build());
        jinjava.getGlobalContext()
                .registerFunction(new ELFunctionDefinition("", "yaml", Yaml.class, "scalar", Object.class));
        SwitchTemplates parts = new SwitchTemplates(switches.names());
        jinjava.setResourceLocator((name, charset, interpreter) -> parts.included(name));
        Map<String, String> files = new TreeMap<>();
        for (String name : FILES) {
            if (name.equals("templates/checks.yaml")) {
                context.put("digest", digest(files));
            }
            files.put(name.equals("helmignore") ? "." + name : name, render(jinjava, name));
        }
        files.values().removeIf(String::isBlank);
        return files;
    }

    /** Of all named templates: they are those of all charts of an umbrella chart, and of two with one name, the last wins. */
    private String digest(Map<String, String> frame) {
        StringBuilder named = new StringBuilder();
        Stream.of(frame, bodies)
                .flatMap(files -> files.entrySet().stream())
                .filter(file -> file.getKey().endsWith(".tpl"))
                .forEach(file -> named.append(file.getValue()));
        return Sha256.hex(named.toString()).substring(0, ENOUGH_OF_DIGEST);
    }

    private String render(Jinjava jinjava, String name) {
        RenderResult result =
                jinjava.renderForResult(FrameSource.read(name), name.startsWith("templates/") ? context : described);
        if (!result.getErrors().isEmpty()) {
            throw new IllegalStateException("the chart's frame, " + name + ": " + result.getErrors());
        }
        return name.endsWith(".tpl") ? COMMENT.matcher(result.getOutput()).replaceAll("") : result.getOutput();
    }
}

package io.github.kafkak8s.chart.frame;

import io.github.kafkak8s.model.ChartSwitch;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The templates of a chart's switches. Each switch has one file, in which a line such as {@code [# part: notes #]} begins a part. In the
 * frame, {@code [% include "switches/notes" %]} renders that part of each switch.
 */
final class SwitchTemplates {
    private static final String FOLDER = "switches/";
    private static final Pattern PART = Pattern.compile("^\\[# part: ([a-z-]+) #]\\R", Pattern.MULTILINE);

    private final Map<String, String> parts = new TreeMap<>();

    SwitchTemplates(List<ChartSwitch> switches) {
        for (ChartSwitch one : switches) {
            String source = FrameSource.read(
                    FOLDER + one.name().toLowerCase(Locale.ROOT).replace('_', '-') + ".tpl");
            List<String> names =
                    PART.matcher(source).results().map(line -> line.group(1)).toList();
            // The text before the first part is a comment.
            String[] texts = PART.split(source, -1);
            for (int i = 0; i < names.size(); i++) {
                parts.merge(FOLDER + names.get(i), texts[i + 1], String::concat);
            }
        }
    }

    /** The names under which the frame can include the parts. */
    Set<String> names() {
        return parts.keySet();
    }

    /** The source of a part, joined over all switches that have the part. */
    String included(String name) {
        return parts.getOrDefault(name, "");
    }
}

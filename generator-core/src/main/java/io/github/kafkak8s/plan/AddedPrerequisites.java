package io.github.kafkak8s.plan;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Finding;
import io.github.kafkak8s.changes.finding.Findings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What new manifests refer to and somebody else creates, as README.md next to them lists it. */
final class AddedPrerequisites {
    private static final String PAGE = "README.md";
    private static final Pattern LIST = Pattern.compile("^These must exist:\n\n((?:- .+\n)+)", Pattern.MULTILINE);
    private static final Pattern NAMESPACE = Pattern.compile("^kubectl create namespace .+$", Pattern.MULTILINE);
    /** A quoted name, with its kind if it has one. */
    private static final Pattern NAME = Pattern.compile("(\\b[A-Z]\\w+ )?`[^`]+`");

    private AddedPrerequisites() {}

    /** Without those of the manifests that run. Of a release, nobody knows them: it has no such page. */
    static List<Finding> added(Map<String, String> before, Map<String, String> after) {
        if (!before.isEmpty() && !before.containsKey(PAGE)) {
            return List.of();
        }
        String old = before.getOrDefault(PAGE, "");
        String page = after.getOrDefault(PAGE, "");
        Findings added = new Findings();
        NAMESPACE
                .matcher(page)
                .results()
                .map(MatchResult::group)
                .filter(command -> !old.contains(command))
                .forEach(command -> added.first(Effect.NONE, "The namespace must exist.", command));
        LIST.matcher(page)
                .results()
                .flatMap(list -> list.group(1).lines())
                .filter(line -> old.lines().noneMatch(known -> parts(known).containsAll(parts(line))))
                .map(line -> line.substring(2).replace("`", ""))
                .map(line -> (line.startsWith("in ") ? "These must exist " : "This must exist: ") + line + ".")
                .map(text -> before.isEmpty() && text.contains("which these manifests create")
                        ? text
                                + " Create these objects after you apply the manifests. The pods wait until the objects exist."
                        : text)
                .forEach(text -> added.first(Effect.NONE, text));
        return added.others();
    }

    /** Where something must exist, and what: a line that only got shorter names nothing new. */
    private static Set<String> parts(String line) {
        return Stream.of(line.split(": |, ", -1)).map(AddedPrerequisites::names).collect(Collectors.toSet());
    }

    /** Only the names in a text, if it has any: an older version of kafka-k8s may have used other words around them. */
    private static String names(String text) {
        String names = NAME.matcher(text).results().map(MatchResult::group).collect(Collectors.joining());
        return names.isEmpty() ? text : names;
    }
}

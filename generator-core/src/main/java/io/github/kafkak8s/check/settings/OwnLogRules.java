package io.github.kafkak8s.check.settings;

import io.github.kafkak8s.check.LabelRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.SecretPatterns;
import io.github.kafkak8s.config.LoggingConfig;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.CommonPods;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.LogFormat;
import io.github.kafkak8s.model.LogLevel;
import io.github.kafkak8s.yaml.Part;
import io.github.kafkak8s.yaml.Yaml;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the user's own logging configuration. Kafka starts whatever the file contains, so a mistake only shows as a missing log. */
public final class OwnLogRules {
    /** Matches the characters that YAML rejects in a block scalar, or treats as a line break. */
    private static final String CONTROL =
            "[\\x00-\\x08\\x0b-\\x1f\\x7f-\\x9f\\x{2028}\\x{2029}\\x{feff}\\x{fffe}\\x{ffff}]";

    /** Matches comments, layout patterns and logger names, which may mention passwords and files without containing any. */
    private static final String PROSE =
            "(?im)(^|[ \\t])#.*$|(^|[ \\t{,.])(conversion)?pattern[ \\t]*[:=].*$|^[ \\t]*log4j[.]logger[.].*$";

    private static final List<String> LEVELS =
            List.of("OFF", "FATAL", "ERROR", "WARN", "INFO", "DEBUG", "TRACE", "ALL");

    private static final String ROOT_OF_LOG4J_1 = "(?m)^[ \\t]*log4j[.]root(Logger|Category)\\b";
    private static final String FILE_OF_LOG4J_1 =
            "(?im)^[ \\t]*log4j[.]appender[.][^.\\s]+[.]file[ \\t]*[=:][ \\t]*(\\S+)";
    private static final String FILE_OF_LOG4J_2 = "(?i)\\bfile(?:Name|Pattern)[\"']?[ \\t]*:\\s*[\"']?([^\"'\\s,]+)";

    /** The maximum size of the file. This much of a ConfigMap's 1 MiB is always free. */
    private static final int MOST_BYTES = 100_000;

    private OwnLogRules() {}

    public static void check(Layout layout, Problems problems) {
        LoggingConfig.own(layout.cluster()).ifPresent(text -> {
            conflicts(layout.cluster().pods(), problems);
            LabelRules.text(problems, text);
            if (Pattern.compile(CONTROL).matcher(text).find()) {
                problems.add("contains a control character. Remove it, or write it as an escape sequence.");
            } else if (text.getBytes(StandardCharsets.UTF_8).length > MOST_BYTES) {
                problems.add("is larger than " + MOST_BYTES
                        + " bytes, and must share a ConfigMap with other files. Shorten it.");
            } else if (SecretPatterns.isIn(text.replaceAll(PROSE, ""))) {
                problems.add(
                        "seems to contain a secret, which would end up in Git. Store it in a Kubernetes Secret, add"
                                + " envFromSecret(…), and refer to the variable.");
            } else {
                format(layout.cluster(), problems, text);
                files(layout, problems, text);
            }
        });
    }

    /** The patterns and limits with which the chart applies the same checks to its value. */
    public static Map<String, Object> forChart(Layout layout) {
        return Map.of(
                "isYaml",
                LoggingConfig.hasFormats(layout.cluster()),
                "hasLoggers",
                !layout.cluster().pods().loggers().isEmpty(),
                "control",
                CONTROL,
                "mostBytes",
                MOST_BYTES,
                "levels",
                String.join(", ", LEVELS),
                "prose",
                PROSE,
                "root",
                ROOT_OF_LOG4J_1,
                "file",
                file(layout.cluster()),
                "writable",
                kafka(layout).map(OwnLogRules::writable).distinct().toList());
    }

    private static void conflicts(CommonPods.Settings pods, Problems problems) {
        conflict(problems, pods.logLevel() != LogLevel.INFO, "logLevel", "the level");
        conflict(problems, !pods.loggers().isEmpty(), "logger", "the levels of loggers");
        conflict(problems, pods.logFormat() != LogFormat.TEXT, "logFormat", "the layout");
    }

    private static void conflict(Problems problems, boolean isSet, String option, String what) {
        problems.addIf(
                isSet,
                "replaces the generated file, so " + option + "(…) has no effect. Remove " + option + "(…), and set "
                        + what + " in your file.");
    }

    private static void format(KafkaCluster cluster, Problems problems, String text) {
        String kafka = "Kafka " + cluster.version().line();
        if (!LoggingConfig.hasFormats(cluster)) {
            problems.addIf(
                    !Pattern.compile(ROOT_OF_LOG4J_1).matcher(text).find(),
                    "has no log4j.rootLogger. " + kafka
                            + " logs with reload4j, so write the file as Log4j 1 properties.");
            return;
        }
        String needed = kafka + " logs with Log4j 2, so write the file in Log4j's YAML format.";
        try {
            List<Object> documents = Yaml.readAll(text);
            Part root = new Part(documents.isEmpty() ? Map.of() : documents.get(0));
            if (root.keys().stream().noneMatch("Configuration"::equalsIgnoreCase)) {
                problems.add("has no top-level key Configuration. " + needed);
            } else {
                silence(
                        problems,
                        root.keys().stream()
                                .filter("Configuration"::equalsIgnoreCase)
                                .map(root::at)
                                .findFirst()
                                .orElseThrow());
            }
        } catch (IllegalArgumentException e) {
            problems.add(e.getMessage().replaceAll("\\s+", " ").strip() + ". " + needed);
        }
    }

    /** Reports mistakes that make Log4j log nothing, or only errors. */
    private static void silence(Problems problems, Part configuration) {
        problems.addIf(
                configuration.keys().stream().noneMatch("Loggers"::equalsIgnoreCase),
                "has no key Loggers below Configuration, so Kafka would log only errors. Add it, with a Root logger.");
        List<String> names = texts(configuration, "name").toList();
        texts(configuration, "ref")
                .distinct()
                .forEach(
                        ref -> problems.addIf(
                                !names.contains(ref),
                                "refers to the appender \"" + ref
                                        + "\", but no appender has exactly this name. Correct the name. Log4j reads no YAML aliases."));
        boolean hasOwnLevels = configuration.keys().stream().anyMatch(key -> key.matches("(?i)CustomLevels?"));
        texts(configuration, "level")
                .distinct()
                .forEach(level -> problems.addIf(
                        !hasOwnLevels && !LEVELS.contains(level.toUpperCase(Locale.ROOT)),
                        "has the level \"" + level + "\", which Log4j does not know. Use one of "
                                + String.join(", ", LEVELS) + "."));
    }

    /** The values of a key at any depth, except lookups that Log4j resolves later, and words that YAML reads as booleans. */
    private static Stream<String> texts(Part part, String key) {
        return Stream.concat(
                part.items().stream().flatMap(item -> texts(item, key)),
                part.keys().stream()
                        .flatMap(own -> own.equalsIgnoreCase(key)
                                ? Stream.of(part.at(own).text())
                                        .filter(text -> !text.contains("${") && !text.matches("|true|false"))
                                : texts(part.at(own), key)));
    }

    private static void files(Layout layout, Problems problems, String text) {
        Pattern.compile(file(layout.cluster()))
                .matcher(text.replaceAll(PROSE, ""))
                .results()
                .map(found -> found.group(1))
                .forEach(
                        file -> kafka(layout)
                                .filter(podSet -> writable(podSet).stream().noneMatch(file::startsWith))
                                .findFirst()
                                .ifPresent(
                                        podSet -> problems.add(
                                                "writes the file " + file + ", which is not on a writable volume of "
                                                        + podSet.path()
                                                        + ". The root file system is read-only, and a full temporary folder evicts the pod."
                                                        + " Use a console appender, or add volume(…) and mountWritable(…), and write the full path.")));
    }

    private static String file(KafkaCluster cluster) {
        return LoggingConfig.hasFormats(cluster) ? FILE_OF_LOG4J_2 : FILE_OF_LOG4J_1;
    }

    private static Stream<PodSet> kafka(Layout layout) {
        return layout.podSets().stream().filter(PodSet::isKafka);
    }

    /** The prefixes that the path of a log file may have. */
    private static List<String> writable(PodSet podSet) {
        Stream<String> mounts = podSet.group().pods().additions().mounts().stream()
                .filter(mount -> !mount.readOnly())
                .map(mount -> mount.path() + "/");
        return Stream.concat(Stream.of("/dev/"), mounts).toList();
    }
}

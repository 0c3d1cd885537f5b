package io.github.kafkak8s.check.pods;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.SecretPatterns;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.pod.Jvm;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks JVM options. The shell and the scripts of the images must pass them on unchanged. */
public final class JvmRules {
    private static final int MOST_FOR_KAFKA = 50;
    /** Kafka's scripts split the variables at white space, and the shell reads the rest of what is missing here. */
    private static final Pattern VALUE = Pattern.compile("[A-Za-z0-9._,:;/=+@%-]*");

    private static final Pattern OPTION = Pattern.compile("-[A-Za-z-][A-Za-z0-9._,:;/=+@%*-]*");
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9._][A-Za-z0-9._-]*");
    private static final String SECRET =
            "looks like a secret, and would end up in Git. Store it in a Kubernetes Secret, and use"
                    + " envFromSecret or mount the Secret as a file. JVM options are also visible in the process list.";

    private static final Pattern LOGGING_KEY = Pattern.compile("log4j2?\\.configuration(File)?");
    /** What is wrong with a logging configuration of somebody else. */
    static final String LOGGING = "is set by the generator, which writes the logging configuration."
            + " For JSON, use logFormat(LogFormat.JSON). For your own file, pass its text to logConfiguration(…).";

    /** Options that have their own method, with the message that names it. */
    private static final List<Map.Entry<Pattern, String>> ELSEWHERE = List.of(
            Map.entry(
                    Pattern.compile("-X?m[sx][0-9].*|-XX:(Initial|Max|Min)(HeapSize|RAM|RAMFraction|RAMPercentage)=.*"),
                    "sets the heap. Use heap or heapPercent."),
            Map.entry(
                    Pattern.compile("-XX:[+-]Use[A-Za-z0-9]*GC"), "chooses a garbage collector. Use garbageCollector."),
            Map.entry(Pattern.compile("-D" + LOGGING_KEY + "(=.*)?"), LOGGING),
            Map.entry(Pattern.compile("-D.*"), "is a system property. Use systemProperty."),
            Map.entry(
                    Pattern.compile("-XX:[+-](Crash|Exit)OnOutOfMemoryError"),
                    "controls what happens when a JVM runs out of memory, but every JVM is already set to exit."
                            + " Remove this option."),
            Map.entry(
                    Pattern.compile(
                            "-(cp|-?class-?path|jar|m|-?module|p|-?module-path|X|-?show-?version|-?version|-?help(-extra)?|h"
                                    + "|-?dry-run|-?(list|describe|validate)-modules?|-?show-module-resolution)(=.*)?"),
                    "would replace or stop the program that the image's scripts start. Remove it."),
            Map.entry(
                    Pattern.compile("-XX:(Flags|VMOptionsFile)=.*"),
                    "reads options from a file, where they cannot be checked. Add each option with jvmOption."));

    /** Matches an option or a system property that passes through the shell unchanged. */
    public static final String SAFE = "-D" + KEY + "(=" + VALUE + ")?|-[A-CE-Za-z-][A-Za-z0-9._,:;/=+@%*-]*";

    /** Matches the options and system properties that only the generator may set. */
    public static final String REFUSED = ELSEWHERE.stream()
            .map(entry -> entry.getKey().pattern())
            .filter(pattern -> !pattern.equals("-D.*"))
            .collect(Collectors.joining("|", "^(", "|-Dcom[.]sun[.]management[.]jmxremote.*)$"));

    private JvmRules() {}

    public static void check(PodSet podSet, Problems problems) {
        Jvm jvm = podSet.group().pods().jvm();
        problems.addIf(
                podSet.isKafka() && jvm.heapPercent() > MOST_FOR_KAFKA,
                ".heapPercent",
                jvm.heapPercent()
                        + " leaves less than half of the memory for the page cache. Use at most " + MOST_FOR_KAFKA
                        + ".");
        jvm.options().forEach(option -> option(problems.at(".jvmOption[" + option + "]"), option));
        jvm.systemProperties()
                .forEach((key, value) -> property(problems.at(".systemProperty[" + key + "]"), key, value));
    }

    private static void option(Problems problems, String option) {
        if (SecretPatterns.isIn(option)) {
            problems.add(SECRET);
            return;
        }
        if (!option.startsWith("-")) {
            problems.add("does not start with \"-\". Write the whole option, e.g. \"-XX:MaxDirectMemorySize=512m\".");
            return;
        }
        if (!OPTION.matcher(option).matches()) {
            problems.add("would not pass through the shell unchanged. An option is one word that starts with \"-\""
                    + " and contains only letters, digits and . _ , : ; / = + @ % * -. Use e.g."
                    + " \"-XX:MaxDirectMemorySize=512m\".");
            return;
        }
        ELSEWHERE.stream()
                .filter(entry -> entry.getKey().matcher(option).matches())
                .findFirst()
                .map(Map.Entry::getValue)
                .ifPresent(problems::add);
    }

    private static void property(Problems problems, String key, String value) {
        if (!KEY.matcher(key).matches()) {
            problems.add("is not a valid key. Use only letters, digits, \".\", \"-\" and \"_\".");
        } else if (LOGGING_KEY.matcher(key).matches()) {
            problems.add(LOGGING);
        } else if (key.startsWith("com.sun.management.jmxremote")) {
            problems.add("opens JMX. Use metrics(…) instead, which opens JMX only inside the pod.");
        } else if (SecretPatterns.isName(key) || SecretPatterns.isIn(value)) {
            problems.add(SECRET);
        } else if (!VALUE.matcher(value).matches()) {
            problems.add(
                    "\"" + value + "\" contains characters that the shell would interpret. Use letters, digits and ."
                            + " _ , : ; / = + @ % - without white space.");
        }
    }
}

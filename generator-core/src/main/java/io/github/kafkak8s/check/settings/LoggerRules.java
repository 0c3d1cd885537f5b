package io.github.kafkak8s.check.settings;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.config.LoggingConfig;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.LogFormat;
import java.util.regex.Pattern;

/** Checks loggers and the log format. */
public final class LoggerRules {
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_$-]*(\\.[A-Za-z0-9_$-]+)*+");

    /** Matches the ZooKeeper images that contain Logback 1.2 or Log4j 1. */
    private static final Pattern OLD_ZOOKEEPER = Pattern.compile("(^|/)zookeeper:3[.]([4-7]|8[.][0-4]|9[.][0-3])\\b");

    private LoggerRules() {}

    public static void check(Layout layout, Problems problems) {
        problems.addIf(
                layout.cluster().pods().logFormat() == LogFormat.JSON && !LoggingConfig.hasFormats(layout.cluster()),
                "logFormat",
                "JSON requires Kafka 4.0 or newer. Kafka "
                        + layout.cluster().version().line()
                        + " logs with reload4j, and its image has no JSON layout. Upgrade Kafka, or put the jar of a JSON"
                        + " layout on the CLASSPATH, and name the layout in logConfiguration(…).");
        OwnLogRules.check(layout, problems.at("logConfiguration"));
        if (layout.cluster().pods().zooKeeperLogFormat() == LogFormat.JSON) {
            zooKeeper(layout, problems.at("zooKeeperLogFormat"));
        }
        for (String name : layout.cluster().pods().loggers().keySet()) {
            Problems here = problems.at("logger[" + name + "]");
            here.addIf(
                    !NAME.matcher(name).matches(),
                    "is not a valid logger name. Start with a letter, and use letters, digits, \"_\", \"$\","
                            + " \"-\" and single dots, e.g. \"kafka.request.logger\".");
            here.addIf(
                    name.equalsIgnoreCase("root") || name.equalsIgnoreCase("rootLogger"),
                    "is the root logger. Use logLevel.");
        }
    }

    private static void zooKeeper(Layout layout, Problems problems) {
        problems.addIf(
                layout.zooKeeper().isEmpty(),
                "has no effect, because the cluster has no ZooKeeper ensemble. Remove it.");
        layout.zooKeeper().ifPresent(servers -> {
            problems.addIf(
                    OLD_ZOOKEEPER.matcher(servers.image().reference()).find(),
                    "\"" + servers.image().reference() + "\" has no JSON encoder. Use ZooKeeper 3.9.4 or newer.");
            problems.addIf(
                    servers.group().pods().jvm().systemProperties().containsKey(LoggingConfig.LOGBACK_PROPERTY),
                    "conflicts with the system property " + LoggingConfig.LOGBACK_PROPERTY
                            + ". Remove one of the two.");
        });
    }
}

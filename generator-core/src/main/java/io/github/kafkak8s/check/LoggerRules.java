package io.github.kafkak8s.check;

import io.github.kafkak8s.config.LoggingConfig;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.LogFormat;
import java.util.regex.Pattern;

/** Checks loggers and the log format. */
final class LoggerRules {
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_$-]*(\\.[A-Za-z0-9_$-]+)*+");

    private LoggerRules() {}

    static void check(Layout layout, Problems problems) {
        problems.addIf(
                layout.cluster().pods().logFormat() == LogFormat.JSON && !LoggingConfig.hasFormats(layout.cluster()),
                "logFormat",
                "JSON requires Kafka 4.0 or newer. Kafka "
                        + layout.cluster().version().line()
                        + " logs with reload4j, which cannot write JSON. Upgrade Kafka, or use TEXT.");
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
}

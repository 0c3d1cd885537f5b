package io.github.kafkak8s.kafka.running;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.config.provider.EnvVarConfigProvider;

/** Kafka's own config provider, fed with the variables that start.sh gives to servers, since a JVM cannot change its own environment. */
public final class PodVariables extends EnvVarConfigProvider {
    private static final Map<String, String> VARIABLES = new ConcurrentHashMap<>();

    public PodVariables() {
        super(VARIABLES);
    }

    /** Rewrites properties to use this provider, which then has these variables and the variables of all earlier pods. */
    static String with(Map<String, String> variables, String properties) {
        VARIABLES.putAll(variables);
        return properties.replace(EnvVarConfigProvider.class.getName(), PodVariables.class.getName());
    }
}

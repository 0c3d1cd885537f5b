package io.github.kafkak8s.resources.pod;

import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvFromSourceBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.EnvVarSourceBuilder;
import io.github.kafkak8s.config.security.InheritedLogins;
import io.github.kafkak8s.config.security.PlainLogins;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Racks;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.pod.Environment;
import io.github.kafkak8s.model.pod.EnvironmentSource;
import io.github.kafkak8s.scripts.StartScripts;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** Environment variables of containers. */
public final class Environments {
    private Environments() {}

    /** Those of the main container. The generator's own first: the user's values may refer to them. */
    public static List<EnvVar> variables(PodSet podSet) {
        List<EnvVar> variables = new ArrayList<>();
        variables.add(reference("POD_NAME", EnvironmentSource.field("metadata.name")));
        // Kafka's scripts make this directory at each call; ZooKeeper's write there.
        variables.add(
                podSet.isKafka() ? variable("LOG_DIR", PodPaths.RUN_DIR + "/logs") : variable("ZOO_LOG_DIR", "/tmp"));
        if (Racks.isZone(podSet) && Racks.kubectl(podSet).isEmpty()) {
            String label = "metadata.labels['" + Topology.ZONE.key() + "']";
            variables.add(reference(StartScripts.ZONE_VARIABLE, EnvironmentSource.field(label)));
        }
        if (StartScripts.needsNodeIp(podSet)) {
            variables.add(reference(StartScripts.NODE_IP_VARIABLE, EnvironmentSource.field("status.hostIP")));
        }
        variables.addAll(of(InheritedLogins.variables(podSet)));
        variables.addAll(of(PlainLogins.variables(podSet)));
        variables.addAll(of(podSet.group().pods().environment()));
        return variables;
    }

    /** Variables by name, each from its source. */
    public static List<EnvVar> of(SortedMap<String, EnvironmentSource> sources) {
        return sources.entrySet().stream()
                .map(one -> reference(one.getKey(), one.getValue()))
                .toList();
    }

    /** What stands elsewhere first: values may refer to it. */
    static List<EnvVar> of(Environment environment) {
        List<EnvVar> variables = new ArrayList<>();
        environment.references().forEach(entry -> variables.add(reference(entry.name(), entry.source())));
        environment.variables().forEach((name, value) -> variables.add(variable(name, value)));
        return variables;
    }

    public static List<EnvFromSource> secrets(Environment environment) {
        return environment.secrets().stream()
                .map(name -> new EnvFromSourceBuilder()
                        .withNewSecretRef()
                        .withName(name)
                        .endSecretRef()
                        .build())
                .toList();
    }

    private static EnvVar variable(String name, String value) {
        return new EnvVarBuilder().withName(name).withValue(value).build();
    }

    private static EnvVar reference(String name, EnvironmentSource source) {
        return new EnvVarBuilder().withName(name).withValueFrom(source(source)).build();
    }

    private static EnvVarSource source(EnvironmentSource source) {
        EnvVarSourceBuilder from = new EnvVarSourceBuilder();
        if (source instanceof EnvironmentSource.Field field) {
            return from.withNewFieldRef()
                    .withFieldPath(field.path())
                    .endFieldRef()
                    .build();
        }
        if (source instanceof EnvironmentSource.ConfigMapKey configMap) {
            return from.withNewConfigMapKeyRef()
                    .withName(configMap.configMap())
                    .withKey(configMap.key())
                    .endConfigMapKeyRef()
                    .build();
        }
        EnvironmentSource.SecretKey secret = (EnvironmentSource.SecretKey) source;
        return from.withNewSecretKeyRef()
                .withName(secret.secret())
                .withKey(secret.key())
                .endSecretKeyRef()
                .build();
    }
}

package io.github.kafkak8s.takeover.running;

import io.github.kafkak8s.takeover.input.Field;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The domain of the Kubernetes cluster: with another one, brokers and clients do not find the names that brokers advertise. */
public final class ClusterDomain {
    private ClusterDomain() {}

    /** As settings have it, or scripts that write them. */
    public static Optional<String> of(KafkaSet set) {
        Pattern name = Pattern.compile("\\." + Pattern.quote(set.namespace()) + "\\.svc\\.([a-z0-9.-]*[a-z0-9])");
        return Stream.concat(
                        Stream.of(
                                        "controller.quorum.voters",
                                        "controller.quorum.bootstrap.servers",
                                        "advertised.listeners")
                                .flatMap(key -> set.setting(key).stream()),
                        set.configuration().map(Field::text))
                .map(name::matcher)
                .filter(Matcher::find)
                .map(found -> found.group(1))
                .filter(domain -> !domain.equals("clusterset.local"))
                .findFirst();
    }
}

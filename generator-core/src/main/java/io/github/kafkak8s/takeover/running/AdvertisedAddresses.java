package io.github.kafkak8s.takeover.running;

import io.github.kafkak8s.layout.Names;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The addresses to which the old brokers send the clients of one listener. */
public record AdvertisedAddresses(KafkaSet set, String listener) {
    /** The first address whose domain is outside this Kubernetes cluster, even if a script computes the start of the host. */
    public Optional<String> inForeignDomain() {
        return all().filter(address -> isForeign(address.host().replaceFirst("[.]$", "")))
                .map(ListenerAddress::hostAndPort)
                .findFirst();
    }

    /** The first address that needs a proxy or a Service to translate its port. */
    public Optional<String> withOtherPort(int port) {
        return all().filter(address -> !address.isLoopback()
                        && address.port().matches("[1-9][0-9]*")
                        && !address.port().equals(Integer.toString(port)))
                .map(ListenerAddress::hostAndPort)
                .findFirst();
    }

    Stream<ListenerAddress> stated() {
        return parse(set
                .setting("advertised.listeners")
                .or(() -> set.setting("advertised.host.name")
                        .map(host -> "PLAINTEXT://" + Names.inAddress(host) + ":"
                                + set.setting("advertised.port").orElse("0")))
                .stream());
    }

    /** Scripts can replace a stated address, so the reports of the pods win. */
    private Stream<ListenerAddress> all() {
        List<ListenerAddress> reported = parse(set.running().stream()
                        .flatMap(pod -> set.listeners().advertised(pod.name(), listener).stream())
                        .map(address -> listener + "://" + address))
                .toList();
        return reported.isEmpty() ? stated() : reported.stream();
    }

    private Stream<ListenerAddress> parse(Stream<String> settings) {
        return settings.flatMap(ListenerAddress::all)
                .filter(address -> address.listener().equals(listener));
    }

    private boolean isForeign(String host) {
        // Clients in other Kubernetes clusters use the names of multi-cluster Services.
        if (host.endsWith(".clusterset.local")) {
            return true;
        }
        if (!host.matches(".+[.][a-z]+") || host.matches(".*[.](svc([.].*)?|pod[.].*|cluster[.]local)")) {
            return false;
        }
        // An expression such as ${HOSTNAME%%.*} can contain dots.
        List<String> labels =
                List.of(host.replaceAll("[{][^{}]*[}]|[(][^()]*[)]", "").split("[.]", -1));
        String last = labels.get(labels.size() - 1);
        // The output of helm get manifest names no namespace.
        boolean mayBeNamespace =
                !set.object().at("metadata", "namespace").isPresent() && isService(labels.get(labels.size() - 2));
        return labels.size() > 3 || !(last.equals(set.namespace()) || isService(last) || mayBeNamespace);
    }

    private boolean isService(String name) {
        return name.equals(set.object().text("spec", "serviceName"))
                || set.objects().find("Service", name).isPresent();
    }
}

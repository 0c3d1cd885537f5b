package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.java.JavaExpression;
import io.github.kafkak8s.takeover.running.AdvertisedAddresses;
import io.github.kafkak8s.takeover.running.KafkaListeners;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.takeover.running.ListenerAddress;
import io.github.kafkak8s.takeover.running.OutsideServices;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where clients connect: the same ports, names of Services and logins as before, or a finding.
 *
 * @param cluster its name
 * @param brokers whose settings say how clients connect, also to those of pools
 * @param outside the Services of all brokers
 */
record ListenerOptions(
        String cluster,
        KafkaSet brokers,
        OutsideServices outside,
        InheritedOptions inherited,
        PeerOptions peers,
        ImportProblems findings) {
    /** The listeners of clients. */
    List<JavaExpression<Listener>> ofClients() {
        KafkaListeners listeners = brokers.listeners();
        List<JavaExpression<Listener>> clients = new ArrayList<>();
        for (String name : inherited.clientListeners()) {
            OldListener old = OldListener.of(brokers, outside, name);
            listener(old)
                    .flatMap(listener -> old.isOutside() ? outside(name, listener) : Optional.of(listener))
                    .ifPresent(listener -> clients.add(peers.addTo(listener, old)));
            if (!old.isOutside() && listeners.isAdvertisedAsLocalhost(name)) {
                findings.risk(
                        old.field(),
                        "the listener " + name + " advertises localhost, but the new brokers advertise their DNS names."
                                + " Clients that use kubectl port-forward need another way in; see docs/listeners.md.");
            }
        }
        listeners.withComputedPort().forEach(this::computed);
        if (clients.isEmpty()) {
            // Clients inside of Kubernetes have no other.
            OldListener old = OldListener.of(brokers, outside, listeners.betweenBrokers());
            listener(old).ifPresent(listener -> clients.add(peers.addTo(listener, old)));
        }
        return clients;
    }

    /** A port that differs between the pods, of which a Service for outside leads to each. */
    private void computed(ListenerAddress address) {
        String name = address.listener();
        if (name.equals(brokers.listeners().betweenBrokers())) {
            findings.error("The inter-broker listener " + name + " uses the port " + address.port()
                    + ", which import cannot resolve. Replace it with the port number in the input.");
        }
        services()
                .filter(OutsideServices::isOutside)
                .filter(service -> service.items("spec", "ports").stream()
                        .noneMatch(one -> brokers.listeners().ports().containsValue(brokers.target(one))))
                .findFirst()
                .ifPresent(
                        service -> findings.add(
                                "listener:" + name,
                                service,
                                "clients outside Kubernetes use the listener " + name
                                        + ", which has a different port on each broker (" + address.port()
                                        + "). Describe the listener yourself, with a single port and Access.nodePorts(…); see docs/outside.md."));
    }

    /** Brokers advertise the same addresses as before, if Services that stay lead from there to each pod. */
    private Optional<JavaExpression<Listener>> outside(String name, JavaExpression<Listener> listener) {
        int port = listener.value().port();
        List<Optional<String>> addresses = outside.sets().stream()
                .flatMap(set -> set.pods().stream().map(pod -> set.listeners().advertised(pod, name)))
                .toList();
        boolean staying = outside.leadToEachPod(port);
        if (staying && addresses.stream().allMatch(Optional::isPresent)) {
            outside.leadingTo(port).forEach(service -> service.became(Outcome.KEPT, "only its selector changes"));
            String[] each = addresses.stream().flatMap(Optional::stream).toArray(String[]::new);
            if (Stream.of(each).map(TlsSecret::host).anyMatch(TlsSecret::isIpAddress)) {
                outside.leadingTo(port)
                        .filter(service -> service.text("spec", "type").equals("NodePort"))
                        .findFirst()
                        .ifPresent(service -> fixedNodes(name, service));
            }
            JavaExpression<Listener> reached =
                    listener.with(Listener::access, JavaExpression.of(Access::addresses, each));
            return Optional.of(
                    listener.value().isEncrypted()
                            ? reached
                            : reached.because(
                                            "As before, traffic is unencrypted: eavesdroppers can read records and passwords.")
                                    .call(Listener::acceptOpen));
        }
        findings.add(
                "listener:" + name,
                outside.ports(port)
                        .findFirst()
                        .orElse(brokers.settings().getOrDefault("listeners", brokers.container())),
                "clients outside Kubernetes use the listener " + name
                        + new AdvertisedAddresses(brokers, name)
                                .inForeignDomain()
                                .map(address -> " at " + address)
                                .orElse("")
                        + (staying
                                ? ", but its addresses are missing from the kafka-k8s.meta file."
                                        + " Run import without -Dkafka-k8s.meta, and recreate the file with the command that it prints."
                                : ", but not every broker has its own Service for this listener."
                                        + " Describe the listener yourself, with access(…); see docs/outside.md."));
        return Optional.empty();
    }

    /** Old pods often look up the address of their node at each start. */
    private void fixedNodes(String name, Field service) {
        findings.risk(
                service,
                "the description fixes the IP addresses that the listener " + name + " advertises today."
                        + " If an address belongs to a node, clients lose that broker when the node is replaced."
                        + " In Access.addresses(…), replace such addresses with a DNS name that leads to your nodes."
                        + " The Services then need externalTrafficPolicy: Cluster.");
    }

    /** Old and new brokers tell clients of each other only if their listeners have the same name. */
    private Optional<JavaExpression<Listener>> listener(OldListener old) {
        return withLogins(old)
                .map(listener -> listener.value().nameInKafka().equals(old.name())
                        ? listener
                        : listener.call(Listener::kafkaName, old.name()));
    }

    private Optional<JavaExpression<Listener>> withLogins(OldListener old) {
        PasswordOptions passwords = new PasswordOptions(brokers, inherited.entries(), findings);
        passwords.check(old);
        String name = old.describedName();
        if (old.hasPasswords()) {
            JavaExpression<Listener> listener = old.tls()
                    ? withCertificates(PasswordOptions.scram(old, old.port()))
                    : JavaExpression.of(Listener::inherited, name, old.port());
            return Optional.of(inherited.hasUsersOf(old.name()) ? listener : passwords.withPlainUsers(listener, old));
        }
        if (!old.mechanisms().isEmpty()) {
            return Optional.empty();
        }
        if (brokers.listeners().protocol(old.name()).equals("PLAINTEXT")) {
            return Optional.of(JavaExpression.of(Listener::plaintext, name, old.port()));
        }
        // At a listener with its own CA, user names get a prefix, which the old ACLs lack.
        if (old.asksForCertificate() && !brokers.hasAuthorizer()) {
            return Optional.of(withCertificates(JavaExpression.of(Listener::mutualTls, name, old.port())));
        }
        findings.add(
                "listener:" + old.name(),
                old.field(),
                "the listener " + old.name()
                        + (old.asksForCertificate()
                                ? " uses client certificates with ACLs, whose user names would change."
                                : old.tls()
                                        ? " uses TLS without a login, which kafka-k8s does not offer."
                                        : " has a protocol that the input does not show.")
                        + " Describe the listener yourself, with Listener.scram or Listener.mutualTls; see docs/logins.md.");
        return Optional.empty();
    }

    private JavaExpression<Listener> withCertificates(JavaExpression<Listener> listener) {
        return listener.because("Put the old brokers' certificate into this Secret, so that clients keep trusting it.")
                .with(
                        Listener::certificates,
                        JavaExpression.of(
                                Certificates::secret,
                                cluster + "-" + listener.value().name() + "-certificate"));
    }

    /** The name of the Service with which clients start: it must still be there. */
    Optional<String> bootstrap(List<JavaExpression<Listener>> described) {
        brokers.service()
                .flatMap(name -> brokers.objects().find("Service", name))
                .ifPresent(headless -> headless.otherwise(Outcome.OURS, "the generated Service has the same name"));
        List<Integer> clients = described.stream()
                .map(JavaExpression::value)
                .filter(listener -> !listener.isOutside())
                .map(Listener::port)
                .toList();
        Optional<String> bootstrap = Optional.empty();
        for (Field service : brokers.listeners()
                .bootstrapServices()
                .sorted(Comparator.comparing(service -> service.path().length()))
                .toList()) {
            List<Field> ports = service.items("spec", "ports").stream()
                    .filter(port -> clients.contains(brokers.target(port)))
                    .toList();
            boolean serves =
                    ports.stream().anyMatch(port -> port.text("port").equals(Integer.toString(brokers.target(port))));
            String name = service.name();
            boolean becomesHeadless = outside.sets().stream()
                    .anyMatch(set -> set.service().filter(name::equals).isPresent());
            if (serves && (bootstrap.isEmpty() || becomesHeadless)) {
                service.keep("metadata", "name");
                if (OutsideServices.isOutside(service)) {
                    findings.add(
                            "service:" + name,
                            service,
                            "clients outside Kubernetes bootstrap from this Service, but the new Service is reachable"
                                    + " only from inside. For outside clients, add a listener with access(…); see docs/outside.md.");
                }
                service.otherwise(Outcome.OURS, "the generated Service has the same name and selects the new pods");
                bootstrap = becomesHeadless ? bootstrap : Optional.of(name);
            } else if (!ports.isEmpty()) {
                findings.add(
                        "service:" + name,
                        service,
                        "clients that bootstrap from this Service would no longer find a broker. "
                                + remedy(bootstrap, clients));
            }
        }
        otherHeadlessServices(clients);
        return bootstrap;
    }

    /** The new pods have other labels, so only the Services that the description has select them. */
    private void otherHeadlessServices(List<Integer> clients) {
        Set<String> ofPods = brokers.objects()
                .ofKind("StatefulSet")
                .map(set -> set.text("spec", "serviceName"))
                .collect(Collectors.toSet());
        services()
                .filter(service -> service.text("spec", "clusterIP").equals("None") && !ofPods.contains(service.name()))
                .filter(service -> OutsideServices.pod(service).isEmpty())
                .filter(service -> service.items("spec", "ports").stream()
                        .anyMatch(port -> clients.contains(brokers.target(port))))
                .forEach(
                        service -> findings.add(
                                "service:" + service.name(),
                                service,
                                "clients that bootstrap from this Service would no longer find a broker. Switch them to another Service of the brokers."));
    }

    /** What to do about a Service that does not become the bootstrap Service. */
    private static String remedy(Optional<String> bootstrap, List<Integer> ports) {
        return bootstrap
                .map(kept -> "Only one bootstrap Service is taken over, so switch these clients to " + kept + ".")
                .orElse(
                        "The new Service exposes only the pods' own ports, " + ports
                                + ". Add one of these ports to this Service, switch the clients to it, and export the objects again.");
    }

    /** Those that select the brokers. */
    private Stream<Field> services() {
        return brokers.objects().ofKind("Service").filter(brokers::isSelectedBy);
    }
}

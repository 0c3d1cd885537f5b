package io.github.kafkak8s.check.pods;

import io.github.kafkak8s.check.Grammar;
import io.github.kafkak8s.check.LabelRules;
import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.pod.HostAlias;
import io.github.kafkak8s.model.pod.PodSecurity;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks user ids for the Pod Security level restricted, ServiceAccounts and host aliases. */
public final class PodRules {
    private static final long HIGHEST_ID = Integer.MAX_VALUE;

    private PodRules() {}

    public static void check(PodSet podSet, Problems problems) {
        PodSecurity security = podSet.group().pods().security();
        Problems here = problems.at(".security.");
        id(here.at("user"), "user", security.user(), 1);
        // Images that any user may run have files of the group 0.
        id(here.at("group"), "group", security.group(), 0);
        id(here.at("fsGroup"), "group", security.fsGroup(), 0);
        podSet.group().pods().names().serviceAccount().ifPresent(name -> serviceAccount(podSet, problems, name));
        Set<String> addresses = new HashSet<>();
        for (HostAlias alias : podSet.group().pods().additions().hostAliases()) {
            hostAlias(problems.at(".hostAlias[" + alias.ip() + "]"), alias, addresses);
        }
    }

    private static void serviceAccount(PodSet podSet, Problems problems, String name) {
        Problems here = problems.at(podSet.createsServiceAccount() ? ".serviceAccountName" : ".existingServiceAccount");
        NameRules.object(here, "ServiceAccount", name);
        Stream<String> others = podSet.layout().podSets().stream()
                .filter(other -> other.createsServiceAccount() && !other.name().equals(podSet.name()))
                .map(PodSet::serviceAccount);
        Stream<String> reserved = Stream.of(
                "default",
                Names.topics(podSet.cluster()),
                Names.certificates(podSet.cluster()),
                Names.testClients(podSet.cluster()));
        here.addIf(
                podSet.createsServiceAccount()
                        && Stream.concat(others, reserved).anyMatch(name::equals),
                "\"" + name
                        + "\" is the name of another ServiceAccount. Use a different name, or existingServiceAccount(…).");
        here.addIf(
                !podSet.createsServiceAccount()
                        && !podSet.group().pods().serviceAccountAnnotations().isEmpty(),
                "is not generated, so serviceAccountAnnotation(…) has no effect. Remove the annotations, or use serviceAccountName(…).");
    }

    private static void id(Problems problems, String what, Optional<Long> number, long least) {
        number.filter(id -> id < least || id > HIGHEST_ID)
                .ifPresent(id -> problems.add(id
                        + (id == 0
                                ? " is root, which the Pod Security level \"restricted\" rejects"
                                : " is not a valid " + what + " ID")
                        + ". Use an ID from " + least + " to " + HIGHEST_ID + "."));
    }

    private static void hostAlias(Problems problems, HostAlias alias, Set<String> addresses) {
        problems.addIf(
                !Grammar.isAddress(alias.ip()),
                "is not a valid IP address. Use e.g. \"10.20.0.7\" or \"2001:db8::7\".");
        problems.addIf(
                !addresses.add(alias.ip()), "is listed twice. List all host names for this address in one call.");
        problems.addIf(alias.hostnames().isEmpty(), "has no host name. Add one.");
        alias.hostnames()
                .forEach(name -> problems.addIf(
                        !LabelRules.isDnsSubdomain(name),
                        "\"" + name + "\" is not a valid DNS name. Use e.g. \"db.example.com\"."));
    }
}

package io.github.kafkak8s.takeover.comparison;

import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the user and group IDs of the old and the new pods, which must write the same files. */
final class UserComparison {
    private UserComparison() {}

    /** Returns a sentence if the input does not show the old user. */
    static Optional<String> judge(KafkaSet set, PodSecurityContext rendered, ImportProblems findings) {
        compare(set.securityContext("runAsGroup"), rendered.getRunAsGroup());
        compare(set.securityContext("fsGroup"), rendered.getFsGroup());
        groups(set, rendered, findings);
        Stream.of(
                        set.securityContext("sysctls"),
                        set.securityContext("seLinuxOptions"),
                        set.securityContext("capabilities").at("add"))
                .filter(Field::isPresent)
                .forEach(field -> field.differs(Outcome.LEFT, "the new pods lack this field"));
        Field user = set.securityContext("runAsUser");
        compare(user, rendered.getRunAsUser());
        String remedy = " On volumes that ignore fsGroup, such as NFS and hostPath, Kafka then cannot write its files."
                + " On such volumes, change the owner of the files to " + rendered.getRunAsUser()
                + " before each new pod starts.";
        if (user.isDifferent()) {
            findings.add(
                    "user:" + set.name(),
                    user,
                    "the old pods run as user " + user.text() + ", but the new pods run as user "
                            + rendered.getRunAsUser() + "." + remedy);
        }
        boolean isKnown = user.isPresent() || set.imageUser().equals(Optional.of(rendered.getRunAsUser()));
        return isKnown
                ? Optional.empty()
                : Optional.of("The new pods of " + set.name() + " run as user " + rendered.getRunAsUser()
                        + ", but the old image may run as another user." + remedy);
    }

    private static void groups(KafkaSet set, PodSecurityContext rendered, ImportProblems findings) {
        Field groups = set.securityContext("supplementalGroups");
        String kept = String.valueOf(rendered.getFsGroup());
        List<String> lost = groups.items().stream()
                .map(Field::text)
                .filter(group -> !group.equals(kept))
                .toList();
        if (!lost.isEmpty()) {
            findings.add(
                    "user:" + set.name(),
                    groups,
                    "the new pods lack the supplemental groups " + lost
                            + ". If a volume grants access through these groups, as on NFS, Kafka cannot write its files. Give the group "
                            + kept + " access to such volumes.");
        }
    }

    private static void compare(Field old, long rendered) {
        if (old.text().equals(Long.toString(rendered))) {
            old.confirm("");
        } else if (old.isPresent()) {
            old.differs(Outcome.OURS, "the new pods use " + rendered);
        }
    }
}

package io.github.kafkak8s.check.storage;

import io.github.kafkak8s.check.LabelRules;
import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.SecretPatterns;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.StorageClass;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks the generated StorageClasses. */
public final class StorageClassRules {
    private static final Pattern OPTION = Pattern.compile("\\S+");

    private static final String SECRET =
            "looks like a secret, and would end up in Git. Store it in a Kubernetes Secret, and refer to"
                    + " it, e.g. with csi.storage.k8s.io/provisioner-secret-name."
                    + " All users of the Kubernetes cluster can read a StorageClass.";

    private StorageClassRules() {}

    public static void check(Layout layout, Problems problems) {
        Set<String> names = new HashSet<>();
        for (StorageClass one : layout.cluster().storageClasses()) {
            Problems here = problems.at("storageClass[" + one.name() + "]");
            here.addIf(
                    !LabelRules.isDnsSubdomain(one.name()),
                    "\"" + one.name() + "\" is not a valid StorageClass name. " + NameRules.OBJECT_RULE);
            here.addIf(!names.add(one.name()), "is listed twice. Give each StorageClass a unique name.");
            here.addIf(
                    !LabelRules.isKey(one.provisioner().toLowerCase(Locale.ROOT)),
                    ".provisioner",
                    "\"" + one.provisioner() + "\" is not a valid provisioner name. Use e.g. \"ebs.csi.aws.com\".");
            parameters(here, one);
            mountOptions(here, one.mountOptions());
            here.addIf(
                    !isUsed(layout.cluster(), one.name()),
                    "is not used by any volume claim. Add storageClass(\"" + one.name()
                            + "\") to a claim, or remove the StorageClass.");
        }
    }

    private static void parameters(Problems problems, StorageClass one) {
        one.parameters().forEach((key, value) -> {
            Problems here = problems.at(".parameter[" + key + "]");
            here.addIf(key.isBlank(), "the key is empty. Use one of the provisioner's parameter names.");
            here.addIf(SecretPatterns.isName(key) || SecretPatterns.isIn(value), SECRET);
            LabelRules.text(here, value);
        });
    }

    private static void mountOptions(Problems problems, List<String> options) {
        for (int i = 0; i < options.size(); i++) {
            String option = options.get(i);
            problems.addIf(
                    !OPTION.matcher(option).matches(),
                    ".mountOption",
                    "\"" + option
                            + "\" is not a single word. Call mountOption once for each option, e.g. \"noatime\".");
            problems.addIf(SecretPatterns.isIn(option), ".mountOption", SECRET);
            problems.addIf(
                    options.indexOf(option) < i, ".mountOption", "\"" + option + "\" is listed twice. Remove one.");
        }
    }

    private static boolean isUsed(KafkaCluster cluster, String name) {
        return DataVolume.of(cluster).stream()
                .anyMatch(data -> data.volume() instanceof Claim claim
                        && claim.storageClass().filter(name::equals).isPresent());
    }
}

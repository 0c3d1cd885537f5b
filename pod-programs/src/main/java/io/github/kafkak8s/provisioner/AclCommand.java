package io.github.kafkak8s.provisioner;

import java.util.Locale;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/** Commands that users may copy into a shell. */
final class AclCommand {
    /** The command that runs a Kafka tool, with {@code %s} for the tool's name. */
    static final String TOOL = System.getenv().getOrDefault("TOOL", "kafka-%s.sh");

    private AclCommand() {}

    /** The command that removes one ACL. */
    static String remove(AclBinding acl) {
        String kind = acl.entry().permissionType() == AclPermissionType.DENY ? "deny" : "allow";
        ResourceType type = acl.pattern().resourceType();
        String option = type == ResourceType.USER
                ? "user-principal"
                : type.name().toLowerCase(Locale.ROOT).replace('_', '-');
        return TOOL.replace("%s", "acls") + " --remove --" + kind + "-principal "
                + quote(acl.entry().principal())
                + (acl.entry().host().equals("*")
                        ? ""
                        : " --" + kind + "-host " + quote(acl.entry().host()))
                + " --operation "
                + operation(acl.entry().operation().name())
                + " --" + option
                + (type == ResourceType.CLUSTER ? "" : " " + quote(acl.pattern().name()))
                + (acl.pattern().patternType() == PatternType.PREFIXED ? " --resource-pattern-type prefixed" : "");
    }

    /** Spells an operation as kafka-acls expects: DescribeConfigs for DESCRIBE_CONFIGS. */
    private static String operation(String name) {
        StringBuilder words = new StringBuilder();
        for (String word : name.split("_", -1)) {
            words.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
        }
        return words.toString();
    }

    static String quote(String text) {
        return text.matches("[\\w.:-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}

package io.github.kafkak8s.provisioner.replicas;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** Builds changes to dynamic settings, which Kafka stores in addition to the settings in the pods' files. */
final class ConfigChanges {
    private ConfigChanges() {}

    static List<AlterConfigOp> set(List<String> keys, String value) {
        List<AlterConfigOp> changes = new ArrayList<>();
        keys.forEach(key -> changes.add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)));
        return changes;
    }

    static List<AlterConfigOp> delete(List<String> keys) {
        return keys.stream()
                .map(key -> new AlterConfigOp(new ConfigEntry(key, null), AlterConfigOp.OpType.DELETE))
                .toList();
    }

    static ConfigResource topic(String name) {
        return new ConfigResource(ConfigResource.Type.TOPIC, name);
    }

    static ConfigResource broker(int id) {
        return new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(id));
    }
}

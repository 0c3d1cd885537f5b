package io.github.kafkak8s.provisioner;

import io.github.kafkak8s.admin.Answers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/**
 * Remembers in Kafka which topic settings the Job has kept although the description lacks them. Plans and Helm compare descriptions, so they
 * take the next value for a change from the default, and cannot warn that it deletes records. Each marker is a quota that no client has.
 */
final class RetentionMarkers {
    private static final String MARKER = "kafka-k8s:kept:";

    private final Admin admin;
    private final Report report;
    private final Set<ClientQuotaEntity> stored;
    private final Map<ClientQuotaEntity, Boolean> wanted = new HashMap<>();

    RetentionMarkers(Admin admin, Report report) {
        this.admin = admin;
        this.report = report;
        this.stored = Answers.get(
                        admin.describeClientQuotas(ClientQuotaFilter.all()).entities())
                .keySet();
    }

    boolean wasKept(String topic, String key) {
        return stored.contains(marker(topic, key));
    }

    void keep(String topic, String key) {
        wanted.put(marker(topic, key), true);
    }

    /** Removes the markers of a topic, except those that this run keeps. */
    void forget(String topic) {
        KeptRecords.KEYS.forEach(key -> wanted.putIfAbsent(marker(topic, key), false));
    }

    void store() {
        List<ClientQuotaAlteration> changes = new ArrayList<>();
        wanted.forEach((marker, isKept) -> {
            if (isKept != stored.contains(marker) && !report.isReadOnly()) {
                changes.add(Quotas.flag(marker, isKept));
            }
        });
        for (List<ClientQuotaAlteration> chunk : Answers.chunks(changes, change -> 1)) {
            report.succeeded(
                    "the markers of kept topic settings",
                    admin.alterClientQuotas(chunk).all());
        }
    }

    private static ClientQuotaEntity marker(String topic, String key) {
        return new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, MARKER + topic + ":" + key));
    }
}

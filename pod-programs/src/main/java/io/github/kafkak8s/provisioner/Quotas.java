package io.github.kafkak8s.provisioner;

import io.github.kafkak8s.admin.Answers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaAlteration.Op;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/**
 * The quotas of applications. Each limit that this program sets has a marker: the same key at a name that no client uses. Limits without a
 * marker belong to people. An ACL cannot be the marker, because clusters without logins have no ACLs.
 */
final class Quotas {
    private static final String MARKER = "kafka-k8s:provisioned:";

    private final Admin admin;
    private final Report report;
    private final Map<ClientQuotaEntity, Map<String, Double>> found;

    /** Reads the existing quotas from Kafka. */
    Quotas(Admin admin, Report report) {
        this.admin = admin;
        this.report = report;
        this.found =
                Answers.get(admin.describeClientQuotas(ClientQuotaFilter.all()).entities());
    }

    /** Sets or removes a quota whose value means nothing, for an entity that no client has. */
    static ClientQuotaAlteration flag(ClientQuotaEntity entity, boolean isSet) {
        return new ClientQuotaAlteration(entity, List.of(new Op("producer_byte_rate", isSet ? 1.0 : null)));
    }

    void provision(List<Description> applications) {
        provision(ClientQuotaEntity.USER, applications);
        provision(ClientQuotaEntity.CLIENT_ID, applications);
    }

    private void provision(String type, List<Description> applications) {
        Map<String, Map<String, String>> described = new TreeMap<>();
        for (ClientQuotaEntity entity : found.keySet()) {
            String name = entity.entries().get(type);
            if (name != null && name.startsWith(MARKER)) {
                described.put(name.substring(MARKER.length()), Map.of());
            }
        }
        for (Description application : applications) {
            String name = application.get(type.equals(ClientQuotaEntity.USER) ? "user" : "client.client.id");
            if (name != null) {
                described.put(name, application.below("quota."));
            }
        }
        described.forEach((name, limits) -> provision(type, name, limits));
    }

    /** Sets a marker before its limit and removes it after the limit, so that the run after an interruption still recognizes the limit. */
    private void provision(String type, String name, Map<String, String> limits) {
        ClientQuotaEntity entity = new ClientQuotaEntity(Map.of(type, name));
        ClientQuotaEntity marker = new ClientQuotaEntity(Map.of(type, MARKER + name));
        Map<String, Double> has = found.getOrDefault(entity, Map.of());
        Set<String> marked = found.getOrDefault(marker, Map.of()).keySet();
        List<Op> marks = new ArrayList<>();
        List<Op> changes = new ArrayList<>();
        List<Op> staleMarks = new ArrayList<>();
        limits.forEach((key, text) -> {
            Double limit = Double.valueOf(text);
            if (!marked.contains(key)) {
                marks.add(new Op(key, 1.0));
            }
            if (!limit.equals(has.get(key))) {
                changes.add(new Op(key, limit));
            }
        });
        for (String key : new TreeSet<>(marked)) {
            if (!limits.containsKey(key)) {
                staleMarks.add(new Op(key, null));
                if (has.containsKey(key)) {
                    changes.add(new Op(key, null));
                }
            }
        }
        String subject = (type.equals(ClientQuotaEntity.USER) ? "user " : "client id ") + name;
        if (alter(subject, marker, marks) && alter(subject, entity, changes)) {
            for (Op change : changes) {
                report.change(subject + ": quota " + change.key()
                        + (change.value() == null ? " removed" : " set to " + limits.get(change.key())));
            }
            alter(subject, marker, staleMarks);
        }
    }

    private boolean alter(String subject, ClientQuotaEntity entity, List<Op> changes) {
        return changes.isEmpty()
                || report.isReadOnly()
                || report.succeeded(
                        subject,
                        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(entity, changes)))
                                .all());
    }
}

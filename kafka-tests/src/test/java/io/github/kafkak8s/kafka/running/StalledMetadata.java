package io.github.kafkak8s.kafka.running;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.server.quota.ClientQuotaEntity;
import org.apache.kafka.server.quota.ClientQuotaType;

/** Stops a KRaft broker where it also spends its time with new replicas: after it has taken new metadata, and before it applies the ACLs. */
public final class StalledMetadata extends SlowQuotas {
    private static volatile CompletableFuture<Void> resumed = CompletableFuture.completedFuture(null);

    /** Stalls each broker with this callback at the next change of a quota. */
    static void stall() {
        resumed = new CompletableFuture<>();
    }

    static void resume() {
        resumed.complete(null);
    }

    @Override
    public void updateQuota(ClientQuotaType type, ClientQuotaEntity entity, double value) {
        resumed.join();
    }
}

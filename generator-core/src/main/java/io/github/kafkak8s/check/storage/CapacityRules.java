package io.github.kafkak8s.check.storage;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.check.settings.TieredStorageRules;
import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.config.TieredStorage;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.unit.Size;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;

/** Checks that a volume has room for the records that one partition may keep. */
public final class CapacityRules {
    /** How many bytes each partition keeps, and as many as the segment that is not yet full. */
    private static final String RETENTION = "log.retention.bytes";

    private static final String SEGMENT = "log.segment.bytes";

    /** What people write for "no limit". */
    private static final BigDecimal UNLIMITED = BigDecimal.valueOf(Long.MAX_VALUE);

    private CapacityRules() {}

    public static void check(Layout layout, Problems problems) {
        for (PodSet podSet : layout.allBrokers()) {
            Map<String, String> settings = EffectiveConfig.settings(podSet);
            BrokerKeys keys = BrokerKeys.of(layout.cluster().version());
            // With remote storage, the disk contains only the newest records.
            String key = TieredStorage.isOn(settings)
                            && keys.number(settings, TieredStorageRules.LOCAL_BYTES)
                                    .filter(bytes -> bytes.signum() >= 0)
                                    .isPresent()
                    ? TieredStorageRules.LOCAL_BYTES
                    : RETENTION;
            Optional<BigDecimal> kept =
                    keys.number(settings, key).filter(bytes -> bytes.signum() > 0 && bytes.compareTo(UNLIMITED) < 0);
            // Kafka deletes whole segments only, and never the one that it writes.
            BigDecimal segment = keys.number(settings, SEGMENT).orElse(BigDecimal.ZERO);
            for (DataVolume data : DataVolume.ofRecords(podSet)) {
                Optional<Size> capacity = data.capacity();
                if (kept.isEmpty() || capacity.isEmpty()) {
                    continue;
                }
                Problems here = problems.at(data.path());
                BigDecimal disk = BigDecimal.valueOf(capacity.get().bytes());
                String partition = capacity.get() + " is less than a single partition may use (" + key + "="
                        + kept.get().toPlainString();
                boolean isFull = kept.get().compareTo(disk) > 0;
                here.addIf(
                        isFull,
                        partition
                                + "). The disk would fill up before Kafka deletes any records. Use a larger volume, or set "
                                + key
                                + "="
                                + disk.divideToIntegralValue(BigDecimal.valueOf(2))
                                        .toPlainString() + ".");
                here.adviseIf(
                        !isFull && kept.get().add(segment).compareTo(disk) > 0,
                        partition + " plus one segment, " + SEGMENT + "=" + segment.toPlainString()
                                + "). The disk can fill up before Kafka deletes any records."
                                + " Use a larger volume, or lower one of the two settings.");
            }
        }
    }
}

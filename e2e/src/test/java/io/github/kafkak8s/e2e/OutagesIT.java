package io.github.kafkak8s.e2e;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.parallel.Isolated;

/** Outages of each kind of cluster. */
@Isolated("A stopping broker waits only for a limited time, so the machine must be idle.")
class OutagesIT {
    @Nested
    class KRaft extends OutagesLife {
        KRaft() {
            super(Sample.KRAFT_POOLS);
        }
    }

    @Nested
    class ZooKeeper extends OutagesLife {
        ZooKeeper() {
            super(Sample.ZOOKEEPER_POOLS);
        }
    }
}

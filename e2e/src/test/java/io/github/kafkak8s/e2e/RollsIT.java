package io.github.kafkak8s.e2e;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.parallel.Isolated;

/** Rolling updates and drains of each kind of cluster. */
@Isolated("A stopping broker waits only for a limited time, so the machine must be idle.")
class RollsIT {
    @Nested
    class KRaft extends RollsLife {
        KRaft() {
            super(Sample.KRAFT);
        }
    }

    @Nested
    class ZooKeeper extends RollsLife {
        ZooKeeper() {
            super(Sample.ZOOKEEPER);
        }
    }
}

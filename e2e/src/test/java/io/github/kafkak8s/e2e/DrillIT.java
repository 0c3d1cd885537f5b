package io.github.kafkak8s.e2e;

import static io.github.kafkak8s.e2e.TroubledCluster.BROKERS;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Random faults hit three combined pods under a writing client. The faults of a round overlap, and one of them is a lost disk. The
 * cluster must become whole after each round. The seed alone decides the steps, but not their timing.
 */
@ExtendWith(Cases.class)
class DrillIT {
    private static final long SEED = Long.getLong("drill.seed", 1);
    private static final int STEPS = Integer.getInteger("drill.steps", 30);

    /** The faults that follow the first freeze of a round, in any order. */
    private static final List<Fault> ROUND = List.of(
            Fault.KILL,
            Fault.KILL,
            Fault.FREEZE_OR_THAW,
            Fault.FREEZE_OR_THAW,
            Fault.FREEZE_OR_THAW,
            Fault.DELETE,
            Fault.DELETE,
            Fault.LOSE_DISK,
            Fault.RESTART_ALL);

    private final Random random = new Random(SEED);
    private final TroubledCluster cluster = new TroubledCluster(TroubledCluster.combined("drill"));
    private final SortedSet<Integer> frozen = new TreeSet<>();
    private int step;

    private enum Fault {
        KILL,
        FREEZE_OR_THAW,
        DELETE,
        LOSE_DISK,
        RESTART_ALL
    }

    @AfterEach
    void cleanUp() {
        System.out.println("drill: ended after step " + step + " of -Ddrill.seed=" + SEED + " -Ddrill.steps=" + STEPS);
        cluster.cleanUp();
    }

    @Test
    @DisplayName("random faults cost no acknowledged record, and the cluster recovers by itself")
    void randomFaults(Records records) {
        System.out.println("drill: -Ddrill.seed=" + SEED + " -Ddrill.steps=" + STEPS);
        cluster.install();
        while (step < STEPS) {
            cluster.awaitWhole();
            round();
            frozen.forEach(id -> cluster.broker(id).thaw());
            frozen.clear();
        }
        cluster.checkRecovery(records);
    }

    private void round() {
        // One replica falls behind first, so that it matters which replica becomes the leader.
        take(Fault.FREEZE_OR_THAW);
        cluster.ledger().awaitWrites();

        List<Fault> faults = new ArrayList<>(ROUND);
        Collections.shuffle(faults, random);
        for (Fault fault : faults.subList(0, Math.min(faults.size(), STEPS - step))) {
            take(fault);
            // A frozen pod may hold the only complete replica. Writes must then wait.
            if (random.nextBoolean() && frozen.isEmpty()) {
                System.out.println("drill: waits for acknowledged records");
                cluster.ledger().awaitWrites();
            }
        }
    }

    private void take(Fault fault) {
        System.out.println("drill: step " + ++step + ", " + fault + ", frozen before: " + frozen);
        int id = random.nextInt(BROKERS);
        switch (fault) {
            case FREEZE_OR_THAW -> freezeOrThaw(id);
            case KILL -> ending(id).kill();
            case DELETE -> ending(id).delete();
            case LOSE_DISK -> ending(id).loseDisk();
            case RESTART_ALL -> {
                frozen.clear();
                cluster.crash(0, 1, 2);
            }
        }
    }

    private void freezeOrThaw(int id) {
        if (frozen.add(id)) {
            cluster.broker(id).freeze();
        } else {
            frozen.remove(id);
            cluster.broker(id).thaw();
        }
    }

    /** A broker whose JVM is about to end, frozen or not. */
    private TroubledBroker ending(int id) {
        frozen.remove(id);
        return cluster.broker(id);
    }
}

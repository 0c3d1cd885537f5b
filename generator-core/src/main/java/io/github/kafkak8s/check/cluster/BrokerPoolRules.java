package io.github.kafkak8s.check.cluster;

import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import java.util.HashSet;
import java.util.Set;

/** Checks the names and sizes of broker pools, and that pools agree on settings of the whole cluster. */
public final class BrokerPoolRules {
    /** The maximum length of a pool's name. The name follows {@code broker-} in a label value, which has at most 63 characters. */
    private static final int LONGEST = 63 - "broker-".length();

    private BrokerPoolRules() {}

    public static void check(Layout layout, Problems problems) {
        Set<String> names = new HashSet<>();
        for (PodSet pool : layout.allBrokers()) {
            if (pool.pool().isPresent()) {
                Problems here = problems.at(pool.path());
                int count = pool.group().count();
                name(here, pool.pool().get(), names);
                here.addIf(count < 1, ".count", count + " is less than 1. Use at least 1, or remove the pool.");
                settings(here, pool);
            }
        }
    }

    private static void name(Problems problems, String name, Set<String> names) {
        if (NameRules.grammar(problems, name)) {
            problems.addIf(
                    name.length() > LONGEST,
                    "the name has " + name.length() + " characters, but only " + LONGEST
                            + " fit into the label app.kubernetes.io/component. Shorten it by "
                            + (name.length() - LONGEST) + ".");
        }
        problems.addIf(!names.add(name), "is listed twice. Give each pool a unique name.");
    }

    /** Rejects cluster-wide settings in a pool. With different values, brokers would treat the same topic differently. */
    private static void settings(Problems problems, PodSet pool) {
        for (String key : EffectiveConfig.ofGroup(pool).settings().keySet()) {
            problems.addIf(
                    ServerProperties.PLACED.contains(key) && !key.equals(EffectiveConfig.LOG_DIRS),
                    ".config[" + key + "]",
                    "must be the same for all brokers. Set it in brokers.config.");
        }
    }
}

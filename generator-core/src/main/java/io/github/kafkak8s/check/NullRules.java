package io.github.kafkak8s.check;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.records.Copy;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** No part of a description is null. Methods that change a part refuse null at once, but factory methods and constructors do not. */
final class NullRules {
    private static final String MODEL = KafkaCluster.class.getPackageName() + ".";

    private NullRules() {}

    static void check(KafkaCluster cluster, Problems problems) {
        Copy.components(cluster).forEach((name, part) -> check(name, part, problems));
    }

    private static void check(String path, Object part, Problems problems) {
        if (part == null) {
            problems.add(path, "is null. Set a value, or use Optional.empty() for an Optional without a value.");
        } else if (part instanceof Record parts) {
            // Companions of users may have null.
            if (part.getClass().getName().startsWith(MODEL)) {
                Copy.components(parts).forEach((name, each) -> check(path + "." + name, each, problems));
            }
        } else if (part instanceof Optional<?> optional) {
            optional.ifPresent(present -> check(path, present, problems));
        } else if (part instanceof Collection<?> all) {
            all.forEach(each -> check(path, each, problems));
        } else if (part instanceof Map<?, ?> map) {
            map.values().forEach(each -> check(path, each, problems));
        }
    }
}

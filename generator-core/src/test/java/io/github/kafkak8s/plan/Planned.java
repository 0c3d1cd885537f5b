package io.github.kafkak8s.plan;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.options.Options;
import java.util.Map;
import java.util.SortedMap;

/** Plans between descriptions, with the files that {@code generate} writes. */
final class Planned {
    private Planned() {}

    static Plan between(KafkaCluster before, KafkaCluster after) {
        return between(files(before), files(after));
    }

    static Plan between(Map<String, String> old, Map<String, String> now) {
        return Plan.of("shop", Delivery.ofManifests("deploy/shop/manifests"), old, now, Changes.between(old, now));
    }

    static SortedMap<String, String> files(KafkaCluster cluster) {
        return Options.addedTo(Generator.manifests(cluster), cluster);
    }
}

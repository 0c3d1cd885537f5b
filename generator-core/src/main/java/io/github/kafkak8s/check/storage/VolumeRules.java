package io.github.kafkak8s.check.storage;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.storage.EmptyDir;
import io.github.kafkak8s.model.storage.Jbod;

/** Checks JBOD, and the volume of the metadata log. */
public final class VolumeRules {
    private VolumeRules() {}

    public static void check(Layout layout, Problems problems) {
        for (PodSet podSet : layout.podSets()) {
            if (podSet.group().storage() instanceof Jbod jbod) {
                jbod(problems, podSet, jbod.volumes().size());
            }
            for (DataVolume data : DataVolume.of(podSet)) {
                if (data.name().equals(DataVolume.METADATA)) {
                    metadata(problems, podSet, data);
                }
            }
        }
    }

    private static void jbod(Problems problems, PodSet podSet, int volumes) {
        Problems here = problems.at(podSet.path() + ".storage");
        here.addIf(
                podSet.kind() != PodSet.Kind.BROKER,
                "JBOD is only for brokers. These pods keep a single log. Use one volume.");
        here.addIf(
                volumes < 2,
                "JBOD requires at least 2 volumes, but has " + volumes
                        + ". Add volumes, or use a single volume without JBOD.");
        for (DataVolume data : DataVolume.ofRecords(podSet)) {
            problems.addIf(
                    data.volume() instanceof EmptyDir,
                    data.path(),
                    "all emptyDir volumes share the same disk of the node, so JBOD gains nothing."
                            + " Use Storage.claim or Storage.local.");
        }
    }

    private static void metadata(Problems problems, PodSet podSet, DataVolume metadata) {
        problems.addIf(
                podSet.layout().isWithZooKeeper(),
                metadata.path(),
                "has no effect, because brokers with ZooKeeper have no metadata log. Remove it.");
        for (DataVolume data : DataVolume.ofRecords(podSet)) {
            problems.addIf(
                    StorageRules.collide(data.mountPath(), metadata.mountPath()),
                    podSet.path() + ".mountPath",
                    "\"" + data.mountPath() + "\" collides with " + metadata.mountPath()
                            + ", which contains the metadata log. Use e.g. \"/var/lib/kafka/data\".");
        }
    }
}

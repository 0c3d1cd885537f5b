package io.github.kafkak8s.containers;

import io.github.kafkak8s.layout.PodNames;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Racks;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.pod.Additions;
import io.github.kafkak8s.model.pod.EnvironmentSource;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.PodVolume;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;

/** Asks the API server for the zone of the node, where pods do not have it as a label. That container alone has a token. */
final class ZoneReader {
    private static final String ASK = "kubectl get node \"$NODE_NAME\" -o 'jsonpath={.metadata.labels."
            + Topology.ZONE.key().replace(".", "\\.") + "}' >" + PodPaths.ZONE_FILE;

    private ZoneReader() {}

    static Additions of(PodSet podSet) {
        return Racks.kubectl(podSet).map(ZoneReader::ask).orElseGet(Additions::none);
    }

    private static Additions ask(Image kubectl) {
        return Additions.none()
                .initContainer(
                        ExtraContainer.of(PodNames.ZONE, kubectl, Resources.of(Cpu.millis(50), Size.mebibytes(128)))
                                .command("/bin/sh", "-c", ASK)
                                .env("NODE_NAME", EnvironmentSource.field("spec.nodeName"))
                                // kubectl keeps what it finds out about the API server in its home.
                                .env("HOME", "/tmp")
                                .mount(PodNames.RUN, PodPaths.RUN_DIR)
                                .mount(PodNames.TMP, "/tmp")
                                .mountReadOnly(PodNames.NODE_READER_TOKEN, PodVolume.TOKEN_DIR))
                .volume(PodVolume.serviceAccountToken(PodNames.NODE_READER_TOKEN));
    }
}

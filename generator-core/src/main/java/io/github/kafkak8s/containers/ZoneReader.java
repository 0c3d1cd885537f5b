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
import io.github.kafkak8s.text.TextFile;

/** Adds an init container that reads the node's zone from the API server, if pods lack the zone label. No other container gets the token. */
final class ZoneReader {
    private ZoneReader() {}

    static Additions of(PodSet podSet) {
        return Racks.kubectl(podSet).map(ZoneReader::initContainer).orElseGet(Additions::none);
    }

    private static Additions initContainer(Image kubectl) {
        String script = TextFile.of(ZoneReader.class, "read-zone.sh")
                .with("ZONE_LABEL", Topology.ZONE.key().replace(".", "\\."))
                .with("ZONE_FILE", PodPaths.ZONE_FILE)
                .inline();
        return Additions.none()
                .initContainer(
                        ExtraContainer.of(PodNames.ZONE, kubectl, Resources.of(Cpu.millis(50), Size.mebibytes(128)))
                                .command("/bin/sh", "-c", script)
                                .env("NODE_NAME", EnvironmentSource.field("spec.nodeName"))
                                // kubectl writes its discovery cache to the home directory.
                                .env("HOME", "/tmp")
                                .mount(PodNames.RUN, PodPaths.RUN_DIR)
                                .mount(PodNames.TMP, "/tmp")
                                .mountReadOnly(PodNames.NODE_READER_TOKEN, PodVolume.TOKEN_DIR))
                .volume(PodVolume.serviceAccountToken(PodNames.NODE_READER_TOKEN));
    }
}

package io.github.kafkak8s.pages;

import io.github.kafkak8s.containers.MirrorPod;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.model.companion.MirrorMaker;

/** The section of README.md about MirrorMaker. */
final class MirrorPage {
    private MirrorPage() {}

    static void section(Page page, Layout layout) {
        MirrorPod.of(layout).ifPresent(mirror -> {
            String command = "kubectl -n " + layout.cluster().namespace().name() + " exec deployment/"
                    + Names.companion(layout.cluster(), mirror.name()) + " -- sh " + MirrorMaker.SCRIPT;
            page.section("Switch clients from the old cluster")
                    .text("MirrorMaker copies topics and consumer group offsets from `" + mirror.bootstrapServers()
                            + "` into this cluster. It only reads the old cluster.");
            MirrorPod.keys(mirror)
                    .forEach(key -> page.item("MirrorMaker needs the key `" + key.getValue() + "` in the Secret `"
                            + key.getKey() + "`."));
            page.text("To see what differs:").commands(command + " status").text("""
                    When the copy has nearly caught up:

                    1. Stop the producers of the old cluster.
                    2. Let the consumers read the remaining records, and stop the consumers.
                    3. Run `%s wait`. The command returns when both clusters are equal.
                    4. Start the consumers, and then the producers, with the address of this cluster.
                    5. Remove `MirrorMaker` from the description, apply the new manifests, and delete the objects named `%s`.
                    """.formatted(
                            command, Names.companion(layout.cluster(), mirror.name())));
        });
    }
}

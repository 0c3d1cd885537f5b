package io.github.kafkak8s.pages;

import io.github.kafkak8s.containers.MirrorPod;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.text.TextFile;
import java.util.stream.Collectors;

/** The section of README.md about MirrorMaker. */
final class MirrorPage {
    private MirrorPage() {}

    static void section(Page page, Layout layout) {
        MirrorPod.of(layout).ifPresent(mirror -> {
            String keys = MirrorPod.keys(mirror).stream()
                    .map(key -> "- MirrorMaker needs the key `" + key.getValue() + "` in the Secret `" + key.getKey()
                            + "`.\n")
                    .collect(Collectors.joining());
            page.text(TextFile.of(MirrorPage.class, "switch-clients.md")
                    .with("OLD_SERVERS", mirror.bootstrapServers())
                    .when("SECRETS", !keys.isEmpty())
                    .with("SECRET_KEYS", keys)
                    .with("NAMESPACE", layout.cluster().namespace().name())
                    .with("MIRROR", Names.companion(layout.cluster(), mirror.name()))
                    .with("MIRROR_SCRIPT", MirrorMaker.SCRIPT)
                    .text());
        });
    }
}

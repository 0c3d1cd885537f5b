package io.github.kafkak8s.model.companion;

import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.records.Copy;
import java.util.List;
import java.util.Objects;

/** Holds the image, resources and peers of a {@link Companion}. Set them with the methods of {@code Companion}. */
public record CompanionSettings(Image image, Resources resources, List<NetworkPeer> peers) {
    public CompanionSettings {
        // Here, because no rule looks for null in companions of users.
        Objects.requireNonNull(image, "companion.image is null");
        Objects.requireNonNull(resources, "companion.resources is null");
        peers = List.copyOf(peers);
    }

    /** Returns settings with this image and these resources, and without any peers that may connect. */
    public static CompanionSettings of(Image image, Resources resources) {
        return new CompanionSettings(image, resources, List.of());
    }

    /** Replaces the image. */
    public CompanionSettings image(Image image) {
        return Copy.with(this, CompanionSettings::image, image);
    }

    /** Replaces CPU and memory. */
    public CompanionSettings resources(Resources resources) {
        return Copy.with(this, CompanionSettings::resources, resources);
    }

    /** Replaces the list of clients that may connect. */
    public CompanionSettings peers(List<NetworkPeer> peers) {
        return Copy.with(this, CompanionSettings::peers, peers);
    }
}

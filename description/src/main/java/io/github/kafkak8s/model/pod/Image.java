package io.github.kafkak8s.model.pod;

import io.github.kafkak8s.records.Copy;
import io.github.kafkak8s.records.Masking;
import io.github.kafkak8s.records.Spelling;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * An {@code Image} names a container image, and lists the paths that the image declares with {@code VOLUME} instructions.
 *
 * <p>Caution: the container runtime puts a temporary volume on each {@code VOLUME} path, unless the pod mounts a volume at <em>exactly</em>
 * that path. A PersistentVolumeClaim that is mounted at a parent directory would never receive the data. {@code generate} therefore refuses
 * such a mount, and mounts an {@code emptyDir} at each unused {@code VOLUME} path.
 *
 * @param reference {@code image}: registry, repository and tag or digest, e.g. {@code docker.io/apache/kafka:4.3.1}
 * @param pullPolicy {@code imagePullPolicy}
 * @param volumes the absolute paths of the image's {@code VOLUME} instructions
 * @param scripts the location of Kafka's commands; empty for {@code /opt/kafka/bin}, and for images without Kafka
 */
public record Image(
        String reference, PullPolicy pullPolicy, SortedSet<String> volumes, Optional<KafkaScripts> scripts) {
    static final Pattern PATH = Pattern.compile("(/[A-Za-z0-9_][A-Za-z0-9._-]*)++");

    static final String PATH_RULE =
            "an absolute path of letters, digits, \".\", \"_\" and \"-\", without \"..\" or a trailing slash";

    /** The Kubernetes {@code imagePullPolicy}, which determines when a node pulls the image. */
    public enum PullPolicy {
        /** A node pulls the image only if it does not have the image yet. */
        IF_NOT_PRESENT,
        /** A node checks the registry each time it starts a container. */
        ALWAYS,
        /** Nodes never pull the image, so it must already be on each node. */
        NEVER;

        @Override
        public String toString() {
            return Spelling.camelCase(this);
        }
    }

    /**
     * Checks the reference and the volume paths.
     *
     * @throws IllegalArgumentException if the reference or a path is malformed, or if the reference has neither a digest nor a tag other
     *     than {@code latest}. With such a reference, the pods of one cluster could run different images.
     */
    public Image {
        ImageReference parts = ImageReference.of(reference)
                .orElseThrow(() -> new IllegalArgumentException(Masking.mask(
                        "image: \"" + reference + "\" is not a valid image reference; write registry/repository:tag")));
        if (reference.matches("[0-9.]+")) {
            throw new IllegalArgumentException(
                    "image: \"" + reference + "\" is a tag without an image; write e.g. apache/kafka:" + reference);
        }
        if (parts.digest().isEmpty() && (parts.tag().isEmpty() || parts.tag().equals("latest"))) {
            throw new IllegalArgumentException("image: \"" + reference
                    + "\" can change between two pods of one cluster; name a version tag or a digest");
        }
        for (String path : volumes) {
            if (!PATH.matcher(path).matches()) {
                throw new IllegalArgumentException("image: volume \"" + path + "\" must be " + PATH_RULE);
            }
        }
        volumes = Collections.unmodifiableSortedSet(new TreeSet<>(volumes));
    }

    /** Describes an image that declares no volumes. Nodes pull the image only if they do not have it yet. */
    public static Image of(String reference) {
        return new Image(reference, PullPolicy.IF_NOT_PRESENT, Collections.emptySortedSet(), Optional.empty());
    }

    /**
     * Describes an image with the layout of {@code apache/kafka}, which has Kafka's scripts in {@code /opt/kafka/bin} and declares three
     * volumes.
     */
    public static Image kafka(String reference) {
        return of(reference).volumes("/etc/kafka/secrets", "/mnt/shared/config", "/var/lib/kafka/data");
    }

    /**
     * Describes an image with the layout of {@code confluentinc/cp-kafka}, which has Kafka's commands in {@code /usr/bin}, without
     * {@code .sh}, and declares two volumes.
     *
     * <p>Caution: the image's tags are Confluent Platform versions, but the cluster's version must be the Kafka version inside the image.
     * Tag 7.9 contains Kafka 3.9, tag 8.0 contains Kafka 4.0, and tag 8.1 contains Kafka 4.1.
     *
     * @see <a href="https://docs.confluent.io/platform/current/installation/versions-interoperability.html">Confluent: Supported
     *     Versions</a>
     * @see <a href="https://github.com/confluentinc/kafka-images">Sources of the image</a>
     */
    public static Image confluentKafka(String reference) {
        return of(reference)
                .volumes("/etc/kafka/secrets", "/var/lib/kafka/data")
                .scripts(KafkaScripts.CONFLUENT);
    }

    /** Describes an image with the layout of the official {@code zookeeper} image, which declares three volumes. */
    public static Image zooKeeper(String reference) {
        return of(reference).volumes("/data", "/datalog", "/logs");
    }

    /** Sets when nodes pull the image. Default: {@link PullPolicy#IF_NOT_PRESENT}. Writes {@code imagePullPolicy}. */
    public Image pullPolicy(PullPolicy pullPolicy) {
        return Copy.with(this, Image::pullPolicy, pullPolicy);
    }

    /** Replaces the list of paths that the image declares with {@code VOLUME} instructions. */
    public Image volumes(String... paths) {
        return Copy.with(this, Image::volumes, new TreeSet<>(List.of(paths)));
    }

    /** Sets the location of Kafka's commands in the image. Default: {@code /opt/kafka/bin}. */
    public Image scripts(KafkaScripts scripts) {
        return Copy.withPresent(this, Image::scripts, scripts);
    }

    /**
     * Pins the image to a digest, replacing any previous digest. Nodes then pull exactly this image, regardless of the tag.
     *
     * @param digest {@code sha256:} followed by 64 hexadecimal digits
     * @throws IllegalArgumentException if the digest is malformed
     */
    public Image digest(String digest) {
        return reference(parts().digest(digest).toString());
    }

    /** The parts of the reference. */
    public ImageReference parts() {
        return ImageReference.of(reference).orElseThrow();
    }

    /** Replaces the image's reference and keeps its other properties, for example to pull the image from a mirror. */
    public Image reference(String reference) {
        return Copy.with(this, Image::reference, reference);
    }
}

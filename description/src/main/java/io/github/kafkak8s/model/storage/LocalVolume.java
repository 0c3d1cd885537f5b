package io.github.kafkak8s.model.storage;

/**
 * A {@code LocalVolume} is a disk that is attached to a specific node.
 *
 * @param node the value of the node's {@code kubernetes.io/hostname} label. Writes {@code nodeAffinity}
 * @param path where the disk is mounted on the node. Writes {@code local.path}
 */
public record LocalVolume(String node, String path) {
    /** Describes the disk that is mounted at {@code path} on this node. Identify the node by its {@code kubernetes.io/hostname} label. */
    public static LocalVolume on(String node, String path) {
        return new LocalVolume(node, path);
    }
}

package io.github.kafkak8s.model.placement;

/** The unit across which pods are separated or spread, either nodes or zones. It determines the node label in {@code topologyKey}. */
public enum Topology {
    /** Separates or spreads pods by node. Writes {@code kubernetes.io/hostname}. */
    HOST("kubernetes.io/hostname"),
    /**
     * Separates or spreads pods by availability zone. Writes {@code topology.kubernetes.io/zone}. Nodes without this label belong to no
     * zone.
     */
    ZONE("topology.kubernetes.io/zone");

    private final String key;

    Topology(String key) {
        this.key = key;
    }

    /** The node label. */
    public String key() {
        return key;
    }
}

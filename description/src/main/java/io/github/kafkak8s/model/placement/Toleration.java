package io.github.kafkak8s.model.placement;

import io.github.kafkak8s.records.Copy;
import io.github.kafkak8s.records.Spelling;
import java.time.Duration;
import java.util.Optional;

/**
 * A toleration allows pods to run on nodes with a matching taint. Each toleration becomes one entry of {@code spec.tolerations}.
 *
 * @param key the taint's key; empty for all taints
 * @param value the taint's value; empty to tolerate every value ({@code operator: Exists})
 * @param effect the tolerated effect; empty to tolerate all effects
 * @param period how long a {@code NoExecute} taint is tolerated, in whole seconds ({@code tolerationSeconds}); empty for no limit
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/">Kubernetes: Taints and
 *     Tolerations</a>
 */
public record Toleration(String key, Optional<String> value, Optional<Effect> effect, Optional<Duration> period) {

    /** The effect of a Kubernetes taint. */
    public enum Effect {
        /** The taint keeps new pods off the node. */
        NO_SCHEDULE,
        /** The taint keeps new pods off the node if possible. */
        PREFER_NO_SCHEDULE,
        /** The taint keeps new pods off the node, and evicts running pods. */
        NO_EXECUTE;

        @Override
        public String toString() {
            return Spelling.camelCase(this);
        }
    }

    /**
     * Tolerates every taint.
     *
     * <p>Caution: this includes the taints of failed and drained nodes, so pods stay bound to those nodes. To prevent this, limit the
     * toleration to one {@link #effect}.
     */
    public static Toleration everything() {
        return exists("");
    }

    /** Tolerates every taint with this key. */
    public static Toleration exists(String key) {
        return new Toleration(key, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Tolerates the taint with this key and value. */
    public static Toleration equal(String key, String value) {
        return new Toleration(key, Optional.of(value), Optional.empty(), Optional.empty());
    }

    /** Limits this toleration to one effect. */
    public Toleration effect(Effect effect) {
        return Copy.withPresent(this, Toleration::effect, effect);
    }

    /** Tolerates a taint with the effect {@link Effect#NO_EXECUTE} for this period. After that, Kubernetes evicts the pod. */
    public Toleration evictAfter(Duration period) {
        return Copy.withPresent(effect(Effect.NO_EXECUTE), Toleration::period, period);
    }
}

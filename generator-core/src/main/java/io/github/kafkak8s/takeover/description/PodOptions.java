package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.model.PodGroup;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Toleration;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.pod.PodSecurity;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.takeover.input.Distribution;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.KafkaSet;
import io.github.kafkak8s.takeover.input.KafkaSettings;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.java.Expression;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What pods of all roles have: names, user, resources, and where they run.
 *
 * @param path where the group is described, as messages of rules have it
 */
record PodOptions(KafkaSet set, String path, Choices choices) {
    private static final Pattern HEAP = Pattern.compile("-Xmx([0-9]{1,9})([kKmMgG]?)");

    private static final Pattern SHARE = Pattern.compile("-XX:MaxRAMPercentage=([0-9]{1,2})(?![0-9])");
    /** Mebibytes that a pod needs for more than records. */
    private static final long BESIDE_HEAP = 256;

    /** The group with all of them. */
    <G extends PodGroup<G>> Expression<G> of(Expression<G> group) {
        Field spec = set.object().at("spec");
        set.object().keep("metadata", "name");
        spec.keep("replicas");
        if (set.service().isPresent()) {
            spec.keep("serviceName");
        } else {
            spec.at("serviceName")
                    .became(
                            Outcome.OURS,
                            "this Service is for clients, so the new pods get a separate headless Service");
        }
        Expression<G> pods = group.call(PodGroup::name, set.name()).callIfPresent(PodGroup::serviceName, set.service());
        pods = security(pods);
        set.pod().items("containers").stream()
                .filter(container -> container != set.container())
                .forEach(beside -> beside.became(
                        Outcome.LEFT,
                        "a sidecar container. If you still need it, add it with additions(…); see docs/pods.md"));
        pods = resources(pods)
                .callIfPresent(
                        PodGroup::priorityClass,
                        choices.take(set.pod().at("priorityClassName"), path + ".priorityClass"));
        return timing(pods).with(PodGroup::placement, placement());
    }

    private <G extends PodGroup<G>> Expression<G> timing(Expression<G> before) {
        Field scheduler = set.pod().at("schedulerName");
        Optional<String> own = scheduler.text().equals("default-scheduler")
                ? Optional.empty()
                : choices.take(scheduler, path + ".scheduler");
        Expression<G> pods = before.callIfPresent(PodGroup::scheduler, own);
        Field grace = set.pod().at("terminationGracePeriodSeconds");
        Duration ours = pods.value().pods().timing().shutdownGrace();
        Optional<Duration> longer = choices.take(
                        grace, path + ".shutdownGrace", text -> Duration.ofSeconds(Long.parseLong(text)))
                .filter(given -> given.compareTo(ours) > 0);
        if (longer.isEmpty()) {
            grace.became(Outcome.OURS, "the new pods get at least as much time to shut down");
        }
        return pods.callIfPresent(PodGroup::shutdownGrace, longer);
    }

    /** The owner of the files on the volumes. */
    private <G extends PodGroup<G>> Expression<G> security(Expression<G> pods) {
        Field ofPod = set.pod().at("securityContext");
        Field ofContainer = set.container().at("securityContext");
        Field user = ofContainer.at("runAsUser").isPresent() ? ofContainer.at("runAsUser") : ofPod.at("runAsUser");
        ofPod.otherwise(Outcome.OURS, "the new pods run as an unprivileged user");
        ofContainer.otherwise(Outcome.OURS, "the new pods run as an unprivileged user");
        // That of Bitnami's images, which must be able to write the files again after a way back.
        boolean isOfImage = !user.isPresent() && set.distribution() == Distribution.BITNAMI;
        Optional<Long> id = isOfImage ? Optional.of(1001L) : choices.take(user, path + ".security", Long::valueOf);
        if (id.isEmpty() || id.get() == 0) {
            user.otherwise(Outcome.OURS, "the kubelet assigns the existing files to the new pods' group");
            return pods;
        }
        long files = choices.take(ofPod.at("fsGroup"), path + ".security.fsGroup", Long::valueOf)
                .orElse(id.get());
        return pods.with(PodGroup::security, Expression.of(PodSecurity::of, id.get(), files));
    }

    private <G extends PodGroup<G>> Expression<G> resources(Expression<G> pods) {
        Field resources = set.container().at("resources");
        Field memory = resources.at("limits", "memory").isPresent()
                ? resources.at("limits", "memory")
                : resources.at("requests", "memory");
        resources.otherwise(Outcome.OURS, "the memory request is also the limit, and CPU has no limit");
        Resources ours = pods.value().pods().resources();
        Size room = choices.take(memory, path + ".resources.memory", Size::of).orElse(ours.memory());
        Optional<Size> heap = heap(memory);
        if (heap.isPresent()) {
            Size least = Size.mebibytes(
                    Math.max(2 * heap.get().toMebibytes(), heap.get().toMebibytes() + BESIDE_HEAP));
            if (room.compareTo(least) < 0) {
                memory.became(Outcome.OURS, "raised to at least twice the heap size, which is unchanged");
                room = least;
            }
        }
        Cpu cpu = choices.take(resources.at("requests", "cpu"), path + ".resources.cpu", Cpu::of)
                .orElse(ours.cpu());
        return pods.with(PodGroup::resources, Expression.of(Resources::of, cpu, room))
                .callIfPresent(PodGroup::heap, heap);
    }

    /** What the JVM has now: of a share, that of the limit; without a limit, it depends on the node, and ours is as good. */
    private Optional<Size> heap(Field memory) {
        Field options = set.variable("KAFKA_HEAP_OPTS");
        String text = KafkaSettings.value(options);
        Matcher size = HEAP.matcher(text);
        if (size.find()) {
            return choices.take(options, path + ".heap", size.group(1) + unit(size.group(2)), Size::of);
        }
        Matcher share = SHARE.matcher(text);
        return share.find()
                        && set.container().at("resources", "limits", "memory").isPresent()
                ? choices.take(
                        options,
                        path + ".heap",
                        memory.text(),
                        limit -> Size.mebibytes(Size.of(limit).toMebibytes() * Integer.parseInt(share.group(1)) / 100))
                : Optional.empty();
    }

    private static String unit(String ofJvm) {
        return ofJvm.isEmpty() ? "" : ofJvm.toUpperCase(Locale.ROOT).charAt(0) + "i";
    }

    /** What pods have by default. */
    static Expression<Placement> standardPlacement() {
        return Expression.of(Placement::preferSeparate, Topology.HOST).call(Placement::spread, Topology.ZONE);
    }

    private Expression<Placement> placement() {
        Expression<Placement> placement = standardPlacement();
        Field affinity = set.pod().at("affinity");
        affinity.at("podAntiAffinity")
                .became(
                        Outcome.OURS,
                        "brokers prefer separate nodes. To require separate nodes, use Placement.separate(…)");
        Field nodes = set.pod().at("nodeSelector");
        for (String label : new TreeSet<>(nodes.entries().keySet())) {
            Optional<String> value = choices.take(nodes.at(label), path + ".placement.onNodes[" + label + "]");
            placement = value.isPresent() ? placement.call(Placement::onNodes, label, value.get()) : placement;
        }
        placement = NodeOptions.of(placement, affinity.at("nodeAffinity"), path, choices);
        for (Field toleration : set.pod().items("tolerations")) {
            String key = toleration.text("key");
            Optional<Expression<Toleration>> said = choices.take(
                    toleration,
                    path + ".placement.tolerations[" + key + "]",
                    toleration.given("operator").orElse("Equal"),
                    operator -> toleration(toleration, key, operator));
            placement = said.isPresent() ? placement.with(Placement::tolerate, said.get()) : placement;
        }
        return placement;
    }

    private static Expression<Toleration> toleration(Field field, String key, String operator) {
        Expression<Toleration> toleration = key.isEmpty()
                ? Expression.of(Toleration::everything)
                : operator.equals("Exists")
                        ? Expression.of(Toleration::exists, key)
                        : Expression.of(Toleration::equal, key, field.text("value"));
        for (Toleration.Effect effect : Toleration.Effect.values()) {
            if (effect.toString().equals(field.text("effect"))) {
                toleration = toleration.call(Toleration::effect, effect);
            }
        }
        String seconds = field.text("tolerationSeconds");
        return seconds.isEmpty() ? toleration : evictAfter(toleration, Duration.ofSeconds(Long.parseLong(seconds)));
    }

    /** The effect comes first, so that the source says what is tolerated for so long. */
    static Expression<Toleration> evictAfter(Expression<Toleration> toleration, Duration period) {
        return toleration.call(Toleration::effect, Toleration.Effect.NO_EXECUTE).call(Toleration::evictAfter, period);
    }
}

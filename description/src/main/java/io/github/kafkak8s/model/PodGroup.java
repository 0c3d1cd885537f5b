package io.github.kafkak8s.model;

import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.pod.Additions;
import io.github.kafkak8s.model.pod.EnvironmentSource;
import io.github.kafkak8s.model.pod.Extensible;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.GarbageCollector;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.PodSecurity;
import io.github.kafkak8s.model.pod.PodVolume;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.storage.ClaimRetention;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Copy;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The methods of {@code PodGroup} configure the pods of one role. Call them on {@link Brokers}, on
 * {@linkplain KRaft#dedicated dedicated controllers} or on a {@linkplain ZooKeeper#ensemble ZooKeeper ensemble}, for example
 * {@code Brokers.of(3).heapPercent(40)}. Each group gets a StatefulSet, a headless Service and a ServiceAccount, and by default a NetworkPolicy
 * and a PodDisruptionBudget.
 *
 * @param <G> the group itself, so that calls can be chained
 */
public sealed interface PodGroup<G extends PodGroup<G>> extends Extensible<G>
        permits Brokers, KRaft.Dedicated, ZooKeeper.Ensemble {

    /** Returns the number of pods, which is {@code spec.replicas} of the StatefulSet. */
    int count();

    /** Returns where each pod stores its data. */
    Storage storage();

    /** Sets where each pod stores its data. Default: a PersistentVolumeClaim of 10 GiB. */
    G storage(Storage storage);

    /** Returns the pod options of this group. */
    PodSettings pods();

    /** Replaces all pod options of this group at once, such as {@link #image}, {@link #resources} and {@link #placement}. */
    G pods(PodSettings pods);

    /**
     * Sets the name of the StatefulSet, ServiceAccount, PodDisruptionBudget and NetworkPolicy. The pods are named {@code name-0}, {@code name-1}
     * and so on. Use at most 52 characters. Default: the cluster's name and the role, such as {@code orders-broker}.
     *
     * <p>Caution: a new name creates a new StatefulSet, with new, empty claims.
     */
    default G name(String name) {
        return pods(pods().names(Copy.withPresent(pods().names(), PodSettings.Names::statefulSet, name)));
    }

    /**
     * Sets the name of the headless Service, which gives each pod its DNS name, {@code pod.service.namespace.svc.cluster.local}. Writes
     * {@code spec.serviceName}, which is immutable in Kubernetes. Default: the StatefulSet's name followed by {@code -headless}.
     */
    default G serviceName(String serviceName) {
        return pods(pods().names(Copy.withPresent(pods().names(), PodSettings.Names::service, serviceName)));
    }

    /**
     * Sets the container image. By default, brokers use {@code docker.io/apache/kafka} in the cluster's Kafka version, and controllers use the
     * brokers' image. ZooKeeper uses {@code docker.io/library/zookeeper}. A custom image needs the same file layout, except for the differences
     * that you declare with {@link Image#scripts}.
     *
     * <p>Caution: use {@link Image#of} only for images that declare no volumes. For copies of the public images, use {@link Image#kafka},
     * {@link Image#confluentKafka} or {@link Image#zooKeeper}, which account for the volumes of those images.
     */
    default G image(Image image) {
        return pods(Copy.withPresent(pods(), PodSettings::image, image));
    }

    /** Sets the CPU and memory of the main container. Default: 1 core and 2 GiB for brokers, and half of that for other pods. */
    default G resources(Resources resources) {
        return pods(Copy.with(pods(), PodSettings::resources, resources));
    }

    /** Sets only the CPU request of the main container. */
    default G cpu(Cpu cpu) {
        return resources(pods().resources().cpu(cpu));
    }

    /** Sets only the memory of the main container. */
    default G memory(Size memory) {
        return resources(pods().resources().memory(memory));
    }

    /**
     * Sets the size of the Java heap. Writes {@code -Xms} and {@code -Xmx} in whole mebibytes. Default: half of the container's memory, but at
     * most 6 GiB. The remaining memory is page cache, from which Kafka serves consumers.
     *
     * @see <a href="https://kafka.apache.org/documentation/#java">Kafka: Java Version</a>
     */
    default G heap(Size heap) {
        return pods(pods().jvm(pods().jvm().heap(Optional.of(heap))));
    }

    /**
     * Sets the Java heap as a percentage of the container's memory, up to 6 GiB. Applies only if you do not set {@link #heap}. Default: 50.
     *
     * @param percent must be between 1 and 90. Brokers and controllers allow at most 50, because Kafka needs the rest as page cache for
     *     consumers
     */
    default G heapPercent(int percent) {
        return pods(pods().jvm(pods().jvm().heapPercent(percent)));
    }

    /**
     * Sets the JVM's garbage collector. Writes {@code KAFKA_JVM_PERFORMANCE_OPTS}, or part of {@code SERVER_JVMFLAGS} for ZooKeeper. By default,
     * the image's scripts choose the collector. For Kafka, they choose G1 with a pause target of 20 ms.
     *
     * <p>Caution: this option replaces all JVM performance options of Kafka's scripts. {@link GarbageCollector#G1} sets the same options as the
     * scripts.
     */
    default G garbageCollector(GarbageCollector collector) {
        return pods(pods().jvm(pods().jvm().collector(collector)));
    }

    /**
     * Adds a JVM option, for example {@code jvmOption("-XX:MaxDirectMemorySize=512m")}. Writes {@code KAFKA_OPTS}, or part of
     * {@code SERVER_JVMFLAGS} for ZooKeeper. Tools that you run with {@code kubectl exec} do not get the option.
     *
     * <p>Caution: the JVM does not start with an unknown option. An option that writes files needs a writable folder.
     *
     * @param option must not contain spaces or special shell characters. {@code generate} refuses options that have their own method, such as
     *     {@link #heap}
     */
    default G jvmOption(String option) {
        return pods(pods().jvm(pods().jvm().option(option)));
    }

    /**
     * Adds a JVM system property, {@code -Dkey=value}. Writes {@code KAFKA_OPTS}, or part of {@code SERVER_JVMFLAGS} for ZooKeeper. Tools that
     * you run with {@code kubectl exec} do not get the property.
     *
     * <p>Caution: never put a secret in a system property. Anyone who can list processes or read the ConfigMap can see the value.
     *
     * @param value must not contain white space or special shell characters
     */
    default G systemProperty(String key, String value) {
        return pods(pods().jvm(pods().jvm().systemProperty(key, value)));
    }

    /**
     * Sets where the pods run. By default, they run on different nodes where possible, and are spread over zones.
     *
     * <p>Caution: your placement replaces both defaults. To keep spreading the pods over zones, add {@link Placement#spread(Topology)}.
     */
    default G placement(Placement placement) {
        return pods(Copy.with(pods(), PodSettings::placement, placement));
    }

    /** Adds a label to the pods. It is never used in a selector. Generated labels, such as {@code app.kubernetes.io/name}, are reserved. */
    default G label(String key, String value) {
        return pods(pods().metadata(pods().metadata().label(key, value)));
    }

    /** Adds an annotation to the pods. Keys that start with {@code checksum/} are reserved for kafka-k8s. */
    default G annotation(String key, String value) {
        return pods(pods().metadata(pods().metadata().annotation(key, value)));
    }

    /** Adds an annotation to the pods' ServiceAccount, for example to assign a cloud identity. It takes effect when the pods next start. */
    default G serviceAccountAnnotation(String key, String value) {
        return pods(pods().serviceAccountAnnotation(key, value));
    }

    /** Sets the name of the pods' generated ServiceAccount, for example the name that a cloud role trusts. Default: the name of the StatefulSet. */
    default G serviceAccountName(String name) {
        return pods(pods().serviceAccount(name, false));
    }

    /** Runs the pods with a ServiceAccount that already exists in the cluster's namespace. No ServiceAccount is generated for these pods. */
    default G existingServiceAccount(String name) {
        return pods(pods().serviceAccount(name, true));
    }

    /**
     * Adds an environment variable to the main container, for example {@code env("TZ", "Etc/UTC")}. Your variables appear in {@code env} after
     * the generated ones, sorted by name. Kubernetes expands {@code $(VAR)} in the value if {@code VAR} is an earlier entry, such as
     * {@code POD_NAME}, or comes from {@link #envFromSecret}. For a literal {@code $(VAR)}, write {@code $$(VAR)}.
     *
     * <p>Caution: tools that you run with {@code kubectl exec} also get the variable. {@code generate} refuses variables that kafka-k8s sets
     * itself, and variables that look like secrets.
     */
    default G env(String name, String value) {
        return pods(pods().environment(pods().environment().with(name, value)));
    }

    /**
     * Adds an environment variable with {@code valueFrom}, for example {@code env("NAMESPACE", EnvironmentSource.field("metadata.namespace"))}.
     * It appears in {@code env} before your variables with literal values, so they can refer to it.
     */
    default G env(String name, EnvironmentSource source) {
        return pods(pods().environment(pods().environment().with(name, source)));
    }

    /**
     * Adds each key of a Secret as an environment variable of the main container. Writes an entry in {@code envFrom}. If two Secrets contain the
     * same key, the Secret that you add later wins. {@link #env} overrides both.
     *
     * <p>Caution: create the Secret yourself, because the pods do not start without it. Changing the Secret does not restart the pods. Do not
     * put {@code JMX_PORT} in the Secret, because that variable breaks every tool that you run with {@code kubectl exec}.
     *
     * @param secret the name of a Secret in the cluster's namespace
     */
    default G envFromSecret(String secret) {
        return pods(pods().environment(pods().environment().withSecret(secret)));
    }

    @Override
    default G additions(UnaryOperator<Additions> change) {
        return pods(pods().additions(change.apply(pods().additions())));
    }

    // Programs compiled before Extensible link to these methods by their return type, PodGroup.
    @Override
    default G container(ExtraContainer container) {
        return Extensible.super.container(container);
    }

    @Override
    default G initContainer(ExtraContainer container) {
        return Extensible.super.initContainer(container);
    }

    @Override
    default G volume(PodVolume volume) {
        return Extensible.super.volume(volume);
    }

    @Override
    default G mount(String volume, String path) {
        return Extensible.super.mount(volume, path);
    }

    @Override
    default G mountWritable(String volume, String path) {
        return Extensible.super.mountWritable(volume, path);
    }

    @Override
    default G port(String name, int number) {
        return Extensible.super.port(name, number);
    }

    @Override
    default G hostAlias(String ip, String... hostnames) {
        return Extensible.super.hostAlias(ip, hostnames);
    }

    /** Sets the user that the containers run as. Default: user 1000 and group 1000. */
    default G security(PodSecurity security) {
        return pods(pods().security(security));
    }

    /**
     * Sets the pods' PriorityClass, which determines which pods Kubernetes evicts when a node is full. Writes {@code priorityClassName}.
     *
     * <p>Caution: the PriorityClass must exist, or Kubernetes creates no pods.
     */
    default G priorityClass(String name) {
        return pods(pods().classes(pods().classes().priority(Optional.of(name))));
    }

    /** Sets the pods' scheduler. Writes {@code schedulerName}. If that scheduler is not running, the pods stay {@code Pending}. */
    default G scheduler(String name) {
        return pods(pods().classes(pods().classes().scheduler(Optional.of(name))));
    }

    /** Sets the pods' RuntimeClass. Writes {@code runtimeClassName}. The RuntimeClass must exist, or Kubernetes creates no pods. */
    default G runtimeClass(String name) {
        return pods(pods().classes(pods().classes().runtime(Optional.of(name))));
    }

    /**
     * Sets what happens to the claims when the StatefulSet is deleted or scaled down. By default, they are retained in both cases.
     *
     * <p>Caution: {@link ClaimRetention.Policy#DELETE} deletes the records with the claims. As {@code whenDeleted}, it deletes all records of
     * the StatefulSet.
     *
     * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention">Kubernetes:
     *     PersistentVolumeClaim retention</a>
     */
    default G claimRetention(ClaimRetention.Policy whenDeleted, ClaimRetention.Policy whenScaled) {
        return pods(Copy.with(pods(), PodSettings::claimRetention, new ClaimRetention(whenDeleted, whenScaled)));
    }

    /**
     * Sets the time allowed for a clean shutdown, in whole seconds. A broker that is killed before it finishes must recover its logs at the next
     * start. Default: two minutes for Kafka, and 30 seconds for ZooKeeper.
     *
     * <p>{@code terminationGracePeriodSeconds} is longer, because a pod waits before it shuts down. A broker waits for the other replicas
     * to be in sync, at most three minutes times the number of pools. A controller or ZooKeeper server waits up to ten minutes for the
     * other members to form a majority.
     *
     * @param shutdownGrace at least 5 seconds for brokers, and at least 20 for controllers and ZooKeeper servers. Controllers and ZooKeeper
     *     servers delay their shutdown by 15 seconds, because brokers that are also stopping still need them
     */
    default G shutdownGrace(Duration shutdownGrace) {
        return pods(pods().timing(Copy.with(pods().timing(), PodSettings.Timing::shutdownGrace, shutdownGrace)));
    }

    /**
     * Sets how long a start may take before Kubernetes restarts the container, in whole seconds. Writes {@code startupProbe}. The default for
     * Kafka is one hour, because a broker opens its port only after log recovery. The default for ZooKeeper is ten minutes.
     *
     * @see <a href="https://issues.apache.org/jira/browse/KAFKA-14658">KAFKA-14658</a>
     */
    default G startupTimeout(Duration startupTimeout) {
        return pods(pods().timing(Copy.with(pods().timing(), PodSettings.Timing::startupTimeout, startupTimeout)));
    }
}

package io.github.kafkak8s.kafka.running;

import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.products.Complaint;
import io.github.kafkak8s.products.PodFiles;
import io.github.kafkak8s.products.ProductException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** All pods of a description as servers in this JVM. Each pod finds its claims by name, as in Kubernetes. */
final class LocalCluster implements AutoCloseable {
    private final List<Node> nodes = new ArrayList<>();
    private final List<String> complaints = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** The timeout for a start. It is longer than a broker waits for its controller, so that Kafka reports its own reason first. */
    private final long seconds;

    private LocalCluster(Patience patience) {
        seconds = 4 * patience.duration().toSeconds();
        KafkaServers.keepRunning(complaints::add);
    }

    /**
     * Starts ZooKeeper, then all Kafka nodes at the same time, and waits until each node runs.
     *
     * @param claims a folder with a folder for each claim
     * @throws IllegalStateException with the errors of the nodes that fail to start
     */
    static LocalCluster start(KafkaCluster description, Path claims) throws IOException, InterruptedException {
        return start(description, claims, Map.of());
    }

    /**
     * Starts the pods with additional files that other tools would provide.
     *
     * @param given the contents of the files, by their paths in the containers
     */
    static LocalCluster start(KafkaCluster description, Path claims, Map<String, String> given)
            throws IOException, InterruptedException {
        LocalCluster cluster = tryToStart(description, claims, given, Patience.EXPECTED);
        List<String> complaints = cluster.complaints();
        if (!complaints.isEmpty()) {
            try (cluster) {
                throw new IllegalStateException(String.join("\n", complaints));
            }
        }
        return cluster;
    }

    /** Starts the pods of a description that may fail to start. */
    static LocalCluster tryToStart(KafkaCluster description, Path claims, Map<String, String> given, Patience patience)
            throws IOException, InterruptedException {
        LocalCluster cluster = new LocalCluster(patience);
        LocalPorts ports = new LocalPorts();
        Path pods = Files.createTempDirectory(claims.getParent(), "pods");
        List<PodFiles> files = PodFiles.of(description);
        for (PodSet podSet : Layout.of(description).podSets()) {
            PodFiles own = files.stream()
                    .filter(pod -> pod.statefulSet().equals(podSet.name()))
                    .findFirst()
                    .orElseThrow();
            for (int ordinal = 0; ordinal < podSet.group().count(); ordinal++) {
                String pod = podSet.pod(ordinal);
                Map<String, Path> volumes = volumes(podSet, ordinal, claims);
                try {
                    cluster.nodes.add(
                            podSet.isKafka()
                                    ? KafkaNode.prepare(own, pod, pods, given, volumes, ports, patience)
                                    : ZooKeeperNode.prepare(own, pod, pods, volumes, ports));
                } catch (IllegalStateException | IllegalArgumentException | ProductException e) {
                    cluster.complain(pod, e);
                }
            }
        }
        // A broker that connects while ZooKeeper starts may wait for the end of a session that never began.
        cluster.start(
                cluster.nodes.stream().filter(ZooKeeperNode.class::isInstance).toList());
        cluster.start(cluster.nodes.stream().filter(KafkaNode.class::isInstance).toList());
        return cluster;
    }

    /** The errors of the nodes that do not run. */
    List<String> complaints() {
        return List.copyOf(complaints);
    }

    List<KafkaNode> brokers() {
        return nodes.stream()
                .filter(KafkaNode.class::isInstance)
                .map(KafkaNode.class::cast)
                .filter(KafkaNode::isBroker)
                .toList();
    }

    /** Stops the brokers first, because they need the other nodes to shut down. */
    @Override
    public void close() {
        List<KafkaNode> brokers = brokers();
        end(brokers);
        end(nodes.stream().filter(node -> !brokers.contains(node)).toList());
        threads.shutdownNow();
    }

    private void start(List<Node> some) {
        Map<String, Future<?>> starts = new TreeMap<>();
        some.forEach(node -> starts.put(node.name(), threads.submit(node::start)));
        starts.forEach((pod, start) -> {
            try {
                start.get(seconds, TimeUnit.SECONDS);
            } catch (ExecutionException e) {
                complain(pod, e.getCause());
            } catch (TimeoutException e) {
                complain(pod, new IllegalStateException("does not serve after " + seconds + " s", e));
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private void end(List<? extends Node> some) {
        List<Future<?>> ends = new ArrayList<>();
        some.forEach(node -> ends.add(threads.submit(node::stop)));
        for (Future<?> end : ends) {
            try {
                end.get(seconds, TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException e) {
                complaints.add("does not stop: " + e);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private void complain(String pod, Throwable thrown) {
        complaints.add(pod + ": "
                + Complaint.of(() -> {
                    throw thrown;
                }));
    }

    /** The folders of a pod's claims, by mount path. All other volumes start empty with each pod. */
    private static Map<String, Path> volumes(PodSet podSet, int ordinal, Path claims) throws IOException {
        Map<String, Path> volumes = new TreeMap<>();
        for (DataVolume volume : DataVolume.of(podSet)) {
            if (volume.isClaimed()) {
                Path claim = claims.resolve(podSet.cluster().namespace().name() + "." + volume.claim(podSet, ordinal));
                if (podSet.isKafka()) {
                    volumes.put(volume.mountPath(), Files.createDirectories(claim));
                } else {
                    for (String folder : List.of("/data", "/datalog")) {
                        volumes.put(folder, Files.createDirectories(claim.resolve(folder.substring(1))));
                    }
                }
            }
        }
        return volumes;
    }
}

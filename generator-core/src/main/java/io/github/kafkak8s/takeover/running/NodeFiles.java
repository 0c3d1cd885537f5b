package io.github.kafkak8s.takeover.running;

import io.github.kafkak8s.takeover.input.ImportException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@code meta.properties} of all pods, each behind a line with the pod's name: only the disks know the ids for sure. Where clients come
 * from outside, also {@code advertised.listeners}, which start scripts compute.
 *
 * @param byPod key and value of each file
 */
public record NodeFiles(Map<String, Map<String, String>> byPod) {
    private static final Pattern LINE = Pattern.compile("([A-Za-z.]{1,40})=(\\S{0,2000})");
    private static final int MOST_CHARACTERS = 10_000_000;

    /**
     * Reads what the printed command writes.
     *
     * @throws ImportException if a line is of no such file
     */
    public static NodeFiles of(String text) {
        if (text.length() > MOST_CHARACTERS) {
            throw new ImportException("The kafka-k8s.meta file is longer than " + MOST_CHARACTERS + " characters.");
        }
        Map<String, Map<String, String>> byPod = new LinkedHashMap<>();
        Map<String, String> file = new TreeMap<>();
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            Matcher entry = LINE.matcher(line.strip());
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            if (!entry.matches() || (byPod.isEmpty() && !entry.group(1).equals("pod"))) {
                throw new ImportException(
                        "Line " + number
                                + " of the kafka-k8s.meta file is not a meta.properties entry, or no \"pod=NAME\" line precedes"
                                + " it. Run import without -Dkafka-k8s.meta, and recreate the file with the command that it prints.");
            }
            if (entry.group(1).equals("pod")) {
                file = new TreeMap<>();
                if (byPod.put(entry.group(2), file) != null) {
                    throw new ImportException("The kafka-k8s.meta file lists the pod " + entry.group(2) + " twice.");
                }
            } else {
                file.put(entry.group(1), entry.group(2));
            }
        }
        return new NodeFiles(byPod);
    }

    /** The pods of which nothing is known. */
    public List<String> missing(List<String> pods) {
        return pods.stream()
                .filter(pod -> nodeId(pod).isEmpty() || clusterId(pod).isEmpty())
                .toList();
    }

    /** Whether the command asked a pod, whatever came of it. */
    public boolean lists(String pod) {
        return byPod.containsKey(pod);
    }

    /** The id of a broker or controller. */
    public Optional<Integer> nodeId(String pod) {
        Map<String, String> file = byPod.getOrDefault(pod, Map.of());
        return Optional.ofNullable(file.getOrDefault("node.id", file.get("broker.id")))
                .filter(id -> id.matches("[0-9]{1,9}"))
                .map(Integer::valueOf);
    }

    /** Host and port to which a broker sends the clients of a listener; empty if the text was made without them. */
    public Optional<String> advertised(String pod, String listener) {
        String all = byPod.getOrDefault(pod, Map.of()).getOrDefault("advertised.listeners", "");
        return ListenerAddress.all(all)
                .filter(address -> address.listener().equals(listener))
                .map(address -> address.host() + ":" + address.port())
                .findFirst();
    }

    /** The id of the cluster whose data a pod has. */
    public Optional<String> clusterId(String pod) {
        return Optional.ofNullable(byPod.getOrDefault(pod, Map.of()).get("cluster.id"));
    }
}

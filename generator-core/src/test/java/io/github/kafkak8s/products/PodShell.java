package io.github.kafkak8s.products;

import io.github.kafkak8s.containers.ConfigFiles;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Runs the scripts of a pod with programs that a test writes in place of Kafka's and the system's. In their texts, {@code ROOT} is
 * the folder that stands for the container.
 */
record PodShell(Path root) {
    void program(String name, String script) throws IOException {
        program(root.resolve("bin"), name, script.replace("ROOT", root.toString()));
    }

    /** Writes a program that is a shell script. */
    static void program(Path folder, String name, String script) throws IOException {
        Path file = Files.createDirectories(folder).resolve(name);
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        file.toFile().setExecutable(true);
    }

    /** Starts one of the files that the pod's ConfigMap holds, beside the others. The variables are names and values in turn. */
    Process start(KafkaCluster cluster, String script, String pod, String... variables) throws IOException {
        PodSet podSet = Layout.of(cluster).podSets().stream()
                .filter(one -> pod.equals(one.pod(Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1)))))
                .findFirst()
                .orElseThrow();
        Path folder = Files.createDirectories(root.resolve("config"));
        Files.createDirectories(root.resolve("run"));
        for (Map.Entry<String, String> file : ConfigFiles.of(podSet).entrySet()) {
            Files.writeString(folder.resolve(file.getKey()), moved(file.getValue()));
        }
        ProcessBuilder command = new ProcessBuilder("sh", folder.resolve(script).toString()).redirectErrorStream(true);
        command.environment().put("POD_NAME", pod);
        command.environment().put("PATH", root.resolve("bin") + ":" + System.getenv("PATH"));
        for (int i = 0; i < variables.length; i += 2) {
            command.environment().put(variables[i], variables[i + 1]);
        }
        return command.start();
    }

    private String moved(String text) {
        return text.replace(" >/data/myid", " >" + root.resolve("run/myid"))
                .replace("cut -d. -f1 /proc/uptime", "date")
                // Of the machine's own processes, none may be killed.
                .replace("/proc/", root.resolve("proc") + "/")
                .replace("/run/kafka", root.resolve("run").toString())
                .replace("/var/lib/kafka", root.resolve("disk").toString())
                .replace("/dev/termination-log", root.resolve("termination-log").toString())
                .replace("/etc/kafka-tls", root.resolve("tls").toString())
                .replace("/etc/kafka-k8s", root.resolve("config").toString())
                .replace("/opt/kafka/bin", root.resolve("bin").toString());
    }
}

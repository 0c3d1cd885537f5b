package io.github.kafkak8s.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.github.kafkak8s.golden.InstalledProgram;
import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.yaml.Yaml;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The pod {@code orders-0} as files in a folder, and a {@code kubectl} that answers for it. Its programs find only {@code sh}, {@code cat} and
 * {@code tr}. In all texts, {@code ~} stands for the folder.
 */
record FakePod(Path root) {
    static FakePod in(Path folder) throws IOException {
        FakePod pod = new FakePod(folder.toRealPath());
        for (String program : List.of("sh", "cat", "tr")) {
            pod.program(
                    "usr/bin/" + program,
                    "exec '" + InstalledProgram.onPath(program).orElseThrow() + "' \"$@\"");
        }
        pod.program("host/kubectl", """
                echo "$1 $2" >>'~/calls'
                case "$1 $2" in
                  'get statefulset,'*) cat '~/objects.json' ;;
                  'get networkpolicy.networking.k8s.io') cat '~/policies.json' ;;
                  'get pods') echo 'orders-0|Running|10.1.0.7|node1|StatefulSet/orders|sidecar kafka|~/data|any' ;;
                  'get node') printf zone-1 ;;
                  'version -o') printf '"clientVersion": {\\n"minor": "33"\\n"serverVersion": {\\n"minor": "35+"\\n' ;;
                  'exec -i') [ "$7" = kafka ] || exit 126; shift 8; PROCESSES='~/proc' CGROUPS='~/cgroup' PATH='~/usr/bin' "$@" ;;
                  *) exit 1 ;;
                esac
                """);
        for (String process : List.of("self", "1", "7")) {
            pod.write("proc/" + process + "/cgroup", "0::/\n");
        }
        pod.write("proc/1/cmdline", "sh\0-c\0start\nkafka.Kafka\0");
        pod.write("proc/3/cgroup", "0::/../other\n");
        pod.write("proc/3/cmdline", "java\0kafka.Kafka\0/of/another/container\0");
        Files.createSymbolicLink(folder.resolve("proc/7/cwd"), pod.root);
        pod.write("proc/self/mountinfo", "1 0 0:1 / / rw - overlay\n2 1 8:1 /pv ~/data rw - ext4\n");
        pod.write("cgroup/memory.max", "1073741824\n");
        pod.write("cgroup/memory.stat", "anon 500000000\nfile 570000000\n");
        pod.write("data/log/meta.properties", "#\ncluster.id=q1Sh0cZfTQ6hXw7bN2kLpA\nnode.id=0");
        pod.objects("policies.json", "");
        return pod;
    }

    Path write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        return Files.writeString(root.resolve(file), text.replace("~", root.toString()));
    }

    String read(String file) throws IOException {
        return Files.readString(root.resolve(file));
    }

    void program(String file, String script) throws IOException {
        assertThat(write(file, "#!/bin/sh\n" + script).toFile().setExecutable(true))
                .isTrue();
    }

    void start(String... words) throws IOException {
        write("proc/7/cmdline", String.join("\0", words) + "\0");
    }

    /** Saves the objects as kubectl prints JSON. */
    void objects(String file, String yaml) throws IOException {
        Map<String, Object> list = new LinkedHashMap<>();
        list.put("apiVersion", "v1");
        list.put("items", Yaml.readAll(yaml));
        list.put("kind", "List");
        DefaultIndenter indenter = new DefaultIndenter("    ", "\n");
        DefaultPrettyPrinter printer = new DefaultPrettyPrinter(
                        Separators.createDefaultInstance().withObjectFieldValueSpacing(Separators.Spacing.AFTER))
                .withObjectIndenter(indenter)
                .withArrayIndenter(indenter);
        write(file, new ObjectMapper().writer(printer).writeValueAsString(list));
    }

    /** The output of the script. Its messages are in the file {@code messages}. */
    String collect() throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder(
                        "sh", Samples.root().resolve("docs/collect.sh").toString(), "shop")
                .redirectOutput(root.resolve("running.yaml").toFile())
                .redirectError(root.resolve("messages").toFile());
        shell.environment()
                .merge("PATH", root.resolve("host").toString(), (path, own) -> own + File.pathSeparator + path);
        assertThat(shell.start().waitFor()).as(read("messages")).isZero();
        return read("running.yaml");
    }
}

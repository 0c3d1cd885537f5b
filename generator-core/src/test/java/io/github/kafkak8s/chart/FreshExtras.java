package io.github.kafkak8s.chart;

import io.github.kafkak8s.chart.values.trees.Trees;
import io.github.kafkak8s.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@link FreshSettings} of added containers, volumes and JVM options. */
final class FreshExtras {
    private static final String SETTINGS = """
            jvmOptions:
            - ["-Dz=1", "-XX:MaxDirectMemorySize=512m", "-Da.b", "-Da=x=y", "-Dz=2", "-Xlog:gc*:stdout"]
            - []
            - ["-Xmx1g"]
            - ["-Dssl.password=abc"]
            - ["-javaagent:/opt/agent/a.jar=port=1"]
            extraVolumes:
            - [{name: "no", emptyDir: {sizeLimit: 1Gi}}, {name: "1e3", secret: {secretName: "null"}}]
            - []
            - [{name: "no", configMap: {name: "0644"}}, {name: "1e3", persistentVolumeClaim: {claimName: a.b}}]
            - [{name: tls-a, configMap: {name: a}}]
            extraVolumeMounts:
            - [{name: "no", mountPath: /opt/a, readOnly: false}, {name: "1e3", mountPath: /opt/ab, readOnly: true}]
            - []
            - [{name: "no", mountPath: /x/y}, {name: "1e3", mountPath: /x}]
            - [{name: "no", mountPath: /opt}, {name: "1e3", mountPath: /x}]
            - [{name: "no", mountPath: /x}, {name: "1e3", mountPath: /y}]
            initContainers:
            - - name: "null"
                image: busybox:1.37
                imagePullPolicy: Always
                command: [sh, -c, "echo 'a: b' {{ .c }}\\n  # d\\n"]
                args: ["no", "1e3", ""]
                env:
                - {name: Z, value: "0644"}
                - {name: A}
                - {name: P, valueFrom: {secretKeyRef: {name: a, key: b}}}
                - {name: C, valueFrom: {configMapKeyRef: {name: a, key: b}}}
                - {name: F, valueFrom: {fieldRef: {fieldPath: "metadata.labels['a/b']"}}}
                envFrom: [{secretRef: {name: "no"}}]
                volumeMounts: [{name: data, mountPath: /data, readOnly: true}]
                resources: {requests: {cpu: 2, memory: 1Gi, ephemeral-storage: 1Mi}, limits: {memory: 1Gi}}
            - []
            - [{name: a, image: "quay.io/a/b:1", resources: {limits: {memory: 67108864, cpu: 100m}}}]
            - [{name: zone, image: "a:1", resources: {limits: {memory: 64Mi}}}]
            - [{name: a, image: "a:1", volumeMounts: [{name: data, mountPath: /data}], resources: {limits: {memory: 64Mi}}}]
            sidecars:
            - - {name: b, image: "localhost:5000/b:1", ports: [{name: http, containerPort: 8080}], resources: {limits: {memory: 64Mi}}}
              - {name: c, image: "a/c:1", ports: [{name: e1, containerPort: 81, protocol: TCP}], resources: {limits: {memory: 64Mi}}}
            - []
            - [{name: b, image: "b:1", resources: {limits: {memory: 64Mi}}}]
            - [{name: b, image: "b:1", env: [{name: DB_PASSWORD, value: abc}], resources: {limits: {memory: 64Mi}}}]
            - [{name: b, image: "b:1", ports: [{name: a, containerPort: 80}, {name: b, containerPort: 80}], resources: {limits: {memory: 64Mi}}}]
            """;

    private FreshExtras() {}

    static List<?> of(String key) {
        return (List<?>) Trees.map(Yaml.readAll(SETTINGS).get(0)).get(key);
    }

    /** Valid settings of all these values together, for the pods of a section. */
    static Map<String, Object> together(String section) {
        return Stream.of("jvmOptions", "extraVolumes", "extraVolumeMounts", "initContainers", "sidecars")
                .collect(Collectors.toMap(section::concat, key -> of(key).get(0)));
    }
}

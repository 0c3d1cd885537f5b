[# The parts of the chart that belong to PodExtrasSwitch. The README.md of this module explains the parts. #]
[# part: readme-row #]
| [agents, plugins and sidecars](#agents-plugins-and-sidecars) | `extraVolumes`, `initContainers`, `sidecars`, `jvmOptions` | pods restart |
[# part: readme #]
### Agents, plugins and sidecars

An init container copies a Java agent from its image into a volume, and the brokers load the agent from there:

```yaml
extraVolumes:
  - {name: agent, emptyDir: {sizeLimit: 64Mi}}
extraVolumeMounts:
  - {name: agent, mountPath: /opt/agent, readOnly: true}
initContainers:
  - name: copy-agent
    image: registry.example.com/java-agent:2.10.0
    command: [cp, /javaagent.jar, /agent/]
    volumeMounts: [{name: agent, mountPath: /agent}]
    resources: {limits: {memory: 64Mi}}
jvmOptions: ["-javaagent:/opt/agent/javaagent.jar"]
```

For a plugin, mount its jars in the same way, and set `env: {CLASSPATH: /opt/plugins/*}`. Entries of `sidecars` look like those of `initContainers`.
Added containers can also mount the volumes `config` and `data`, with `readOnly: true`. Dedicated controllers have the same values below `controller`.

[# part: helpers #]
{{- /* The content of KAFKA_OPTS: the agent for metrics, options, then system properties by name. Arguments: the root, the section of the pods. */}}
{{- define "[= prefix =].jvmOptions" -}}
{{- $all := list }}
[% if cluster.metrics().toString().startsWith("JavaAgent") %]
{{- if [= "(first .).Values.metrics.enabled" if helm.isValue("metrics.enabled") else "true" =] }}{{ $all = list "$agent" }}{{ end }}
[% endif %]
{{- $properties := dict }}
{{- range (last .).jvmOptions }}
{{- if hasPrefix "-D" . }}{{ $_ := regexReplaceAll "^[^=]*=?" . "" | set $properties (regexFind "^[^=]*" .) }}{{ else }}{{ $all = append $all . }}{{ end }}
{{- end }}
{{- range $key, $value := $properties }}{{ $all = print $key "=" $value | append $all }}{{ end }}
{{- join " " $all }}
{{- end }}

[% if helm.isValue("serviceAccount.name") %]
{{- /* The name of the brokers' ServiceAccount. */}}
{{- define "[= prefix =].serviceAccount" -}}
{{- .Values.serviceAccount.name | default (ternary ([= brokerSets[0].name =]) "default" .Values.serviceAccount.create) }}
{{- end }}

[% endif %]
{{- /* Mounts as a pod spec has them, as JSON. */}}
{{- define "[= prefix =].mounts" -}}
{{- $all := list }}
{{- range . }}{{ $all = ternary . (omit . "readOnly") (eq (toString .readOnly) "true") | append $all }}{{ end }}
{{- toJson $all }}
{{- end }}

{{- /* An added container with the chart's defaults, as JSON. Arguments: the root, the container. */}}
{{- define "[= prefix =].container" -}}
{{- $root := first . }}
{{- with last . }}
{{- $resources := dict "requests" (dict "cpu" "[= extraRules.cpu =]") "limits" dict }}
{{- range $kind, $amounts := .resources }}
{{- range $key, $amount := $amounts }}{{ $_ := toJson $amount | trimAll `"` | set (get $resources $kind) $key }}{{ end }}
{{- end }}
{{- $_ := set $resources.requests "memory" $resources.limits.memory }}
{{- if and $root.Values.resources.limits.cpu (not $resources.limits.cpu) }}
{{- $_ := gt (include "[= prefix =].millis" $resources.requests.cpu | int64) 1000 | ternary $resources.requests.cpu "1" | set $resources.limits "cpu" }}
{{- end }}
{{- /* References come first, because values may refer to them. */}}
{{- $env := list }}
{{- $texts := dict }}
{{- range .env }}{{ if .valueFrom }}{{ $env = append $env . }}{{ else }}{{ $_ := .value | default "" | set $texts .name }}{{ end }}{{ end }}
{{- range $name, $value := $texts }}{{ $env = dict "name" $name "value" $value | append $env }}{{ end }}
{{- $ports := list }}
{{- range .ports }}{{ $ports = dict "protocol" "TCP" | merge dict . | append $ports }}{{ end }}
{{- $container := dict "name" .name "image" (include "[= prefix =].image" (list $root (dict "repository" .image))) "imagePullPolicy" (.imagePullPolicy | default "IfNotPresent") "resources" $resources }}
{{- $_ := dict "allowPrivilegeEscalation" false "capabilities" (dict "drop" (list "ALL")) "readOnlyRootFilesystem" true | set $container "securityContext" }}
{{- range $key, $list := dict "command" .command "args" .args "env" $env "envFrom" .envFrom "ports" $ports "volumeMounts" (include "[= prefix =].mounts" .volumeMounts | fromJsonArray) }}
{{- if $list }}{{ $_ := set $container $key $list }}{{ end }}
{{- end }}
{{- toJson $container }}
{{- end }}
{{- end }}

{{- /* What values add to pods, to their Service and to their NetworkPolicy, as JSON. Arguments: the root, the section of the pods. */}}
{{- define "[= prefix =].extras" -}}
{{- $first := list }}
{{- range (last .).initContainers }}
{{- $first = set (include "[= prefix =].container" (list (first $) .) | fromJson) "terminationMessagePolicy" "FallbackToLogsOnError" | append $first }}
{{- end }}
{{- $sidecars := list }}
{{- $ports := list }}
{{- $open := list }}
{{- range (last .).sidecars }}
{{- $sidecars = include "[= prefix =].container" (list (first $) .) | fromJson | append $sidecars }}
{{- range .ports }}
{{- $ports = dict "name" .name "port" .containerPort "protocol" "TCP" "targetPort" [= ".containerPort" if layout.inherited().isPresent() else ".name" =] | append $ports }}
{{- $open = dict "port" .name "protocol" "TCP" | append $open }}
{{- end }}
{{- end }}
{{- dict "mounts" (include "[= prefix =].mounts" (last .).extraVolumeMounts | fromJsonArray) "initContainers" $first "sidecars" $sidecars "ports" $ports "ingress" (empty $open | ternary list (dict "ports" $open | list)) | toJson }}
{{- end }}

{{- /* Mounts that cannot work, each in a line. Arguments: their path, the mounts, the folders that are taken, the volumes, those that may only be read. */}}
{{- define "[= prefix =].mountProblems" -}}
{{- $taken := index . 2 }}
{{- range $mount := index . 1 }}
{{- if and (has .name (last $)) (not .readOnly) }}
{{ first $ }}: {{ .name }} is a volume of the chart, which this container may only read. Add readOnly: true
{{- else if not (has .name (concat (index $ 3) (last $))) }}
{{ first $ }}: there is no added volume {{ .name }}. Add it to extraVolumes, or correct the name
{{- end }}
{{- range $taken }}
{{- if or (hasPrefix (print . "/") (print $mount.mountPath "/")) (hasPrefix (print $mount.mountPath "/") .) }}
{{ first $ }}: {{ $mount.mountPath }} collides with {{ . }}, which the container already uses. Use a separate folder, such as /opt/plugins
{{- break }}
{{- end }}
{{- end }}
{{- $taken = append $taken .mountPath }}
{{- end }}
{{- end }}

{{- /* What is wrong with one added container, each problem in a line. Arguments: its path, the container. */}}
{{- define "[= prefix =].containerProblems" -}}
{{- $path := first . }}
{{- with last . }}
{{- if or (not (regexMatch ":[^/]*$" .image)) (hasSuffix ":latest" .image) }}
{{ $path }}.image: {{ .image }} can change between two pods of one cluster. Use a version tag or a digest
{{- end }}
{{- $limits := (.resources).limits | default dict }}
{{- $requests := merge dict ((.resources).requests | default dict) (dict "cpu" "[= extraRules.cpu =]") }}
{{- $memory := include "[= prefix =].bytes" ($limits.memory | default 0) | int64 }}
{{- if lt $memory 6291456 }}
{{ $path }}.resources.limits.memory: is {{ $limits.memory | default "missing" }}, but each container needs a limit of at least 6Mi. Set a limit such as 128Mi
{{- else if ne $memory (include "[= prefix =].bytes" ($requests.memory | default $limits.memory) | int64) }}
{{ $path }}.resources.requests.memory: {{ $requests.memory }} differs from the limit, {{ $limits.memory }}, so a full node could evict the Kafka pod. Remove the request
{{- end }}
{{- range $key, $unit := dict "cpu" "[= prefix =].millis" "ephemeral-storage" "[= prefix =].bytes" }}
{{- if and (get $limits $key) (lt (include $unit (get $limits $key) | int64) (include $unit (get $requests $key | default 0) | int64)) }}
{{ $path }}.resources.limits.{{ $key }}: {{ get $limits $key }} is less than the request, {{ get $requests $key }}. Raise the limit, or lower the request
{{- end }}
{{- end }}
{{- if concat (.command | default list) (.args | default list) | join " " | include "[= prefix =].isSecret" }}
{{ $path }}.{{ .command | default list | join " " | include "[= prefix =].isSecret" | empty | ternary "args" "command" }}: looks like a secret, and anyone who can read the release would see it. Use a variable with valueFrom, and refer to it as $(NAME)
{{- end }}
{{- range .envFrom }}
{{- if not .secretRef }}
{{ $path }}.envFrom: {{ toJson . }} has no source. Write secretRef: {name: NAME}
{{- end }}
{{- end }}
{{- $names := list }}
{{- $texts := list }}
{{- range .env }}
{{- $value := .value | default "" }}
{{- $name := .name }}
{{- range $texts }}
{{- if and (gt . $name) (contains (print "$(" . ")") $value) }}
{{ $path }}.env: {{ $name }} refers to {{ . }}, but the chart sorts variables by name, so the reference would stay as text. Write the value instead, or rename a variable
{{- end }}
{{- end }}
{{- if not .valueFrom }}{{ $texts = append $texts .name }}{{ end }}
{{- if has .name $names }}
{{ $path }}.env: {{ .name }} is listed twice. Remove one
{{- else if or (include "[= prefix =].isSecret" $value) (and (regexMatch `[= extraRules.secretName =]` .name) (not (trim $value | regexMatch `[= extraRules.harmless =]`))) }}
{{ $path }}.env: {{ .name }} looks like a secret, and anyone who can read the release would see it. Store it in a Secret, and use valueFrom
{{- end }}
{{- $names = append $names .name }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Not empty if a text seems to contain a secret. */}}
{{- define "[= prefix =].isSecret" -}}
{{- if regexMatch `[= secretText =]` . }}true{{ end }}
{{- end }}

{{- /* What is wrong with added containers and volumes, each problem in a line. Argument: the root, the section, its path, and what its pods have anyway. */}}
{{- define "[= prefix =].additionProblems" -}}
{{- $mounted := list }}
{{- $volumes := list }}
{{- range .section.extraVolumes }}{{ $volumes = append $volumes .name }}{{ end }}
{{- range .section.extraVolumeMounts }}{{ $mounted = append $mounted .name }}{{ end }}
{{- include "[= prefix =].mountProblems" (list (print .path "extraVolumeMounts") .section.extraVolumeMounts .taken $volumes list) }}
{{- $names := .containers }}
{{- $ports := .ports }}
{{- range $list, $containers := pick .section "initContainers" "sidecars" }}
{{- range $containers }}
{{- $path := print $.path $list "[" .name "]" }}
{{- if or (has .name $names) (regexMatch "^([= extraRules.containers =])$" .name) }}
{{ $path }}: has the name of another container, or a name that the chart reserves. Use a different name
{{- end }}
{{- $names = append $names .name }}
{{- include "[= prefix =].containerProblems" (list $path .) }}
{{- if and (get ((.resources).limits | default dict) "ephemeral-storage") (not (get $.section.resources.limits "ephemeral-storage")) }}
{{ $.path }}resources.limits.ephemeral-storage: is missing, so the limit of {{ $path }} would apply to the whole pod, and Kubernetes could evict the pod. Set both limits, or neither
{{- end }}
{{- include "[= prefix =].mountProblems" (list (print $path ".volumeMounts") .volumeMounts (list[% for path in extraRules.ofRuntime %] "[= path =]"[% endfor %]) $volumes $.readable) }}
{{- range .volumeMounts }}{{ $mounted = append $mounted .name }}{{ end }}
{{- range .ports }}
{{- if eq $list "initContainers" }}
{{ $path }}.ports: have no effect, because an init container exits before Kafka starts. Remove the ports
{{- else if or (has .name $ports) (has (int .containerPort) $ports) }}
{{ $path }}.ports: {{ .name }} or {{ int .containerPort }} belongs to another port of the pod. Use a different name and number
{{- else if or (contains "--" .name) (not (regexMatch "[a-z]" .name)) }}
{{ $path }}.ports: {{ .name }} is not a valid port name. Use at least one letter, and no "--"
{{- end }}
{{- $ports = concat $ports (list .name (int .containerPort)) }}
{{- end }}
{{- end }}
{{- end }}
{{- $annotations := .root.Values.podAnnotations | default dict | values | join " " }}
{{- range $index, $volume := .section.extraVolumes }}
{{- $path := print $.path "extraVolumes[" .name "]" }}
{{- if or (has .name (slice $volumes 0 $index)) (regexMatch "^([= extraRules.volumes =])$" .name) }}
{{ $path }}: has the name of another volume, or a name that the chart reserves. Use a different name
{{- else if and (hasKey . "emptyDir") (not (.emptyDir).sizeLimit) }}
{{ $path }}.emptyDir: has no sizeLimit, so it could fill the node's disk. Write emptyDir: {sizeLimit: 64Mi}
{{- else if values . | compact | len | ne 2 | or (ne (len .) 2) }}
{{ $path }}: needs exactly one source. Use configMap, secret, persistentVolumeClaim or emptyDir
{{- else if not (or (has .name $mounted) (regexMatch (printf "(^|[^a-z0-9-])%s([^a-z0-9-]|$)" .name) $annotations)) }}
{{ $path }}: is not mounted by any container. Add it to {{ $.path }}extraVolumeMounts, or remove the volume
{{- end }}
{{- end }}
{{- end }}

{{- /* What is wrong with JVM options and ephemeral storage, each problem in a line. Arguments: the section, its path, the bytes of emptyDir volumes and logs. */}}
{{- define "[= prefix =].processProblems" -}}
{{- $section := first . }}
{{- $path := index . 1 }}
{{- range $index, $option := $section.jvmOptions }}
{{- if or (include "[= prefix =].isSecret" .) (and (hasPrefix "-D" .) (regexFind "^[^=]*" . | regexMatch `[= extraRules.secretName =]`)) }}
{{ $path }}jvmOptions[{{ $index }}]: looks like a secret, and anyone who can read the release would see it. Mount a Secret with extraVolumes instead
{{- else if regexMatch `[= extraRules.options =]` . }}
{{ $path }}jvmOptions: {{ . }} conflicts with the options that the chart sets, which include the G1 collector. Remove it. For the heap, logs and JMX, use the values heap, logConfiguration and metrics
{{- else if regexMatch `^-X.*[0-9][KMGT]i$` . }}
{{ $path }}jvmOptions: {{ . }} has a unit of Kubernetes, so the JVM would not start. Write {{ trimSuffix "i" . }}
{{- end }}
{{- end }}
{{- with get $section.resources.limits "ephemeral-storage" }}
{{- $least := last $ }}
{{- range $section.extraVolumes }}{{ $least = include "[= prefix =].bytes" ((.emptyDir).sizeLimit | default 0) | add $least }}{{ end }}
{{- $least = get $section.resources.requests "ephemeral-storage" | default 0 | include "[= prefix =].bytes" | max $least }}
{{- if lt (include "[= prefix =].bytes" . | int64) $least }}
{{ $path }}resources.limits.ephemeral-storage: {{ . }} is less than the request, or than the pod's logs and emptyDir volumes may use. Use at least {{ div (add $least 1048575) 1048576 }}Mi
{{- end }}
{{- end }}
{{- end }}

[# part: problems #]
[% for pods in extras %]
{{- if [= ".Values.controller.enabled" if pods.path and helm.isSwitch("controller.enabled") else "true" =] }}
{{- $bytes := [= pods.ephemeral =] }}
[% if helm.isSwitch("storage.persistent") %]
{{- if not .Values.storage.persistent }}{{ $bytes = include "[= prefix =].bytes" [= pods.section =].storage.size | add $bytes }}{{ end }}
[% endif %]
{{- include "[= prefix =].processProblems" (list [= pods.section =] "[= pods.path =]" $bytes) }}
[% if pods.hasAdditions %]
{{- $ports := list "replication" "replication-tls" "controller" "controller-tls" 9091 9191 9093 9193[% for port in pods.ports %][% if not port.isMetrics() %] "[= port.name() =]" [= listeners[0].port if hasTls and port.name() == "client" else port.number() =][% endif %][% endfor %] }}
[% if metricsPort %]
{{- if [= ".Values.metrics.enabled" if helm.isValue("metrics.enabled") else "true" =] }}{{ $ports = concat $ports (list "metrics" [= metricsPort =] 5555) }}{{ end }}
[% endif %]
[% if hasExternal and not pods.path %]
{{- if .Values.externalAccess.enabled }}{{ $ports = concat $ports (list "external" (int .Values.externalAccess.port)) }}{{ end }}
[% endif %]
{{- include "[= prefix =].additionProblems" (dict "root" . "section" [= pods.section =] "path" "[= pods.path =]" "ports" $ports "containers" (list[% for name in pods.containers %] "[= name =]"[% endfor %]) "readable" (list[% for name in pods.readable %] "[= name =]"[% endfor %]) "taken" (list[% if helm.isValue("metrics.existingConfigMap") %] "/etc/kafka-k8s-jmx-rules"[% endif %][% for path in pods.taken %] "[= path =]"[% endfor %])) }}
[% endif %]
{{- end }}
[% endfor %]
[% if helm.isValue("serviceAccount.name") %]
{{- $isUpgrade := .Release.IsUpgrade }}
{{- with .Values.serviceAccount }}
{{- if and .create (regexMatch (printf "^(default|%s-(controller|zookeeper|topics|certs|test-clients))$" $name) .name) }}
serviceAccount.name: {{ .name }} is the name of another ServiceAccount. Use a different name, or set serviceAccount.create to false
{{- else if gt (len .name) 253 }}
serviceAccount.name: has {{ len .name }} characters, but Kubernetes allows 253. Use a shorter name
{{- else if and .annotations (not .create) }}
serviceAccount.annotations: have no effect, because the chart does not create the ServiceAccount. Remove them, or set serviceAccount.create to true
{{- else if and .name (not .create) $isUpgrade }}
{{- include "[= prefix =].deletedAccount" $ }}
{{- end }}
{{- end }}
[% endif %]
{{- if and .Values.jvmOptions (hasKey (.Values.env | default dict) "KAFKA_OPTS") }}
env.KAFKA_OPTS: has no effect next to jvmOptions. Move its options to jvmOptions
{{- end }}
[% if helm.isValue("podSecurityContext.runAsUser") %]
[% set ids = cluster.brokers().pods().security() %]
{{- with .Values.podSecurityContext }}
{{- if and $.Values.openshift (ne (printf "%d %d %d" (int .runAsUser) (int .runAsGroup) (int .fsGroup)) "[= ids.user().get() =] [= ids.group().get() =] [= ids.fsGroup().get() =]") }}
podSecurityContext: has no effect with openshift, because OpenShift assigns the IDs. Remove one of the two
{{- end }}
{{- end }}
[% endif %]
[# part: guard #]
{{- $wasUser := $running.set.spec.template.spec.securityContext | default dict }}
{{- $isUser := $rendered.set.spec.template.spec.securityContext }}
{{- if and $running.set.spec.volumeClaimTemplates $wasUser.runAsUser $isUser.runAsUser (ne (int $wasUser.runAsUser) (int $isUser.runAsUser)) (eq (int $wasUser.fsGroup) (int $isUser.fsGroup)) }}
{{- $harms = append $harms (list "storage" $name (printf "its files belong to the user %d, so the first restarted pod would fail. Kubernetes updates file permissions only when the group changes. Keep podSecurityContext.runAsUser, or also change podSecurityContext.fsGroup" (int $wasUser.runAsUser)) ":user") }}
{{- end }}

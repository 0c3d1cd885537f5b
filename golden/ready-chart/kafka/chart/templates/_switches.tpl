{{- define "kafka-k8s.kafka.quorumSize" -}}
{{- ternary .Values.controller.replicaCount (include "kafka-k8s.kafka.votersAmong" (list . .Values.replicaCount)) .Values.controller.enabled | int }}
{{- end }}

{{- define "kafka-k8s.kafka.votersAmong" -}}
{{- $count := int (last .) }}
{{- int (first .).Values.voters | default (ternary 3 $count (eq $count 4)) }}
{{- end }}

{{- define "kafka-k8s.kafka.majority" -}}
{{- $size := include "kafka-k8s.kafka.quorumSize" . | int }}
{{- ternary (div $size 2 | add1) 0 (gt $size 2) }}
{{- end }}

{{- define "kafka-k8s.kafka.quorumVoters" -}}
{{- $name := printf "%s-broker" (include "kafka-k8s.kafka.fullname" .) }}
{{- $service := printf "%s-broker-headless" (include "kafka-k8s.kafka.fullname" .) }}
{{- $first := 0 }}
{{- if .Values.controller.enabled }}
{{- $name = include "kafka-k8s.kafka.fullname" . | printf "%s-controller" }}
{{- $service = print $name "-headless" }}
{{- $first = 1000 }}
{{- end }}
{{- $port := ternary 9193 9093 .Values.tls.enabled }}
{{- $voters := list }}
{{- range $ordinal := include "kafka-k8s.kafka.quorumSize" . | int | until }}
{{- $host := printf "%s-%d.%s.%s.svc.%s" $name $ordinal $service $.Release.Namespace $.Values.clusterDomain }}
{{- $voters = printf "%d@%s:%d" (add $first $ordinal) $host $port | append $voters }}
{{- end }}
{{- join "," $voters }}
{{- end }}

{{- define "kafka-k8s.kafka.jvmOptions" -}}
{{- $all := list }}
{{- if (first .).Values.metrics.enabled }}{{ $all = list "$agent" }}{{ end }}
{{- $properties := dict }}
{{- range (last .).jvmOptions }}
{{- if hasPrefix "-D" . }}{{ $_ := regexReplaceAll "^[^=]*=?" . "" | set $properties (regexFind "^[^=]*" .) }}{{ else }}{{ $all = append $all . }}{{ end }}
{{- end }}
{{- range $key, $value := $properties }}{{ $all = print $key "=" $value | append $all }}{{ end }}
{{- join " " $all }}
{{- end }}

{{- define "kafka-k8s.kafka.serviceAccount" -}}
{{- .Values.serviceAccount.name | default (ternary (printf "%s-broker" (include "kafka-k8s.kafka.fullname" .)) "default" .Values.serviceAccount.create) }}
{{- end }}

{{- define "kafka-k8s.kafka.mounts" -}}
{{- $all := list }}
{{- range . }}{{ $all = ternary . (omit . "readOnly") (eq (toString .readOnly) "true") | append $all }}{{ end }}
{{- toJson $all }}
{{- end }}

{{- define "kafka-k8s.kafka.container" -}}
{{- $root := first . }}
{{- with last . }}
{{- $resources := dict "requests" (dict "cpu" "50m") "limits" dict }}
{{- range $kind, $amounts := .resources }}
{{- range $key, $amount := $amounts }}{{ $_ := toJson $amount | trimAll `"` | set (get $resources $kind) $key }}{{ end }}
{{- end }}
{{- $_ := set $resources.requests "memory" $resources.limits.memory }}
{{- if and $root.Values.resources.limits.cpu (not $resources.limits.cpu) }}
{{- $_ := gt (include "kafka-k8s.kafka.millis" $resources.requests.cpu | int64) 1000 | ternary $resources.requests.cpu "1" | set $resources.limits "cpu" }}
{{- end }}
{{- $env := list }}
{{- $texts := dict }}
{{- range .env }}{{ if .valueFrom }}{{ $env = append $env . }}{{ else }}{{ $_ := .value | default "" | set $texts .name }}{{ end }}{{ end }}
{{- range $name, $value := $texts }}{{ $env = dict "name" $name "value" $value | append $env }}{{ end }}
{{- $ports := list }}
{{- range .ports }}{{ $ports = dict "protocol" "TCP" | merge dict . | append $ports }}{{ end }}
{{- $container := dict "name" .name "image" (include "kafka-k8s.kafka.image" (list $root (dict "repository" .image))) "imagePullPolicy" (.imagePullPolicy | default "IfNotPresent") "resources" $resources }}
{{- $_ := dict "allowPrivilegeEscalation" false "capabilities" (dict "drop" (list "ALL")) "readOnlyRootFilesystem" true | set $container "securityContext" }}
{{- range $key, $list := dict "command" .command "args" .args "env" $env "envFrom" .envFrom "ports" $ports "volumeMounts" (include "kafka-k8s.kafka.mounts" .volumeMounts | mustFromJson) }}
{{- if $list }}{{ $_ := set $container $key $list }}{{ end }}
{{- end }}
{{- toJson $container }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.extras" -}}
{{- $first := list }}
{{- range (last .).initContainers }}
{{- $first = set (include "kafka-k8s.kafka.container" (list (first $) .) | mustFromJson) "terminationMessagePolicy" "FallbackToLogsOnError" | append $first }}
{{- end }}
{{- $sidecars := list }}
{{- $ports := list }}
{{- $open := list }}
{{- range (last .).sidecars }}
{{- $sidecars = include "kafka-k8s.kafka.container" (list (first $) .) | mustFromJson | append $sidecars }}
{{- range .ports }}
{{- $ports = dict "name" .name "port" .containerPort "protocol" "TCP" "targetPort" .name | append $ports }}
{{- $open = dict "port" .name "protocol" "TCP" | append $open }}
{{- end }}
{{- end }}
{{- dict "mounts" (include "kafka-k8s.kafka.mounts" (last .).extraVolumeMounts | mustFromJson) "initContainers" $first "sidecars" $sidecars "ports" $ports "ingress" (empty $open | ternary list (dict "ports" $open | list)) | toJson }}
{{- end }}

{{- define "kafka-k8s.kafka.mountProblems" -}}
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

{{- define "kafka-k8s.kafka.containerProblems" -}}
{{- $path := first . }}
{{- with last . }}
{{- if or (not (regexMatch ":[^/]*$" .image)) (hasSuffix ":latest" .image) }}
{{ $path }}.image: {{ .image }} can change between two pods of one cluster. Use a version tag or a digest
{{- end }}
{{- $limits := (.resources).limits | default dict }}
{{- $requests := merge dict ((.resources).requests | default dict) (dict "cpu" "50m") }}
{{- $memory := include "kafka-k8s.kafka.bytes" ($limits.memory | default 0) | int64 }}
{{- if lt $memory 6291456 }}
{{ $path }}.resources.limits.memory: is {{ $limits.memory | default "missing" }}, but each container needs a limit of at least 6Mi. Set a limit such as 128Mi
{{- else if ne $memory (include "kafka-k8s.kafka.bytes" ($requests.memory | default $limits.memory) | int64) }}
{{ $path }}.resources.requests.memory: {{ $requests.memory }} differs from the limit, {{ $limits.memory }}, so a full node could evict the Kafka pod. Remove the request
{{- end }}
{{- range $key, $unit := dict "cpu" "kafka-k8s.kafka.millis" "ephemeral-storage" "kafka-k8s.kafka.bytes" }}
{{- if and (get $limits $key) (lt (include $unit (get $limits $key) | int64) (include $unit (get $requests $key | default 0) | int64)) }}
{{ $path }}.resources.limits.{{ $key }}: {{ get $limits $key }} is less than the request, {{ get $requests $key }}. Raise the limit, or lower the request
{{- end }}
{{- end }}
{{- if concat (.command | default list) (.args | default list) | join " " | include "kafka-k8s.kafka.isSecret" }}
{{ $path }}.{{ .command | default list | join " " | include "kafka-k8s.kafka.isSecret" | empty | ternary "args" "command" }}: looks like a secret, and anyone who can read the release would see it. Use a variable with valueFrom, and refer to it as $(NAME)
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
{{- else if or (include "kafka-k8s.kafka.isSecret" $value) (and (regexMatch `([Pp][Aa][Ss][Ss]([Ww][Oo][Rr][Dd]|[Ww][Dd]|[Pp][Hh][Rr][Aa][Ss][Ee])|[Ss][Ee][Cc][Rr][Ee][Tt]|[Tt][Oo][Kk][Ee][Nn]|[Cc][Rr][Ee][Dd][Ee][Nn][Tt][Ii][Aa][Ll][Ss]?([._-]?[Jj][Ss][Oo][Nn])?|[Jj][Aa][Aa][Ss][._-]?[Cc][Oo][Nn][Ff][Ii][Gg]|[Cc][Oo][Nn][Nn][Ee][Cc][Tt][Ii][Oo][Nn][._-]?[Ss][Tt][Rr][Ii][Nn][Gg]|[Aa][Uu][Tt][Hh][._-]?[Uu][Ss][Ee][Rr][._-]?[Ii][Nn][Ff][Oo]|([Aa][Cc][Cc][Ee][Ss][Ss]|[Aa][Cc][Cc][Oo][Uu][Nn][Tt]|[Aa][Pp][Ii]|[Ee][Nn][Cc][Rr][Yy][Pp][Tt][Ii][Oo][Nn]|[Ll][Ii][Cc][Ee][Nn][Ss][Ee]|[Mm][Aa][Ss][Tt][Ee][Rr]|[Pp][Rr][Ii][Vv][Aa][Tt][Ee]|[Ss][Ee][Cc][Rr][Ee][Tt]|[Ss][Hh][Aa][Rr][Ee][Dd]|[Ss][Ii][Gg][Nn][Ii][Nn][Gg])[._-]?[Kk][Ee][Yy]|(^|[._-]|[Dd][Bb]|[Pp][Gg]|[Aa][Dd][Mm][Ii][Nn]|[Rr][Oo][Oo][Tt]|[Uu][Ss][Ee][Rr])[Pp][Aa][Ss][Ss]|[._-]([Pp][Ww]|[Pp][Ww][Dd]))([._-]?[0-9]+)?$` .name) (not (trim $value | regexMatch `^([Tt][Rr][Uu][Ee]|[Ff][Aa][Ll][Ss][Ee]|[Yy][Ee][Ss]|[Nn][Oo]|[Oo][Nn]|[Oo][Ff][Ff]|[01]|\$\([A-Za-z_][A-Za-z0-9_]*\)|/(app|config|credentials|data|etc|home|mnt|opt|run|secrets?|srv|tmp|usr|var|vault)(/[A-Za-z0-9_.@-]+)+)?$`))) }}
{{ $path }}.env: {{ .name }} looks like a secret, and anyone who can read the release would see it. Store it in a Secret, and use valueFrom
{{- end }}
{{- $names = append $names .name }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.isSecret" -}}
{{- if regexMatch `(?i)(pass(word|wd|phrase)|secret|token|credentials?([._-]?json)?|jaas[._-]?config|connection[._-]?string|auth[._-]?user[._-]?info|(access|account|api|encryption|license|master|private|secret|shared|signing)[._-]?key|(^|[._-]|db|pg|admin|root|user)pass|[._-](pw|pwd))([._-]?[0-9]+)?( *= *|["']? *: +|["'] *: *)["']?([^$"' ;,&*/{%]|[{][^{]|%[^%])|(^| )--?[a-z0-9.-]*(pass(word|wd|phrase)|secret|token|credentials?([._-]?json)?|jaas[._-]?config|connection[._-]?string|auth[._-]?user[._-]?info|(access|account|api|encryption|license|master|private|secret|shared|signing)[._-]?key|(^|[._-]|db|pg|admin|root|user)pass|[._-](pw|pwd))([._-]?[0-9]+)? +["']?[^$"' -]|://[^/ :@]*:[^$/ @][^/ @]*@|-----BEGIN [A-Z ]*PRIVATE KEY|authorization["']? *[:=] *["']?(basic|bearer) +[a-z0-9]|\b(AKIA[0-9A-Z]{16}|gh[opsu]_[0-9a-z]{36}|eyJ[0-9a-z_-]{8,}[.]eyJ[0-9a-z_-]{8,})` . }}true{{ end }}
{{- end }}

{{- define "kafka-k8s.kafka.additionProblems" -}}
{{- $mounted := list }}
{{- $volumes := list }}
{{- range .section.extraVolumes }}{{ $volumes = append $volumes .name }}{{ end }}
{{- range .section.extraVolumeMounts }}{{ $mounted = append $mounted .name }}{{ end }}
{{- include "kafka-k8s.kafka.mountProblems" (list (print .path "extraVolumeMounts") .section.extraVolumeMounts .taken $volumes list) }}
{{- $names := .containers }}
{{- $ports := .ports }}
{{- range $list, $containers := pick .section "initContainers" "sidecars" }}
{{- range $containers }}
{{- $path := print $.path $list "[" .name "]" }}
{{- if or (has .name $names) (regexMatch "^(copy-jmx-exporter|jmx-exporter|kafka|zone|zookeeper)$" .name) }}
{{ $path }}: has the name of another container, or a name that the chart reserves. Use a different name
{{- end }}
{{- $names = append $names .name }}
{{- include "kafka-k8s.kafka.containerProblems" (list $path .) }}
{{- if and (get ((.resources).limits | default dict) "ephemeral-storage") (not (get $.section.resources.limits "ephemeral-storage")) }}
{{ $.path }}resources.limits.ephemeral-storage: is missing, so the limit of {{ $path }} would apply to the whole pod, and Kubernetes could evict the pod. Set both limits, or neither
{{- end }}
{{- include "kafka-k8s.kafka.mountProblems" (list (print $path ".volumeMounts") .volumeMounts (list "/dev" "/etc/hostname" "/etc/hosts" "/etc/resolv.conf" "/proc" "/sys") $volumes $.readable) }}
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
{{- if or (has .name (slice $volumes 0 $index)) (regexMatch "^(config|data|data-[0-9]+|metadata|node-reader-token|run|tmp|tmp-metrics|tls(-[a-z0-9]+)?|image-volumes|kafka-k8s-jmx-rules|jmx-exporter)$" .name) }}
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

{{- define "kafka-k8s.kafka.processProblems" -}}
{{- $section := first . }}
{{- $path := index . 1 }}
{{- range $index, $option := $section.jvmOptions }}
{{- if or (include "kafka-k8s.kafka.isSecret" .) (and (hasPrefix "-D" .) (regexFind "^[^=]*" . | regexMatch `([Pp][Aa][Ss][Ss]([Ww][Oo][Rr][Dd]|[Ww][Dd]|[Pp][Hh][Rr][Aa][Ss][Ee])|[Ss][Ee][Cc][Rr][Ee][Tt]|[Tt][Oo][Kk][Ee][Nn]|[Cc][Rr][Ee][Dd][Ee][Nn][Tt][Ii][Aa][Ll][Ss]?([._-]?[Jj][Ss][Oo][Nn])?|[Jj][Aa][Aa][Ss][._-]?[Cc][Oo][Nn][Ff][Ii][Gg]|[Cc][Oo][Nn][Nn][Ee][Cc][Tt][Ii][Oo][Nn][._-]?[Ss][Tt][Rr][Ii][Nn][Gg]|[Aa][Uu][Tt][Hh][._-]?[Uu][Ss][Ee][Rr][._-]?[Ii][Nn][Ff][Oo]|([Aa][Cc][Cc][Ee][Ss][Ss]|[Aa][Cc][Cc][Oo][Uu][Nn][Tt]|[Aa][Pp][Ii]|[Ee][Nn][Cc][Rr][Yy][Pp][Tt][Ii][Oo][Nn]|[Ll][Ii][Cc][Ee][Nn][Ss][Ee]|[Mm][Aa][Ss][Tt][Ee][Rr]|[Pp][Rr][Ii][Vv][Aa][Tt][Ee]|[Ss][Ee][Cc][Rr][Ee][Tt]|[Ss][Hh][Aa][Rr][Ee][Dd]|[Ss][Ii][Gg][Nn][Ii][Nn][Gg])[._-]?[Kk][Ee][Yy]|(^|[._-]|[Dd][Bb]|[Pp][Gg]|[Aa][Dd][Mm][Ii][Nn]|[Rr][Oo][Oo][Tt]|[Uu][Ss][Ee][Rr])[Pp][Aa][Ss][Ss]|[._-]([Pp][Ww]|[Pp][Ww][Dd]))([._-]?[0-9]+)?$`)) }}
{{ $path }}jvmOptions[{{ $index }}]: looks like a secret, and anyone who can read the release would see it. Mount a Secret with extraVolumes instead
{{- else if regexMatch `^(-X?m[sx][0-9].*|-XX:(Initial|Max|Min)(HeapSize|RAM|RAMFraction|RAMPercentage)=.*|-XX:[+-]Use[A-Za-z0-9]*GC|-Dlog4j2?\.configuration(File)?(=.*)?|-XX:[+-](Crash|Exit)OnOutOfMemoryError|-(cp|-?class-?path|jar|m|-?module|p|-?module-path|X|-?show-?version|-?version|-?help(-extra)?|h|-?dry-run|-?(list|describe|validate)-modules?|-?show-module-resolution)(=.*)?|-XX:(Flags|VMOptionsFile)=.*|-Dcom[.]sun[.]management[.]jmxremote.*)$` . }}
{{ $path }}jvmOptions: {{ . }} conflicts with the options that the chart sets, which include the G1 collector. Remove it. For the heap, logs and JMX, use the values heap, logConfiguration and metrics
{{- else if regexMatch `^-X.*[0-9][KMGT]i$` . }}
{{ $path }}jvmOptions: {{ . }} has a unit of Kubernetes, so the JVM would not start. Write {{ trimSuffix "i" . }}
{{- end }}
{{- end }}
{{- with get $section.resources.limits "ephemeral-storage" }}
{{- $least := last $ }}
{{- range $section.extraVolumes }}{{ $least = include "kafka-k8s.kafka.bytes" ((.emptyDir).sizeLimit | default 0) | add $least }}{{ end }}
{{- $least = get $section.resources.requests "ephemeral-storage" | default 0 | include "kafka-k8s.kafka.bytes" | max $least }}
{{- if lt (include "kafka-k8s.kafka.bytes" . | int64) $least }}
{{ $path }}resources.limits.ephemeral-storage: {{ . }} is less than the request, or than the pod's logs and emptyDir volumes may use. Use at least {{ div (add $least 1048575) 1048576 }}Mi
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.brokerListeners" -}}
{{- $names := list (ternary "REPLICATION_TLS" "REPLICATION" .Values.tls.enabled) "CLIENT" }}
{{- if .Values.externalAccess.enabled }}{{ $names = append $names "EXTERNAL" }}{{ end }}
{{- toJson $names }}
{{- end }}

{{- define "kafka-k8s.kafka.externalHosts" -}}
{{- $access := (first .).Values.externalAccess }}
{{- $all := list }}
{{- if include "kafka-k8s.kafka.protocol" (list (first .) "external") | hasSuffix "SSL" }}
{{- if eq $access.type "LoadBalancer" }}
{{- $all = list (print "*." $access.domain) }}
{{- if $access.brokerHost }}
{{- with include "kafka-k8s.kafka.balancers" (first .) | mustFromJson }}{{ $all = append .hosts .bootstrap }}{{ end }}
{{- end }}
{{- else if eq $access.type "NodePort" }}
{{- $all = list $access.host | compact }}
{{- else }}
{{- range $access.addresses }}{{ $all = regexReplaceAll ":[0-9]+$" . "" | trimAll "[]" | append $all }}{{ end }}
{{- end }}
{{- end }}
{{- $hosts := list }}
{{- range without $all "localhost" | uniq }}
{{- if regexMatch "^[0-9.]+$|:" . | eq (last $) }}{{ $hosts = append $hosts . }}{{ end }}
{{- end }}
{{- toJson $hosts }}
{{- end }}

{{- define "kafka-k8s.kafka.addedHosts" -}}
{{- $hosts := include "kafka-k8s.kafka.externalHosts" . | mustFromJson }}
{{- with first . }}
{{- $service := print (include "kafka-k8s.kafka.bootstrap" .) "." .Release.Namespace }}
{{- without $hosts $service (print $service ".svc") (print $service ".svc." .Values.clusterDomain) | toJson }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.valueAt" -}}
{{- $value := (first .).Values }}
{{- range splitList "." (last .) }}{{ $value = get $value . }}{{ end }}
{{- toJson $value }}
{{- end }}

{{- define "kafka-k8s.kafka.switchProblems" -}}
{{- $name := include "kafka-k8s.kafka.fullname" . }}
{{- $defaults := (.Files.Get "known-values.yaml" | include "kafka-k8s.kafka.validYaml" | fromYaml).defaults }}
{{- range $switch, $paths := dict
  "companions.kafbatUi.enabled" (list "companions.kafbatUi.loginSecret" "companions.kafbatUi.peers")
  "controller.enabled" (list "controller.replicaCount" "controller.resources.requests.cpu" "controller.resources.requests.memory" "controller.resources.limits.memory" "controller.resources.limits.cpu" "controller.storage.className" "controller.storage.attributesClassName" "controller.storage.size" "controller.affinity" "controller.podAntiAffinity" "controller.nodeSelector" "controller.tolerations" "controller.resources.requests.ephemeral-storage" "controller.resources.limits.ephemeral-storage" "controller.jvmOptions" "controller.extraVolumes" "controller.extraVolumeMounts" "controller.initContainers" "controller.sidecars")
  "externalAccess.brokerHost" (list "externalAccess.bootstrapHost")
  "metrics.enabled" (list "metrics.existingConfigMap" "metrics.podMonitor.enabled" "metrics.prometheusRule.enabled" "metrics.dashboard.enabled")
  "plainUsers.names" (list "plainUsers.existingSecret")
  "tls.enabled" (list "tls.issuer" "tls.issuerKind" "tls.generated" "tls.existingSecret" "users" "superUsers" "externalAccess.protocol" "plainUsers.names")
  "tls.existingSecret" (list "tls.subject")
}}
{{- if has (include "kafka-k8s.kafka.valueAt" (list $ $switch)) (list "false" `""` "[]") }}
{{- range $path := $paths }}
{{- if ne (include "kafka-k8s.kafka.valueAt" (list $ $path)) (get $defaults $path | toJson) }}
{{- if hasPrefix "controller." $path }}
{{ $path }}: has no effect, because there are no dedicated controllers. For the pods that store records, use {{ trimPrefix "controller." $path }} instead. For dedicated controllers, which store only metadata, set controller.enabled to true
{{- else }}
{{ $path }}: has no effect without {{ $switch }}. Set {{ $switch }}{{ if hasSuffix ".enabled" $switch }} to true{{ end }}, or remove this value
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- $size := include "kafka-k8s.kafka.quorumSize" . | int }}
{{- $plain := sub .Values.replicaCount $size }}
{{- if and (not .Values.controller.enabled) (lt $plain 0) }}
voters: {{ $size }} is more than replicaCount, which is {{ int .Values.replicaCount }}. Each controller runs in a broker's pod. Raise replicaCount, or in a new release use fewer voters
{{- else if not (has $size (list 1 3 5 7 9)) }}
{{- if or .Values.controller.enabled .Values.voters }}
{{ ternary "controller.replicaCount" "voters" .Values.controller.enabled }}: {{ $size }} is even, so the quorum survives no more failures than one of {{ sub $size 1 }}. Use 1, 3 or 5
{{- else }}
replicaCount: {{ $size }} is not a useful size for a quorum, and all brokers would be KRaft controllers. Set voters to 1, 3 or 5. A running release must keep its number of controllers
{{- end }}
{{- end }}
{{- if not .Values.controller.enabled }}
{{- if gt (int .Values.leavingBrokers) (max $plain 0) }}
leavingBrokers: cannot remove brokers that are also the controllers. Set it to {{ if gt $plain 0 }}at most {{ end }}{{ max $plain 0 }}
{{- end }}
{{- else if not (has (int .Values.voters) (list 0 0)) }}
voters: has no effect with controller.enabled. Remove it, and use controller.replicaCount
{{- end }}
{{- if and .Values.controller.enabled (gt (print $name "-controller" | len) 52) }}
controller.enabled: the StatefulSet name {{ $name }}-controller has more than 52 characters, so its pods could not start. Use a shorter release name, or set fullnameOverride
{{- end }}
{{- with .Values.metrics }}
{{- if and .existingConfigMap (or .prometheusRule.enabled .dashboard.enabled) }}
metrics.existingConfigMap: replaces the chart's rules, which its alerts and its dashboard need. Remove it, or turn off metrics.prometheusRule and metrics.dashboard
{{- end }}
{{- end }}
{{- if .Values.controller.enabled }}
{{- $bytes := 268435456 }}
{{- if not .Values.storage.persistent }}{{ $bytes = include "kafka-k8s.kafka.bytes" .Values.controller.storage.size | add $bytes }}{{ end }}
{{- include "kafka-k8s.kafka.processProblems" (list .Values.controller "controller." $bytes) }}
{{- $ports := list "replication" "replication-tls" "controller" "controller-tls" 9091 9191 9093 9193 "controller-tls" 9193 }}
{{- if .Values.metrics.enabled }}{{ $ports = concat $ports (list "metrics" 9404 5555) }}{{ end }}
{{- include "kafka-k8s.kafka.additionProblems" (dict "root" . "section" .Values.controller "path" "controller." "ports" $ports "containers" (list) "readable" (list "config" "data") "taken" (list "/etc/kafka-k8s-jmx-rules" "/etc/kafka-k8s" "/run/kafka" "/etc/kafka-tls" "/run/kafka-tls" "/opt/jmx-exporter" "/bin" "/dev" "/lib" "/lib64" "/opt/java" "/opt/kafka" "/proc" "/sbin" "/sys" "/tmp" "/usr" "/var/run" "/etc/hostname" "/etc/hosts" "/etc/resolv.conf" "/var/lib/kafka/data" "/etc/kafka/secrets" "/mnt/shared/config")) }}
{{- end }}
{{- if true }}
{{- $bytes := 268435456 }}
{{- if not .Values.storage.persistent }}{{ $bytes = include "kafka-k8s.kafka.bytes" .Values.storage.size | add $bytes }}{{ end }}
{{- include "kafka-k8s.kafka.processProblems" (list .Values "" $bytes) }}
{{- $ports := list "replication" "replication-tls" "controller" "controller-tls" 9091 9191 9093 9193 "replication-tls" 9191 "client" (int .Values.listeners.client.port) }}
{{- if .Values.metrics.enabled }}{{ $ports = concat $ports (list "metrics" 9404 5555) }}{{ end }}
{{- if .Values.externalAccess.enabled }}{{ $ports = concat $ports (list "external" (int .Values.externalAccess.port)) }}{{ end }}
{{- include "kafka-k8s.kafka.additionProblems" (dict "root" . "section" .Values "path" "" "ports" $ports "containers" (list) "readable" (list "config" "data") "taken" (list "/etc/kafka-k8s-jmx-rules" "/etc/kafka-k8s" "/run/kafka" "/etc/kafka-tls" "/run/kafka-tls" "/opt/jmx-exporter" "/bin" "/dev" "/lib" "/lib64" "/opt/java" "/opt/kafka" "/proc" "/sbin" "/sys" "/tmp" "/usr" "/var/run" "/etc/hostname" "/etc/hosts" "/etc/resolv.conf" "/var/lib/kafka/data" "/etc/kafka/secrets" "/mnt/shared/config")) }}
{{- end }}
{{- $isUpgrade := .Release.IsUpgrade }}
{{- with .Values.serviceAccount }}
{{- if and .create (regexMatch (printf "^(default|%s-(controller|zookeeper|topics|certs|test-clients))$" $name) .name) }}
serviceAccount.name: {{ .name }} is the name of another ServiceAccount. Use a different name, or set serviceAccount.create to false
{{- else if gt (len .name) 253 }}
serviceAccount.name: has {{ len .name }} characters, but Kubernetes allows 253. Use a shorter name
{{- else if and .annotations (not .create) }}
serviceAccount.annotations: have no effect, because the chart does not create the ServiceAccount. Remove them, or set serviceAccount.create to true
{{- else if and .name (not .create) $isUpgrade }}
{{- include "kafka-k8s.kafka.deletedAccount" $ }}
{{- end }}
{{- end }}
{{- if and .Values.jvmOptions (hasKey (.Values.env | default dict) "KAFKA_OPTS") }}
env.KAFKA_OPTS: has no effect next to jvmOptions. Move its options to jvmOptions
{{- end }}
{{- with .Values.podSecurityContext }}
{{- if and $.Values.openshift (ne (printf "%d %d %d" (int .runAsUser) (int .runAsGroup) (int .fsGroup)) "1000 1000 1000") }}
podSecurityContext: has no effect with openshift, because OpenShift assigns the IDs. Remove one of the two
{{- end }}
{{- end }}
{{- with .Values.companions.kafbatUi }}
{{- if and .enabled (not .loginSecret) }}
companions.kafbatUi.loginSecret: is empty, but the web UI shows all records, and needs a login. Name a Secret with the keys username and password
{{- end }}
{{- end }}
{{- $listeners := include "kafka-k8s.kafka.brokerListeners" . | mustFromJson | concat (ternary "CONTROLLER_TLS" "CONTROLLER" .Values.tls.enabled | list) }}
{{- range $key, $any := include "kafka-k8s.kafka.config" . | mustFromJson }}
{{- $listener := regexFind "^listener[.]name[.][^.]+" $key | trimPrefix "listener.name." }}
{{- if and $listener (not (has (upper $listener) $listeners)) }}
config.{{ $key }}: has no effect, because the pods have no listener {{ $listener }}. Use one of {{ join ", " $listeners | lower }}, or remove the setting
{{- else if and $.Values.tls.enabled (regexMatch `^((listener\.name\.[^.]+\.)?(ssl\.((key|trust)store\..*|key\.password|client\.auth|principal\.mapping\.rules|protocol|provider|endpoint\.identification\.algorithm|engine\.factory\.class|(key|trust)manager\.algorithm|secure\.random\.implementation)|sasl\.(enabled\.mechanisms|mechanism\.(inter\.broker|controller)\.protocol)|(.+\.)?sasl\.jaas\.config|principal\.builder\.class|connections\.max\.reauth\.ms)|allow\.everyone\.if\.no\.acl\.found|authorizer\.class\.name|super\.users)$` $key) }}
config.{{ $key }}: is set by the chart while tls.enabled is true. Remove the setting. For permissions, use the values users and superUsers
{{- else if and (not $.Values.tls.enabled) (regexMatch `^(listener\.name\..*\.)?(ssl|sasl)\.` $key) }}
config.{{ $key }}: has no effect without TLS. Remove the setting, or set tls.enabled to true
{{- end }}
{{- end }}
{{- include "kafka-k8s.kafka.loginProblems" . }}
{{- if .Values.tls.enabled }}
{{- include "kafka-k8s.kafka.tlsProblems" . }}
{{- end }}
{{- if .Values.externalAccess.enabled }}
{{- include "kafka-k8s.kafka.externalProblems" . }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.externalSettings" -}}
{{- $defaults := (.Files.Get "known-values.yaml" | include "kafka-k8s.kafka.validYaml" | fromYaml).defaults }}
{{- $changed := list }}
{{- range $key, $value := .Values.externalAccess }}
{{- if print "externalAccess." $key | get $defaults | toJson | ne (toJson $value) }}{{ $changed = append $changed $key }}{{ end }}
{{- end }}
{{- toJson $changed }}
{{- end }}

{{- define "kafka-k8s.kafka.externalProblems" -}}
{{- $root := . }}
{{- $access := .Values.externalAccess }}
{{- $count := int $root.Values.replicaCount }}
{{- $lastPod := printf "%s-%d" (printf "%s-broker" (include "kafka-k8s.kafka.fullname" .)) (sub $count 1) }}
{{- $unspecified := "^(0[.]0[.]0[.]0|[0:]+)$" }}
{{- if and .Values.tls.enabled (eq $access.protocol "SASL_PLAINTEXT") (not $access.acceptOpen) }}
externalAccess.protocol: with SASL_PLAINTEXT, anyone who captures the traffic can read records and PLAIN passwords. Remove this value. In a closed network, set externalAccess.acceptOpen to true
{{- end }}
{{- if not (or .Values.tls.enabled $access.acceptOpen) }}
externalAccess.enabled: without TLS, anyone who reaches the port could read, write and delete all records. Set tls.enabled to true. On a laptop or in a closed network, set externalAccess.acceptOpen to true
{{- end }}
{{- $taken := list 5555 9091 9093 9191 9193 (int .Values.listeners.client.port) }}
{{- if .Values.metrics.enabled }}{{ $taken = append $taken 9404 }}{{ end }}
{{- if has (int $access.port) $taken }}
externalAccess.port: {{ int $access.port }} is reserved for another purpose in the pods. Use a different port, such as 9094
{{- end }}
{{- $types := dict "domain" "LoadBalancer" "annotations" "LoadBalancer" "bootstrapAnnotations" "LoadBalancer" "brokerAnnotations" "LoadBalancer" "brokerHost" "LoadBalancer" "bootstrapHost" "LoadBalancer" "labels" "LoadBalancer" "loadBalancerClass" "LoadBalancer" "externalTrafficPolicy" "LoadBalancer" "allocateLoadBalancerNodePorts" "LoadBalancer" "host" "NodePort" "firstNodePort" "NodePort" "addresses" "Addresses" }}
{{- range include "kafka-k8s.kafka.externalSettings" . | mustFromJson }}
{{- if get $types . | default $access.type | ne $access.type }}
externalAccess.{{ . }}: has no effect with the type {{ $access.type }}. Set externalAccess.type to {{ get $types . }}, or remove this value
{{- end }}
{{- end }}
{{- $services := list (print $lastPod "-external") }}
{{- $isLimited := and $access.peers (not .Values.networkPolicy.enabled) }}
{{- if eq $access.type "LoadBalancer" }}
{{- $services = include "kafka-k8s.kafka.fullname" . | printf "%s-bootstrap-external" | append $services }}
{{- $isLimited = and $isLimited (include "kafka-k8s.kafka.needsPolicies" $access.peers) }}
{{- if not $access.domain }}
externalAccess.domain: is empty, but each load balancer needs a DNS name. Set a domain such as kafka.example.com, or set externalAccess.type to NodePort or Addresses
{{- else if gt (print $lastPod "." $access.domain | len) 253 }}
externalAccess.domain: results in host names of more than 253 characters, which DNS does not allow. Use a shorter domain
{{- end }}
{{- else if eq $access.type "NodePort" }}
{{- if regexMatch $unspecified $access.host }}
externalAccess.host: {{ $access.host }} is not an address that clients can connect to. Set a DNS name or an IP address of a node. For kind with port mappings, use localhost
{{- else if and .Values.tls.enabled (ne $access.protocol "SASL_PLAINTEXT") (not $access.host) (not .Values.tls.existingSecret) }}
externalAccess.host: is empty, but with TLS, the certificate must name the host. Set a DNS name or an IP address that leads to the nodes, or provide a certificate for all nodes in tls.existingSecret
{{- else if and (not $access.host) (hasKey (.Values.env | default dict) "POD_NODE_IP") }}
env.POD_NODE_IP: is set by the chart, because externalAccess.host is empty. Remove it
{{- end }}
{{- $last := sub (add $access.firstNodePort $count) 1 }}
{{- if gt $last 32767 }}
externalAccess.firstNodePort: {{ $count }} brokers would need node ports up to {{ $last }}, but the highest node port is 32767. Use a lower port
{{- end }}
{{- else }}
{{- $services = list }}
{{- if ne (len $access.addresses) $count }}
externalAccess.addresses: has {{ len $access.addresses }} address(es) for {{ $count }} broker(s). List one address for each broker, in the order of the pods
{{- end }}
{{- range $access.addresses }}
{{- if or (regexReplaceAll ":[0-9]+$" . "" | trimAll "[]" | regexMatch $unspecified) (gt (regexFind "[0-9]+$" . | int) 65535) }}
externalAccess.addresses: {{ . }} is not an address that clients can connect to. Use a host and a port such as 192.0.2.70:9094
{{- end }}
{{- end }}
{{- end }}
{{- if $isLimited }}
externalAccess.peers: have no effect without NetworkPolicies, so anyone could connect. Set networkPolicy.enabled to true, or set the peers to []
{{- end }}
{{- include "kafka-k8s.kafka.exceptProblems" (list "externalAccess.peers" $access.peers) }}
{{- range $services }}
{{- if gt (len .) 63 }}
externalAccess.enabled: the Service name {{ . }} has more than 63 characters, which Kubernetes rejects. Use a shorter release name, or set fullnameOverride
{{- end }}
{{- end }}
{{- end }}

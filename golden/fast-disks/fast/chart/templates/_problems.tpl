{{- define "kafka-k8s.fast.problems" }}
{{- $root := . }}
{{- $secret := `(?i)(pass(word|wd|phrase)|secret|token|credentials?([._-]?json)?|jaas[._-]?config|connection[._-]?string|auth[._-]?user[._-]?info|(access|account|api|encryption|license|master|private|secret|shared|signing)[._-]?key|(^|[._-]|db|pg|admin|root|user)pass|[._-](pw|pwd))([._-]?[0-9]+)?( *= *|["']? *: +|["'] *: *)["']?([^$"' ;,&*/{%]|[{][^{]|%[^%])|(^| )--?[a-z0-9.-]*(pass(word|wd|phrase)|secret|token|credentials?([._-]?json)?|jaas[._-]?config|connection[._-]?string|auth[._-]?user[._-]?info|(access|account|api|encryption|license|master|private|secret|shared|signing)[._-]?key|(^|[._-]|db|pg|admin|root|user)pass|[._-](pw|pwd))([._-]?[0-9]+)? +["']?[^$"' -]|://[^/ :@]*:[^$/ @][^/ @]*@|-----BEGIN [A-Z ]*PRIVATE KEY|authorization["']? *[:=] *["']?(basic|bearer) +[a-z0-9]|\b(AKIA[0-9A-Z]{16}|gh[opsu]_[0-9a-z]{36}|eyJ[0-9a-z_-]{8,}[.]eyJ[0-9a-z_-]{8,})` }}
{{- range .valueProblems }}
{{ . }}
{{- end }}
{{- if hasPrefix "svc." .Values.clusterDomain }}
clusterDomain: begins with svc, which Service names already contain, so pods could not find each other. Remove the leading "svc."
{{- end }}
{{- include "kafka-k8s.fast.networkProblems" . }}
{{- include "kafka-k8s.fast.scalerProblems" . }}
{{- include "kafka-k8s.fast.logProblems" (list . $secret) }}
{{- if and .Chart.IsRoot (eq (get .Values "enabled" | toString) "false") }}
enabled: false works only in an umbrella chart. Here, Helm would still install everything. Remove the value. To remove a release, use helm uninstall
{{- end }}
{{- $name := include "kafka-k8s.fast.fullname" . }}
{{- $source := ternary "release name" "release name and alias" .Chart.IsRoot }}
{{- $override := include "kafka-k8s.fast.valuesPath" . | printf "%sfullnameOverride" }}
{{- if not (regexMatch "^[a-z]([a-z0-9-]*[a-z0-9])?$" $name) }}
{{- $example := ternary "" (kebabcase $name | printf ", e.g. to %s") .Chart.IsRoot }}
{{ $source }}: {{ printf "%q" $name }} is not a valid DNS label. Use lower-case letters, digits and "-", starting with a letter, or set {{ $override }}{{ $example }}
{{- end }}
{{- $longest := 42 }}
{{- if gt (len $name) (int $longest) }}
{{- $way := printf ", or set %s" $override }}
{{- if .Values.fullnameOverride }}
{{- $source = $override }}
{{- $way = "" }}
{{- end }}
{{ $source }}: {{ printf "%q" $name }} has {{ len $name }} characters, so the names derived from it would be too long. Use at most {{ $longest }}{{ $way }}
{{- end }}
{{- $count := int $root.Values.replicaCount }}
{{- range $key := list "default.replication.factor" "offsets.topic.replication.factor" "transaction.state.log.replication.factor" }}
{{- $text := include "kafka-k8s.fast.replicationFactor" (list $ $key) }}
{{- $factor := include "kafka-k8s.fast.whole" $text | int }}
{{- if and (lt $factor 1) (not (hasPrefix "$" $text)) }}
config.{{ $key }}: {{ $text }} is less than 1. Use at least 1
{{- end }}
{{- if gt $factor $count }}
config.{{ $key }}: {{ $factor }} exceeds the number of brokers, {{ $count }}. Use at most {{ $count }}
{{- end }}
{{- end }}
{{- range $pair := list (list "min.insync.replicas" "default.replication.factor") (list "transaction.state.log.min.isr" "transaction.state.log.replication.factor") }}
{{- $factor := include "kafka-k8s.fast.replicationFactor" (list $ (index $pair 1)) | include "kafka-k8s.fast.whole" | int }}
{{- $minimum := include "kafka-k8s.fast.minInsyncReplicas" (list $ (index $pair 0) (index $pair 1)) | include "kafka-k8s.fast.whole" | int }}
{{- if and (gt $factor 0) (gt $minimum 1) (ge $minimum $factor) }}
config.{{ index $pair 0 }}: {{ $minimum }} is not less than {{ index $pair 1 }}, which is {{ $factor }}, so writes with acks=all fail while a broker is down. Use a lower number
{{- end }}
{{- end }}
{{- $image := printf "%s:%s" .Values.image.repository (.Values.image.tag | default "") }}
{{- if and (regexMatch "(^|/)(kafka:[34]|cp-kafka:[78])[.][0-9]" $image) (not (regexMatch "(^|/)(kafka:3|cp-kafka:7)[.]" $image)) }}
image.tag: {{ $image }} cannot read the configuration files of this chart, which is for Kafka 3.9.1. Use a chart for the image's Kafka version
{{- end }}
{{- if regexMatch "(^|/)(bitnami[a-z]*/kafka|cp-kafka|cp-server|cp-enterprise-kafka)$" .Values.image.repository }}
image.repository: {{ .Values.image.repository }} does not have Kafka in the directories that this chart expects. Use apache/kafka, or generate a chart for that image
{{- end }}
{{- $config := include "kafka-k8s.fast.config" . | mustFromJson }}
{{- include "kafka-k8s.fast.settingProblems" (list . "config" $config $config) }}
{{- $copies := print (get $config "remote.log.metadata.manager.impl.prefix" | default "rlmm.config.") "remote.log.metadata.topic.replication.factor" }}
{{- if and (eq (get $config "remote.log.storage.system.enable") "true") (gt (get $config $copies | include "kafka-k8s.fast.whole" | int) $count) }}
config.{{ $copies }}: {{ get $config $copies }} exceeds the number of brokers, {{ $count }}, so Kafka cannot create the topic that lists remote segments. Use at most {{ $count }}, or remove it
{{- end }}
{{- include "kafka-k8s.fast.capacityProblems" (list . "config" $config "400Gi") }}
{{- include "kafka-k8s.fast.topicProblems" . }}
{{- range $path, $texts := dict "config" $config "env" (.Values.env | default dict) }}
{{- range $key, $text := $texts }}
{{- if and (regexMatch $secret $text) (not (regexMatch "^[$][{][^{}]*[}]$" $text)) }}
{{ $path }}.{{ $key }}: looks like a secret, and anyone who can read the release would see it. Store it in a Kubernetes Secret, and use envFromSecrets or a config provider reference
{{- end }}
{{- end }}
{{- end }}
{{- range $name, $text := .Values.env }}
{{- if regexMatch "-(javaagent|agentlib|agentpath):|-Dcom[.]sun[.]management[.]jmxremote[.]port=" $text }}
env.{{ $name }}: starts an agent in every JVM of the pod, so the probes would fail.Add the agent to the description with jvmOption
{{- else if regexMatch "-Xm[sx][0-9]|-XX:(Initial|Max|Min)(HeapSize|RAM)" $text }}
env.{{ $name }}: sets the heap of every JVM of the pod, regardless of the memory limit. Use the chart value heap instead
{{- else if regexMatch "-XX:[+]Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC" $text }}
env.{{ $name }}: chooses a garbage collector for every JVM of the pod. The probes use a different collector, and would fail. Use garbageCollector in the description instead
{{- end }}
{{- end }}
{{- range $path, $annotations := dict "commonAnnotations" .Values.commonAnnotations "podAnnotations" .Values.podAnnotations "supportPodAnnotations" .Values.supportPodAnnotations "service.annotations" .Values.service.annotations "serviceAccount.annotations" .Values.serviceAccount.annotations }}
{{- $bytes := 0 }}
{{- range $key, $text := $annotations }}
{{- $bytes = add $bytes (len $key) (len $text) }}
{{- if regexMatch $secret $text }}
{{ $path }}.{{ $key }}: looks like a secret, and anyone who can read the object would see it. Remove the annotation
{{- end }}
{{- end }}
{{- if gt $bytes 262144 }}
{{ $path }}: contain {{ $bytes }} bytes, but Kubernetes allows at most 262144 per object. Shorten or remove annotations
{{- end }}
{{- end }}
{{- range $pair := list (list "podLabels" .Values.podLabels .Values.commonLabels) (list "service.annotations" .Values.service.annotations .Values.commonAnnotations) (list "serviceAccount.annotations" .Values.serviceAccount.annotations .Values.commonAnnotations) }}
{{- range $key, $value := index $pair 1 }}
{{- if hasKey (index $pair 2 | default dict) $key }}
{{ first $pair }}: {{ $key }} is already set for all objects, in commonLabels or commonAnnotations. Set it in only one place
{{- end }}
{{- end }}
{{- end }}
{{- range $key, $value := .Values.global }}
{{- range $name := list "imageRegistry" "imagePullSecrets" "storageClass" "defaultStorageClass" }}
{{- $isNear := ternary (hasPrefix (trunc (sub (len $name) 3 | int) $name | lower) (lower $key)) (eq (lower $key) (lower $name)) $.Chart.IsRoot }}
{{- if and $isNear (ne $key $name) (not (get $.Values.global $name)) }}
global.{{ $key }}: is ignored by this chart. Use global.{{ $name }}
{{- end }}
{{- end }}
{{- end }}
{{- with .Values.listeners.client.peers }}
{{- include "kafka-k8s.fast.exceptProblems" (list "listeners.client.peers" .) }}
{{- if and (not $.Values.networkPolicy.enabled) (ne (toJson .) `[{"podSelector":{}}]`) }}
listeners.client.peers: have no effect without NetworkPolicies, so anyone could connect. Set networkPolicy.enabled to true, or set the peers to []
{{- end }}
{{- end }}
{{- include "kafka-k8s.fast.applicationProblems" . }}
{{- if and (eq .Values.image.tag "latest") (not .Values.image.digest) }}
image.tag: latest can change between two pods of one cluster. Use a version tag or a digest
{{- end }}
{{- if regexMatch "(^|/)((cp-)?zookeeper|kafka-native)$" .Values.image.repository }}
image.repository: {{ .Values.image.repository }} contains a different program than these pods run. Use an image of the right program
{{- end }}
{{- if and (eq .Values.metrics.image.tag "latest") (not .Values.metrics.image.digest) }}
metrics.image.tag: latest can change between two pods of one cluster. Use a version tag or a digest
{{- end }}
{{- if regexMatch "(^|/)((cp-)?zookeeper|kafka-native)$" .Values.metrics.image.repository }}
metrics.image.repository: {{ .Values.metrics.image.repository }} contains a different program than these pods run. Use an image of the right program
{{- end }}
{{- if and (eq .Values.zookeeper.image.tag "latest") (not .Values.zookeeper.image.digest) }}
zookeeper.image.tag: latest can change between two pods of one cluster. Use a version tag or a digest
{{- end }}
{{- if regexMatch "(^|/)(cp-)?kafka$" .Values.zookeeper.image.repository }}
zookeeper.image.repository: {{ .Values.zookeeper.image.repository }} contains a different program than these pods run. Use an image of the right program
{{- end }}
{{- with .Values.zookeeper }}
{{- if and (toJson (.affinity).podAntiAffinity | regexMatch `"(cp-)?kafka"`) (include "kafka-k8s.fast.missesOwnPods" (list $ . "zookeeper")) }}
zookeeper.affinity.podAntiAffinity: replaces the chart's own rule, but selects none of the zookeeper pods, so they could share a node. Remove it, and set zookeeper.podAntiAffinity to required or preferred. If you mean other pods, set zookeeper.podAntiAffinity to none
{{- end }}
{{- $limit := toString .resources.limits.memory }}
{{- $memory := include "kafka-k8s.fast.bytes" $limit | int64 }}
{{- with .resources.requests.memory }}
{{- if ne $memory (include "kafka-k8s.fast.bytes" . | int64) }}
zookeeper.resources.requests.memory: {{ . }} differs from the limit, {{ $limit }}, but Kafka uses all the memory that it gets. {{ if gt (include "kafka-k8s.fast.bytes" . | int64) $memory }}Set zookeeper.resources.limits.memory to {{ . }}{{ else }}Remove the request, or set it to the limit{{ end }}
{{- end }}
{{- end }}
{{- with .storage }}
{{- with .size }}
{{- if lt (include "kafka-k8s.fast.bytes" . | int64) 10485760 }}
zookeeper.storage.size: {{ . }} is too small to store a log. Use at least 10Mi
{{- end }}
{{- end }}
{{- end }}
{{- $least := 64 }}
{{- if lt $memory 268435456 }}
{{- $room := 256 }}
zookeeper.resources.limits.memory: {{ $limit }} is too little for a Java server. Use at least {{ $room }}Mi
{{- end }}
{{- if gt (include "kafka-k8s.fast.millis" .resources.requests.cpu | int64) 256000 }}
zookeeper.resources.requests.cpu: {{ .resources.requests.cpu }} cores are more than a pod can use. For millicores, add an m, as in 500m
{{- end }}
{{- if and .resources.limits.cpu (lt (include "kafka-k8s.fast.millis" .resources.limits.cpu | int64) (include "kafka-k8s.fast.millis" .resources.requests.cpu | int64)) }}
zookeeper.resources.limits.cpu: {{ .resources.limits.cpu }} is less than the request, {{ .resources.requests.cpu }}. Raise the limit, or lower the request
{{- end }}
{{- end }}
{{- with .Values }}
{{- if and (toJson (.affinity).podAntiAffinity | regexMatch `"(cp-)?kafka"`) (include "kafka-k8s.fast.missesOwnPods" (list $ . "broker")) }}
affinity.podAntiAffinity: replaces the chart's own rule, but selects none of the broker pods, so they could share a node. Remove it, and set podAntiAffinity to required or preferred. If you mean other pods, set podAntiAffinity to none
{{- end }}
{{- $limit := toString .resources.limits.memory }}
{{- $memory := include "kafka-k8s.fast.bytes" $limit | int64 }}
{{- with .resources.requests.memory }}
{{- if ne $memory (include "kafka-k8s.fast.bytes" . | int64) }}
resources.requests.memory: {{ . }} differs from the limit, {{ $limit }}, but Kafka uses all the memory that it gets. {{ if gt (include "kafka-k8s.fast.bytes" . | int64) $memory }}Set resources.limits.memory to {{ . }}{{ else }}Remove the request, or set it to the limit{{ end }}
{{- end }}
{{- end }}
{{- with .storage }}
{{- with .size }}
{{- if lt (include "kafka-k8s.fast.bytes" . | int64) 10485760 }}
storage.size: {{ . }} is too small to store a log. Use at least 10Mi
{{- end }}
{{- end }}
{{- end }}
{{- $least := include "kafka-k8s.fast.leastHeap" $config | int64 }}
{{- if lt $memory 268435456 }}
{{- $room := max (div (add (mul $least 100) 49) 50) 448 }}
{{- with .heap }}
{{- $given := max $least (div (include "kafka-k8s.fast.bytes" . | int64) 1048576) }}
{{- $room = max (mul 2 $given) (add $given 224) }}
{{- end }}
resources.limits.memory: {{ $limit }} is too little for a Java server. Use at least {{ $room }}Mi
{{- end }}
{{- $beside := sub (div $memory 1048576) (include "kafka-k8s.fast.heap" (list . 50) | int64) }}
{{- if and (lt $beside 224) (ge $memory 268435456) }}
resources.limits.memory: {{ $limit }} leaves {{ max 0 $beside }}Mi outside the heap, but the JVM and the probes need at least 224Mi. Raise the limit
{{- end }}
{{- $start := include "kafka-k8s.fast.heap" (list . 50) | int64 }}
{{- if and (ge $start 64) (lt $start $least) }}
heap: {{ $start }}Mi is too little for a broker to start. The log cleaner alone needs {{ sub $least 64 }}Mi (log.cleaner.dedupe.buffer.size). Use at least {{ $least }}Mi
{{- end }}
{{- if gt (include "kafka-k8s.fast.millis" .resources.requests.cpu | int64) 256000 }}
resources.requests.cpu: {{ .resources.requests.cpu }} cores are more than a pod can use. For millicores, add an m, as in 500m
{{- end }}
{{- if and .resources.limits.cpu (lt (include "kafka-k8s.fast.millis" .resources.limits.cpu | int64) (include "kafka-k8s.fast.millis" .resources.requests.cpu | int64)) }}
resources.limits.cpu: {{ .resources.limits.cpu }} is less than the request, {{ .resources.requests.cpu }}. Raise the limit, or lower the request
{{- end }}
{{- $typed := ternary (int64 .heap) .heap (kindIs "float64" .heap) }}
{{- if and .heap (lt (include "kafka-k8s.fast.bytes" .heap | int64) 67108864) }}
heap: {{ $typed }} is too little for a Java server. Use at least {{ $least }}Mi
{{- end }}
{{- $heap := include "kafka-k8s.fast.bytes" (default "0" .heap) | int64 }}
{{- if gt (div $heap 1048576) (div $memory 2097152) }}
heap: {{ $typed }} is more than half of the memory, {{ $limit }}, and leaves too little for the page cache. Set resources.limits.memory to at least {{ div $heap 524288 }}Mi, or use a smaller heap
{{- end }}
{{- end }}
{{- end }}

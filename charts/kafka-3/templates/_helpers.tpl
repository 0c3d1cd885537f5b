{{- define "kafka-k8s.kafka.chart" -}}
{{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-" | trimSuffix "." }}
{{- end }}

{{- define "kafka-k8s.kafka.fullname" -}}
{{ .Values.fullnameOverride | default (ternary .Release.Name (printf "%s-%s" .Release.Name .Chart.Name) .Chart.IsRoot) }}
{{- end }}

{{- define "kafka-k8s.kafka.bootstrap" -}}
{{ .Values.service.name | default (include "kafka-k8s.kafka.fullname" . | printf "%s-bootstrap") }}
{{- end }}

{{- define "kafka-k8s.kafka.entries" }}
{{- $all := dict }}
{{- range $entries := rest . }}
{{- range $name, $value := $entries }}
{{- $_ := set $all $name $value }}
{{- end }}
{{- end }}
{{- range $name, $value := $all }}
{{- printf "%s: %s" (quote $name) (quote $value) | nindent (first $) }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.statefulSets" }}
{{- if .Values.controller.enabled }}
{{- "\n" }}{{ include "kafka-k8s.kafka.fullname" . }}-controller
{{- end }}
{{- "\n" }}{{ include "kafka-k8s.kafka.fullname" . }}-broker
{{- end }}

{{- define "kafka-k8s.kafka.image" -}}
{{- $registry := ((first .).Values.global).imageRegistry }}
{{- $host := "^(localhost|[^/]*[.:A-Z][^/]*)/" }}
{{- with last . }}
{{- $image := .repository }}
{{- if and .registry (not (regexMatch $host $image)) }}
{{- $image = printf "%s/%s" .registry $image }}
{{- end }}
{{- with $registry }}
{{- $image = regexReplaceAll $host $image "" | printf "%s/%s" . }}
{{- end }}
{{- $image }}{{ with .tag }}:{{ . }}{{ end }}{{ with .digest }}@{{ . }}{{ end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.version" -}}
{{- $image := printf "%s:%s" .Values.image.repository (.Values.image.tag | default "") }}
{{- regexFind "(^|/)kafka:3[.][0-9]+[.][0-9]+" $image | regexFind "[0-9.]+$" | default "3.9.2" }}
{{- end }}

{{- define "kafka-k8s.kafka.pullSecrets" -}}
{{- $names := list }}
{{- range concat (.Values.imagePullSecrets | default list) ((.Values.global).imagePullSecrets | default list) }}
{{- if kindIs "string" . }}
{{- $names = append $names . }}
{{- else }}
{{- $names = append $names .name }}
{{- end }}
{{- end }}
{{- uniq $names | toJson }}
{{- end }}

{{- define "kafka-k8s.kafka.storageClass" -}}
{{- $global := (first .).Values.global }}
{{- $global.storageClass | default (last .).className | default $global.defaultStorageClass | default "" }}
{{- end }}

{{- define "kafka-k8s.kafka.bytes" -}}
{{- $units := dict "m" 0.001 "" 1 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 "Pi" 1125899906842624 "k" 1000 "M" 1000000 "G" 1000000000 "T" 1000000000000 "P" 1000000000000000 }}
{{- $text := toString . }}
{{- mulf (regexFind "^[0-9.]+(e[+][0-9]+)?" $text) (get $units (regexFind "[A-Za-z]*$" $text)) | ceil | int64 }}
{{- end }}

{{- define "kafka-k8s.kafka.millis" -}}
{{- ternary (toString . | trimSuffix "m" | int64) (mulf . 1000 | int64) (toString . | hasSuffix "m") }}
{{- end }}

{{- define "kafka-k8s.kafka.cpuLimit" -}}
{{- $request := last . }}
{{- if index . 1 }}
{{- index . 1 }}
{{- else }}
{{- with (first .).Values.resources.limits.cpu }}
{{- ternary $request . (gt (include "kafka-k8s.kafka.millis" $request | int64) (include "kafka-k8s.kafka.millis" . | int64)) }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.heap" -}}
{{- $section := first . }}
{{- if $section.heap }}
{{- div (include "kafka-k8s.kafka.bytes" $section.heap | int64) 1048576 }}
{{- else }}
{{- $memory := div (include "kafka-k8s.kafka.bytes" $section.resources.limits.memory | int64) 1048576 }}
{{- min 6144 (div (mul $memory (index . 1)) 100) | max 1 }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.sourceRanges" -}}
{{- $ranges := list }}
{{- range . }}
{{- with .ipBlock }}
{{- $ranges = append $ranges .cidr }}
{{- end }}
{{- end }}
{{- toJson $ranges }}
{{- end }}

{{- define "kafka-k8s.kafka.beforePort" -}}
{{- contains ":" . | ternary (print "[" . "]") . | default "NODE_IP" }}:
{{- end }}

{{- define "kafka-k8s.kafka.superUsers" -}}
User:{{ if .Values.tls.existingSecret }}{{ .Values.tls.subject }}{{ else }}CN={{ include "kafka-k8s.kafka.fullname" . }},OU={{ .Release.Namespace }}{{ end }}{{ range .Values.superUsers }};User:{{ . | replace "\\" "\\\\" }}{{ end }}{{ if eq .Values.listeners.client.protocol "PLAINTEXT" }};User:ANONYMOUS{{ end }}
{{- end }}

{{- define "kafka-k8s.kafka.clusterId" -}}
{{ .Values.clusterId | default (printf "%s/%s" .Release.Namespace (include "kafka-k8s.kafka.fullname" .) | sha256sum | trunc 21 | printf "%sA") }}
{{- end }}

{{- define "kafka-k8s.kafka.config" -}}
{{- include "kafka-k8s.kafka.texts" .Values.config }}
{{- end }}

{{- define "kafka-k8s.kafka.replicationFactor" -}}
{{- $root := first . }}
{{- get (include "kafka-k8s.kafka.config" $root | mustFromJson) (index . 1) | default (min 3 (int $root.Values.replicaCount)) }}
{{- end }}

{{- define "kafka-k8s.kafka.whole" -}}
{{ regexReplaceAll "^[+]?(-?)0*([0-9])" . "${1}${2}" | int64 }}
{{- end }}

{{- define "kafka-k8s.kafka.minInsyncReplicas" -}}
{{- $root := first . }}
{{- $factor := include "kafka-k8s.kafka.replicationFactor" (list $root (index . 2)) | include "kafka-k8s.kafka.whole" | int }}
{{- get (include "kafka-k8s.kafka.config" $root | mustFromJson) (index . 1) | default (ternary (sub $factor 1) 1 (ge $factor 3)) }}
{{- end }}

{{- define "kafka-k8s.kafka.settings" -}}
{{- $settings := include "kafka-k8s.kafka.tieredStorage" . | mustFromJson | merge (include "kafka-k8s.kafka.config" . | mustFromJson) }}
{{- omit $settings "default.replication.factor" "log.dirs" "min.insync.replicas" "offsets.topic.replication.factor" "share.coordinator.state.topic.min.isr" "share.coordinator.state.topic.replication.factor" "transaction.state.log.min.isr" "transaction.state.log.replication.factor" "zookeeper.connection.timeout.ms" | toJson }}
{{- end }}

{{- define "kafka-k8s.kafka.controller.settings" -}}
{{- $settings := omit (include "kafka-k8s.kafka.config" . | mustFromJson) "default.replication.factor" "log.dirs" "min.insync.replicas" "offsets.topic.replication.factor" "share.coordinator.state.topic.min.isr" "share.coordinator.state.topic.replication.factor" "transaction.state.log.min.isr" "transaction.state.log.replication.factor" "zookeeper.connection.timeout.ms"
    "group.consumer.assignors"
    "group.share.assignors"
    "group.share.dlq.manager.class.name"
    "group.share.persister.class.name"
    "group.streams.assignors"
    "group.streams.topology.description.plugin.class"
    "kafka.metrics.reporters"
    "metric.reporters"
    "remote.log.metadata.manager.class.name"
    "remote.log.metadata.manager.class.path"
    "remote.log.storage.manager.class.name"
    "remote.log.storage.manager.class.path"
    "replica.selector.class"
    "sasl.client.callback.handler.class"
    "sasl.login.callback.handler.class"
    "sasl.login.class"
    "sasl.oauthbearer.jwt.retriever.class"
    "sasl.oauthbearer.jwt.validator.class"
    "sasl.server.callback.handler.class" }}
{{- if not (hasKey $settings "remote.log.storage.system.enable") }}
{{- $settings = omit $settings
    "auto.create.topics.enable"
    "background.threads"
    "compression.gzip.level"
    "compression.lz4.level"
    "compression.type"
    "compression.zstd.level"
    "fetch.max.bytes"
    "group.initial.rebalance.delay.ms"
    "group.max.session.timeout.ms"
    "group.max.size"
    "group.min.session.timeout.ms"
    "log.cleaner.backoff.ms"
    "log.cleaner.dedupe.buffer.size"
    "log.cleaner.delete.retention.ms"
    "log.cleaner.enable"
    "log.cleaner.io.buffer.load.factor"
    "log.cleaner.io.buffer.size"
    "log.cleaner.io.max.bytes.per.second"
    "log.cleaner.min.cleanable.ratio"
    "log.cleaner.threads"
    "log.cleanup.policy"
    "log.flush.interval.messages"
    "log.flush.interval.ms"
    "log.flush.offset.checkpoint.interval.ms"
    "log.flush.scheduler.interval.ms"
    "log.flush.start.offset.checkpoint.interval.ms"
    "log.index.interval.bytes"
    "log.index.size.max.bytes"
    "log.message.timestamp.after.max.ms"
    "log.message.timestamp.before.max.ms"
    "log.message.timestamp.difference.max.ms"
    "log.message.timestamp.type"
    "log.preallocate"
    "log.retention.bytes"
    "log.retention.check.interval.ms"
    "log.retention.hours"
    "log.retention.minutes"
    "log.retention.ms"
    "log.roll.hours"
    "log.roll.jitter.hours"
    "log.roll.jitter.ms"
    "log.roll.ms"
    "log.segment.bytes"
    "log.segment.delete.delay.ms"
    "max.incremental.fetch.session.cache.slots"
    "message.max.bytes"
    "num.recovery.threads.per.data.dir"
    "num.replica.alter.log.dirs.threads"
    "num.replica.fetchers"
    "offset.metadata.max.bytes"
    "offsets.commit.required.acks"
    "offsets.commit.timeout.ms"
    "offsets.load.buffer.size"
    "offsets.retention.check.interval.ms"
    "offsets.retention.minutes"
    "offsets.topic.compression.codec"
    "offsets.topic.num.partitions"
    "offsets.topic.segment.bytes"
    "producer.id.expiration.ms"
    "replica.fetch.backoff.ms"
    "replica.fetch.max.bytes"
    "replica.fetch.min.bytes"
    "replica.fetch.response.max.bytes"
    "replica.fetch.wait.max.ms"
    "replica.high.watermark.checkpoint.interval.ms"
    "replica.lag.time.max.ms"
    "replica.socket.receive.buffer.bytes"
    "replica.socket.timeout.ms"
    "transaction.max.timeout.ms"
    "transaction.state.log.num.partitions"
    "transaction.state.log.segment.bytes"
    "transactional.id.expiration.ms" }}
{{- end }}
{{- toJson $settings }}
{{- end }}

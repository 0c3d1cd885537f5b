{{- define "kafka-k8s.fast.chart" -}}
{{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-" | trimSuffix "." }}
{{- end }}

{{- define "kafka-k8s.fast.fullname" -}}
{{ .Values.fullnameOverride | default (ternary .Release.Name (printf "%s-%s" .Release.Name .Chart.Name) .Chart.IsRoot) }}
{{- end }}

{{- define "kafka-k8s.fast.bootstrap" -}}
{{ .Values.service.name | default (include "kafka-k8s.fast.fullname" . | printf "%s-bootstrap") }}
{{- end }}

{{- define "kafka-k8s.fast.entries" }}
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

{{- define "kafka-k8s.fast.statefulSets" }}
{{- "\n" }}{{ include "kafka-k8s.fast.fullname" . }}-zookeeper
{{- "\n" }}{{ include "kafka-k8s.fast.fullname" . }}-broker
{{- end }}

{{- define "kafka-k8s.fast.image" -}}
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

{{- define "kafka-k8s.fast.version" -}}
{{- $image := printf "%s:%s" .Values.image.repository (.Values.image.tag | default "") }}
{{- regexFind "(^|/)kafka:3[.][0-9]+[.][0-9]+" $image | regexFind "[0-9.]+$" | default "3.9.1" }}
{{- end }}

{{- define "kafka-k8s.fast.pullSecrets" -}}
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

{{- define "kafka-k8s.fast.storageClass" -}}
{{- $global := (first .).Values.global }}
{{- $global.storageClass | default (last .).className | default $global.defaultStorageClass | default "" }}
{{- end }}

{{- define "kafka-k8s.fast.bytes" -}}
{{- $units := dict "m" 0.001 "" 1 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 "Pi" 1125899906842624 "k" 1000 "M" 1000000 "G" 1000000000 "T" 1000000000000 "P" 1000000000000000 }}
{{- $text := toString . }}
{{- mulf (regexFind "^[0-9.]+(e[+][0-9]+)?" $text) (get $units (regexFind "[A-Za-z]*$" $text)) | ceil | int64 }}
{{- end }}

{{- define "kafka-k8s.fast.millis" -}}
{{- ternary (toString . | trimSuffix "m" | int64) (mulf . 1000 | int64) (toString . | hasSuffix "m") }}
{{- end }}

{{- define "kafka-k8s.fast.cpuLimit" -}}
{{- $request := last . }}
{{- if index . 1 }}
{{- index . 1 }}
{{- else }}
{{- with (first .).Values.resources.limits.cpu }}
{{- ternary $request . (gt (include "kafka-k8s.fast.millis" $request | int64) (include "kafka-k8s.fast.millis" . | int64)) }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.fast.heap" -}}
{{- $section := first . }}
{{- if $section.heap }}
{{- div (include "kafka-k8s.fast.bytes" $section.heap | int64) 1048576 }}
{{- else }}
{{- $memory := div (include "kafka-k8s.fast.bytes" $section.resources.limits.memory | int64) 1048576 }}
{{- min 6144 (div (mul $memory (index . 1)) 100) | max 1 }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.fast.config" -}}
{{- include "kafka-k8s.fast.texts" .Values.config }}
{{- end }}

{{- define "kafka-k8s.fast.replicationFactor" -}}
{{- $root := first . }}
{{- get (include "kafka-k8s.fast.config" $root | mustFromJson) (index . 1) | default (min 3 (int $root.Values.replicaCount)) }}
{{- end }}

{{- define "kafka-k8s.fast.whole" -}}
{{ regexReplaceAll "^[+]?(-?)0*([0-9])" . "${1}${2}" | int64 }}
{{- end }}

{{- define "kafka-k8s.fast.minInsyncReplicas" -}}
{{- $root := first . }}
{{- $factor := include "kafka-k8s.fast.replicationFactor" (list $root (index . 2)) | include "kafka-k8s.fast.whole" | int }}
{{- get (include "kafka-k8s.fast.config" $root | mustFromJson) (index . 1) | default (ternary (sub $factor 1) 1 (ge $factor 3)) }}
{{- end }}

{{- define "kafka-k8s.fast.settings" -}}
{{- $settings := include "kafka-k8s.fast.tieredStorage" . | mustFromJson | merge (include "kafka-k8s.fast.config" . | mustFromJson) }}
{{- omit $settings "default.replication.factor" "log.dirs" "min.insync.replicas" "offsets.topic.replication.factor" "share.coordinator.state.topic.min.isr" "share.coordinator.state.topic.replication.factor" "transaction.state.log.min.isr" "transaction.state.log.replication.factor" "zookeeper.connection.timeout.ms" | toJson }}
{{- end }}

{{- define "kafka-k8s.shop.chart" -}}
{{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-" | trimSuffix "." }}
{{- end }}

{{- define "kafka-k8s.shop.fullname" -}}
{{ .Values.fullnameOverride | default (ternary .Release.Name (printf "%s-%s" .Release.Name .Chart.Name) .Chart.IsRoot) }}
{{- end }}

{{- define "kafka-k8s.shop.bootstrap" -}}
{{ .Values.service.name | default (include "kafka-k8s.shop.fullname" . | printf "%s-bootstrap") }}
{{- end }}

{{- define "kafka-k8s.shop.entries" }}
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

{{- define "kafka-k8s.shop.statefulSets" }}
{{- "\n" }}{{ include "kafka-k8s.shop.fullname" . }}-broker
{{- end }}

{{- define "kafka-k8s.shop.image" -}}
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

{{- define "kafka-k8s.shop.version" -}}
{{- $image := printf "%s:%s" .Values.image.repository (.Values.image.tag | default "") }}
{{- regexFind "(^|/)kafka:4[.][0-9]+[.][0-9]+" $image | regexFind "[0-9.]+$" | default "4.3.1" }}
{{- end }}

{{- define "kafka-k8s.shop.pullSecrets" -}}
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

{{- define "kafka-k8s.shop.storageClass" -}}
{{- $global := (first .).Values.global }}
{{- $global.storageClass | default (last .).className | default $global.defaultStorageClass | default "" }}
{{- end }}

{{- define "kafka-k8s.shop.bytes" -}}
{{- $units := dict "m" 0.001 "" 1 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 "Pi" 1125899906842624 "k" 1000 "M" 1000000 "G" 1000000000 "T" 1000000000000 "P" 1000000000000000 }}
{{- $text := toString . }}
{{- mulf (regexFind "^[0-9.]+(e[+][0-9]+)?" $text) (get $units (regexFind "[A-Za-z]*$" $text)) | ceil | int64 }}
{{- end }}

{{- define "kafka-k8s.shop.millis" -}}
{{- ternary (toString . | trimSuffix "m" | int64) (mulf . 1000 | int64) (toString . | hasSuffix "m") }}
{{- end }}

{{- define "kafka-k8s.shop.heap" -}}
{{- $section := first . }}
{{- if $section.heap }}
{{- div (include "kafka-k8s.shop.bytes" $section.heap | int64) 1048576 }}
{{- else }}
{{- $memory := div (include "kafka-k8s.shop.bytes" $section.resources.limits.memory | int64) 1048576 }}
{{- min 6144 (div (mul $memory (index . 1)) 100) | max 1 }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.shop.superUsers" -}}
User:CN={{ include "kafka-k8s.shop.fullname" . }},OU={{ .Release.Namespace }}{{ range .Values.superUsers }};User:{{ . | replace "\\" "\\\\" }}{{ end }}
{{- end }}

{{- define "kafka-k8s.shop.clusterId" -}}
{{ .Values.clusterId | default (printf "%s/%s" .Release.Namespace (include "kafka-k8s.shop.fullname" .) | sha256sum | trunc 21 | printf "%sA") }}
{{- end }}

{{- define "kafka-k8s.shop.config" -}}
{{- include "kafka-k8s.shop.texts" .Values.config }}
{{- end }}

{{- define "kafka-k8s.shop.replicationFactor" -}}
{{- $root := first . }}
{{- get (include "kafka-k8s.shop.config" $root | mustFromJson) (index . 1) | default 3 }}
{{- end }}

{{- define "kafka-k8s.shop.whole" -}}
{{ regexReplaceAll "^[+]?(-?)0*([0-9])" . "${1}${2}" | int64 }}
{{- end }}

{{- define "kafka-k8s.shop.minInsyncReplicas" -}}
{{- $root := first . }}
{{- $factor := include "kafka-k8s.shop.replicationFactor" (list $root (index . 2)) | include "kafka-k8s.shop.whole" | int }}
{{- get (include "kafka-k8s.shop.config" $root | mustFromJson) (index . 1) | default (ternary (sub $factor 1) 1 (ge $factor 3)) }}
{{- end }}

{{- define "kafka-k8s.shop.settings" -}}
{{- $settings := include "kafka-k8s.shop.tieredStorage" . | mustFromJson | merge (include "kafka-k8s.shop.config" . | mustFromJson) }}
{{- omit $settings "default.replication.factor" "log.dirs" "min.insync.replicas" "offsets.topic.replication.factor" "share.coordinator.state.topic.min.isr" "share.coordinator.state.topic.replication.factor" "transaction.state.log.min.isr" "transaction.state.log.replication.factor" "zookeeper.connection.timeout.ms" | toJson }}
{{- end }}

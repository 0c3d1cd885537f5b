{{- define "kafka-k8s.kafka.texts" -}}
{{- $texts := dict }}
{{- range $key, $value := . }}
{{- if not (kindIs "invalid" $value) }}
{{- $isWhole := and (kindIs "float64" $value) (eq (floor $value) $value) }}
{{- $_ := set $texts $key (ternary (int64 $value) $value $isWhole | toString) }}
{{- end }}
{{- end }}
{{- toJson $texts }}
{{- end }}

{{- define "kafka-k8s.kafka.topicConfig" -}}
{{- with last . }}
{{- $config := include "kafka-k8s.kafka.texts" .config | mustFromJson }}
{{- if .diskShare }}
{{- $most := include "kafka-k8s.kafka.most" $ | int64 }}
{{- $segment := get $config "segment.bytes" | default (div $most 4 | max 1048576 | min 1073741824) | int64 }}
{{- $_ := set $config "segment.bytes" (toString $segment) }}
{{- $_ := sub $most $segment | max 1 | toString | set $config "retention.bytes" }}
{{- end }}
{{- toJson $config }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.topics" -}}
{{- $root := . }}
{{- $files := dict }}
{{- range $topic := .Values.topics }}
{{- $text := ternary "deleted=true\n" "" (default false .deleted) }}
{{- if not .deleted }}
{{- with .partitions }}
{{- $text = printf "%spartitions=%d\n" $text (int64 .) }}
{{- end }}
{{- with .replicationFactor }}
{{- $text = printf "%sreplication.factor=%d\n" $text (int64 .) }}
{{- end }}
{{- range $key, $value := include "kafka-k8s.kafka.topicConfig" (list $root .) | mustFromJson }}
{{- $text = printf "%s%s=%s\n" $text $key $value }}
{{- end }}
{{- end }}
{{- $_ := set $files .name $text }}
{{- end }}
{{- toJson $files }}
{{- end }}

{{- define "kafka-k8s.kafka.most" -}}
{{- $root := first . }}
{{- $disk := include "kafka-k8s.kafka.bytes" $root.Values.storage.size | int64 }}
{{- $copies := include "kafka-k8s.kafka.replicationFactor" (list $root "default.replication.factor") | include "kafka-k8s.kafka.whole" | int64 }}
{{- with last . }}
{{- $replicas := mul .partitions (default $copies .replicationFactor) }}
{{- $disks := sub $root.Values.replicaCount $root.Values.leavingBrokers | max 1 }}
{{- $onOne := div (sub (add $replicas $disks) 1) $disks | max 1 }}
{{- div (mul (div $disk 100) .diskShare) $onOne }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.brokerServers" -}}
{{- $root := . }}
{{- $servers := list }}
{{- $port := ternary 9191 9091 .Values.tls.enabled }}
{{- $domain := printf "%s.svc.%s:%d" .Release.Namespace .Values.clusterDomain $port }}
{{- $name := printf "%s-broker" (include "kafka-k8s.kafka.fullname" .) }}
{{- $service := printf "%s-broker-headless" (include "kafka-k8s.kafka.fullname" .) }}
{{- range $ordinal := until (int $root.Values.replicaCount) }}
{{- $servers = printf "%s-%d.%s.%s" $name $ordinal $service $domain | append $servers }}
{{- end }}
{{- join "," $servers }}
{{- end }}

{{- define "kafka-k8s.kafka.brokerIds" -}}
{{- $root := first . }}
{{- $ids := list }}
{{- $first := sub $root.Values.replicaCount $root.Values.leavingBrokers | max 0 | int }}
{{- range $ordinal := untilStep (ternary 0 $first (eq (last $) "all")) (int $root.Values.replicaCount) 1 }}
{{- $ids = $ordinal | append $ids }}
{{- end }}
{{- join "," $ids }}
{{- end }}

{{- define "kafka-k8s.kafka.job" -}}
{{- with first . }}
{{- include "kafka-k8s.kafka.fullname" . }}-{{ last $ }}-{{ printf "%s %s %d a7aebe95739a" (toJson .Values) .Chart.Version .Release.Revision | sha256sum | trunc 8 }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.featureLevels" -}}
{{- $levels := dict
  "3.9" "metadata.version=21"
  "4.0" "group.version=1,metadata.version=25,transaction.version=2"
  "4.1" "eligible.leader.replicas.version=1,group.version=1,metadata.version=27,transaction.version=2"
  "4.2" "eligible.leader.replicas.version=1,group.version=1,metadata.version=29,share.version=1,streams.version=1,transaction.version=2"
  "4.3" "eligible.leader.replicas.version=1,group.version=1,metadata.version=30,share.version=1,streams.version=1,transaction.version=2"
  "4.4" "eligible.leader.replicas.version=1,group.version=1,metadata.version=33,share.version=2,streams.version=1,transaction.version=2"
}}
{{- regexFind "^[0-9]+[.][0-9]+" (.Values.finalizedVersion | default "") | get $levels }}
{{- end }}

{{- define "kafka-k8s.kafka.topicProblems" -}}
{{- $root := . }}
{{- $count := int $root.Values.replicaCount }}
{{- $leaving := int $root.Values.leavingBrokers }}
{{- $staying := sub $count $leaving }}
{{- $known := dict }}
{{- $there := list }}
{{- $shares := 0 }}
{{- $standard := include "kafka-k8s.kafka.replicationFactor" (list $root "default.replication.factor") | include "kafka-k8s.kafka.whole" | int64 }}
{{- $brokers := include "kafka-k8s.kafka.config" $root | mustFromJson }}
{{- $standardMinimum := include "kafka-k8s.kafka.minInsyncReplicas" (list $root "min.insync.replicas" "default.replication.factor") | include "kafka-k8s.kafka.whole" | int64 }}
{{- range $topic := $root.Values.topics }}
{{- $path := print "topics[" .name "]" }}
{{- $same := replace "." "_" .name }}
{{- with get $known $same }}
{{ $path }}: collides with the topic {{ . }}. Kafka rejects names that are equal or differ only in "." and "_". Remove one of the two topics
{{- end }}
{{- $_ := set $known $same .name }}
{{- if and .deleted (or .partitions .replicationFactor .diskShare .config) }}
{{ $path }}: is marked as deleted, but also has settings. Remove either the settings or the field deleted
{{- end }}
{{- if and .deleted (eq (get $brokers "delete.topic.enable") "false") }}
{{ $path }}: cannot be deleted, because config.delete.topic.enable is false. Remove either that setting or the field deleted
{{- end }}
{{- range $key, $value := .config }}
{{- if hasPrefix "${" (toString $value) }}
{{ $path }}.config.{{ $key }}: topic settings do not support config provider references. Use the value itself
{{- end }}
{{- end }}
{{- if not .deleted }}
{{- $there = append $there .name }}
{{- $config := include "kafka-k8s.kafka.texts" .config | mustFromJson }}
{{- $settings := len $config }}
{{- $policy := ternary (get $brokers "log.cleanup.policy") "delete" (hasKey $brokers "log.cleanup.policy") }}
{{- if hasKey $config "cleanup.policy" }}
{{- $policy = get $config "cleanup.policy" }}
{{- end }}
{{- $copies := default $standard .replicationFactor | int64 }}
{{- if gt (default 1 .replicationFactor | int64) $staying }}
{{ $path }}.replicationFactor: {{ $copies }} exceeds the number of brokers, {{ $staying }}. Use a lower number, or leave it out
{{- end }}
{{- $minimum := get $config "min.insync.replicas" | include "kafka-k8s.kafka.whole" | int64 }}
{{- if and (gt $minimum 1) (ge $minimum $copies) (gt $copies 0) }}
{{ $path }}.config.min.insync.replicas: {{ $minimum }} is not less than the replication factor, {{ $copies }}, so writes with acks=all fail while a broker is down. Use a lower number
{{- end }}
{{- if and .replicationFactor (not $minimum) (gt $copies 1) (ge $standardMinimum $copies) }}
{{ $path }}.replicationFactor: {{ $copies }} is not more than the brokers' min.insync.replicas, {{ $standardMinimum }}, so writes with acks=all fail while a broker is down. Set the topic's config.min.insync.replicas to {{ sub $copies 1 }}, or use more replicas
{{- end }}
{{- $least := get $config "min.compaction.lag.ms" | default (get $brokers "log.cleaner.min.compaction.lag.ms") | default "0" | include "kafka-k8s.kafka.whole" | int64 }}
{{- $most := get $config "max.compaction.lag.ms" | default (get $brokers "log.cleaner.max.compaction.lag.ms") | default "9223372036854775807" | include "kafka-k8s.kafka.whole" | int64 }}
{{- if and (or (hasKey $config "min.compaction.lag.ms") (hasKey $config "max.compaction.lag.ms")) (gt $least $most) }}
{{ $path }}.config.min.compaction.lag.ms: {{ $least }} must be at most max.compaction.lag.ms, which is {{ $most }}. Change one of them
{{- end }}
{{- $least := get $config "max.message.bytes" | default (get $brokers "message.max.bytes") | default "1048588" | include "kafka-k8s.kafka.whole" | int64 }}
{{- $most := get $config "socket.request.max.bytes" | default (get $brokers "socket.request.max.bytes") | default "104857600" | include "kafka-k8s.kafka.whole" | int64 }}
{{- if and (or (hasKey $config "max.message.bytes") (hasKey $config "socket.request.max.bytes")) (gt $least $most) }}
{{ $path }}.config.max.message.bytes: {{ $least }} must be at most socket.request.max.bytes, which is {{ $most }}. Change one of them
{{- end }}
{{- if regexMatch "^[+]?0*[1-9][0-9]{0,2}$" (get $config "retention.ms") }}
{{ $path }}.config.retention.ms: {{ get $config "retention.ms" }} deletes every record after less than a second, because the unit is milliseconds. Use a higher number
{{- end }}
{{- if eq (get $config "remote.storage.enable") "true" }}
{{- if ne (get $brokers "remote.log.storage.system.enable") "true" }}
{{ $path }}.config.remote.storage.enable: needs remote storage on the brokers, or Kafka rejects the topic. Set config.remote.log.storage.system.enable to true, or remove the topic setting
{{- else if contains "compact" $policy }}
{{ $path }}.config.remote.storage.enable: Kafka rejects remote storage for compacted topics. Remove the setting
{{- else }}
{{- $withShare := include "kafka-k8s.kafka.topicConfig" (list $root .) | mustFromJson }}
{{- range $pair := list (list "local.retention.bytes" "retention.bytes" (get $brokers "log.retention.bytes")) (list "local.retention.ms" "retention.ms" (include "kafka-k8s.kafka.retentionMillis" $brokers)) }}
{{- $key := first $pair }}
{{- $ofAll := index $pair 1 }}
{{- $kept := get $withShare $key | default (get $brokers (print "log." $key)) }}
{{- $most := get $withShare $ofAll | default (last $pair) }}
{{- if and (or (hasKey $withShare $key) (hasKey $withShare $ofAll)) (include "kafka-k8s.kafka.keepsMore" (list $kept $most)) }}
{{ $path }}.config.{{ $key }}: {{ $kept }} exceeds the total retention, {{ $ofAll }}={{ $most }}, so Kafka would reject the topic. Set it to at most {{ $most }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- $segment := get $config "segment.bytes" | default (get $brokers "log.segment.bytes") | default "1073741824" | include "kafka-k8s.kafka.whole" | int64 }}
{{- $kept := get $config "retention.bytes" | include "kafka-k8s.kafka.whole" | int64 }}
{{- $disk := include "kafka-k8s.kafka.bytes" $root.Values.storage.size | int64 }}
{{- if and (gt $kept 0) (gt $kept (sub $disk $segment)) (not (hasKey $config "remote.storage.enable")) }}
{{ $path }}.config.retention.bytes: {{ $kept }} plus one segment of {{ $segment }} bytes is more than a disk holds. The disk would fill up before Kafka deletes anything. Use a lower limit, or use diskShare
{{- end }}
{{- if and .diskShare (hasKey $config "segment.bytes") (gt $segment (include "kafka-k8s.kafka.most" (list $root .) | int64)) }}
{{ $path }}.config.segment.bytes: {{ $segment }} is more than diskShare allows for each partition, and Kafka deletes only whole segments. Use a smaller size, or remove the setting
{{- end }}
{{- if .diskShare }}
{{- $shares = add $shares .diskShare }}
{{- $settings = ternary 1 2 (hasKey $config "segment.bytes") | add $settings }}
{{- if or (hasKey $config "retention.bytes") (not $policy) (eq (get $config "cleanup.policy") "compact") }}
{{ $path }}.diskShare: cannot be combined with config.retention.bytes, or with a cleanup policy without delete. Remove one of them
{{- end }}
{{- end }}
{{- if gt (add (default 1 .partitions) $settings) 9999 }}
{{ $path }}.partitions: {{ int64 .partitions }} partitions plus {{ $settings }} topic setting(s) are more than Kafka can create in one request. Use at most {{ sub 9999 $settings }}
{{- end }}
{{- end }}
{{- end }}
{{- if gt (int64 $shares) 100 }}
topics: the diskShare values add up to {{ $shares }} percent of each disk. Reduce the total to less than 100
{{- end }}
{{- with $root.Values.finalizedVersion }}
{{- $version := include "kafka-k8s.kafka.version" $root }}
{{- if semverCompare (regexFind "^[0-9]+[.][0-9]+" . | printf "<%s.0") $version }}
finalizedVersion: {{ . }} is newer than Kafka {{ $version }} in image.tag, which cannot run with these features. Use a newer image. If the Job has not finalized {{ . }} yet, you can use {{ $version }} here instead
{{- end }}
{{- end }}
{{- with $root.Values.rebalancing }}
{{- if lt (include "kafka-k8s.kafka.bytes" . | int64) 1048576 }}
rebalancing: {{ . }} per second is less than 1Mi, so the Job could not keep up with producers. Use a higher rate, such as 50Mi
{{- end }}
{{- end }}
{{- if and $leaving (not $root.Values.rebalancing) }}
rebalancing: is empty, so no Job moves the replicas off the brokers that you want to remove. Set a rate, such as 50Mi
{{- end }}
{{- if ge (int64 $root.Values.leavingBrokers) (int64 $root.Values.replicaCount) }}
leavingBrokers: {{ int64 $root.Values.leavingBrokers }} must be less than replicaCount, which is {{ int64 $root.Values.replicaCount }}
{{- end }}
{{- $needing := list }}
{{- $most := 0 }}
{{- range $key := list "default.replication.factor" "offsets.topic.replication.factor" "transaction.state.log.replication.factor" "share.coordinator.state.topic.replication.factor" }}
{{- $factor := include "kafka-k8s.kafka.replicationFactor" (list $root $key) | include "kafka-k8s.kafka.whole" | int64 }}
{{- if and (gt $factor $staying) (le $factor (int64 $count)) }}
{{- $needing = append $needing $key }}
{{- $most = max $most $factor }}
{{- end }}
{{- end }}
{{- if and $needing (gt $staying 0) }}
leavingBrokers: only {{ $staying }} broker(s) would remain, too few for {{ join ", " $needing }}. Keep {{ $most }} brokers, or first reduce the replication factor of all topics. If you have already removed the brokers, set leavingBrokers to 0
{{- end }}
{{- end }}

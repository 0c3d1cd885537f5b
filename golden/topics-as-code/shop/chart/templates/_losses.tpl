{{- define "kafka-k8s.shop.losses" -}}
{{- $root := first . }}
{{- $limits := list
  (list "log.retention.ms" "retention.ms" "" "" "Kafka then deletes older records.")
  (list "log.retention.bytes" "retention.bytes" "-1" "" "Kafka then deletes the oldest records of larger partitions.")
  (list "log.cleaner.min.compaction.lag.ms" "min.compaction.lag.ms" "0" "" "Compaction then deletes the older records of a key sooner.")
  (list "offsets.retention.minutes" "" "10080" "" "Consumer groups without members then lose their offsets sooner.")
  (list "log.cleaner.delete.retention.ms" "delete.retention.ms" "86400000" "" "Slow consumers of compacted topics can then miss deletions.")
  (list "max.connections" "" "2147483647" "" "Clients beyond this limit cannot connect.")
  (list "max.connections.per.ip" "" "2147483647" "" "Clients beyond this limit cannot connect.")
  (list "message.max.bytes" "max.message.bytes" "1048588" "" "Kafka then rejects larger records.")
  (list "min.insync.replicas" "min.insync.replicas" "1" "" "Acknowledged records then survive the loss of fewer brokers.")
  (list "socket.request.max.bytes" "" "104857600" "" "Kafka then rejects larger requests.")
  (list "log.cleanup.policy" "cleanup.policy" "delete" "compact" "Kafka then deletes all but the newest record of each key.")
  (list "log.cleanup.policy" "cleanup.policy" "delete" "delete" "Kafka then deletes old records, even the newest of a key.")
  (list "unclean.leader.election.enable" "unclean.leader.election.enable" "false" "true" "Acknowledged records can then be lost.")
}}
{{- $brokers := list }}
{{- range $name, $running := index . 1 }}
{{- $both := list }}
{{- range list $running (get (last $) $name | default dict) }}
{{- $settings := include "kafka-k8s.shop.properties" .files | mustFromJson }}
{{- if or (contains "broker" (get $settings "process.roles")) (and (hasKey $settings "zookeeper.connect") (not (hasKey $settings "process.roles"))) }}
{{- $_ := include "kafka-k8s.shop.retentionMillis" $settings | set $settings "log.retention.ms" }}
{{- range $limits }}{{ $_ := dig (first .) (index . 2) $settings | set $settings (first .) }}{{ end }}
{{- $both = append $both $settings }}
{{- end }}
{{- end }}
{{- if eq (len $both) 2 }}
{{- $brokers = $brokers | default $both }}
{{- range $limits }}
{{- if ne (first .) "min.insync.replicas" }}
{{- include "kafka-k8s.shop.loss" (list $name (first .) (get (first $both) (first .)) (get (last $both) (first .)) (index . 3) (last .)) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- if and $brokers $root.Values.topics }}
{{- $files := $root.runningTopics | default dict }}
{{- range $topic, $file := include "kafka-k8s.shop.topics" $root | mustFromJson }}
{{- if eq $file (get $files $topic) }}
{{- else if hasPrefix "deleted=" $file }}
Warning: a Job deletes the topic {{ $topic }} and all its records, if it exists. You cannot undo this.
{{- else if and (hasKey $files $topic) (not (hasPrefix "deleted=" (get $files $topic))) }}
{{- $was := include "kafka-k8s.shop.properties" (dict "server.properties" (get $files $topic)) | mustFromJson }}
{{- $is := include "kafka-k8s.shop.properties" (dict "server.properties" $file) | mustFromJson }}
{{- include "kafka-k8s.shop.loss" (list (print "topic " $topic) "partitions" ($was.partitions | default "0") $is.partitions "" "Kafka cannot remove partitions, so the Job will fail.") }}
{{- if and (get $was "remote.storage.enable" | lower | eq "true") (get $is "remote.storage.enable" | lower | ne "true") }}
Warning: topic {{ $topic }}: without remote.storage.enable, {{ get $is "remote.log.delete.on.disable" | lower | eq "true" | ternary "Kafka deletes the records that are only in remote storage" "the Job will fail. To delete the records in remote storage, set remote.log.delete.on.disable" }}.
{{- end }}
{{- $expires := dig "cleanup.policy" (get (last $brokers) "log.cleanup.policy") $is | contains "delete" }}
{{- range $limits }}
{{- $key := index . 1 }}
{{- if and $key (or (hasKey $was $key) (hasKey $is $key)) }}
{{- $isRetention := hasPrefix "retention." $key }}
{{- $default := get (first $brokers) (first .) }}
{{- $from := dig $key $default $was }}
{{- $to := dig $key (get (last $brokers) (first .)) $is }}
{{- $change := list (print "topic " $topic) $key $from $to (index . 3) }}
{{- if and (not (hasKey $is $key)) (or $isRetention (eq $key "cleanup.policy")) (include "kafka-k8s.shop.loss" (list "" $key $from $default (index . 3) "")) }}
{{- printf "This could delete records, so the Job will keep %q, and fail. Restore that value before you change it, because later upgrades compare only with the default." $from | append $change | include "kafka-k8s.shop.loss" }}
{{- else if or $expires (not $isRetention) }}
{{- last . | append $change | include "kafka-k8s.shop.loss" }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.shop.loss" -}}
{{- $word := index . 4 }}
{{- if $word }}
{{- if and (index . 3 | lower | contains $word) (not (index . 2 | lower | contains $word)) }}
Warning: {{ first . }}: {{ index . 1 }} changes to {{ index . 3 }}. {{ last . }}
{{- end }}
{{- else if regexMatch "^[+-]?[0-9]+ [+]?[0-9]+$" (printf "%v %v" (index . 2) (index . 3)) }}
{{- $from := include "kafka-k8s.shop.whole" (index . 2) | int64 }}
{{- $to := include "kafka-k8s.shop.whole" (index . 3) | int64 }}
{{- if or (lt $from 0) (lt $to $from) }}
Warning: {{ first . }}: {{ index . 1 }} falls from {{ ternary "unlimited" $from (lt $from 0) }} to {{ $to }}. {{ last . }}
{{- end }}
{{- end }}
{{- end }}

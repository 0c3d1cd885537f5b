{{- /*
Settings and topics with which an upgrade deletes records or turns away clients, each in a line. Arguments: the root, the running
StatefulSets, the new StatefulSets.
*/}}
{{- define "[= prefix =].losses" -}}
{{- $root := first . }}
{{- $limits := list
[% for limit in lossySettings %]
  (list "[= limit.key =]" "[= limit.ofTopics =]" "[= limit.standard =]" "[= limit.word =]" "[= limit.effect =]")
[% endfor %]
}}
{{- $brokers := list }}
{{- range $name, $running := index . 1 }}
{{- $both := list }}
{{- range list $running (get (last $) $name | default dict) }}
{{- $settings := include "[= prefix =].properties" .files | fromJson }}
{{- if or (contains "broker" (get $settings "process.roles")) (and (hasKey $settings "zookeeper.connect") (not (hasKey $settings "process.roles"))) }}
{{- $_ := include "[= prefix =].retentionMillis" $settings | set $settings "log.retention.ms" }}
{{- range $limits }}{{ $_ := dig (first .) (index . 2) $settings | set $settings (first .) }}{{ end }}
{{- $both = append $both $settings }}
{{- end }}
{{- end }}
{{- if eq (len $both) 2 }}
{{- $brokers = $brokers | default $both }}
{{- range $limits }}
{{- /* Brokers may ignore their own min.insync.replicas. */}}
{{- if ne (first .) "min.insync.replicas" }}
{{- include "[= prefix =].loss" (list $name (first .) (get (first $both) (first .)) (get (last $both) (first .)) (index . 3) (last .)) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- if and $brokers $root.Values.topics }}
{{- $files := $root.runningTopics | default dict }}
{{- range $topic, $file := include "[= prefix =].topics" $root | fromJson }}
{{- if eq $file (get $files $topic) }}
{{- else if hasPrefix "deleted=" $file }}
Warning: a Job deletes the topic {{ $topic }} and all its records, if it exists. You cannot undo this.
{{- else if and (hasKey $files $topic) (not (hasPrefix "deleted=" (get $files $topic))) }}
{{- $was := include "[= prefix =].properties" (dict "server.properties" (get $files $topic)) | fromJson }}
{{- $is := include "[= prefix =].properties" (dict "server.properties" $file) | fromJson }}
{{- include "[= prefix =].loss" (list (print "topic " $topic) "partitions" ($was.partitions | default "0") $is.partitions "" "Kafka cannot remove partitions, so the Job will fail.") }}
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
{{- /* The Job can run before the brokers restart, and then compares with their old default. */}}
{{- if and (not (hasKey $is $key)) (or $isRetention (eq $key "cleanup.policy")) (include "[= prefix =].loss" (list "" $key $from $default (index . 3) "")) }}
{{- printf "This could delete records, so the Job will keep %q, and fail. Restore that value before you change it, because later upgrades compare only with the default." $from | append $change | include "[= prefix =].loss" }}
{{- else if or $expires (not $isRetention) }}
{{- last . | append $change | include "[= prefix =].loss" }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- /*
A line if a value gains a word or, without a word, if a limit falls. A negative number is no limit. Arguments: the owner, the key, the old and
the new value, the word, the effect.
*/}}
{{- define "[= prefix =].loss" -}}
{{- $word := index . 4 }}
{{- if $word }}
{{- if and (index . 3 | lower | contains $word) (not (index . 2 | lower | contains $word)) }}
Warning: {{ first . }}: {{ index . 1 }} changes to {{ index . 3 }}. {{ last . }}
{{- end }}
{{- else if regexMatch "^[+-]?[0-9]+ [+]?[0-9]+$" (printf "%v %v" (index . 2) (index . 3)) }}
{{- $from := include "[= prefix =].whole" (index . 2) | int64 }}
{{- $to := include "[= prefix =].whole" (index . 3) | int64 }}
{{- if or (lt $from 0) (lt $to $from) }}
Warning: {{ first . }}: {{ index . 1 }} falls from {{ ternary "unlimited" $from (lt $from 0) }} to {{ $to }}. {{ last . }}
{{- end }}
{{- end }}
{{- end }}

{{- /*
Settings and topics with which an upgrade deletes records or turns away clients, each in a line. Arguments: the root, the StatefulSets
before and after.
*/}}
{{- define "[= prefix =].losses" -}}
{{- $root := first . }}
{{- $limits := list
[% for limit in lowerLimits %]
  (list "[= limit.key =]" "[= limit.ofTopics =]" "[= limit.standard =]" "[= limit.effect =]")
[% endfor %]
}}
{{- $brokers := list }}
{{- range $name, $running := index . 1 }}
{{- $both := list }}
{{- range list $running (get (last $) $name | default dict) }}
{{- $settings := include "[= prefix =].properties" .files | fromJson }}
{{- if or (contains "broker" (get $settings "process.roles")) (and (hasKey $settings "zookeeper.connect") (not (hasKey $settings "process.roles"))) }}
{{- $_ := include "[= prefix =].retentionMillis" $settings | set $settings "log.retention.ms" }}
{{- range $limits }}{{ $_ := get $settings (first .) | default (index . 2) | set $settings (first .) }}{{ end }}
{{- $both = append $both $settings }}
{{- end }}
{{- end }}
{{- if eq (len $both) 2 }}
{{- $brokers = $brokers | default $both }}
{{- range $limits }}
{{- include "[= prefix =].lowerLimit" (list $name (first .) (get (first $both) (first .)) (get (last $both) (first .)) (last .)) }}
{{- end }}
{{- end }}
{{- end }}
{{- if and $brokers $root.Values.topics }}
{{- $name := include "[= prefix =].fullname" $root | printf "%s-topics" }}
{{- $running := lookup "v1" "ConfigMap" $root.Release.Namespace $name }}
{{- $files := $running.data | default dict }}
{{- range $topic, $file := include "[= prefix =].topics" $root | fromJson }}
{{- if eq $file (get $files $topic) }}
{{- else if hasPrefix "deleted=" $file }}
Warning: a Job deletes the topic {{ $topic }} and all its records. You cannot undo this.
{{- else if and (hasKey $files $topic) (not (hasPrefix "deleted=" (get $files $topic))) }}
{{- $was := include "[= prefix =].properties" (dict "server.properties" (get $files $topic)) | fromJson }}
{{- $is := include "[= prefix =].properties" (dict "server.properties" $file) | fromJson }}
{{- include "[= prefix =].lowerLimit" (list (print "topic " $topic) "partitions" ($was.partitions | default "0") $is.partitions "Kafka cannot remove partitions, so the Job will fail.") }}
{{- range $limits }}
{{- $key := index . 1 }}
{{- if and $key (or (hasKey $was $key) (hasKey $is $key)) }}
{{- $from := get $was $key | default (get (first $brokers) (first .)) }}
{{- $to := get $is $key | default (get (last $brokers) (first .)) }}
{{- include "[= prefix =].lowerLimit" (list (print "topic " $topic) $key $from $to (last .)) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- /* A line if a limit falls. A negative number is no limit. Arguments: the owner, the key, the old and the new value, the effect. */}}
{{- define "[= prefix =].lowerLimit" -}}
{{- if regexMatch "^[+-]?[0-9]+ [+]?[0-9]+$" (printf "%v %v" (index . 2) (index . 3)) }}
{{- $from := include "[= prefix =].whole" (index . 2) | int64 }}
{{- $to := include "[= prefix =].whole" (index . 3) | int64 }}
{{- if or (lt $from 0) (lt $to $from) }}
Warning: {{ first . }}: {{ index . 1 }} falls from {{ ternary "unlimited" $from (lt $from 0) }} to {{ $to }}. {{ last . }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Settings as texts, as JSON: Helm itself would write the number 1000000 as 1e+06. */}}
{{- define "[= prefix =].texts" -}}
{{- $texts := dict }}
{{- range $key, $value := . }}
{{- if not (kindIs "invalid" $value) }}
{{- $isWhole := and (kindIs "float64" $value) (eq (floor $value) $value) }}
{{- $_ := set $texts $key (ternary (int64 $value) $value $isWhole | toString) }}
{{- end }}
{{- end }}
{{- toJson $texts }}
{{- end }}

{{- /* The settings of a topic, including those from its diskShare, as JSON. Arguments: the root, the topic. */}}
{{- define "[= prefix =].topicConfig" -}}
{{- with last . }}
{{- $config := include "[= prefix =].texts" .config | fromJson }}
[% if disk %]
{{- if .diskShare }}
{{- $most := include "[= prefix =].most" $ | int64 }}
{{- $segment := get $config "segment.bytes" | default (div $most 4 | max 1048576 | min 1073741824) | int64 }}
{{- $_ := set $config "segment.bytes" (toString $segment) }}
{{- $_ := sub $most $segment | max 1 | toString | set $config "retention.bytes" }}
{{- end }}
[% endif %]
{{- toJson $config }}
{{- end }}
{{- end }}

{{- /* A file of properties for each topic, by its name, as JSON. */}}
{{- define "[= prefix =].topics" -}}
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
{{- range $key, $value := include "[= prefix =].topicConfig" (list $root .) | fromJson }}
{{- $text = printf "%s%s=%s\n" $text $key $value }}
{{- end }}
{{- end }}
{{- $_ := set $files .name $text }}
{{- end }}
{{- toJson $files }}
{{- end }}
[% if disk %]

{{- /* Bytes that a partition may take if its topic has a share of each disk. Argument: the root, the topic. */}}
{{- define "[= prefix =].most" -}}
{{- $root := first . }}
{{- $disk := [= disk =] }}
{{- $copies := include "[= prefix =].replicationFactor" (list $root "default.replication.factor") | include "[= prefix =].whole" | int64 }}
{{- with last . }}
{{- $replicas := mul .partitions (default $copies .replicationFactor) }}
{{- $disks := [= disks =] }}
{{- $onOne := div (sub (add $replicas $disks) 1) $disks | max 1 }}
{{- div (mul (div $disk 100) .diskShare) $onOne }}
{{- end }}
{{- end }}
[% endif %]

{{- /* Where a Job finds the brokers: all of them, since it waits for as many. */}}
{{- define "[= prefix =].brokerServers" -}}
[% if countIsValue %]
{{- $root := . }}
[% endif %]
{{- $servers := list }}
[% if helm.isSwitch("tls.enabled") %]
{{- $port := ternary [= layout.replication().get(0).port().number() =] [= off.replication().get(0).port().number() =] .Values.tls.enabled }}
{{- $domain := printf "%s.svc.%s:%d" .Release.Namespace .Values.clusterDomain $port }}
[% else %]
{{- $domain := printf "%s.svc.%s:[= replicationPort =]" .Release.Namespace .Values.clusterDomain }}
[% endif %]
[% for set in brokerSets %]
{{- $name := [= set.name =] }}
{{- $service := [= set.service =] }}
{{- range $ordinal := until (int [= set.count =]) }}
{{- $servers = printf "%s-%d.%s.%s" $name $ordinal $service $domain | append $servers }}
{{- end }}
[% endfor %]
{{- join "," $servers }}
{{- end }}

[% if countIsValue %]
{{- /* The ids of brokers. Argument: the root, "all" or "leaving": the last ones, which are to have no replica. */}}
{{- define "[= prefix =].brokerIds" -}}
{{- $root := first . }}
{{- $ids := list }}
[% for set in brokerSets %]
{{- $first := sub [= set.count =] [= set.leaving =] | max 0 | int }}
{{- range $ordinal := untilStep (ternary 0 $first (eq (last $) "all")) (int [= set.count =]) 1 }}
{{- $ids = [= set.id =] | append $ids }}
{{- end }}
[% endfor %]
{{- join "," $ids }}
{{- end }}

[% endif %]
{{- /* The name of a Job, whose template is immutable. Each revision has its own, so that a failed one runs again. Argument: the root, and "topics", "replicas" or "certs". */}}
{{- define "[= prefix =].job" -}}
{{- with first . }}
{{- include "[= prefix =].fullname" . }}-{{ last $ }}-{{ printf "%s %s %d [= bodiesDigest =]" (toJson .Values) .Chart.Version .Release.Revision | sha256sum | trunc 8 }}
{{- end }}
{{- end }}

[% if helm.isValue("finalizedVersion") %]
{{- /* The levels to which the Job raises Kafka's features. Argument: the root. */}}
{{- define "[= prefix =].featureLevels" -}}
{{- $levels := dict
[% for levels in featureLevels %]
  [= levels =]
[% endfor %]
}}
{{- regexFind "^[0-9]+[.][0-9]+" (.Values.finalizedVersion | default "") | get $levels }}
{{- end }}

[% endif %]
{{- /* What is wrong with topics that are valid one by one, each problem in a line. Argument: the root. */}}
{{- define "[= prefix =].topicProblems" -}}
{{- $root := . }}
{{- $count := [= helm.brokerCount() =] }}
[% if countIsValue or leavingIds %]
{{- $leaving := [= helm.leavingCount() =] }}
{{- $staying := sub $count $leaving }}
[% else %]
{{- $staying := $count }}
[% endif %]
{{- $known := dict }}
{{- $there := list }}
{{- $shares := 0 }}
{{- $standard := include "[= prefix =].replicationFactor" (list $root "default.replication.factor") | include "[= prefix =].whole" | int64 }}
{{- $brokers := include "[= prefix =].config" $root | fromJson }}
{{- $standardMinimum := include "[= prefix =].minInsyncReplicas" (list $root "min.insync.replicas" "default.replication.factor") | include "[= prefix =].whole" | int64 }}
{{- range $topic := $root.Values.topics }}
{{- $path := print "topics[" .name "]" }}
{{- /* Kafka's metrics have "_" for ".". */}}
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
{{- $config := include "[= prefix =].texts" .config | fromJson }}
{{- $settings := len $config }}
{{- $policy := ternary (get $brokers "log.cleanup.policy") "delete" (hasKey $brokers "log.cleanup.policy") }}
{{- if hasKey $config "cleanup.policy" }}
{{- $policy = get $config "cleanup.policy" }}
{{- end }}
{{- $copies := default $standard .replicationFactor | int64 }}
{{- if gt (default 1 .replicationFactor | int64) $staying }}
{{ $path }}.replicationFactor: {{ $copies }} exceeds the number of brokers, {{ $staying }}. Use a lower number, or leave it out
{{- end }}
{{- $minimum := get $config "min.insync.replicas" | include "[= prefix =].whole" | int64 }}
{{- if and (gt $minimum 1) (ge $minimum $copies) (gt $copies 0) }}
{{ $path }}.config.min.insync.replicas: {{ $minimum }} is not less than the replication factor, {{ $copies }}, so writes with acks=all fail while a broker is down. Use a lower number
{{- end }}
{{- if and .replicationFactor (not $minimum) (gt $copies 1) (ge $standardMinimum $copies) }}
{{ $path }}.replicationFactor: {{ $copies }} is not more than the brokers' min.insync.replicas, {{ $standardMinimum }}, so writes with acks=all fail while a broker is down. Set the topic's config.min.insync.replicas to {{ sub $copies 1 }}, or use more replicas
{{- end }}
[% for pair in topicComparisons %]
{{- $least := get $config "[= pair.lesser =]" | default (get $brokers "[= pair.lesserOfBrokers =]") | default "[= pair.lesserDefault =]" | include "[= prefix =].whole" | int64 }}
{{- $most := get $config "[= pair.greater =]" | default (get $brokers "[= pair.greaterOfBrokers =]") | default "[= pair.greaterDefault =]" | include "[= prefix =].whole" | int64 }}
{{- if and (or (hasKey $config "[= pair.lesser =]") (hasKey $config "[= pair.greater =]")) (gt $least $most) }}
{{ $path }}.config.[= pair.lesser =]: {{ $least }} must be at most [= pair.greater =], which is {{ $most }}. Change one of them
{{- end }}
[% endfor %]
{{- if regexMatch "^[+]?0*[1-9][0-9]{0,2}$" (get $config "retention.ms") }}
{{ $path }}.config.retention.ms: {{ get $config "retention.ms" }} deletes every record after less than a second, because the unit is milliseconds. Use a higher number
{{- end }}
{{- if eq (get $config "remote.storage.enable") "true" }}
{{- if ne (get $brokers "[= tieredStorage =]") "true" }}
{{ $path }}.config.remote.storage.enable: needs remote storage on the brokers, or Kafka rejects the topic. Set config.[= tieredStorage =] to true, or remove the topic setting
{{- else if contains "compact" $policy }}
{{ $path }}.config.remote.storage.enable: Kafka rejects remote storage for compacted topics. Remove the setting
{{- else }}
{{- $withShare := include "[= prefix =].topicConfig" (list $root .) | fromJson }}
{{- range $pair := list (list "local.retention.bytes" "retention.bytes" (get $brokers "log.retention.bytes")) (list "local.retention.ms" "retention.ms" (include "[= prefix =].retentionMillis" $brokers)) }}
{{- $key := first $pair }}
{{- $ofAll := index $pair 1 }}
{{- $kept := get $withShare $key | default (get $brokers (print "log." $key)) }}
{{- $most := get $withShare $ofAll | default (last $pair) }}
{{- if and (or (hasKey $withShare $key) (hasKey $withShare $ofAll)) (include "[= prefix =].keepsMore" (list $kept $most)) }}
{{ $path }}.config.{{ $key }}: {{ $kept }} exceeds the total retention, {{ $ofAll }}={{ $most }}, so Kafka would reject the topic. Set it to at most {{ $most }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
[% if disk %]
{{- $segment := get $config "segment.bytes" | default (get $brokers "log.segment.bytes") | default [= segmentBytes =] | include "[= prefix =].whole" | int64 }}
{{- $kept := get $config "retention.bytes" | include "[= prefix =].whole" | int64 }}
{{- $disk := [= disk =] }}
{{- if and (gt $kept 0) (gt $kept (sub $disk $segment)) (not (hasKey $config "remote.storage.enable")) }}
{{ $path }}.config.retention.bytes: {{ $kept }} plus one segment of {{ $segment }} bytes is more than a disk holds. The disk would fill up before Kafka deletes anything. Use a lower limit, or use diskShare
{{- end }}
{{- if and .diskShare (hasKey $config "segment.bytes") (gt $segment (include "[= prefix =].most" (list $root .) | int64)) }}
{{ $path }}.config.segment.bytes: {{ $segment }} is more than diskShare allows for each partition, and Kafka deletes only whole segments. Use a smaller size, or remove the setting
{{- end }}
[% endif %]
{{- if .diskShare }}
{{- $shares = add $shares .diskShare }}
{{- $settings = ternary 1 2 (hasKey $config "segment.bytes") | add $settings }}
{{- if or (hasKey $config "retention.bytes") (not $policy) (eq (get $config "cleanup.policy") "compact") }}
{{ $path }}.diskShare: cannot be combined with config.retention.bytes, or with a cleanup policy without delete. Remove one of them
{{- end }}
{{- end }}
{{- if gt (add (default 1 .partitions) $settings) [= partitionsAtOnce =] }}
{{ $path }}.partitions: {{ int64 .partitions }} partitions plus {{ $settings }} topic setting(s) are more than Kafka can create in one request. Use at most {{ sub [= partitionsAtOnce =] $settings }}
{{- end }}
[% if limits.partitions().isPresent() %]
{{- if gt (default 1 .partitions | int64) [= limits.partitions().get() =] }}
{{ $path }}.partitions: {{ int64 .partitions }} exceeds the limit of this chart, [= limits.partitions().get() =]. Use a lower number
{{- end }}
[% endif %]
[% if limits.replicationFactor().isPresent() %]
{{- if gt $copies [= limits.replicationFactor().get() =] }}
{{ $path }}.replicationFactor: {{ $copies }} exceeds the limit of this chart, [= limits.replicationFactor().get() =]. Use a lower number
{{- end }}
[% endif %]
[% if limits.retention().isPresent() %]
{{- $kept := get $config "retention.ms" | default "-1" | include "[= prefix =].whole" | int64 }}
{{- if or (lt $kept 0) (gt $kept [= limits.retention().get().toMillis() =]) }}
{{ $path }}.config.retention.ms: is missing, or exceeds the limit of this chart, [= limits.retention().get().toMillis() =]. Set it to that limit or less
{{- end }}
{{- if not $policy }}
{{ $path }}.config.cleanup.policy: is empty, so Kafka would keep all records forever, but this chart limits retention to [= limits.retention().get().toMillis() =] ms. Set it to delete
{{- end }}
[% endif %]
{{- end }}
{{- end }}
{{- if gt (int64 $shares) 100 }}
topics: the diskShare values add up to {{ $shares }} percent of each disk. Reduce the total to less than 100
{{- end }}
[% for topic in neededTopics %]
{{- if not (has "[= topic =]" $there) }}
topics: an application in this chart needs the topic [= topic =]. Add it to the list
{{- end }}
[% endfor %]
[% if helm.isValue("finalizedVersion") %]
{{- with $root.Values.finalizedVersion }}
{{- $version := include "[= prefix =].version" $root }}
{{- if semverCompare (regexFind "^[0-9]+[.][0-9]+" . | printf "<%s.0") $version }}
finalizedVersion: {{ . }} is newer than Kafka {{ $version }} in image.tag, which cannot run with these features. Use a newer image. If the Job has not finalized {{ . }} yet, you can use {{ $version }} here instead
{{- end }}
{{- end }}
[% endif %]
{{- with $root.Values.rebalancing }}
{{- if lt (include "[= prefix =].bytes" . | int64) 1048576 }}
rebalancing: {{ . }} per second is less than 1Mi, so the Job could not keep up with producers. Use a higher rate, such as 50Mi
{{- end }}
{{- end }}
[% if countIsValue or leavingIds %]
{{- if and $leaving (not $root.Values.rebalancing) }}
rebalancing: is empty, so no Job moves the replicas off the brokers that you want to remove. Set a rate, such as 50Mi
{{- end }}
[% if countIsValue %]
{{- if ge (int64 $root.Values.leavingBrokers) (int64 $root.Values.replicaCount) }}
leavingBrokers: {{ int64 $root.Values.leavingBrokers }} must be less than replicaCount, which is {{ int64 $root.Values.replicaCount }}
[% if layout.isCombined() %]
{{- else if lt (sub $root.Values.replicaCount $root.Values.leavingBrokers) [= layout.brokers().voters() =] }}
leavingBrokers: cannot remove brokers that are also the controllers. Set it to at most {{ sub $root.Values.replicaCount [= layout.brokers().voters() =] }}
[% endif %]
{{- end }}
[% endif %]
{{- $needing := list }}
{{- $most := 0 }}
{{- range $key := list[% for factor in factors %] "[= factor =]"[% endfor %] }}
{{- $factor := include "[= prefix =].replicationFactor" (list $root $key) | include "[= prefix =].whole" | int64 }}
{{- if and (gt $factor $staying) (le $factor (int64 $count)) }}
{{- $needing = append $needing $key }}
{{- $most = max $most $factor }}
{{- end }}
{{- end }}
{{- if and $needing (gt $staying 0) }}
leavingBrokers: only {{ $staying }} broker(s) would remain, too few for {{ join ", " $needing }}. Keep {{ $most }} brokers, or first reduce the replication factor of all topics. If you have already removed the brokers, set leavingBrokers to 0
{{- end }}
[% endif %]
{{- end }}

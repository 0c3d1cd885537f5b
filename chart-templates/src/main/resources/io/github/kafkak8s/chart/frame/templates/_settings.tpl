{{- /* What is wrong with broker settings that are valid one by one, each problem in a line. Argument: the root, where they are, the settings of some brokers, all that hold for these. */}}
{{- define "[= prefix =].settingProblems" -}}
{{- $root := first . }}
{{- $path := index . 1 }}
{{- $own := index . 2 }}
{{- $all := index . 3 }}
{{- $number := "^[+-]?[0-9]+$" }}
{{- /* Key, default, how they are compared, key, default, and the least number that is. */}}
{{- range $pair := list[% for pair in comparisons %]

    (list "[= pair.lesser =]" [= pair.lesserDefault =] "[= pair.bound =]" "[= pair.greater =]" [= pair.greaterDefault =][% if pair.from %] [= pair.from =][% endif %])[% endfor %] }}
{{- $lesser := get $all (first $pair) | default (index $pair 1) }}
{{- $greater := get $all (index $pair 3) | default (index $pair 4) }}
{{- if and (or (hasKey $own (first $pair)) (hasKey $own (index $pair 3))) (regexMatch $number $lesser) (regexMatch $number $greater) }}
{{- $least := include "[= prefix =].whole" $lesser | int64 }}
{{- $most := include "[= prefix =].whole" $greater | int64 }}
{{- $broken := or (gt $least $most) (and (eq $least $most) (eq (index $pair 2) "less than")) }}
{{- if and $broken (or (eq (len $pair) 5) (ge $most (last $pair | int64))) }}
{{ $path }}.{{ first $pair }}: {{ $least }} must be {{ index $pair 2 }} {{ index $pair 3 }}, which is {{ $most }}. Change one of them
{{- end }}
{{- end }}
{{- end }}
{{- range $pair := list[% for pair in beaten %] (list "[= pair[0] =]" "[= pair[1] =]")[% endfor %] }}
{{- if and (hasKey $own (first $pair)) (hasKey $all (last $pair)) }}
{{ $path }}.{{ first $pair }}: has no effect, because {{ last $pair }} takes precedence. Remove {{ first $pair }}, or set {{ last $pair }} to null
{{- end }}
{{- end }}
{{- range $key, $most := dict[% for key, most in fractions.items() %] "[= key =]" "[= most =]"[% endfor %] }}
{{- $fraction := get $own $key | float64 }}
{{- if or (lt $fraction 0.0) (gt $fraction (float64 $most)) }}
{{ $path }}.{{ $key }}: {{ get $own $key }} must be between 0 and {{ $most }}
{{- end }}
{{- end }}
{{- if and (regexMatch "^[+-]?0+$" (get $own "max.connections.per.ip")) (not (get $all "max.connections.per.ip.overrides" | trim)) }}
{{ $path }}.max.connections.per.ip: 0 allows connections only from the hosts in max.connections.per.ip.overrides, which is empty. Use at least 1
{{- end }}
{{- if regexMatch "^[+]?0*[1-9][0-9]{0,2}$" (get $own "log.retention.ms") }}
{{ $path }}.log.retention.ms: deletes every record after less than a second. If you mean hours, set log.retention.hours to {{ get $own "log.retention.ms" }} instead
{{- end }}
{{- $authorizer := get $all "authorizer.class.name" | trim }}
[% if helm.isSwitch("tls.enabled") %]
{{- /* With TLS, another check refuses these settings. */}}
{{- if $root.Values.tls.enabled }}{{ $authorizer = "" }}{{ end }}
[% endif %]
{{- if and (hasKey $own "authorizer.class.name") (eq $authorizer "[= wrongAuthorizer =]") }}
{{ $path }}.authorizer.class.name: does not work with this cluster's metadata mode (KRaft or ZooKeeper). Use [= authorizer =]
{{- end }}
{{- if and (eq $authorizer "[= authorizer =]") (or (hasKey $own "authorizer.class.name") (hasKey $own "super.users") (hasKey $own "allow.everyone.if.no.acl.found")) }}
{{- $users := get $all "super.users" }}
{{- if not (regexMatch "^( *|[^;]*:[^;]*)(;( *|[^;]*:[^;]*))*$" $users) }}
{{ $path }}.super.users: {{ printf "%q" $users }} is not a list of principals, so Kafka would not start. Use a list such as User:ANONYMOUS;User:admin
{{- else if not (or [= admitsPods =] (regexMatch "^ *(?i:true) *$" (get $all "allow.everyone.if.no.acl.found"))) }}
{{ $path }}.authorizer.class.name: would deny all access, even to the cluster's own pods ([= whoPodsAre =]). Add [= podUsers =] to super.users, with ";" between users, or set allow.everyone.if.no.acl.found to true
{{- end }}
{{- end }}
{{- if eq (get $all "[= tieredStorage =]") "true" }}
{{- if not (get $all "remote.log.storage.manager.class.name") }}
{{ $path }}.[= tieredStorage =]: does not work without remote.log.storage.manager.class.name, the class that stores segments. Set that class
{{- end }}
{{- $listener := get $all "remote.log.metadata.manager.listener.name" | trim | upper }}
[% if helm.isSwitch("tls.enabled") or helm.isSwitch("externalAccess.enabled") %]
{{- $listeners := include "[= prefix =].brokerListeners" $root | fromJsonArray }}
[% else %]
{{- $listeners := list[% for name in remote.listeners %] "[= name =]"[% endfor %] }}
[% endif %]
{{- if and (hasKey $own "remote.log.metadata.manager.listener.name") (not (has $listener $listeners)) }}
{{ $path }}.remote.log.metadata.manager.listener.name: {{ printf "%q" $listener }} is not a listener of the brokers, so they would not start. Remove the setting, or use one of {{ join ", " $listeners }}
{{- end }}
{{- range $pair := list (list "log.local.retention.bytes" "log.retention.bytes" (get $all "log.retention.bytes")) (list "log.local.retention.ms" "log.retention.ms" (include "[= prefix =].retentionMillis" $all)) }}
{{- if include "[= prefix =].keepsMore" (list (get $all (first $pair)) (last $pair)) }}
{{ $path }}.{{ first $pair }}: exceeds the total retention, {{ index $pair 1 }}={{ last $pair }}, so brokers would not start. Change one of the two settings
{{- end }}
{{- end }}
{{- end }}
{{- range $key, $text := $own }}
{{- $provider := regexFind "^\\$\\{[A-Za-z0-9_-]+:" $text | trimPrefix "${" | trimSuffix ":" }}
{{- if and $provider (not (has $provider (get $all "config.providers" | nospace | splitList ","))) }}
{{ $path }}.{{ $key }}: refers to the config provider {{ $provider }}, which is not listed in config.providers. Add the provider and its class
{{- else if and $provider (not (get $all (printf "config.providers.%s.class" $provider))) }}
{{ $path }}.{{ $key }}: refers to the config provider {{ $provider }}, which has no class, so Kafka would not resolve the reference. Add config.providers.{{ $provider }}.class
{{- end }}
{{- end }}
{{- $buffer := get $all "log.cleaner.dedupe.buffer.size" | default [= cleanerBuffer =] }}
{{- $threads := get $all "log.cleaner.threads" | default "1" | include "[= prefix =].whole" | int64 }}
{{- if and (or (hasKey $own "log.cleaner.dedupe.buffer.size") (hasKey $own "log.cleaner.threads")) (regexMatch $number $buffer) (lt (include "[= prefix =].whole" $buffer | int64) (mul 1048577 $threads)) }}
{{ $path }}.log.cleaner.threads: leaves less than 1Mi of log.cleaner.dedupe.buffer.size for each thread, so Kafka would not start. Use fewer threads, or a buffer of at least {{ mul 1048577 $threads }} bytes
{{- end }}
{{- end }}

{{- /* How long brokers keep records at all, in milliseconds. The smallest unit that is set counts. Argument: their settings. */}}
{{- define "[= prefix =].retentionMillis" -}}
{{- $millis := "604800000" }}
{{- range $unit := list (list "log.retention.hours" 3600000) (list "log.retention.minutes" 60000) (list "log.retention.ms" 1) }}
{{- with get $ (first $unit) }}
{{- $millis = ternary (include "[= prefix =].whole" . | int64 | mul (last $unit) | toString) . (regexMatch "^[+-]?[0-9]+$" .) }}
{{- end }}
{{- end }}
{{- $millis }}
{{- end }}

{{- /* Whether disks would keep more than Kafka keeps at all. Argument: both numbers; the first is -2 for the same, and -1 for everything. */}}
{{- define "[= prefix =].keepsMore" -}}
{{- if and (regexMatch "^[+-]?[0-9]+$" (first .)) (regexMatch "^[+]?[0-9]+$" (last .)) }}
{{- $kept := include "[= prefix =].whole" (first .) | int64 }}
{{- if or (eq $kept -1) (gt $kept (include "[= prefix =].whole" (last .) | int64)) }}true{{- end }}
{{- end }}
{{- end }}

{{- /* The least Java heap with which a broker starts, in mebibytes: 64 and the buffers of the log cleaner. Argument: its settings. */}}
{{- define "[= prefix =].leastHeap" -}}
{{- if eq (get . "log.cleaner.enable") "false" }}
{{- 64 }}
{{- else }}
{{- $buffer := get . "log.cleaner.dedupe.buffer.size" | default [= cleanerBuffer =] | include "[= prefix =].whole" | int64 }}
{{- $io := get . "log.cleaner.io.buffer.size" | default [= cleanerIoBuffer =] | include "[= prefix =].whole" | int64 }}
{{- add 64 (div (add $buffer $io) 1048576) }}
{{- end }}
{{- end }}

{{- /* Whether one partition can fill a disk, as a problem. Argument: the root, where the settings are, all of them, the size of the disk. */}}
{{- define "[= prefix =].capacityProblems" -}}
{{- $all := index . 2 }}
{{- $key := ternary "log.local.retention.bytes" "log.retention.bytes" (and (eq (get $all "[= tieredStorage =]") "true") (regexMatch "^[+]?[0-9]+$" (get $all "log.local.retention.bytes"))) }}
{{- $kept := get $all $key | include "[= prefix =].whole" | int64 }}
{{- if and (lt $kept 9223372036854775807) (gt $kept (include "[= prefix =].bytes" (last .) | int64)) }}
{{ index . 1 }}.{{ $key }}: allows {{ $kept }} bytes per partition, but the volume holds only {{ last . }}. The disk would fill up before Kafka deletes anything. Use a lower limit or a larger volume
{{- end }}
{{- end }}
[% if withoutPlugins %]

{{- /* Plugins that pods load without having their jars, each in a line. Argument: the pods, their settings. */}}
{{- define "[= prefix =].pluginProblems" -}}
{{- $pods := first . }}
{{- $settings := last . }}
{{- range $key, $text := $settings }}
{{- $hasPath := and (hasSuffix ".class.name" $key) (hasKey $settings (replace ".class.name" ".class.path" $key)) }}
{{- if and (regexMatch "[= plugin.keys =]" $key) (not (hasPrefix "listener.name." $key)) (not $hasPath) }}
{{- range $name := splitList "," $text }}
{{- if and (trim $name | regexMatch "[= plugin.classes =]") (not (trim $name | regexMatch "[= plugin.ofKafka =]")) }}
config.{{ $key }}: {{ $name }} is a plugin that {{ $pods }} also load. They do not have its jar, so they would not start. Use an image that contains the jar, or add the jar to these pods in the description
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
[% endif %]

{{- /* What Kafka's own manager of tiered storage needs beside the broker settings, as JSON: how it connects to the brokers, and replicas of its topic that they can hold. */}}
{{- define "[= prefix =].tieredStorage" -}}
{{- $root := . }}
{{- $given := include "[= prefix =].config" . | fromJson }}
{{- $derived := dict }}
{{- $manager := get $given "remote.log.metadata.manager.class.name" | default "[= remote.manager =]" | trim }}
{{- if and (eq (get $given "[= tieredStorage =]") "true") (eq $manager "[= remote.manager =]") }}
{{- $prefix := get $given "remote.log.metadata.manager.impl.prefix" | default "rlmm.config." }}
[% if helm.isSwitch("tls.enabled") %]
{{- $listener := include "[= prefix =].brokerListeners" . | fromJsonArray | first }}
[% else %]
{{- $listener := "[= remote.listener =]" }}
[% endif %]
{{- $derived = dict "remote.log.metadata.manager.listener.name" $listener }}
[% if remote.client %]
{{- $secured := get $given "remote.log.metadata.manager.listener.name" | default $listener | upper | ne $listener }}
{{- range $key, $_ := $given }}
{{- $secured = or $secured (and (hasPrefix $prefix $key) (trimPrefix $prefix $key | regexMatch "^[= remote.security =]$")) }}
{{- end }}
{{- if [= "and .Values.tls.enabled (not $secured)" if helm.isSwitch("tls.enabled") else "not $secured" =] }}
[% for key, value in remote.client.items() %]
{{- $_ := set $derived (print $prefix "remote.log.metadata.common.client.[= key =]") [= value =] }}
[% endfor %]
{{- end }}
[% endif %]
{{- $brokers := [= helm.brokerCount() =] }}
{{- if lt $brokers 3 }}
{{- $_ := toString $brokers | set $derived (print $prefix "remote.log.metadata.topic.replication.factor") }}
[% if remote.minimum %]
{{- $_ := set $derived (print $prefix "remote.log.metadata.topic.min.isr") "1" }}
[% endif %]
{{- end }}
{{- end }}
[% if remote.given %]
{{- $derived = omit $derived[% for key in remote.given %] "[= key =]"[% endfor %] }}
[% endif %]
{{- toJson $derived }}
{{- end }}

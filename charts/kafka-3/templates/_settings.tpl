{{- define "kafka-k8s.kafka.settingProblems" -}}
{{- $root := first . }}
{{- $path := index . 1 }}
{{- $own := index . 2 }}
{{- $all := index . 3 }}
{{- $number := "^[+-]?[0-9]+$" }}
{{- range $pair := list
    (list "broker.heartbeat.interval.ms" "2000" "less than" "broker.session.timeout.ms" "9000")
    (list "connection.failed.authentication.delay.ms" "100" "less than" "connections.max.idle.ms" "600000" 0)
    (list "group.consumer.heartbeat.interval.ms" "5000" "at most" "group.consumer.max.heartbeat.interval.ms" "15000")
    (list "group.consumer.heartbeat.interval.ms" "5000" "less than" "group.consumer.session.timeout.ms" "45000")
    (list "group.consumer.min.heartbeat.interval.ms" "5000" "at most" "group.consumer.heartbeat.interval.ms" "5000")
    (list "group.consumer.min.session.timeout.ms" "45000" "at most" "group.consumer.session.timeout.ms" "45000")
    (list "group.consumer.session.timeout.ms" "45000" "at most" "group.consumer.max.session.timeout.ms" "60000")
    (list "group.min.session.timeout.ms" "6000" "at most" "group.max.session.timeout.ms" "1800000")
    (list "group.share.heartbeat.interval.ms" "5000" "at most" "group.share.max.heartbeat.interval.ms" "15000")
    (list "group.share.heartbeat.interval.ms" "5000" "less than" "group.share.session.timeout.ms" "45000")
    (list "group.share.min.heartbeat.interval.ms" "5000" "at most" "group.share.heartbeat.interval.ms" "5000")
    (list "group.share.min.record.lock.duration.ms" "15000" "at most" "group.share.record.lock.duration.ms" "30000")
    (list "group.share.min.session.timeout.ms" "45000" "at most" "group.share.session.timeout.ms" "45000")
    (list "group.share.record.lock.duration.ms" "30000" "at most" "group.share.max.record.lock.duration.ms" "60000")
    (list "group.share.session.timeout.ms" "45000" "at most" "group.share.max.session.timeout.ms" "60000")
    (list "log.cleaner.min.compaction.lag.ms" "0" "at most" "log.cleaner.max.compaction.lag.ms" "9223372036854775807")
    (list "message.max.bytes" "1048588" "at most" "socket.request.max.bytes" "104857600")
    (list "offsets.commit.required.acks" "-1" "at most" "offsets.topic.replication.factor" (include "kafka-k8s.kafka.replicationFactor" (list $root "offsets.topic.replication.factor")))
    (list "replica.fetch.wait.max.ms" "500" "at most" "replica.lag.time.max.ms" "30000")
    (list "replica.fetch.wait.max.ms" "500" "at most" "replica.socket.timeout.ms" "30000")
    (list "socket.request.max.bytes" "104857600" "at most" "queued.max.request.bytes" "-1" 1) }}
{{- $lesser := get $all (first $pair) | default (index $pair 1) }}
{{- $greater := get $all (index $pair 3) | default (index $pair 4) }}
{{- if and (or (hasKey $own (first $pair)) (hasKey $own (index $pair 3))) (regexMatch $number $lesser) (regexMatch $number $greater) }}
{{- $least := include "kafka-k8s.kafka.whole" $lesser | int64 }}
{{- $most := include "kafka-k8s.kafka.whole" $greater | int64 }}
{{- $broken := or (gt $least $most) (and (eq $least $most) (eq (index $pair 2) "less than")) }}
{{- if and $broken (or (eq (len $pair) 5) (ge $most (last $pair | int64))) }}
{{ $path }}.{{ first $pair }}: {{ $least }} must be {{ index $pair 2 }} {{ index $pair 3 }}, which is {{ $most }}. Change one of them
{{- end }}
{{- end }}
{{- end }}
{{- range $pair := list (list "log.retention.hours" "log.retention.minutes") (list "log.retention.hours" "log.retention.ms") (list "log.retention.minutes" "log.retention.ms") (list "log.roll.hours" "log.roll.ms") (list "log.roll.jitter.hours" "log.roll.jitter.ms") }}
{{- if and (hasKey $own (first $pair)) (hasKey $all (last $pair)) }}
{{ $path }}.{{ first $pair }}: has no effect, because {{ last $pair }} takes precedence. Remove {{ first $pair }}, or set {{ last $pair }} to null
{{- end }}
{{- end }}
{{- range $key, $most := dict "log.cleaner.min.cleanable.ratio" "1" "remote.log.manager.task.retry.jitter" "0.5" }}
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
{{- if $root.Values.tls.enabled }}{{ $authorizer = "" }}{{ end }}
{{- if and (hasKey $own "authorizer.class.name") (eq $authorizer "kafka.security.authorizer.AclAuthorizer") }}
{{ $path }}.authorizer.class.name: does not work with this cluster's metadata mode (KRaft or ZooKeeper). Use org.apache.kafka.metadata.authorizer.StandardAuthorizer
{{- end }}
{{- if and (eq $authorizer "org.apache.kafka.metadata.authorizer.StandardAuthorizer") (or (hasKey $own "authorizer.class.name") (hasKey $own "super.users") (hasKey $own "allow.everyone.if.no.acl.found")) }}
{{- $users := get $all "super.users" }}
{{- if not (regexMatch "^( *|[^;]*:[^;]*)(;( *|[^;]*:[^;]*))*$" $users) }}
{{ $path }}.super.users: {{ printf "%q" $users }} is not a list of principals, so Kafka would not start. Use a list such as User:ANONYMOUS;User:admin
{{- else if not (or (regexMatch "(^|;) *User:ANONYMOUS *(;|$)" $users) (regexMatch "^ *(?i:true) *$" (get $all "allow.everyone.if.no.acl.found"))) }}
{{ $path }}.authorizer.class.name: would deny all access, even to the cluster's own pods (without TLS and authentication, they connect as User:ANONYMOUS). Add User:ANONYMOUS to super.users, with ";" between users, or set allow.everyone.if.no.acl.found to true
{{- end }}
{{- end }}
{{- if eq (get $all "remote.log.storage.system.enable") "true" }}
{{- if not (get $all "remote.log.storage.manager.class.name") }}
{{ $path }}.remote.log.storage.system.enable: does not work without remote.log.storage.manager.class.name, the class that stores segments. Set that class
{{- end }}
{{- $listener := get $all "remote.log.metadata.manager.listener.name" | trim | upper }}
{{- $listeners := include "kafka-k8s.kafka.brokerListeners" $root | mustFromJson }}
{{- if and (hasKey $own "remote.log.metadata.manager.listener.name") (not (has $listener $listeners)) }}
{{ $path }}.remote.log.metadata.manager.listener.name: {{ printf "%q" $listener }} is not a listener of the brokers, so they would not start. Remove the setting, or use one of {{ join ", " $listeners }}
{{- end }}
{{- range $pair := list (list "log.local.retention.bytes" "log.retention.bytes" (get $all "log.retention.bytes")) (list "log.local.retention.ms" "log.retention.ms" (include "kafka-k8s.kafka.retentionMillis" $all)) }}
{{- if include "kafka-k8s.kafka.keepsMore" (list (get $all (first $pair)) (last $pair)) }}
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
{{- $buffer := get $all "log.cleaner.dedupe.buffer.size" | default "134217728" }}
{{- $threads := get $all "log.cleaner.threads" | default "1" | include "kafka-k8s.kafka.whole" | int64 }}
{{- if and (or (hasKey $own "log.cleaner.dedupe.buffer.size") (hasKey $own "log.cleaner.threads")) (regexMatch $number $buffer) (lt (include "kafka-k8s.kafka.whole" $buffer | int64) (mul 1048577 $threads)) }}
{{ $path }}.log.cleaner.threads: leaves less than 1Mi of log.cleaner.dedupe.buffer.size for each thread, so Kafka would not start. Use fewer threads, or a buffer of at least {{ mul 1048577 $threads }} bytes
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.retentionMillis" -}}
{{- $millis := "604800000" }}
{{- range $unit := list (list "log.retention.hours" 3600000) (list "log.retention.minutes" 60000) (list "log.retention.ms" 1) }}
{{- with get $ (first $unit) }}
{{- $millis = ternary (include "kafka-k8s.kafka.whole" . | int64 | mul (last $unit) | toString) . (regexMatch "^[+-]?[0-9]+$" .) }}
{{- end }}
{{- end }}
{{- $millis }}
{{- end }}

{{- define "kafka-k8s.kafka.keepsMore" -}}
{{- if and (regexMatch "^[+-]?[0-9]+$" (first .)) (regexMatch "^[+]?[0-9]+$" (last .)) }}
{{- $kept := include "kafka-k8s.kafka.whole" (first .) | int64 }}
{{- if or (eq $kept -1) (gt $kept (include "kafka-k8s.kafka.whole" (last .) | int64)) }}true{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.leastHeap" -}}
{{- if eq (get . "log.cleaner.enable") "false" }}
{{- 64 }}
{{- else }}
{{- $buffer := get . "log.cleaner.dedupe.buffer.size" | default "134217728" | include "kafka-k8s.kafka.whole" | int64 }}
{{- $io := get . "log.cleaner.io.buffer.size" | default "524288" | include "kafka-k8s.kafka.whole" | int64 }}
{{- add 64 (div (add $buffer $io) 1048576) }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.capacityProblems" -}}
{{- $all := index . 2 }}
{{- $key := ternary "log.local.retention.bytes" "log.retention.bytes" (and (eq (get $all "remote.log.storage.system.enable") "true") (regexMatch "^[+]?[0-9]+$" (get $all "log.local.retention.bytes"))) }}
{{- $kept := get $all $key | include "kafka-k8s.kafka.whole" | int64 }}
{{- if and (lt $kept 9223372036854775807) (gt $kept (include "kafka-k8s.kafka.bytes" (last .) | int64)) }}
{{ index . 1 }}.{{ $key }}: allows {{ $kept }} bytes per partition, but the volume holds only {{ last . }}. The disk would fill up before Kafka deletes anything. Use a lower limit or a larger volume
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.pluginProblems" -}}
{{- $pods := first . }}
{{- $settings := last . }}
{{- range $key, $text := $settings }}
{{- $hasPath := and (hasSuffix ".class.name" $key) (hasKey $settings (replace ".class.name" ".class.path" $key)) }}
{{- if and (regexMatch "^([a-z].*[.])?(class([.]name)?|metrics?[.]reporters|assignors)$" $key) (not (hasPrefix "listener.name." $key)) (not $hasPath) }}
{{- range $name := splitList "," $text }}
{{- if and (trim $name | regexMatch "^[A-Za-z_][A-Za-z0-9_]*([.][A-Za-z0-9_$]+)+$") (not (trim $name | regexMatch "^(org[.]apache[.])?kafka[.]")) }}
config.{{ $key }}: {{ $name }} is a plugin that {{ $pods }} also load. They do not have its jar, so they would not start. Use an image that contains the jar, or add the jar to these pods in the description
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.tieredStorage" -}}
{{- $root := . }}
{{- $given := include "kafka-k8s.kafka.config" . | mustFromJson }}
{{- $derived := dict }}
{{- $manager := get $given "remote.log.metadata.manager.class.name" | default "org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager" | trim }}
{{- if and (eq (get $given "remote.log.storage.system.enable") "true") (eq $manager "org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager") }}
{{- $prefix := get $given "remote.log.metadata.manager.impl.prefix" | default "rlmm.config." }}
{{- $listener := include "kafka-k8s.kafka.brokerListeners" . | mustFromJson | first }}
{{- $derived = dict "remote.log.metadata.manager.listener.name" $listener }}
{{- $secured := get $given "remote.log.metadata.manager.listener.name" | default $listener | upper | ne $listener }}
{{- range $key, $_ := $given }}
{{- $secured = or $secured (and (hasPrefix $prefix $key) (trimPrefix $prefix $key | regexMatch "^remote[.]log[.]metadata[.].+[.](ssl|sasl)[.].+$")) }}
{{- end }}
{{- if and .Values.tls.enabled (not $secured) }}
{{- $_ := set $derived (print $prefix "remote.log.metadata.common.client.ssl.keystore.location") "/run/kafka-tls/cluster.pem" }}
{{- $_ := set $derived (print $prefix "remote.log.metadata.common.client.ssl.keystore.type") "PEM" }}
{{- $_ := set $derived (print $prefix "remote.log.metadata.common.client.ssl.truststore.location") "/etc/kafka-tls/cluster/ca.crt" }}
{{- $_ := set $derived (print $prefix "remote.log.metadata.common.client.ssl.truststore.type") "PEM" }}
{{- end }}
{{- $brokers := int $root.Values.replicaCount }}
{{- if lt $brokers 3 }}
{{- $_ := toString $brokers | set $derived (print $prefix "remote.log.metadata.topic.replication.factor") }}
{{- end }}
{{- end }}
{{- toJson $derived }}
{{- end }}

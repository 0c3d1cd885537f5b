{{- define "kafka-k8s.kafka.foreign" }}
{{- $rows := index . 2 }}
{{- $context := index . 3 }}
{{- $state := last . }}
{{- range $key, $value := index . 1 }}
{{- $path := print (first $) $key }}
{{- $text := toJson $value }}
{{- if has $text (list "null" `""` "[]" "{}") }}
{{- else if kindIs "map" $value }}
{{- $isOff := get $value "enabled" | toString | lower | eq "false" }}
{{- if or (not $isOff) (include "kafka-k8s.kafka.foreign" (list (print $path ".") (pick $value "enabled") $rows $context $state)) }}
{{- include "kafka-k8s.kafka.foreign" (list (print $path ".") $value $rows $context $state) }}
{{- end }}
{{- else }}
{{- $word := trimAll `"` $text | lower }}
{{- $where := $path }}
{{- $hint := "Remove it. The chart's README.md lists all values, and what only a Java description can change. If an umbrella chart reads this key, list it in umbrellaKeys" }}
{{- range $row := $rows }}
{{- $found := regexFind (printf "^(%s)([.]|$)" $row.keys) $path | trimSuffix "." }}
{{- $when := splitList "=" ($row.when | default "=") }}
{{- if and $found (eq (get $state (first $when) | toString) (last $when)) }}
{{- $accepted := $row.accepted | default "" | splitList "," }}
{{- range $accepted }}
{{- if hasPrefix "=" . }}{{ $accepted = get $state (trimPrefix "=" .) | toString | lower | append $accepted }}{{ end }}
{{- end }}
{{- if or (has $word $accepted) (has "*" $accepted) }}
{{- $hint = "" }}
{{- break }}
{{- else if $row.hint }}
{{- $where = $found }}
{{- $hint = include "kafka-k8s.kafka.hint" (list $row.hint $value $context) }}
{{- break }}
{{- end }}
{{- end }}
{{- end }}
{{- with $hint }}
{{ $where }}: {{ if regexMatch "^[A-Z]" . }}is not a value of this chart. {{ end }}{{ . }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.hint" }}
{{- $hint := first . }}
{{- $value := index . 1 }}
{{- if and (kindIs "string" $value) (regexMatch "^_[0-9_]+$" $value) }}{{ $value = replace "_" "" $value }}{{ end }}
{{- $names := regexFind "[A-Za-z.]+ to VALUE" $hint | trimSuffix " to VALUE" | splitList "." | compact }}
{{- with regexFind "[a-z.]+: VALUE" $hint }}{{ $names = trimSuffix ": VALUE" . | list "config" }}{{ end }}
{{- $tree := $value }}
{{- range reverse $names }}{{ $tree = dict . $tree }}{{ end }}
{{- $text := toJson $value }}
{{- with and $names (include "kafka-k8s.kafka.check" (list $tree (last .).rules "" (last .))) }}
{{- $text = regexFind "must be .*" . | trimPrefix "must be " | printf "(%s)" }}
{{- end }}
{{- replace "VALUE" $text $hint }}
{{- end }}

{{- define "kafka-k8s.kafka.oldLayout" }}
{{- $values := first . }}
{{- $at := dict }}
{{- range $path := list "controller" "broker" "cluster" "cluster.brokers" }}
{{- $section := $values }}
{{- range splitList "." $path }}{{ $section = ternary (get $section .) dict (kindIs "map" (get $section .)) }}{{ end }}
{{- $_ := set $at $path $section }}
{{- end }}
{{- $idle := dict }}
{{- $noPods := "had no pods in the other chart, because %s. Remove the section. This chart has the values of the pods that store records at the top level" }}
{{- if not (int $at.broker.replicaCount) }}{{ $_ := printf $noPods "its replicaCount is 0 or missing" | set $idle "broker" }}{{ end }}
{{- range $path := list "controller" "cluster.brokers" }}
{{- with get $at $path }}
{{- if and (eq (toString .replicaCount) "0") (ne (toString .enabled | lower) "true") }}{{ $_ := printf $noPods "its replicaCount is 0" | set $idle $path }}{{ end }}
{{- end }}
{{- end }}
{{- $isCluster := eq (toString ($values.architecture | default (ternary "cluster" "" (empty $values.singleBroker)))) "cluster" }}
{{- $_ := printf $noPods "of the value architecture" | set $idle (ternary "singleBroker" "cluster" $isCluster) }}
{{- range $path := list "controller" "broker" }}
{{- range $key := list "persistence" "heapOpts" "resourcesPreset" }}
{{- if and (get (get $at $path) $key) (not (hasKey $idle $path)) }}
{{- $_ := printf "had no effect next to %s.%s. Remove it" $path $key | set $idle $key }}
{{- end }}
{{- end }}
{{- end }}
{{- $records := ternary "controllers" "both" (hasKey $idle "broker") }}
{{- if or (hasKey $idle "controller") (eq (toString $at.controller.controllerOnly | lower) "true") (and $at.cluster $isCluster (not (hasKey $idle "cluster.brokers"))) }}
{{- $records = "brokers" }}
{{- end }}
{{- $_ := set (last .) "records" $records }}
{{- $_ := set (last .) "idle" $idle }}
{{- $_ := set (last .) "controllers" $at.controller.replicaCount }}
{{- end }}

{{- define "kafka-k8s.kafka.otherMeanings" }}
{{- $root := first . }}
{{- $values := $root.Values }}
{{- $old := index . 1 }}
{{- $answers := index . 3 }}
{{- $defaults := last . }}
{{- with has $values.service.type (list "NodePort" "LoadBalancer") }}
service.type: {{ $values.service.type }} publishes the listeners outside Kubernetes. Unlike in Bitnami's chart, clients need no login unless you turn on TLS, so anyone could read and delete records. The brokers also advertise only addresses inside Kubernetes. Remove it, and use externalAccess.enabled
{{- end }}
{{- range $name, $text := $values.env }}
{{- if and (hasPrefix "KAFKA_CFG_" $name) (not (hasKey $defaults.env $name)) }}
env.{{ $name }}: has no effect, because only Bitnami's image reads such variables. Move the setting to config, as {{ trimPrefix "KAFKA_CFG_" $name | lower | replace "_" "." }}
{{- end }}
{{- end }}
{{- if and $old.hasOwnDefaults (has (kindOf $old.controllers) (list "float64" "int64")) (eq $old.records "controllers") (not $values.controller.enabled) (not $values.voters) (eq (int $old.controllers) (int (get $defaults "controller.replicaCount"))) (ne (int $old.controllers) (int $values.replicaCount)) }}
replicaCount: this chart runs {{ $values.replicaCount }} broker(s), but Bitnami's chart 24 or newer runs {{ $old.controllers }}, the number in controller.replicaCount. Set replicaCount to the number that you want, and remove controller.replicaCount
{{- end }}
{{- $foreign := toJson (index . 2) }}
{{- if regexMatch `:("[^"]|[0-9tf]|\[[^]])` $foreign }}
{{- if not $values.service.name }}
{{- $name := ternary $root.Release.Name (print $root.Release.Name "-" $root.Chart.Name) (contains $root.Chart.Name $root.Release.Name) }}
service.name: clients of the other chart connect to {{ $values.fullnameOverride | default $name }}, but this chart's Service is {{ with $root }}{{ include "kafka-k8s.kafka.bootstrap" . }}{{ end }}. To keep the address, set service.name to the name of the old Service
{{- end }}
{{- if and $values.networkPolicy.enabled (eq (toJson $values.listeners.client.peers) `[{"podSelector":{}}]`) (not (contains "listeners.client.peers" $answers)) }}
listeners.client.peers: only pods in the namespace {{ $root.Release.Namespace }} may connect, but other charts allow all pods by default. List your clients there, or set it to [] to allow all
{{- end }}
{{- if and (eq (toString $values.storage.size) (get $defaults "storage.size")) (not (regexMatch "[Ss]et storage[.]size" $answers)) }}
storage.size: each broker gets a disk of only {{ $values.storage.size }}, but other charts give it 8Gi or more by default. Set the size that you need
{{- end }}
{{- if $values.tls.enabled }}
{{- if not (or $values.users $values.superUsers) }}
users: is empty, so no client can log in. Unlike in other charts, tls.enabled also turns on logins and ACLs. List your clients there
{{- end }}
{{- else if not (or $values.listeners.client.protocol (regexMatch `"(protocol|auth|sasl)"` $foreign)) }}
tls.enabled: is false, so clients need no login. CloudPirates' chart, and Bitnami's from version 24, require logins by default. To keep logins, set it to true, and list your clients in users
{{- end }}
{{- if and $values.metrics.enabled (not $values.companions.kafkaExporter.enabled) (not (regexMatch `"jmx"|"architecture"` $foreign)) }}
metrics.enabled: exports the metrics of the brokers, but in CloudPirates' chart the lag of consumers. For the lag, set companions.kafkaExporter.enabled to true
{{- end }}
{{- range $key := list "config" "commonAnnotations" "podAnnotations" "service" "serviceAccount" "extraObjects" }}
{{- if get $values $key | toJson | regexMatch `[{][{]-? *([$]?[.](Release|Values|Chart)|include |template )` }}
{{ $key }}: contains a Helm template, which other charts evaluate, but this chart renders unchanged. Replace the template by its result
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.sameNames" }}
{{- $tag := .Values.image.tag | default "" }}
{{- if and (regexMatch "^[0-9.]+-debian-[0-9]+-r[0-9]+$" $tag) (ne $tag "3.9.2") (not .Values.image.digest) }}
image.tag: {{ $tag }} is a tag of Bitnami's image, which has Kafka in other directories. Remove the tag, and use apache/kafka or a mirror of it
{{- end }}
{{- if regexMatch "^(docker[.]io/)?(danielqsj/kafka-exporter|apache/kafka)$" .Values.metrics.image.repository }}
metrics.image.repository: {{ .Values.metrics.image.repository }} does not contain the JMX exporter. Remove the image
{{- print ". For the exporter of consumer lag, use companions.kafkaExporter" }}
{{- end }}
{{- range $object := .Values.extraObjects }}
{{- range $field := list "name" "namespace" }}
{{- if and (kindIs "map" $object.metadata) (get $object.metadata $field | toString | contains "{{") }}
extraObjects: the {{ $field }} {{ get $object.metadata $field | toJson }} contains a template, but this chart renders objects unchanged. Write the {{ $field }} itself
{{- end }}
{{- end }}
{{- end }}
{{- end }}

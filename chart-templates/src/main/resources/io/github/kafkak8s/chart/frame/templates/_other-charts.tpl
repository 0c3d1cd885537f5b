{{- /*
What to write instead of the keys of other charts, each in a line. A key passes if it is empty, or says what this chart does anyway.
Argument: the path so far, the keys below it, the rows of known-values.yaml, the context of "check", what the chart does by name.
*/}}
{{- define "[= prefix =].foreign" }}
{{- $rows := index . 2 }}
{{- $context := index . 3 }}
{{- $state := last . }}
{{- range $key, $value := index . 1 }}
{{- $path := print (first $) $key }}
{{- $text := toJson $value }}
{{- if has $text (list "null" `""` "[]" "{}") }}
{{- else if kindIs "map" $value }}
{{- /* If a section is off, and this chart agrees, its other keys had no effect. */}}
{{- $isOff := get $value "enabled" | toString | lower | eq "false" }}
{{- if or (not $isOff) (include "[= prefix =].foreign" (list (print $path ".") (pick $value "enabled") $rows $context $state)) }}
{{- include "[= prefix =].foreign" (list (print $path ".") $value $rows $context $state) }}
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
{{- $hint = include "[= prefix =].hint" (list $row.hint $value $context) }}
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

{{- /* A hint with the user's value, or with the rule that this value would break. Arguments: the hint, the value, the context of "check". */}}
{{- define "[= prefix =].hint" }}
{{- $hint := first . }}
{{- $value := index . 1 }}
{{- /* Bitnami's chart protects large numbers from Helm with underscores. */}}
{{- if and (kindIs "string" $value) (regexMatch "^_[0-9_]+$" $value) }}{{ $value = replace "_" "" $value }}{{ end }}
{{- $names := regexFind "[A-Za-z.]+ to VALUE" $hint | trimSuffix " to VALUE" | splitList "." | compact }}
{{- with regexFind "[a-z.]+: VALUE" $hint }}{{ $names = trimSuffix ": VALUE" . | list "config" }}{{ end }}
{{- $tree := $value }}
{{- range reverse $names }}{{ $tree = dict . $tree }}{{ end }}
{{- $text := toJson $value }}
{{- with and $names (include "[= prefix =].check" (list $tree (last .).rules "" (last .))) }}
{{- $text = regexFind "must be .*" . | trimPrefix "must be " | printf "(%s)" }}
{{- end }}
{{- replace "VALUE" $text $hint }}
{{- end }}

{{- /*
Finds out which pods ran with Bitnami's or HelmForge's chart. Arguments: the values, a map for the result. There, records says whether
controllers, brokers or both stored the records, and idle has the advice for each section that had no effect.
*/}}
{{- define "[= prefix =].oldLayout" }}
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

{{- /*
Values that render, but that other charts read differently, each in a line. Arguments: the root, the result of "oldLayout", the keys of
other charts, the answers to these keys, the defaults.
*/}}
{{- define "[= prefix =].otherMeanings" }}
{{- $root := first . }}
{{- $values := $root.Values }}
{{- $old := index . 1 }}
{{- $answers := index . 3 }}
{{- $defaults := last . }}
{{- with has $values.service.type (list "NodePort" "LoadBalancer") }}
service.type: {{ $values.service.type }} publishes the listeners outside Kubernetes. Unlike in Bitnami's chart, clients need no login unless you turn on TLS, so anyone could read and delete records. The brokers also advertise only addresses inside Kubernetes. Remove it, and use [= "externalAccess.enabled" if helm.isValue("externalAccess.enabled") else "a listener with access from outside" =]
{{- end }}
{{- range $name, $text := $values.env }}
{{- if and (hasPrefix "KAFKA_CFG_" $name) (not (hasKey $defaults.env $name)) }}
env.{{ $name }}: has no effect, because only Bitnami's image reads such variables. Move the setting to config, as {{ trimPrefix "KAFKA_CFG_" $name | lower | replace "_" "." }}
{{- end }}
{{- end }}
[% if helm.isSwitch("controller.enabled") %]
{{- /* The default in values.yaml is a text, so a number is the user's. */}}
{{- if and $old.hasOwnDefaults (has (kindOf $old.controllers) (list "float64" "int64")) (eq $old.records "controllers") (not $values.controller.enabled) (not $values.voters) (eq (int $old.controllers) (int (get $defaults "controller.replicaCount"))) (ne (int $old.controllers) (int $values.replicaCount)) }}
replicaCount: this chart runs {{ $values.replicaCount }} broker(s), but Bitnami's chart 24 or newer runs {{ $old.controllers }}, the number in controller.replicaCount. Set replicaCount to the number that you want, and remove controller.replicaCount
{{- end }}
[% endif %]
[% if cluster.chartSwitches() %]
{{- /* The rest is normal for this chart, and surprises only those whose file has keys of another chart. */}}
{{- $foreign := toJson (index . 2) }}
{{- if regexMatch `:("[^"]|[0-9tf]|\[[^]])` $foreign }}
[% if cluster.networking().bootstrapService().isEmpty() %]
{{- if not $values.service.name }}
{{- $name := ternary $root.Release.Name (print $root.Release.Name "-" $root.Chart.Name) (contains $root.Chart.Name $root.Release.Name) }}
service.name: clients of the other chart connect to {{ $values.fullnameOverride | default $name }}, but this chart's Service is {{ with $root }}{{ [= bootstrapName =] }}{{ end }}. To keep the address, set service.name to the name of the old Service
{{- end }}
[% endif %]
[% if helm.isValue("listeners.client.peers") %]
{{- if and $values.networkPolicy.enabled (eq (toJson $values.listeners.client.peers) `[{"podSelector":{}}]`) (not (contains "listeners.client.peers" $answers)) }}
listeners.client.peers: only pods in the namespace {{ $root.Release.Namespace }} may connect, but other charts allow all pods by default. List your clients there, or set it to [] to allow all
{{- end }}
[% endif %]
[% if isSmall and helm.isValue("storage.size") %]
{{- if and (eq (toString $values.storage.size) (get $defaults "storage.size")) (not (regexMatch "[Ss]et storage[.]size" $answers)) }}
storage.size: each broker gets a disk of only {{ $values.storage.size }}, but other charts give it 8Gi or more by default. Set the size that you need
{{- end }}
[% endif %]
[% if helm.isSwitch("tls.enabled") %]
{{- if $values.tls.enabled }}
{{- if not (or $values.users $values.superUsers) }}
users: is empty, so no client can log in. Unlike in other charts, tls.enabled also turns on logins and ACLs. List your clients there
{{- end }}
{{- else if not (or $values.listeners.client.protocol (regexMatch `"(protocol|auth|sasl)"` $foreign)) }}
tls.enabled: is false, so clients need no login. CloudPirates' chart, and Bitnami's from version 24, require logins by default. To keep logins, set it to true, and list your clients in users
{{- end }}
[% endif %]
[% if helm.isValue("metrics.enabled") and helm.isValue("companions.kafkaExporter.enabled") %]
{{- if and $values.metrics.enabled (not $values.companions.kafkaExporter.enabled) (not (regexMatch `"jmx"|"architecture"` $foreign)) }}
metrics.enabled: exports the metrics of the brokers, but in CloudPirates' chart the lag of consumers. For the lag, set companions.kafkaExporter.enabled to true
{{- end }}
[% endif %]
{{- range $key := list "config" "commonAnnotations" "podAnnotations" "service" "serviceAccount" "extraObjects" }}
{{- if get $values $key | toJson | regexMatch `[{][{]-? *([$]?[.](Release|Values|Chart)|include |template )` }}
{{ $key }}: contains a Helm template, which other charts evaluate, but this chart renders unchanged. Replace the template by its result
{{- end }}
{{- end }}
{{- end }}
[% endif %]
{{- end }}

{{- /* Values that other charts have, too, but that this chart must refuse. Each problem is in a line. Argument: the root. */}}
{{- define "[= prefix =].sameNames" }}
[% if otherLayout %]
{{- $tag := .Values.image.tag | default "" }}
{{- if and (regexMatch "^[0-9.]+-debian-[0-9]+-r[0-9]+$" $tag) (ne $tag "[= layout.brokers().image().parts().tag() =]") (not .Values.image.digest) }}
image.tag: {{ $tag }} is a tag of Bitnami's image, which has Kafka in other directories. Remove the tag, and use apache/kafka or a mirror of it
{{- end }}
[% endif %]
[% if helm.isValue("metrics.image.repository") %]
{{- if regexMatch "^(docker[.]io/)?(danielqsj/kafka-exporter|apache/kafka)$" .Values.metrics.image.repository }}
metrics.image.repository: {{ .Values.metrics.image.repository }} does not contain the JMX exporter. Remove the image
[% if helm.isValue("companions.kafkaExporter.enabled") %]
{{- print ". For the exporter of consumer lag, use companions.kafkaExporter" }}
[% endif %]
{{- end }}
[% endif %]
{{- range $object := .Values.extraObjects }}
{{- range $field := list "name" "namespace" }}
{{- if and (kindIs "map" $object.metadata) (get $object.metadata $field | toString | contains "{{") }}
extraObjects: the {{ $field }} {{ get $object.metadata $field | toJson }} contains a template, but this chart renders objects unchanged. Write the {{ $field }} itself
{{- end }}
{{- end }}
{{- end }}
{{- end }}

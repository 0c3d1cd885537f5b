{{- /*
What to write instead of the keys of other charts, each in a line. A key passes if it is empty, or says what this chart does anyway.
Argument: the path so far, the keys below it, the rows of known-values.yaml, what the chart does by name.
*/}}
{{- define "[= prefix =].foreign" }}
{{- $rows := index . 2 }}
{{- $state := last . }}
{{- range $key, $value := index . 1 }}
{{- $path := print (first $) $key }}
{{- $text := toJson $value }}
{{- if has $text (list "null" `""` "[]" "{}") }}
{{- else if kindIs "map" $value }}
{{- /* If a section is off, and this chart agrees, its other keys had no effect. */}}
{{- $isOff := get $value "enabled" | toString | lower | eq "false" }}
{{- if or (not $isOff) (include "[= prefix =].foreign" (list (print $path ".") (pick $value "enabled") $rows $state)) }}
{{- include "[= prefix =].foreign" (list (print $path ".") $value $rows $state) }}
{{- end }}
{{- else }}
{{- $word := trimAll `"` $text | lower }}
{{- $where := $path }}
{{- $hint := "Remove it. The chart's README.md lists all values, and what only a Java description can change" }}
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
{{- /* Bitnami's chart protects large numbers from Helm with an underscore. */}}
{{- $hint = replace "VALUE" (replace `"_` `"` $text) $row.hint }}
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

{{- /* Values that other charts have, too, but with another meaning. Each problem is in a line. Argument: the root. */}}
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

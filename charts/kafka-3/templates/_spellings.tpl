{{- define "kafka-k8s.kafka.spell" }}
{{- $values := first . }}
{{- range $name, $type := last . }}
{{- $value := get $values $name }}
{{- if not (hasKey $values $name) }}
{{- else if kindIs "invalid" $value }}
{{- $_ := unset $values $name }}
{{- else if kindIs "slice" $type }}
{{- range $type }}
{{- if eq (lower .) (toString $value | lower) }}{{ $_ := set $values $name . }}{{ end }}
{{- end }}
{{- else if kindIs "map" $type }}
{{- $_ := $value | default list | set $values $name }}
{{- range $value }}
{{- if kindIs "map" . }}{{ include "kafka-k8s.kafka.spell" (list . $type) }}{{ end }}
{{- end }}
{{- else if eq $type "flag" }}
{{- $_ := toString $value | lower | eq "true" | set $values $name }}
{{- else if eq $type "integer" }}
{{- $_ := int64 $value | set $values $name }}
{{- if eq (toString $value) "" }}{{ $_ := unset $values $name }}{{ end }}
{{- else if eq $type "bytes" }}
{{- if not (kindIs "string" $value) }}{{ $_ := int64 $value | toString | set $values $name }}{{ end }}
{{- else if not (kindIs "map" $value) }}
{{- $_ := unset $values $name }}
{{- else if eq $type "texts" }}
{{- range $key, $entry := $value }}
{{- if not (or (kindIs "string" $entry) (kindIs "invalid" $entry)) }}
{{- $_ := ternary $entry (int64 $entry) (kindIs "bool" $entry) | toString | set $value $key }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

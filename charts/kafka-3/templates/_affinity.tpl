{{- define "kafka-k8s.kafka.affinity" -}}
{{- $affinity := (first . | include "kafka-k8s.kafka.validYaml" | fromYaml).affinity | default dict }}
{{- range $part, $rules := last . }}
{{- $affinity = omit $affinity $part }}
{{- if $rules }}
{{- $_ := set $affinity $part $rules }}
{{- end }}
{{- end }}
{{- with $affinity -}}
affinity:
  {{- include "kafka-k8s.kafka.yaml" . | nindent 2 }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.missesOwnPods" -}}
{{- $section := index . 1 }}
{{- $rules := ($section.affinity).podAntiAffinity }}
{{- if and $rules (ne $section.podAntiAffinity "none") }}
{{- $terms := $rules.requiredDuringSchedulingIgnoredDuringExecution | default list }}
{{- range $rules.preferredDuringSchedulingIgnoredDuringExecution }}{{ $terms = append $terms .podAffinityTerm }}{{ end }}
{{- range include "kafka-k8s.kafka.rendered" (first .) | mustFromJson }}
{{- $labels := .set.spec.template.metadata.labels }}
{{- $misses := eq (get $labels "app.kubernetes.io/component") (last $) }}
{{- range $terms }}
{{- $selects := hasKey . "labelSelector" }}
{{- range $label, $text := (.labelSelector).matchLabels }}{{ $selects = and $selects (hasKey $labels $label) (eq (get $labels $label) $text) }}{{ end }}
{{- range (.labelSelector).matchExpressions }}
{{- $isIn := and (hasKey $labels .key) (or (not .values) (has (get $labels .key) .values)) }}
{{- $selects = and $selects (eq $isIn (has .operator (list "In" "Exists"))) }}
{{- end }}
{{- $misses = and $misses (not $selects) }}
{{- end }}
{{- if $misses }}true{{ end }}
{{- end }}
{{- end }}
{{- end }}

{{ include "kafka-k8s.external.values" . -}}
{{- /* Renders nothing, but stops Helm with all problems. */}}
{{- define "kafka-k8s.external.digest" }}4326d9625c43{{ end }}
{{- if ne (include "kafka-k8s.external.digest" .) "4326d9625c43" }}
{{- fail "1 problem(s)\n  chart external: the umbrella chart contains a different chart with the same name, and Helm would mix up their templates. Rename one of the two descriptions. To keep the name of a running cluster, set fullnameOverride." }}
{{- end }}
{{- $problems := include "kafka-k8s.external.problems" . | splitList "\n" | compact }}
{{- if .Release.IsUpgrade }}
{{- $problems = include "kafka-k8s.external.upgrade" . | fromJsonArray | concat $problems }}
{{- end }}
{{- with $problems }}
{{- fail (printf "%d problem(s)\n  %s." (len .) (join ".\n  " .)) }}
{{- end }}

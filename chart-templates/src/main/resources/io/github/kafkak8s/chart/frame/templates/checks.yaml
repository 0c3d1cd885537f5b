{{ include "[= prefix =].values" . -}}
{{- /* Renders nothing, but stops Helm with all problems. */}}
{{- define "[= prefix =].digest" }}[= digest =]{{ end }}
{{- if ne (include "[= prefix =].digest" .) "[= digest =]" }}
{{- fail "1 problem(s)\n  chart [= name =]: the umbrella chart contains a different chart with the same name, and Helm would mix up their templates. Rename one of the two descriptions. To keep the name of a running cluster, set fullnameOverride." }}
{{- end }}
{{- $problems := include "[= prefix =].problems" . | splitList "\n" | compact }}
{{- if .Release.IsUpgrade }}
{{- $problems = include "[= prefix =].upgrade" . | fromJsonArray | concat $problems }}
{{- end }}
{{- with $problems }}
{{- fail (printf "%d problem(s)\n  %s." (len .) (join ".\n  " .)) }}
{{- end }}

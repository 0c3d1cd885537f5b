{{ include "kafka-k8s.external.values" . -}}
{{- /* Renders nothing, but stops Helm with all problems. */}}
{{- define "kafka-k8s.external.digest" }}8f5b5bf22c46{{ end }}
{{- if ne (include "kafka-k8s.external.digest" .) "8f5b5bf22c46" }}
{{- fail "1 problem(s)\n  chart external: the umbrella chart contains a different chart with the same name, and Helm would mix up their templates. Rename one of the two descriptions. To keep the name of a running cluster, set fullnameOverride." }}
{{- end }}
{{- $problems := print (include "kafka-k8s.external.problems" .) (include "kafka-k8s.external.objectProblems" .) | replace "\r" "" | splitList "\n" | compact | concat .foreignProblems }}
{{- /* Defaults stand in for refused keys of other charts: a comparison would report changes that nobody asked for. */}}
{{- if and .Release.IsUpgrade (not .foreignProblems) }}
{{- $problems = include "kafka-k8s.external.upgrade" . | mustFromJson | concat $problems }}
{{- end }}
{{- /* Advice for a section without pods would name sizes that never ran. */}}
{{- $all := join "\n" $problems }}
{{- range $section, $advice := .idleSections }}
{{- $all = regexReplaceAllLiteral (printf "(?m)^%s[.:].*$" (regexQuoteMeta $section)) $all (print $section ": " $advice) }}
{{- end }}
{{- if and .idleSections .foreignProblems }}{{ $problems = splitList "\n" $all | uniq }}{{ end }}
{{- with $problems }}
{{- $subchart := ternary "" (include "kafka-k8s.external.valuesPath" $ | trimSuffix "." | printf "%s: ") $.Chart.IsRoot }}
{{- fail (printf "%s%d problem(s)\n  %s." $subchart (len .) (join ".\n  " .)) }}
{{- /* Only helm lint continues after a failure. It reports this line, which is not valid YAML. */}}
{{- if $.hasInvalidValues }}
values: are invalid: see the problems above
{{- end }}
{{- end }}

{{- /*
Completes .Values, once. Each file includes this first, so that all others know today's values only: older names become today's, and
what is missing gets its default. Helm itself adds no new defaults with --reuse-values. What is wrong is in .valueProblems, and the older
names that have set a value in .olderNames, by today's. Argument: the root.
*/}}
{{- define "kafka-k8s.kafka.values" -}}
{{- if not (hasKey . "valueProblems") }}
{{- $known := .Files.Get "known-values.yaml" | fromYaml }}
{{- $values := deepCopy .Values }}
{{- /* Helm removes a null of its user where the chart's own values.yaml has that value, and keeps it with --reuse-values. */}}
{{- $isOwn := get $values "valuesOf" | default dict | dig "v3a9cdc1cec0a" false }}
{{- $_ := unset $values "valuesOf" }}
{{- $given := dict }}
{{- $nulls := list }}
{{- range $path, $any := merge dict $known.defaults $known.renamed }}
{{- $section := $values }}
{{- /* A section without anything, such as "storage:" above comments, sets nothing. */}}
{{- $isSet := $isOwn }}
{{- range splitList "." $path | initial }}
{{- $isSet = and $isSet (hasKey $section .) }}
{{- $section = get $section . | default dict }}
{{- end }}
{{- $key := splitList "." $path | last }}
{{- if not (hasKey $section $key) }}
{{- if $isSet }}{{ $nulls = append $nulls $path }}{{ end }}
{{- else if kindIs "invalid" (get $section $key) }}
{{- $nulls = append $nulls $path }}
{{- else }}
{{- $_ := get $section $key | set $given $path }}
{{- end }}
{{- $_ := unset $section $key }}
{{- end }}
{{- /* In a map, null removes an entry that another file of values has. */}}
{{- range $entries := $given }}
{{- range $key, $value := ternary $entries dict (kindIs "map" $entries) }}
{{- if kindIs "invalid" $value }}{{ $_ := unset $entries $key }}{{ end }}
{{- end }}
{{- end }}
{{- /* Clients of a bootstrap service that is published come from anywhere, unless peers are named. */}}
{{- $type := get $values "service" | default dict | dig "type" "" }}
{{- if and (has $type (list "NodePort" "LoadBalancer")) (not (hasKey $given "networkPolicy.clientPeers")) }}
{{- range $path := $known.openIfPublished }}
{{- if or (not (hasKey $given $path)) (eq (get $given $path | toJson) (get $known.defaults $path | toJson)) }}
{{- $_ := set $given $path list }}
{{- end }}
{{- end }}
{{- end }}
{{- /* Where both names have a value, one that is the default of today does not count. */}}
{{- $problems := list }}
{{- $olderNames := dict }}
{{- range $old, $paths := $known.renamed }}
{{- $value := get $given $old }}
{{- range $path := ternary $paths list (hasKey $given $old) }}
{{- $default := get $known.defaults $path }}
{{- $now := ternary (get $given $path) $default (hasKey $given $path) }}
{{- if eq (toString $now) (toString $default) }}
{{- $_ := set $given $path $value }}
{{- $_ := set $olderNames $path $old }}
{{- else if not (has (toString $value) (list (toString $now) (toString $default))) }}
{{- $option := printf "--set %s%s=null" (include "kafka-k8s.kafka.valuesPath" $) $old }}
{{- $problems = append $problems (printf "%s: is the older name of %s, and the two values differ (%s and %s). Remove %s. If the release has stored it, upgrade with --reset-then-reuse-values %s" $old $path (toJson $value) (toJson $now) $old $option) }}
{{- end }}
{{- end }}
{{- end }}
{{- /* Older charts had the time for the shutdown alone there: brokers did not wait before it. */}}
{{- with get $given "terminationGracePeriodSeconds" }}
{{- if and (lt (int .) 210) (ne (int .) (int $known.defaults.terminationGracePeriodSeconds)) }}
{{- $_ := add . 180 | max 210 | set $given "terminationGracePeriodSeconds" }}
{{- end }}
{{- end }}
{{- range $path, $default := $known.defaults }}
{{- $section := $values }}
{{- range splitList "." $path | initial }}
{{- if not (get $section .) }}
{{- $_ := set $section . dict }}
{{- end }}
{{- $section = get $section . }}
{{- end }}
{{- if or (hasKey $given $path) (not (and (has $path $nulls) (has $path $known.mayBeEmpty))) }}
{{- $_ := ternary (get $given $path) $default (hasKey $given $path) | set $section (splitList "." $path | last) }}
{{- end }}
{{- end }}
{{- /* Older charts had what pods have anyway in these two values. */}}
{{- $common := dict "podLabels" ($values.commonLabels | default dict) }}
{{- range $path, $entries := merge dict $known.described $common }}
{{- $own := get $values $path | default dict }}
{{- range $key, $text := $entries }}
{{- if and (hasKey $own $key) (eq (get $own $key | toString) (toString $text)) }}
{{- $_ := unset $own $key }}
{{- end }}
{{- end }}
{{- end }}
{{- $_ := set . "Values" $values }}
{{- $_ := set . "valueProblems" $problems }}
{{- $_ := set . "olderNames" $olderNames }}
{{- end }}
{{- end }}

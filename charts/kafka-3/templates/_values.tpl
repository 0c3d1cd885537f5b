{{- define "kafka-k8s.kafka.values" -}}
{{- if not (hasKey . "valueProblems") }}
{{- $known := .Files.Get "known-values.yaml" | include "kafka-k8s.kafka.validYaml" | fromYaml }}
{{- if ne (toString $known.digest) "veab21bf0932e" }}
{{- fail "1 problem(s)\n  chart kafka: the umbrella chart contains a different chart with the same name, and Helm would mix up their templates. Rename one of the two descriptions. To keep the name of a running cluster, set fullnameOverride." }}
{{- end }}
{{- $values := omit .Values "kafka-k8s-programs" | deepCopy }}
{{- $refused := include "kafka-k8s.kafka.umbrellaKeys" (list $values $known) }}
{{- include "kafka-k8s.kafka.refuseManyTopics" ($values.topics | default list) }}
{{- range $section := list $values (get $values "controller") }}
{{- range $key := ternary (list "extraVolumes" "extraVolumeMounts" "initContainers" "sidecars") list (kindIs "map" $section) }}
{{- if and (hasKey $section $key) (has (get $section $key | toJson) (list `""` "{}")) }}{{ $_ := set $section $key list }}{{ end }}
{{- end }}
{{- end }}
{{- $old := dict }}
{{- include "kafka-k8s.kafka.oldLayout" (list $values $old) }}
{{- $rules := .Files.Get "allowed-values.json" | required "allowed-values.json is missing. Copy the whole folder of the chart" | mustFromJson }}
{{- $dry := dict "definitions" $rules.definitions "defaults" $known.defaults "valid" dict "nearest" dict "rules" $rules }}
{{- $_ := set $dry "dry" $dry }}
{{- $context := dict "prune" true }}
{{- range $key, $part := $dry }}{{ $_ := set $context $key $part }}{{ end }}
{{- $invalid := include "kafka-k8s.kafka.check" (list $values $rules "" $context) }}
{{- $_ := unset $values "umbrellaKeys" }}
{{- $isOwn := get $values "valuesOf" | default dict | dig "veab21bf0932e" false }}
{{- $_ := and $isOwn (eq (len $values.valuesOf) 1) | set $old "hasOwnDefaults" }}
{{- $_ := unset $values "valuesOf" }}
{{- $given := dict }}
{{- $nulls := list }}
{{- range $path, $any := merge dict $known.defaults $known.renamed }}
{{- $section := $values }}
{{- $isSet := $isOwn }}
{{- range splitList "." $path | initial }}
{{- $isSection := kindIs "map" (get $section .) }}
{{- $isSet = and $isSet $isSection }}
{{- $section = ternary (get $section .) dict $isSection }}
{{- end }}
{{- $key := splitList "." $path | last }}
{{- if not (hasKey $section $key) }}
{{- if and $isSet (not (contains (print "\n" $path ":") $invalid)) }}{{ $nulls = append $nulls $path }}{{ end }}
{{- else if kindIs "invalid" (get $section $key) }}
{{- $nulls = append $nulls $path }}
{{- $_ := unset $section $key }}
{{- else if not (and (has $path (list "config" "superUsers")) (kindIs "string" (get $section $key))) }}
{{- $_ := get $section $key | set $given $path }}
{{- $_ := unset $section $key }}
{{- end }}
{{- end }}
{{- $type := get $values "service" | default dict | dig "type" "" }}
{{- $foreign := dict }}
{{- range $key, $value := $values }}
{{- if has $key (splitList " " $known.otherCharts.atTop) }}
{{- $_ := set $foreign $key $value }}
{{- end }}
{{- if or (hasKey $foreign $key) (hasPrefix "x-" $key) }}{{ $_ := unset $values $key }}{{ end }}
{{- end }}
{{- with $type }}
{{- $_ := dict "type" . | set $values "service" }}
{{- $_ := unset $foreign.service "type" }}
{{- end }}
{{- range $key := splitList " " $known.otherCharts.inConfig }}
{{- if and (kindIs "map" $given.config) (hasKey $given.config $key) }}
{{- $_ := get $given.config $key | set $foreign (print "config." $key) }}
{{- $_ := unset $given.config $key }}
{{- end }}
{{- end }}
{{- include "kafka-k8s.kafka.spell" (list $given $known.types) }}
{{- range $entries := $given }}
{{- range $key, $value := ternary $entries dict (kindIs "map" $entries) }}
{{- if kindIs "invalid" $value }}{{ $_ := unset $entries $key }}{{ end }}
{{- end }}
{{- end }}
{{- if and (has $type (list "NodePort" "LoadBalancer")) (not (hasKey $given "networkPolicy.clientPeers")) }}
{{- range $path := $known.openIfPublished }}
{{- if or (not (hasKey $given $path)) (eq (get $given $path | toJson) (get $known.defaults $path | toJson)) }}
{{- $_ := set $given $path list }}
{{- end }}
{{- end }}
{{- end }}
{{- $problems := list }}
{{- $olderNames := dict }}
{{- range $older, $paths := $known.renamed }}
{{- $value := get $given $older }}
{{- range $path := ternary $paths list (hasKey $given $older) }}
{{- $default := get $known.defaults $path }}
{{- $now := ternary (get $given $path) $default (hasKey $given $path) }}
{{- if eq (toString $now) (toString $default) }}
{{- $_ := set $given $path $value }}
{{- $_ := set $olderNames $path $older }}
{{- else if not (has (toString $value) (list (toString $now) (toString $default))) }}
{{- $option := printf "--set %s%s=null" (include "kafka-k8s.kafka.valuesPath" $) $older }}
{{- $problems = append $problems (printf "%s: is the older name of %s, and the two values differ (%s and %s). Remove %s. If the release has stored it, upgrade with --reset-then-reuse-values %s" $older $path (toJson $value) (toJson $now) $older $option) }}
{{- end }}
{{- end }}
{{- end }}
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
{{- $state := merge (pick $old "records") $known.otherCharts.fixed }}
{{- range $layer := list $known.defaults $given }}
{{- range $path, $value := $layer }}{{ $_ := set $state $path $value }}{{ end }}
{{- end }}
{{- range $key, $value := $values.config }}{{ $_ := set $state (print "config." $key) $value }}{{ end }}
{{- $answers := include "kafka-k8s.kafka.foreign" (list "" $foreign $known.otherCharts.rows $dry $state) }}
{{- $meanings := include "kafka-k8s.kafka.otherMeanings" (list . $old $foreign $answers $known.defaults) }}
{{- $refused = print $refused $invalid $answers (include "kafka-k8s.kafka.sameNames" .) (ternary "" $meanings (empty $answers)) }}
{{- range $name, $lines := dict "foreignProblems" $refused "otherMeanings" $meanings }}
{{- $_ := replace "\r" "" $lines | splitList "\n" | compact | uniq | set $ $name }}
{{- end }}
{{- if and $answers (eq $old.records "brokers") }}{{ $_ := set $values.controller "enabled" true }}{{ end }}
{{- $_ := set . "idleSections" $old.idle }}
{{- $_ := set . "hasInvalidValues" (ne $invalid "") }}
{{- $_ := set . "valueProblems" $problems }}
{{- $_ := set . "olderNames" $olderNames }}
{{- with include "kafka-k8s.kafka.sizeProblems" . | replace "\r" "" | splitList "\n" | compact }}
{{- $all := concat . $.foreignProblems }}
{{- fail (printf "%d problem(s)\n  %s." (len $all) (join ".\n  " $all)) }}
{{- end }}
{{- end }}
{{- end }}

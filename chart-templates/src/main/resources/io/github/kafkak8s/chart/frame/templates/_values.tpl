{{- /*
Completes .Values, once. Each file includes this first, so that all others know today's values only, in their plain spelling: older names
become today's, and what is missing gets its default. Helm itself adds no new defaults with --reuse-values. What is wrong is in
.valueProblems, and the older names that have set a value are in .olderNames, by today's. Invalid values and refused keys of other charts
are in .foreignProblems, and defaults stand in for them. For .idleSections and .otherMeanings, see _other-charts.tpl.
Argument: the root.
*/}}
{{- define "[= prefix =].values" -}}
{{- if not (hasKey . "valueProblems") }}
{{- $known := .Files.Get "[= knownValues =]" | fromYaml }}
{{- /* With the values of another chart, templates would fail before checks.yaml can say why. */}}
{{- if ne (toString $known.digest) "[= valuesDigest =]" }}
{{- fail "1 problem(s)\n  chart [= name =]: the umbrella chart contains a different chart with the same name, and Helm would mix up their templates. Rename one of the two descriptions. To keep the name of a running cluster, set fullnameOverride." }}
{{- end }}
{{- $values := omit .Values "kafka-k8s-programs" | deepCopy }}
{{- $refused := include "[= prefix =].umbrellaKeys" (list $values $known) }}
{{- include "[= prefix =].refuseManyTopics" ($values.topics | default list) }}
{{- /* Older charts accepted these keys of other charts in any empty form. */}}
{{- range $section := list $values (get $values "controller") }}
{{- range $key := ternary (list "extraVolumes" "extraVolumeMounts" "initContainers" "sidecars") list (kindIs "map" $section) }}
{{- if and (hasKey $section $key) (has (get $section $key | toJson) (list `""` "{}")) }}{{ $_ := set $section $key list }}{{ end }}
{{- end }}
{{- end }}
{{- $old := dict }}
{{- include "[= prefix =].oldLayout" (list $values $old) }}
{{- $rules := .Files.Get "allowed-values.json" | required "allowed-values.json is missing. Copy the whole folder of the chart" | fromJson }}
{{- $dry := dict "definitions" $rules.definitions "defaults" $known.defaults "valid" dict "nearest" dict "rules" $rules }}
{{- $_ := set $dry "dry" $dry }}
{{- $context := dict "prune" true }}
{{- range $key, $part := $dry }}{{ $_ := set $context $key $part }}{{ end }}
{{- $invalid := include "[= prefix =].check" (list $values $rules "" $context) }}
{{- $_ := unset $values "umbrellaKeys" }}
{{- /* Helm removes a null of its user where the chart's own values.yaml has that value, and keeps it with --reuse-values. */}}
{{- $isOwn := get $values "valuesOf" | default dict | dig "[= valuesDigest =]" false }}
{{- $_ := and $isOwn (eq (len $values.valuesOf) 1) | set $old "hasOwnDefaults" }}
{{- $_ := unset $values "valuesOf" }}
{{- $given := dict }}
{{- $nulls := list }}
{{- range $path, $any := merge dict $known.defaults $known.renamed }}
{{- $section := $values }}
{{- /* A section without anything, such as "storage:" above comments, sets nothing. */}}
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
{{- /* What is left are keys of other charts, and their texts where this chart has a map or a list. Keys with x- only contain anchors. */}}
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
{{- include "[= prefix =].spell" (list $given $known.types) }}
{{- /* In a map, null removes an entry that another file of values has. */}}
{{- range $entries := $given }}
{{- range $key, $value := ternary $entries dict (kindIs "map" $entries) }}
{{- if kindIs "invalid" $value }}{{ $_ := unset $entries $key }}{{ end }}
{{- end }}
{{- end }}
{{- /* Clients of a bootstrap service that is published come from anywhere, unless peers are named. */}}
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
{{- range $older, $paths := $known.renamed }}
{{- $value := get $given $older }}
{{- range $path := ternary $paths list (hasKey $given $older) }}
{{- $default := get $known.defaults $path }}
{{- $now := ternary (get $given $path) $default (hasKey $given $path) }}
{{- if eq (toString $now) (toString $default) }}
{{- $_ := set $given $path $value }}
{{- $_ := set $olderNames $path $older }}
{{- else if not (has (toString $value) (list (toString $now) (toString $default))) }}
{{- $option := printf "--set %s%s=null" (include "[= prefix =].valuesPath" $) $older }}
{{- $problems = append $problems (printf "%s: is the older name of %s, and the two values differ (%s and %s). Remove %s. If the release has stored it, upgrade with --reset-then-reuse-values %s" $older $path (toJson $value) (toJson $now) $older $option) }}
{{- end }}
{{- end }}
{{- end }}
{{- /* Older charts had the time for the shutdown alone there: brokers did not wait before it. */}}
{{- with get $given "terminationGracePeriodSeconds" }}
{{- if and (lt (int .) [= leastGrace =]) (ne (int .) (int $known.defaults.terminationGracePeriodSeconds)) }}
{{- $_ := add . [= waits =] | max [= leastGrace =] | set $given "terminationGracePeriodSeconds" }}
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
{{- $state := merge (pick $old "records") $known.otherCharts.fixed }}
{{- range $layer := list $known.defaults $given }}
{{- range $path, $value := $layer }}{{ $_ := set $state $path $value }}{{ end }}
{{- end }}
{{- range $key, $value := $values.config }}{{ $_ := set $state (print "config." $key) $value }}{{ end }}
{{- $answers := include "[= prefix =].foreign" (list "" $foreign $known.otherCharts.rows $dry $state) }}
{{- $meanings := include "[= prefix =].otherMeanings" (list . $old $foreign $answers $known.defaults) }}
{{- $refused = print $refused $invalid $answers (include "[= prefix =].sameNames" .) (ternary "" $meanings (empty $answers)) }}
{{- range $name, $lines := dict "foreignProblems" $refused "otherMeanings" $meanings }}
{{- $_ := replace "\r" "" $lines | splitList "\n" | compact | uniq | set $ $name }}
{{- end }}
[% if helm.isSwitch("controller.enabled") %]
{{- /* Otherwise, the other checks would advise the sizes of these controllers for the brokers. */}}
{{- if and $answers (eq $old.records "brokers") }}{{ $_ := set $values.controller "enabled" true }}{{ end }}
[% endif %]
{{- $_ := set . "idleSections" $old.idle }}
{{- $_ := set . "hasInvalidValues" (ne $invalid "") }}
{{- $_ := set . "valueProblems" $problems }}
{{- $_ := set . "olderNames" $olderNames }}
{{- /* Here, because rendering and checking such values would take long. */}}
{{- with include "[= prefix =].sizeProblems" . | replace "\r" "" | splitList "\n" | compact }}
{{- $all := concat . $.foreignProblems }}
{{- fail (printf "%d problem(s)\n  %s." (len $all) (join ".\n  " $all)) }}
{{- end }}
{{- end }}
{{- end }}

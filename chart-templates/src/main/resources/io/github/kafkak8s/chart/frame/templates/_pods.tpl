{{- /* The user's own logging configuration, as a YAML block can hold it; else nothing. Argument: the root. */}}
{{- define "[= prefix =].logConfiguration" -}}
{{- with .Values.logConfiguration | default "" | trimPrefix "\ufeff" | replace "\r\n" "\n" | trimAll " \t\r\n" }}{{ print . "\n" }}{{ end }}
{{- end }}

{{- /* Problems of that configuration, each in a line. Argument: the root, a pattern that finds secrets. */}}
{{- define "[= prefix =].logProblems" }}
{{- $values := (first .).Values }}
{{- with include "[= prefix =].logConfiguration" (first .) }}
{{- if ne $values.logLevel "INFO" }}
logConfiguration: replaces the chart's file, so logLevel has no effect. Set logLevel to INFO, and set the level in your file
{{- end }}
[% if logs.hasLoggers %]
logConfiguration: replaces the chart's file, so the loggers of the description have no effect. Use logConfiguration(…) in the description instead of logger(…)
[% endif %]
[% if logs.isYaml %]
{{- if ne $values.logFormat "TEXT" }}
logConfiguration: replaces the chart's file, so logFormat has no effect. Set logFormat to TEXT, and set the layout in your file
{{- end }}
[% endif %]
{{- /* A pattern reads an invalid byte as U+FFFD. */}}
{{- if and (regexMatch `\x{fffd}` .) (not (contains "\ufffd" .)) }}
logConfiguration: is not valid UTF-8 text. The file may use another encoding, such as UTF-16 or Latin-1. Save it as UTF-8
{{- else if regexMatch `[= logs.control =]` . }}
logConfiguration: contains a control character. Remove it, or write it as an escape sequence
{{- else if gt (len .) [= logs.mostBytes =] }}
logConfiguration: is larger than [= logs.mostBytes =] bytes, and must share a ConfigMap with other files. Shorten it
{{- else if regexReplaceAll `[= logs.prose =]` . "" | regexMatch (last $) }}
logConfiguration: seems to contain a secret, and anyone who can read the release would see it. Store it in a Kubernetes Secret, add the Secret to envFromSecrets, and refer to the variable
[% if logs.isYaml %]
{{- else if or (fromYaml .).Error (not (fromYaml . | keys | join "\n" | regexMatch "(?im)^configuration$")) }}
logConfiguration: is not valid YAML with the top-level key Configuration. Kafka [= cluster.version().line() =] logs with Log4j 2, so write the file in Log4j's YAML format
[% else %]
{{- else if not (regexMatch `[= logs.root =]` .) }}
logConfiguration: has no log4j.rootLogger. Kafka [= cluster.version().line() =] logs with reload4j, so write the file as Log4j 1 properties
[% endif %]
{{- else }}
[% if logs.isYaml %]
{{- range $key, $part := fromYaml . }}
{{- if eq (lower $key) "configuration" }}{{ include "[= prefix =].silentLog" $part }}{{ end }}
{{- end }}
[% endif %]
{{- $pattern := `[= logs.file =]` }}
{{- range regexFindAll $pattern (regexReplaceAll `[= logs.prose =]` . "") -1 }}
{{- $file := regexReplaceAll $pattern . "${1}" }}
[% if helm.isValue("extraVolumeMounts") %]
{{- $isMounted := true }}
{{- range $section := list $values[% if helm.isSwitch("controller.enabled") %] (ternary $values.controller $values $values.controller.enabled)[% elif layout.controllers().isPresent() %] $values.controller[% endif %] }}
{{- $isThere := false }}
{{- range .extraVolumeMounts }}{{ $isThere = or $isThere (and (not .readOnly) (hasPrefix (print .mountPath "/") $file)) }}{{ end }}
{{- $isMounted = and $isMounted $isThere }}
{{- end }}
[% endif %]
{{- if not [= "(or $isMounted " if helm.isValue("extraVolumeMounts") else "" =](and[% for folders in logs.writable %] (or[% for folder in folders %] (hasPrefix "[= folder =]" $file)[% endfor %])[% endfor %])[= ")" if helm.isValue("extraVolumeMounts") else "" =] }}
logConfiguration: writes the file {{ $file }}, which is not on a writable volume. The root file system is read-only, and a full temporary folder evicts the pod. Use a console appender
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

[% if logs.isYaml %]
{{- /* Mistakes after which Log4j logs nothing, or only errors, each in a line. Argument: what is below the key Configuration. */}}
{{- define "[= prefix =].silentLog" }}
{{- $keys := ternary . dict (kindIs "map" .) | keys | join "\n" }}
{{- if not (regexMatch "(?im)^loggers$" $keys) }}
logConfiguration: has no key Loggers below Configuration, so Kafka would log only errors. Add it, with a Root logger
{{- end }}
{{- $names := include "[= prefix =].logTexts" (list "name" .) | splitList "\n" }}
{{- range include "[= prefix =].logTexts" (list "ref" .) | splitList "\n" | compact | uniq }}
{{- if not (has . $names) }}
logConfiguration: refers to the appender "{{ . }}", but no appender has exactly this name. Correct the name
{{- end }}
{{- end }}
{{- $levels := splitList ", " "[= logs.levels =]" }}
{{- range include "[= prefix =].logTexts" (list "level" .) | splitList "\n" | compact | uniq }}
{{- if not (or (has (upper .) $levels) (regexMatch "(?im)^customlevels?$" $keys)) }}
logConfiguration: has the level "{{ . }}", which Log4j does not know. Use one of {{ join ", " $levels }}
{{- end }}
{{- end }}
{{- end }}

{{- /* The values of a key at any depth, each in a line, without lookups of Log4j and flags of YAML. Arguments: the key, the tree. */}}
{{- define "[= prefix =].logTexts" }}
{{- $wanted := first . }}
{{- if or (kindIs "map" (last .)) (kindIs "slice" (last .)) }}
{{- range $key, $part := last . }}
{{- if ne (toString $key | lower) $wanted }}
{{- include "[= prefix =].logTexts" (list $wanted $part) }}
{{- else if and (or (kindIs "string" $part) (kindIs "float64" $part)) (not (contains "${" (toString $part))) }}
{{- "\n" }}{{ $part }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

[% endif %]
{{- /* Autoscalers in extraObjects that harm the pods of a StatefulSet, each in a line. Argument: the root. */}}
{{- define "[= prefix =].scalerProblems" }}
{{- $statefulSets := include "[= prefix =].statefulSets" . | splitList "\n" }}
{{- $objects := list }}
{{- range .Values.extraObjects }}
{{- $objects = concat $objects (ternary .items (list .) (kindIs "slice" .items)) }}
{{- end }}
{{- range $object := $objects }}
{{- $isVertical := eq (toString $object.kind) "VerticalPodAutoscaler" }}
{{- $target := ternary ($object.spec).targetRef ($object.spec).scaleTargetRef $isVertical | default dict }}
{{- if and (eq (get $target "kind" | toString | lower) "statefulset") (has (get $target "name") $statefulSets) }}
{{- if not $isVertical }}
extraObjects: {{ $object.kind }} {{ $object.metadata.name }} scales {{ $target.name }}, and would stop pods without moving their data. Remove it. To change the number of pods, see the chart's README.md
{{- else }}
{{- $mode := ($object.spec.updatePolicy).updateMode | toString }}
{{- $policies := dict "*" dict }}
{{- range ($object.spec.resourcePolicy).containerPolicies }}
{{- $_ := set $policies (toString .containerName) . }}
{{- end }}
{{- $isOn := false }}
{{- range $policies }}
{{- $isOn = or $isOn (and (ne $mode "Off") (ne (toString .mode) "Off")) }}
{{- end }}
{{- $main := get $policies "kafka" | default (get $policies "*") }}
[% if layout.zooKeeper().isPresent() %]
{{- if eq $target.name (include "[= prefix =].statefulSets" $ | trim | splitList "\n" | first) }}
{{- $main = get $policies "zookeeper" | default (get $policies "*") }}
{{- end }}
[% endif %]
{{- $setsMemory := and (ne (toString $main.mode) "Off") (has "memory" ($main.controlledResources | default (list "memory"))) }}
{{- if and $isOn (or $setsMemory (not (has $mode (list "Initial" "InPlace")))) }}
extraObjects: VerticalPodAutoscaler {{ $object.metadata.name }} would {{ ternary "change the memory of" "evict the pods of" $setsMemory }} {{ $target.name }}{{ ternary ", but the Java heap has a fixed size" ", and each restart moves leaders" $setsMemory }}. Set updatePolicy.updateMode to "Off", with quotes, and copy its recommendations to the value resources
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

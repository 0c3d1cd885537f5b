{{- define "kafka-k8s.external.logConfiguration" -}}
{{- with .Values.logConfiguration | default "" | trimPrefix "\ufeff" | replace "\r\n" "\n" | trimAll " \t\r\n" }}{{ print . "\n" }}{{ end }}
{{- end }}

{{- define "kafka-k8s.external.logProblems" }}
{{- $values := (first .).Values }}
{{- with include "kafka-k8s.external.logConfiguration" (first .) }}
{{- if ne $values.logLevel "INFO" }}
logConfiguration: replaces the chart's file, so logLevel has no effect. Set logLevel to INFO, and set the level in your file
{{- end }}
{{- if ne $values.logFormat "TEXT" }}
logConfiguration: replaces the chart's file, so logFormat has no effect. Set logFormat to TEXT, and set the layout in your file
{{- end }}
{{- if and (regexMatch `\x{fffd}` .) (not (contains "\ufffd" .)) }}
logConfiguration: is not valid UTF-8 text. The file may use another encoding, such as UTF-16 or Latin-1. Save it as UTF-8
{{- else if regexMatch `[\x00-\x08\x0b-\x1f\x7f-\x9f\x{2028}\x{2029}\x{feff}\x{fffe}\x{ffff}]` . }}
logConfiguration: contains a control character. Remove it, or write it as an escape sequence
{{- else if gt (len .) 100000 }}
logConfiguration: is larger than 100000 bytes, and must share a ConfigMap with other files. Shorten it
{{- else if regexReplaceAll `(?im)(^|[ \t])#.*$|(^|[ \t{,.])(conversion)?pattern[ \t]*[:=].*$|^[ \t]*log4j[.]logger[.].*$` . "" | regexMatch (last $) }}
logConfiguration: seems to contain a secret, and anyone who can read the release would see it. Store it in a Kubernetes Secret, add the Secret to envFromSecrets, and refer to the variable
{{- else if or (fromYaml .).Error (not (fromYaml (include "kafka-k8s.external.validYaml" .) | keys | join "\n" | regexMatch "(?im)^configuration$")) }}
logConfiguration: is not valid YAML with the top-level key Configuration. Kafka 4.3 logs with Log4j 2, so write the file in Log4j's YAML format
{{- else }}
{{- range $key, $part := fromYaml (include "kafka-k8s.external.validYaml" .) }}
{{- if eq (lower $key) "configuration" }}{{ include "kafka-k8s.external.silentLog" $part }}{{ end }}
{{- end }}
{{- $pattern := `(?i)\bfile(?:Name|Pattern)["']?[ \t]*:\s*["']?([^"'\s,]+)` }}
{{- range regexFindAll $pattern (regexReplaceAll `(?im)(^|[ \t])#.*$|(^|[ \t{,.])(conversion)?pattern[ \t]*[:=].*$|^[ \t]*log4j[.]logger[.].*$` . "") -1 }}
{{- $file := regexReplaceAll $pattern . "${1}" }}
{{- if not (and (or (hasPrefix "/dev/" $file))) }}
logConfiguration: writes the file {{ $file }}, which is not on a writable volume. The root file system is read-only, and a full temporary folder evicts the pod. Use a console appender
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.external.silentLog" }}
{{- $keys := ternary . dict (kindIs "map" .) | keys | join "\n" }}
{{- if not (regexMatch "(?im)^loggers$" $keys) }}
logConfiguration: has no key Loggers below Configuration, so Kafka would log only errors. Add it, with a Root logger
{{- end }}
{{- $names := include "kafka-k8s.external.logTexts" (list "name" .) | splitList "\n" }}
{{- range include "kafka-k8s.external.logTexts" (list "ref" .) | splitList "\n" | compact | uniq }}
{{- if not (has . $names) }}
logConfiguration: refers to the appender "{{ . }}", but no appender has exactly this name. Correct the name
{{- end }}
{{- end }}
{{- $levels := splitList ", " "OFF, FATAL, ERROR, WARN, INFO, DEBUG, TRACE, ALL" }}
{{- range include "kafka-k8s.external.logTexts" (list "level" .) | splitList "\n" | compact | uniq }}
{{- if not (or (has (upper .) $levels) (regexMatch "(?im)^customlevels?$" $keys)) }}
logConfiguration: has the level "{{ . }}", which Log4j does not know. Use one of {{ join ", " $levels }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.external.logTexts" }}
{{- $wanted := first . }}
{{- if or (kindIs "map" (last .)) (kindIs "slice" (last .)) }}
{{- range $key, $part := last . }}
{{- if ne (toString $key | lower) $wanted }}
{{- include "kafka-k8s.external.logTexts" (list $wanted $part) }}
{{- else if and (or (kindIs "string" $part) (kindIs "float64" $part)) (not (contains "${" (toString $part))) }}
{{- "\n" }}{{ $part }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.external.scalerProblems" }}
{{- $statefulSets := include "kafka-k8s.external.statefulSets" . | splitList "\n" }}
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
{{- $setsMemory := and (ne (toString $main.mode) "Off") (has "memory" ($main.controlledResources | default (list "memory"))) }}
{{- if and $isOn (or $setsMemory (not (has $mode (list "Initial" "InPlace")))) }}
extraObjects: VerticalPodAutoscaler {{ $object.metadata.name }} would {{ ternary "change the memory of" "evict the pods of" $setsMemory }} {{ $target.name }}{{ ternary ", but the Java heap has a fixed size" ", and each restart moves leaders" $setsMemory }}. Set updatePolicy.updateMode to "Off", with quotes, and copy its recommendations to the value resources
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

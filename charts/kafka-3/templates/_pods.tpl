{{- define "kafka-k8s.kafka.logConfiguration" -}}
{{- with .Values.logConfiguration | default "" | trimPrefix "\ufeff" | replace "\r\n" "\n" | trimAll " \t\r\n" }}{{ print . "\n" }}{{ end }}
{{- end }}

{{- define "kafka-k8s.kafka.logProblems" }}
{{- $values := (first .).Values }}
{{- with include "kafka-k8s.kafka.logConfiguration" (first .) }}
{{- if ne $values.logLevel "INFO" }}
logConfiguration: replaces the chart's file, so logLevel has no effect. Set logLevel to INFO, and set the level in your file
{{- end }}
{{- if and (regexMatch `\x{fffd}` .) (not (contains "\ufffd" .)) }}
logConfiguration: is not valid UTF-8 text. The file may use another encoding, such as UTF-16 or Latin-1. Save it as UTF-8
{{- else if regexMatch `[\x00-\x08\x0b-\x1f\x7f-\x9f\x{2028}\x{2029}\x{feff}\x{fffe}\x{ffff}]` . }}
logConfiguration: contains a control character. Remove it, or write it as an escape sequence
{{- else if gt (len .) 100000 }}
logConfiguration: is larger than 100000 bytes, and must share a ConfigMap with other files. Shorten it
{{- else if regexReplaceAll `(?im)(^|[ \t])#.*$|(^|[ \t{,.])(conversion)?pattern[ \t]*[:=].*$|^[ \t]*log4j[.]logger[.].*$` . "" | regexMatch (last $) }}
logConfiguration: seems to contain a secret, and anyone who can read the release would see it. Store it in a Kubernetes Secret, add the Secret to envFromSecrets, and refer to the variable
{{- else if not (regexMatch `(?m)^[ \t]*log4j[.]root(Logger|Category)\b` .) }}
logConfiguration: has no log4j.rootLogger. Kafka 3.9 logs with reload4j, so write the file as Log4j 1 properties
{{- else }}
{{- $pattern := `(?im)^[ \t]*log4j[.]appender[.][^.\s]+[.]file[ \t]*[=:][ \t]*(\S+)` }}
{{- range regexFindAll $pattern (regexReplaceAll `(?im)(^|[ \t])#.*$|(^|[ \t{,.])(conversion)?pattern[ \t]*[:=].*$|^[ \t]*log4j[.]logger[.].*$` . "") -1 }}
{{- $file := regexReplaceAll $pattern . "${1}" }}
{{- $isMounted := true }}
{{- range $section := list $values (ternary $values.controller $values $values.controller.enabled) }}
{{- $isThere := false }}
{{- range .extraVolumeMounts }}{{ $isThere = or $isThere (and (not .readOnly) (hasPrefix (print .mountPath "/") $file)) }}{{ end }}
{{- $isMounted = and $isMounted $isThere }}
{{- end }}
{{- if not (or $isMounted (and (or (hasPrefix "/dev/" $file)))) }}
logConfiguration: writes the file {{ $file }}, which is not on a writable volume. The root file system is read-only, and a full temporary folder evicts the pod. Use a console appender
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.scalerProblems" }}
{{- $statefulSets := include "kafka-k8s.kafka.statefulSets" . | splitList "\n" }}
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

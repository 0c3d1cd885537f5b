{{- define "kafka-k8s.fast.generatedLogConfiguration" -}}
# Rendered by kafka-k8s: to the container's output only.
log4j.rootLogger={{ .Values.logLevel }}, stdout
log4j.appender.stdout=org.apache.log4j.ConsoleAppender
log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n
{{ end -}}

{{- define "kafka-k8s.fast.files.log4j.properties" -}}
{{- include "kafka-k8s.fast.logConfiguration" . | default (include "kafka-k8s.fast.generatedLogConfiguration" .) }}
{{- end }}

{{- define "kafka-k8s.payments.generatedLogConfiguration" -}}
# Rendered by kafka-k8s: to the container's output only.
Configuration:
  Appenders:
    Console:
      name: stdout
{{- /* Log format */}}
{{- if eq .Values.logFormat "JSON" }}
      JsonLayout:
        compact: true
        endOfLine: "\n"
        stacktraceAsString: true
        KeyValuePair:
          key: timestamp
          value: "$${date:yyyy-MM-dd'T'HH:mm:ss.SSSXXX}"
{{- end }}
{{- /* Log format */}}
{{- if eq .Values.logFormat "TEXT" }}
      PatternLayout:
        pattern: "[%d] %p %m (%c)%n"
{{- end }}
  Loggers:
    Root:
      level: {{ .Values.logLevel }}
      AppenderRef:
        ref: stdout
{{ end -}}

{{- define "kafka-k8s.payments.files.log4j2.yaml" -}}
{{- include "kafka-k8s.payments.logConfiguration" . | default (include "kafka-k8s.payments.generatedLogConfiguration" .) }}
{{- end }}

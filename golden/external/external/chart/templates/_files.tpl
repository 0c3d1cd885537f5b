{{- define "kafka-k8s.external.files.admin.properties" -}}
# For Kafka's tools in this pod: --command-config /etc/kafka-k8s/admin.properties
security.protocol=SSL
config.providers=dir
config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
config.providers.dir.param.allowed.paths=/etc/kafka-tls/cluster
ssl.keystore.type=PEM
ssl.keystore.certificate.chain=${dir:/etc/kafka-tls/cluster:tls.crt}
ssl.keystore.key=${dir:/etc/kafka-tls/cluster:tls.key}
ssl.truststore.type=PEM
ssl.truststore.certificates=${dir:/etc/kafka-tls/cluster:ca.crt}
{{ end -}}

{{- define "kafka-k8s.external.generatedLogConfiguration" -}}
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

{{- define "kafka-k8s.external.files.log4j2.yaml" -}}
{{- include "kafka-k8s.external.logConfiguration" . | default (include "kafka-k8s.external.generatedLogConfiguration" .) }}
{{- end }}

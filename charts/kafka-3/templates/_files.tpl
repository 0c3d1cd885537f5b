{{- define "kafka-k8s.kafka.files.admin.properties" -}}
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

{{- define "kafka-k8s.kafka.generatedLogConfiguration" -}}
# Rendered by kafka-k8s: to the container's output only.
log4j.rootLogger={{ .Values.logLevel }}, stdout
log4j.appender.stdout=org.apache.log4j.ConsoleAppender
log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
log4j.appender.stdout.layout.ConversionPattern=[%d] %p %m (%c)%n
{{ end -}}

{{- define "kafka-k8s.kafka.files.log4j.properties" -}}
{{- include "kafka-k8s.kafka.logConfiguration" . | default (include "kafka-k8s.kafka.generatedLogConfiguration" .) }}
{{- end }}

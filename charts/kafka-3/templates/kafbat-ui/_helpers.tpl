{{- define "kafka-k8s.kafka.kafbat-ui.kafbat-ui.yaml" -}}
kafka:
  clusters:
  - name: "{{ include "kafka-k8s.kafka.fullname" . }}"
    readOnly: true
    bootstrapServers: "{{ include "kafka-k8s.kafka.bootstrap" . }}.{{ .Release.Namespace }}.svc:{{ int .Values.listeners.client.port }}"
{{- /* Passwords on the listener client */}}
{{- if include "kafka-k8s.kafka.protocol" (list . "client") | hasPrefix "SASL" }}
    properties:
      security.protocol: {{ include "kafka-k8s.kafka.protocol" (list . "client") }}
{{- end }}
{{- /* Protocol of the listener client */}}
{{- if eq (include "kafka-k8s.kafka.protocol" (list . "client")) "SASL_SSL" }}
      ssl.truststore.type: PEM
      ssl.truststore.certificates: ${KAFKA_CA_CRT}
{{- end }}
{{- /* Passwords on the listener client */}}
{{- if include "kafka-k8s.kafka.protocol" (list . "client") | hasPrefix "SASL" }}
      sasl.mechanism: SCRAM-SHA-512
      sasl.jaas.config: ${login}
login: org.apache.kafka.common.security.scram.ScramLoginModule required username="{{ include "kafka-k8s.kafka.fullname" . }}-kafbat-ui" password="${KAFKA_PASSWORD}";
{{- end }}
{{ end -}}

{{ include "kafka-k8s.shop.values" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kafka-k8s.shop.fullname" . }}-applications
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.shop.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.shop.topics.labels" . | nindent 4 }}
data:
  enricher: |
    user=enricher
    consumes=customers,input-topic
    produces=enriched
    groups=enricher
    transactional.ids=enricher-*
    cluster={{ include "kafka-k8s.shop.fullname" . }}
    secret=enricher-kafka-credentials
    scram=true
    authority=/etc/kafka-tls/cluster/ca.crt
    client.bootstrap.servers={{ include "kafka-k8s.shop.bootstrap" . }}.{{ .Release.Namespace }}.svc:9092
    client.security.protocol=SASL_SSL
    client.group.id=enricher
  kafka-consumer: |
    user=kafka-consumer
    consumes=input-topic
    groups=kafka-consumer
    cluster={{ include "kafka-k8s.shop.fullname" . }}
    secret=kafka-consumer-kafka-credentials
    scram=true
    authority=/etc/kafka-tls/cluster/ca.crt
    client.bootstrap.servers={{ include "kafka-k8s.shop.bootstrap" . }}.{{ .Release.Namespace }}.svc:9092
    client.security.protocol=SASL_SSL
    client.group.id=kafka-consumer
  kafka-producer: |
    user=kafka-producer
    produces=input-topic
    cluster={{ include "kafka-k8s.shop.fullname" . }}
    secret=kafka-producer-kafka-credentials
    scram=true
    authority=/etc/kafka-tls/cluster/ca.crt
    client.bootstrap.servers={{ include "kafka-k8s.shop.bootstrap" . }}.{{ .Release.Namespace }}.svc:9092
    client.security.protocol=SASL_SSL

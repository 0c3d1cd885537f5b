{{ include "kafka-k8s.kafka.values" . -}}
{{- /* An object, because helm template and Argo CD do not show the notes. No pod reads it. */}}
{{- with .otherMeanings }}
# Warning: other Kafka charts read these values differently. This ConfigMap exists only to say so.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" $ }}-warnings
  namespace: {{ $.Release.Namespace | quote }}
  {{- with $.Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.broker.labels" $ | nindent 4 }}
data:
  {{- range . }}
  {{- $parts := splitn ": " 2 . }}
  {{ quote $parts._0 }}: {{ print $parts._1 "." | quote }}
  {{- end }}
{{- end }}

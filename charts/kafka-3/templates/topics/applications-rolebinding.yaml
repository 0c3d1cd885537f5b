{{ include "kafka-k8s.kafka.values" . -}}
{{- range $name, $value := include "kafka-k8s.kafka.userNamespaces" . | mustFromJson }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ printf "%s-topics.%s.%s" (include "kafka-k8s.kafka.fullname" $) $.Release.Namespace $name | quote }}
  namespace: {{ $value | quote }}
  {{- /* Annotations of all objects */}}
  {{- if $.Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 $.Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.topics.labels" $ | nindent 4 }}
roleRef:
  kind: Role
  name: {{ printf "%s-topics.%s.%s" (include "kafka-k8s.kafka.fullname" $) $.Release.Namespace $name | quote }}
  apiGroup: rbac.authorization.k8s.io
subjects:
- kind: ServiceAccount
  name: {{ include "kafka-k8s.kafka.fullname" $ }}-topics
  namespace: {{ $.Release.Namespace | quote }}
{{- end }}

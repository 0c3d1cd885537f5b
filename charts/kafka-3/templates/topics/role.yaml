{{ include "kafka-k8s.kafka.values" . -}}
{{- /* Users in the release's namespace */}}
{{- if include "kafka-k8s.kafka.localSecrets" (list . "secret") | mustFromJson }}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-topics
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.topics.labels" . | nindent 4 }}
rules:
- apiGroups:
  - ""
  resourceNames:
  {{- range include "kafka-k8s.kafka.localSecrets" (list . "secret") | mustFromJson }}
  - {{ . | quote }}
  {{- end }}
  resources:
  - secrets
  verbs:
  - get
  - patch
{{- /* Existing passwords */}}
{{- if include "kafka-k8s.kafka.localSecrets" (list . "passwordSecret") | mustFromJson }}
- apiGroups:
  - ""
  resourceNames:
  {{- range include "kafka-k8s.kafka.localSecrets" (list . "passwordSecret") | mustFromJson }}
  - {{ . | quote }}
  {{- end }}
  resources:
  - secrets
  verbs:
  - get
{{- end }}
{{- end }}

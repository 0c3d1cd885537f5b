{{- define "kafka-k8s.kafka.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
{{- /* Pull secrets */}}
{{- if include "kafka-k8s.kafka.pullSecrets" . | mustFromJson }}
imagePullSecrets:
{{- range include "kafka-k8s.kafka.pullSecrets" . | mustFromJson }}
- name: {{ . | quote }}
{{- end }}
{{- end }}
{{- /* Node selector */}}
{{- if .Values.nodeSelector }}
nodeSelector:
  {{- include "kafka-k8s.kafka.entries" (list 2 .Values.nodeSelector) }}
{{- end }}
{{- /* Priority class */}}
{{- if .Values.priorityClassName }}
priorityClassName: {{ .Values.priorityClassName | quote }}
{{- end }}
securityContext:
  {{- /* OpenShift */}}
  {{- if not .Values.openshift }}
  fsGroup: {{ int .Values.podSecurityContext.fsGroup }}
  {{- end }}
  fsGroupChangePolicy: OnRootMismatch
  {{- /* OpenShift */}}
  {{- if not .Values.openshift }}
  runAsGroup: {{ int .Values.podSecurityContext.runAsGroup }}
  {{- end }}
  runAsNonRoot: true
  {{- /* OpenShift */}}
  {{- if not .Values.openshift }}
  runAsUser: {{ int .Values.podSecurityContext.runAsUser }}
  {{- end }}
  seccompProfile:
    type: RuntimeDefault
{{- /* Tolerations */}}
{{- if .Values.tolerations }}
tolerations:
{{- include "kafka-k8s.kafka.yaml" .Values.tolerations | nindent 0 }}
{{- end }}
{{- end }}

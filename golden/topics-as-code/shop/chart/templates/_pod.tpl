{{- define "kafka-k8s.shop.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
{{- /* Pull secrets */}}
{{- if include "kafka-k8s.shop.pullSecrets" . | mustFromJson }}
imagePullSecrets:
{{- range include "kafka-k8s.shop.pullSecrets" . | mustFromJson }}
- name: {{ . | quote }}
{{- end }}
{{- end }}
{{- /* Node selector */}}
{{- if .Values.nodeSelector }}
nodeSelector:
  {{- include "kafka-k8s.shop.entries" (list 2 .Values.nodeSelector) }}
{{- end }}
{{- /* Priority class */}}
{{- if .Values.priorityClassName }}
priorityClassName: {{ .Values.priorityClassName | quote }}
{{- end }}
securityContext:
  {{- /* OpenShift */}}
  {{- if not .Values.openshift }}
  fsGroup: 1000
  {{- end }}
  fsGroupChangePolicy: OnRootMismatch
  {{- /* OpenShift */}}
  {{- if not .Values.openshift }}
  runAsGroup: 1000
  {{- end }}
  runAsNonRoot: true
  {{- /* OpenShift */}}
  {{- if not .Values.openshift }}
  runAsUser: 1000
  {{- end }}
  seccompProfile:
    type: RuntimeDefault
{{- /* Tolerations */}}
{{- if .Values.tolerations }}
tolerations:
{{- include "kafka-k8s.shop.yaml" .Values.tolerations | nindent 0 }}
{{- end }}
{{- end }}

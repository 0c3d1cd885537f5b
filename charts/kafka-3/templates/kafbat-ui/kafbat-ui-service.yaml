{{ include "kafka-k8s.kafka.values" . -}}
{{- if .Values.companions.kafbatUi.enabled }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-kafbat-ui
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    app.kubernetes.io/component: kafbat-ui
    app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    app.kubernetes.io/name: kafka
    helm.sh/chart: {{ include "kafka-k8s.kafka.chart" . }}
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonLabels) }}
spec:
  {{- /* IP families of the Services */}}
  {{- if .Values.ipFamilies }}
  ipFamilies:
  {{- range .Values.ipFamilies }}
  - {{ . | quote }}
  {{- end }}
  {{- end }}
  {{- /* IP family policy of the Services */}}
  {{- if .Values.ipFamilyPolicy }}
  ipFamilyPolicy: {{ .Values.ipFamilyPolicy | quote }}
  {{- end }}
  ports:
  - name: http
    port: 8080
    protocol: TCP
    targetPort: http
  selector:
    app.kubernetes.io/component: kafbat-ui
    app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
    app.kubernetes.io/name: kafka
  type: ClusterIP
{{- end }}

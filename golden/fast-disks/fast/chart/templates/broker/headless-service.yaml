{{ include "kafka-k8s.fast.values" . -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "kafka-k8s.fast.fullname" . }}-broker-headless
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.fast.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.fast.broker.labels" . | nindent 4 }}
spec:
  clusterIP: None
  ports:
  - name: replication
    port: 9091
    protocol: TCP
    targetPort: replication
  - name: client
    port: 9092
    protocol: TCP
    targetPort: client
  {{- if .Values.metrics.enabled }}
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
  {{- end }}
  publishNotReadyAddresses: true
  selector:
    {{- include "kafka-k8s.fast.broker.selectorLabels" . | nindent 4 }}
  type: ClusterIP

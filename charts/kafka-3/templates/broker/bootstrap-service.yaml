{{ include "kafka-k8s.kafka.values" . -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "kafka-k8s.kafka.bootstrap" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects, annotations of the bootstrap service */}}
  {{- if or .Values.commonAnnotations .Values.service.annotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations .Values.service.annotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.broker.labels" . | nindent 4 }}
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
  - name: client
    {{- /* Service mesh with sidecars */}}
    {{- if list "istio-sidecar" "linkerd" | has .Values.serviceMesh }}
    appProtocol: tcp
    {{- end }}
    port: {{ int .Values.listeners.client.port }}
    protocol: TCP
    targetPort: client
  selector:
    {{- include "kafka-k8s.kafka.broker.selectorLabels" . | nindent 4 }}
  type: {{ default "ClusterIP" .Values.service.type }}

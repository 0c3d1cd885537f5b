{{ include "kafka-k8s.kafka.values" . -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-broker-headless
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.broker.labels" . | nindent 4 }}
spec:
  clusterIP: None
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
  {{- if .Values.tls.enabled }}
  - name: replication-tls
    {{- /* Service mesh with sidecars */}}
    {{- if list "istio-sidecar" "linkerd" | has .Values.serviceMesh }}
    appProtocol: tcp
    {{- end }}
    port: 9191
    protocol: TCP
    targetPort: replication-tls
  {{- else }}
  - name: replication
    {{- /* Service mesh with sidecars */}}
    {{- if list "istio-sidecar" "linkerd" | has .Values.serviceMesh }}
    appProtocol: tcp
    {{- end }}
    port: 9091
    protocol: TCP
    targetPort: replication
  {{- end }}
  - name: client
    {{- /* Service mesh with sidecars */}}
    {{- if list "istio-sidecar" "linkerd" | has .Values.serviceMesh }}
    appProtocol: tcp
    {{- end }}
    port: {{ int .Values.listeners.client.port }}
    protocol: TCP
    targetPort: client
  {{- if .Values.externalAccess.enabled }}
  - name: external
    {{- /* Service mesh with sidecars */}}
    {{- if list "istio-sidecar" "linkerd" | has .Values.serviceMesh }}
    appProtocol: tcp
    {{- end }}
    port: {{ int .Values.externalAccess.port }}
    protocol: TCP
    targetPort: external
  {{- end }}
  {{- if and .Values.tls.enabled (not .Values.controller.enabled) }}
  - name: controller-tls
    {{- /* Service mesh with sidecars */}}
    {{- if list "istio-sidecar" "linkerd" | has .Values.serviceMesh }}
    appProtocol: tcp
    {{- end }}
    port: 9193
    protocol: TCP
    targetPort: controller-tls
  {{- end }}
  {{- if and (not .Values.controller.enabled) (not .Values.tls.enabled) }}
  - name: controller
    {{- /* Service mesh with sidecars */}}
    {{- if list "istio-sidecar" "linkerd" | has .Values.serviceMesh }}
    appProtocol: tcp
    {{- end }}
    port: 9093
    protocol: TCP
    targetPort: controller
  {{- end }}
  {{- if .Values.metrics.enabled }}
  - name: metrics
    port: 9404
    protocol: TCP
    targetPort: metrics
  {{- end }}
  {{- with (include "kafka-k8s.kafka.extras" (list . .Values) | mustFromJson).ports }}{{ include "kafka-k8s.kafka.yaml" . | nindent 2 }}{{ end }}
  publishNotReadyAddresses: true
  selector:
    {{- include "kafka-k8s.kafka.broker.selectorLabels" . | nindent 4 }}
  type: ClusterIP

{{ include "kafka-k8s.external.values" . -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "kafka-k8s.external.fullname" . }}-bootstrap-public
  namespace: {{ .Release.Namespace | quote }}
  annotations:
    external-dns.alpha.kubernetes.io/hostname: {{ printf "%s-bootstrap.%s" (include "kafka-k8s.external.fullname" .) .Values.listeners.public.domain | quote }}
    {{- if not (hasKey (include "kafka-k8s.external.entries" (list 4 .Values.commonAnnotations .Values.listeners.public.annotations) | include "kafka-k8s.external.validYaml" | fromYaml) "external-dns.kubernetes.io/hostname") }}
    external-dns.kubernetes.io/hostname: {{ printf "%s-bootstrap.%s" (include "kafka-k8s.external.fullname" .) .Values.listeners.public.domain | quote }}
    {{- end }}
    {{- include "kafka-k8s.external.entries" (list 4 .Values.commonAnnotations .Values.listeners.public.annotations) }}
  labels:
    {{- include "kafka-k8s.external.broker.labels" . | nindent 4 }}
spec:
  externalTrafficPolicy: Local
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
  {{- /* Addresses that may connect */}}
  {{- if include "kafka-k8s.external.sourceRanges" .Values.listeners.public.peers | mustFromJson }}
  loadBalancerSourceRanges:
  {{- range include "kafka-k8s.external.sourceRanges" .Values.listeners.public.peers | mustFromJson }}
  - {{ . | quote }}
  {{- end }}
  {{- end }}
  ports:
  - name: public
    {{- /* Service mesh with sidecars */}}
    {{- if list "istio-sidecar" "linkerd" | has .Values.serviceMesh }}
    appProtocol: tcp
    {{- end }}
    port: 9096
    protocol: TCP
    targetPort: public
  selector:
    {{- include "kafka-k8s.external.broker.selectorLabels" . | nindent 4 }}
  type: LoadBalancer

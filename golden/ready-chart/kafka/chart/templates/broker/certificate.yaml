{{ include "kafka-k8s.kafka.values" . -}}
{{- /* Certificates from cert-manager */}}
{{- if and .Values.tls.enabled (not .Values.tls.generated) (not .Values.tls.existingSecret) }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-tls
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.broker.labels" . | nindent 4 }}
spec:
  commonName: {{ include "kafka-k8s.kafka.fullname" . | quote }}
  dnsNames:
  {{- if .Values.controller.enabled }}
  - {{ printf "*.%s-controller-headless.%s.svc.%s" (include "kafka-k8s.kafka.fullname" .) .Release.Namespace .Values.clusterDomain | quote }}
  - {{ printf "*.%s-broker-headless.%s.svc.%s" (include "kafka-k8s.kafka.fullname" .) .Release.Namespace .Values.clusterDomain | quote }}
  - {{ include "kafka-k8s.kafka.bootstrap" . | quote }}
  - {{ include "kafka-k8s.kafka.bootstrap" . }}.{{ .Release.Namespace }}
  - {{ include "kafka-k8s.kafka.bootstrap" . }}.{{ .Release.Namespace }}.svc
  - {{ include "kafka-k8s.kafka.bootstrap" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
  - localhost
  {{- else }}
  - {{ printf "*.%s-broker-headless.%s.svc.%s" (include "kafka-k8s.kafka.fullname" .) .Release.Namespace .Values.clusterDomain | quote }}
  - {{ include "kafka-k8s.kafka.bootstrap" . | quote }}
  - {{ include "kafka-k8s.kafka.bootstrap" . }}.{{ .Release.Namespace }}
  - {{ include "kafka-k8s.kafka.bootstrap" . }}.{{ .Release.Namespace }}.svc
  - {{ include "kafka-k8s.kafka.bootstrap" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
  - localhost
  {{- end }}
  {{- range include "kafka-k8s.kafka.addedHosts" (list . false) | mustFromJson }}
  - {{ . | quote }}
  {{- end }}
  duration: "8760h0m0s"
  {{- /* IP addresses for clients outside */}}
  {{- if include "kafka-k8s.kafka.addedHosts" (list . true) | mustFromJson }}
  ipAddresses:
  {{- with include "kafka-k8s.kafka.addedHosts" (list . true) | mustFromJson }}{{ include "kafka-k8s.kafka.yaml" . | nindent 2 }}{{ end }}
  {{- end }}
  issuerRef:
    group: cert-manager.io
    kind: {{ .Values.tls.issuerKind }}
    name: {{ .Values.tls.issuer | quote }}
  privateKey:
    algorithm: ECDSA
    encoding: PKCS8
    rotationPolicy: Always
    size: 256
  renewBefore: "4380h0m0s"
  secretName: {{ include "kafka-k8s.kafka.fullname" . }}-tls
  subject:
    organizationalUnits:
    - {{ .Release.Namespace | quote }}
  usages:
  - "digital signature"
  - "server auth"
  - "client auth"
{{- end }}

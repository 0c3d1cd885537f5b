{{ include "kafka-k8s.shop.values" . -}}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ include "kafka-k8s.shop.fullname" . }}-tls
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.shop.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.shop.broker.labels" . | nindent 4 }}
spec:
  commonName: {{ include "kafka-k8s.shop.fullname" . | quote }}
  dnsNames:
  - {{ printf "*.%s-broker-headless.%s.svc.%s" (include "kafka-k8s.shop.fullname" .) .Release.Namespace .Values.clusterDomain | quote }}
  - {{ include "kafka-k8s.shop.bootstrap" . | quote }}
  - {{ include "kafka-k8s.shop.bootstrap" . }}.{{ .Release.Namespace }}
  - {{ include "kafka-k8s.shop.bootstrap" . }}.{{ .Release.Namespace }}.svc
  - {{ include "kafka-k8s.shop.bootstrap" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
  - localhost
  duration: "8760h0m0s"
  issuerRef:
    group: cert-manager.io
    kind: Issuer
    name: {{ .Values.certificates.issuer | quote }}
  privateKey:
    algorithm: ECDSA
    encoding: PKCS8
    rotationPolicy: Always
    size: 256
  renewBefore: "4380h0m0s"
  secretName: {{ include "kafka-k8s.shop.fullname" . }}-tls
  subject:
    organizationalUnits:
    - {{ .Release.Namespace | quote }}
  usages:
  - "digital signature"
  - "server auth"
  - "client auth"

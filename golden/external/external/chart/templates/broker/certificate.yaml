{{ include "kafka-k8s.external.values" . -}}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ include "kafka-k8s.external.fullname" . }}-tls
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.external.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.external.broker.labels" . | nindent 4 }}
spec:
  commonName: {{ include "kafka-k8s.external.fullname" . | quote }}
  dnsNames:
  - {{ printf "*.%s-controller-headless.%s.svc.%s" (include "kafka-k8s.external.fullname" .) .Release.Namespace .Values.clusterDomain | quote }}
  - {{ printf "*.%s-broker-headless.%s.svc.%s" (include "kafka-k8s.external.fullname" .) .Release.Namespace .Values.clusterDomain | quote }}
  - {{ include "kafka-k8s.external.bootstrap" . | quote }}
  - {{ include "kafka-k8s.external.bootstrap" . }}.{{ .Release.Namespace }}
  - {{ include "kafka-k8s.external.bootstrap" . }}.{{ .Release.Namespace }}.svc
  - {{ include "kafka-k8s.external.bootstrap" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
  - localhost
  {{- range include "kafka-k8s.external.hosts.cluster" (list . false) | mustFromJson }}
  - {{ . | quote }}
  {{- end }}
  duration: "8760h0m0s"
  {{- /* IP addresses for clients outside */}}
  {{- if include "kafka-k8s.external.hosts.cluster" (list . true) | mustFromJson }}
  ipAddresses:
  - {{ .Values.listeners.office.host | quote }}
  {{- end }}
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
  secretName: {{ include "kafka-k8s.external.fullname" . }}-tls
  subject:
    organizationalUnits:
    - {{ .Release.Namespace | quote }}
  usages:
  - "digital signature"
  - "server auth"
  - "client auth"

{{- define "kafka-k8s.kafka.topics.podMetadata" -}}
labels:
  {{- include "kafka-k8s.kafka.topics.selectorLabels" . | nindent 2 }}
  app.kubernetes.io/managed-by: {{ .Release.Service }}
  {{- include "kafka-k8s.kafka.entries" (list 2 .Values.podLabels .Values.commonLabels .Values.supportPodLabels) }}
{{- /* Annotations of support pods */}}
{{- if or .Values.podAnnotations .Values.supportPodAnnotations (list "istio-sidecar" "linkerd" | has .Values.serviceMesh) }}
annotations:
  {{- /* Service mesh */}}
  {{- if eq .Values.serviceMesh "istio-sidecar" }}
  sidecar.istio.io/nativeSidecar: "true"
  {{- end }}
  {{- /* Service mesh */}}
  {{- if eq .Values.serviceMesh "linkerd" }}
  config.alpha.linkerd.io/proxy-enable-native-sidecar: "true"
  {{- end }}
  {{- include "kafka-k8s.kafka.entries" (list 2 .Values.podAnnotations .Values.supportPodAnnotations) }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.topics.podSpec" -}}
restartPolicy: Never
{{- include "kafka-k8s.kafka.pod" . | nindent 0 }}
serviceAccountName: {{ include "kafka-k8s.kafka.fullname" . }}-topics
volumes:
- name: config
  configMap:
    name: {{ include "kafka-k8s.kafka.fullname" . }}-topics-program
- name: tmp
  emptyDir:
    sizeLimit: 32Mi
{{- /* Topics */}}
{{- if .Values.topics }}
- name: topics
  configMap:
    name: {{ include "kafka-k8s.kafka.fullname" . }}-topics
{{- end }}
{{- /* Users */}}
{{- if include "kafka-k8s.kafka.credentials" . | mustFromJson }}
- name: applications
  configMap:
    name: {{ include "kafka-k8s.kafka.fullname" . }}-applications
- name: token
  projected:
    sources:
    - serviceAccountToken:
        expirationSeconds: 600
        path: token
    - configMap:
        name: kube-root-ca.crt
        items:
        - key: ca.crt
          path: ca.crt
    - downwardAPI:
        items:
        - fieldRef:
            fieldPath: metadata.namespace
          path: namespace
{{- end }}
{{- if .Values.tls.enabled }}
- name: tls-cluster
  secret:
    {{- /* Generated certificates */}}
    {{- if include "kafka-k8s.kafka.generatesCertificates" . }}
    items:
    - key: ca.crt
      path: ca.crt
    - key: tls.crt
      path: tls.crt
    - key: tls.key
      path: tls.key
    {{- end }}
    {{- /* Existing Secret with certificates */}}
    {{- if .Values.tls.existingSecret }}
    secretName: {{ .Values.tls.existingSecret | quote }}
    {{- else if .Values.tls.generated }}
    secretName: {{ include "kafka-k8s.kafka.fullname" . }}-generated-tls
    {{- else }}
    secretName: {{ include "kafka-k8s.kafka.fullname" . }}-tls
    {{- end }}
{{- end }}
- name: image-volumes
  emptyDir:
    sizeLimit: 1Mi
{{- end }}

{{- define "kafka-k8s.kafka.topics.container" -}}
env:
- name: KAFKA_K8S_ACCOUNT
  valueFrom:
    fieldRef:
      fieldPath: spec.serviceAccountName
- name: KAFKA_K8S_JOB
  valueFrom:
    fieldRef:
      fieldPath: "metadata.labels['batch.kubernetes.io/job-name']"
- name: KAFKA_K8S_NAMESPACE
  valueFrom:
    fieldRef:
      fieldPath: metadata.namespace
{{- if .Values.tls.enabled }}
- name: ADMIN_CONFIG
  value: /etc/kafka-k8s/admin.properties
{{- end }}
- name: BOOTSTRAP_SERVERS
  value: {{ include "kafka-k8s.kafka.brokerServers" . | quote }}
- name: CLASSPATH
  value: /etc/kafka-k8s/provisioner.jar
- name: KAFKA_HEAP_OPTS
  value: "-Xmx192m"
- name: KAFKA_LOG4J_OPTS
  value: "-Dlog4j2.configurationFile=/etc/kafka-k8s/log4j2.yaml"
- name: LOG_DIR
  value: /tmp/logs
- name: TOOL
  {{- if .Values.tls.enabled }}
  value: {{ printf "kubectl -n %s exec %s-broker-0 -- /opt/kafka/bin/kafka-%%s.sh --bootstrap-server localhost:9191 --command-config /etc/kafka-k8s/admin.properties" .Release.Namespace (include "kafka-k8s.kafka.fullname" .) | quote }}
  {{- else }}
  value: {{ printf "kubectl -n %s exec %s-broker-0 -- /opt/kafka/bin/kafka-%%s.sh --bootstrap-server localhost:9091" .Release.Namespace (include "kafka-k8s.kafka.fullname" .) | quote }}
  {{- end }}
{{- include "kafka-k8s.kafka.topics.program" . | nindent 0 }}
volumeMounts:
- name: config
  mountPath: /etc/kafka-k8s
  readOnly: true
- name: tmp
  mountPath: /tmp
{{- /* Topics */}}
{{- if .Values.topics }}
- name: topics
  mountPath: /etc/kafka-provisioning/topics
  readOnly: true
{{- end }}
{{- /* Users */}}
{{- if include "kafka-k8s.kafka.credentials" . | mustFromJson }}
- name: applications
  mountPath: /etc/kafka-provisioning/applications
  readOnly: true
- name: token
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
  readOnly: true
{{- end }}
{{- if .Values.tls.enabled }}
- name: tls-cluster
  mountPath: /etc/kafka-tls/cluster
  readOnly: true
{{- end }}
- name: image-volumes
  mountPath: /etc/kafka/secrets
  readOnly: true
- name: image-volumes
  mountPath: /mnt/shared/config
  readOnly: true
- name: image-volumes
  mountPath: /var/lib/kafka/data
  readOnly: true
{{- end }}

{{- define "kafka-k8s.kafka.topics.program" -}}
name: topics
image: {{ include "kafka-k8s.kafka.image" (list . .Values.image) | quote }}
command:
- /opt/kafka/bin/kafka-run-class.sh
- io.github.kafkak8s.provisioner.Provisioner
imagePullPolicy: {{ .Values.image.pullPolicy }}
resources:
  limits:
    {{- /* CPU limit */}}
    {{- if .Values.resources.limits.cpu }}
    cpu: "1"
    {{- end }}
    memory: 384Mi
  requests:
    cpu: 100m
    memory: 384Mi
securityContext:
  allowPrivilegeEscalation: false
  capabilities:
    drop:
    - ALL
  readOnlyRootFilesystem: true
terminationMessagePolicy: FallbackToLogsOnError
{{- end }}

{{- define "kafka-k8s.kafka.topics.labels" -}}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- include "kafka-k8s.kafka.topics.selectorLabels" . | nindent 0 }}
helm.sh/chart: {{ include "kafka-k8s.kafka.chart" . }}
{{- include "kafka-k8s.kafka.entries" (list 0 .Values.commonLabels) }}
{{- end }}

{{- define "kafka-k8s.kafka.topics.selectorLabels" -}}
app.kubernetes.io/component: topics
app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
app.kubernetes.io/name: kafka
{{- end }}

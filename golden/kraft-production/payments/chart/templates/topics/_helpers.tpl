{{- define "kafka-k8s.payments.topics.podMetadata" -}}
labels:
  {{- include "kafka-k8s.payments.topics.selectorLabels" . | nindent 2 }}
  app.kubernetes.io/managed-by: {{ .Release.Service }}
  {{- include "kafka-k8s.payments.entries" (list 2 .Values.podLabels .Values.commonLabels .Values.supportPodLabels) }}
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
  {{- include "kafka-k8s.payments.entries" (list 2 .Values.podAnnotations .Values.supportPodAnnotations) }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.payments.topics.podSpec" -}}
restartPolicy: Never
{{- include "kafka-k8s.payments.pod" . | nindent 0 }}
serviceAccountName: {{ include "kafka-k8s.payments.fullname" . }}-topics
volumes:
- name: config
  configMap:
    name: {{ include "kafka-k8s.payments.fullname" . }}-topics-program
- name: tmp
  emptyDir:
    sizeLimit: 32Mi
{{- /* Topics */}}
{{- if .Values.topics }}
- name: topics
  configMap:
    name: {{ include "kafka-k8s.payments.fullname" . }}-topics
{{- end }}
- name: image-volumes
  emptyDir:
    sizeLimit: 1Mi
{{- end }}

{{- define "kafka-k8s.payments.topics.container" -}}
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
- name: BOOTSTRAP_SERVERS
  value: {{ include "kafka-k8s.payments.brokerServers" . | quote }}
- name: CLASSPATH
  value: /etc/kafka-k8s/provisioner.jar
- name: KAFKA_HEAP_OPTS
  value: "-Xmx192m"
- name: KAFKA_LOG4J_OPTS
  value: "-Dlog4j2.configurationFile=/etc/kafka-k8s/log4j2.yaml"
- name: LOG_DIR
  value: /tmp/logs
- name: TOOL
  value: {{ printf "kubectl -n %s exec %s-broker-0 -- /opt/kafka/bin/kafka-%%s.sh --bootstrap-server localhost:9091" .Release.Namespace (include "kafka-k8s.payments.fullname" .) | quote }}
{{- include "kafka-k8s.payments.topics.program" . | nindent 0 }}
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

{{- define "kafka-k8s.payments.topics.program" -}}
name: topics
image: {{ include "kafka-k8s.payments.image" (list . .Values.image) | quote }}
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

{{- define "kafka-k8s.payments.topics.labels" -}}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- include "kafka-k8s.payments.topics.selectorLabels" . | nindent 0 }}
helm.sh/chart: {{ include "kafka-k8s.payments.chart" . }}
{{- include "kafka-k8s.payments.entries" (list 0 .Values.commonLabels) }}
{{- end }}

{{- define "kafka-k8s.payments.topics.selectorLabels" -}}
app.kubernetes.io/component: topics
app.kubernetes.io/instance: {{ include "kafka-k8s.payments.fullname" . | quote }}
app.kubernetes.io/name: kafka
{{- end }}

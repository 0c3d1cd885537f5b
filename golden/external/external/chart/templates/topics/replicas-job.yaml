{{ include "kafka-k8s.external.values" . -}}
{{- /* Rebalancing */}}
{{- if .Values.rebalancing }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "kafka-k8s.external.job" (list . "replicas") }}
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.external.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.external.topics.labels" . | nindent 4 }}
spec:
  backoffLimit: 6
  podFailurePolicy:
    rules:
    - action: Ignore
      onPodConditions:
      - status: "True"
        type: DisruptionTarget
  template:
    metadata:
      {{- include "kafka-k8s.external.topics.podMetadata" . | nindent 6 }}
    spec:
      {{- include "kafka-k8s.external.pod" . | nindent 6 }}
      containers:
      - args:
        - rebalance
        {{- include "kafka-k8s.external.topics.program" . | nindent 8 }}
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
        - name: ADMIN_CONFIG
          value: /etc/kafka-k8s/admin.properties
        - name: BOOTSTRAP_SERVERS
          value: {{ include "kafka-k8s.external.brokerServers" . | quote }}
        - name: CLASSPATH
          value: /etc/kafka-k8s/provisioner.jar
        - name: KAFKA_HEAP_OPTS
          value: "-Xmx192m"
        - name: KAFKA_LOG4J_OPTS
          value: "-Dlog4j2.configurationFile=/etc/kafka-k8s/log4j2.yaml"
        - name: LOG_DIR
          value: /tmp/logs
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
        - name: tls-cluster
          mountPath: /etc/kafka-tls/cluster
          readOnly: true
        - name: image-volumes
          mountPath: /etc/kafka/secrets
          readOnly: true
        - name: image-volumes
          mountPath: /mnt/shared/config
          readOnly: true
        - name: image-volumes
          mountPath: /var/lib/kafka/data
          readOnly: true
      restartPolicy: Never
      serviceAccountName: {{ include "kafka-k8s.external.fullname" . }}-topics
      volumes:
      - name: config
        configMap:
          name: {{ include "kafka-k8s.external.fullname" . }}-topics-program
      - name: tmp
        emptyDir:
          sizeLimit: 32Mi
      {{- /* Topics */}}
      {{- if .Values.topics }}
      - name: topics
        configMap:
          name: {{ include "kafka-k8s.external.fullname" . }}-topics
      {{- end }}
      - name: tls-cluster
        secret:
          secretName: {{ include "kafka-k8s.external.fullname" . }}-tls
      - name: image-volumes
        emptyDir:
          sizeLimit: 1Mi
{{- end }}

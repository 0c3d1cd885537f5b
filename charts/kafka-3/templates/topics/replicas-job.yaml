{{ include "kafka-k8s.kafka.values" . -}}
{{- /* Rebalancing */}}
{{- if .Values.rebalancing }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "kafka-k8s.kafka.job" (list . "replicas") }}
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.topics.labels" . | nindent 4 }}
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
      {{- include "kafka-k8s.kafka.topics.podMetadata" . | nindent 6 }}
    spec:
      {{- include "kafka-k8s.kafka.pod" . | nindent 6 }}
      containers:
      - args:
        - rebalance
        {{- include "kafka-k8s.kafka.topics.program" . | nindent 8 }}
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
          value: "-Dlog4j.configuration=file:/etc/kafka-k8s/log4j.properties"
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
      restartPolicy: Never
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

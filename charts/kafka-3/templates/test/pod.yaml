{{ include "kafka-k8s.kafka.values" . -}}
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-test
  namespace: {{ .Release.Namespace | quote }}
  annotations:
    {{- /* Service mesh */}}
    {{- if eq .Values.serviceMesh "linkerd" }}
    config.alpha.linkerd.io/proxy-enable-native-sidecar: "true"
    {{- end }}
    helm.sh/hook: test
    helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"
    {{- /* Service mesh */}}
    {{- if eq .Values.serviceMesh "istio-sidecar" }}
    sidecar.istio.io/nativeSidecar: "true"
    {{- end }}
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.podAnnotations .Values.supportPodAnnotations) }}
  labels:
    app.kubernetes.io/component: test
    app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    app.kubernetes.io/name: kafka
    helm.sh/chart: {{ include "kafka-k8s.kafka.chart" . }}
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.podLabels .Values.commonLabels .Values.supportPodLabels) }}
spec:
  {{- include "kafka-k8s.kafka.pod" . | nindent 2 }}
  containers:
  - name: test
    image: {{ include "kafka-k8s.kafka.image" (list . .Values.image) | quote }}
    command:
    - /bin/sh
    - "-c"
    - |
      set -eu
      cd /opt/kafka/bin
      topic="helm-test-$(date +%s)"
      # Right after an installation, the brokers may still be starting.
      for attempt in 1 2 3 4 5 6 7 8 9 10; do
      {{- if .Values.tls.enabled }}
        ./kafka-topics.sh --bootstrap-server "$BOOTSTRAP" --command-config /etc/kafka-k8s/admin.properties --create --if-not-exists --topic "$topic" --partitions 1 && break
      {{- else }}
        ./kafka-topics.sh --bootstrap-server "$BOOTSTRAP" --create --if-not-exists --topic "$topic" --partitions 1 && break
      {{- end }}
        [ "$attempt" -lt 10 ]
        sleep 10
      done
      {{- if .Values.tls.enabled }}
      echo "hello from helm test" | ./kafka-console-producer.sh --bootstrap-server "$BOOTSTRAP" --producer.config /etc/kafka-k8s/admin.properties --topic "$topic"
      ./kafka-console-consumer.sh --bootstrap-server "$BOOTSTRAP" --consumer.config /etc/kafka-k8s/admin.properties --topic "$topic" --from-beginning --max-messages 1 \
      {{- else }}
      echo "hello from helm test" | ./kafka-console-producer.sh --bootstrap-server "$BOOTSTRAP" --topic "$topic"
      ./kafka-console-consumer.sh --bootstrap-server "$BOOTSTRAP" --topic "$topic" --from-beginning --max-messages 1 \
      {{- end }}
        --timeout-ms 60000 | grep -x "hello from helm test"
      {{- if .Values.tls.enabled }}
      ./kafka-topics.sh --bootstrap-server "$BOOTSTRAP" --command-config /etc/kafka-k8s/admin.properties --delete --topic "$topic"
      {{- else }}
      ./kafka-topics.sh --bootstrap-server "$BOOTSTRAP" --delete --topic "$topic"
      {{- end }}
    env:
    - name: BOOTSTRAP
      {{- if .Values.tls.enabled }}
      value: {{ include "kafka-k8s.kafka.fullname" . }}-broker-0.{{ include "kafka-k8s.kafka.fullname" . }}-broker-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:9191
      {{- else }}
      value: {{ include "kafka-k8s.kafka.bootstrap" . }}.{{ .Release.Namespace }}.svc:{{ int .Values.listeners.client.port }}
      {{- end }}
    - name: KAFKA_HEAP_OPTS
      value: "-Xmx128m"
    - name: LOG_DIR
      value: /tmp/logs
    imagePullPolicy: {{ .Values.image.pullPolicy }}
    resources:
      limits:
        {{- /* CPU limit */}}
        {{- if .Values.resources.limits.cpu }}
        cpu: "1"
        {{- end }}
        memory: 320Mi
      requests:
        cpu: 50m
        memory: 320Mi
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      readOnlyRootFilesystem: true
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - name: tmp
      mountPath: /tmp
    {{- if .Values.tls.enabled }}
    - name: config
      mountPath: /etc/kafka-k8s
      readOnly: true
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
  volumes:
  - name: tmp
    emptyDir:
      sizeLimit: 32Mi
  {{- if .Values.tls.enabled }}
  - name: config
    configMap:
      name: {{ include "kafka-k8s.kafka.fullname" . }}-broker-config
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

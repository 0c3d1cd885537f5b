{{ include "kafka-k8s.payments.values" . -}}
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "kafka-k8s.payments.fullname" . }}-test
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
    {{- include "kafka-k8s.payments.entries" (list 4 .Values.podAnnotations .Values.supportPodAnnotations) }}
  labels:
    app.kubernetes.io/component: test
    app.kubernetes.io/instance: {{ include "kafka-k8s.payments.fullname" . | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    app.kubernetes.io/name: kafka
    helm.sh/chart: {{ include "kafka-k8s.payments.chart" . }}
    {{- include "kafka-k8s.payments.entries" (list 4 .Values.podLabels .Values.commonLabels .Values.supportPodLabels) }}
spec:
  {{- include "kafka-k8s.payments.pod" . | nindent 2 }}
  containers:
  - name: test
    image: {{ include "kafka-k8s.payments.image" (list . .Values.image) | quote }}
    command:
    - /bin/sh
    - "-c"
    - |
      set -eu
      cd /opt/kafka/bin
      topic="helm-test-$(date +%s)"
      # Right after an installation, the brokers may still be starting.
      for attempt in 1 2 3 4 5 6 7 8 9 10; do
        ./kafka-topics.sh --bootstrap-server "$BOOTSTRAP" --create --if-not-exists --topic "$topic" --partitions 1 && break
        [ "$attempt" -lt 10 ]
        sleep 10
      done
      echo "hello from helm test" | ./kafka-console-producer.sh --bootstrap-server "$BOOTSTRAP" --topic "$topic"
      ./kafka-console-consumer.sh --bootstrap-server "$BOOTSTRAP" --topic "$topic" --from-beginning --max-messages 1 \
        --timeout-ms 60000 | grep -x "hello from helm test"
      ./kafka-topics.sh --bootstrap-server "$BOOTSTRAP" --delete --topic "$topic"
    env:
    - name: BOOTSTRAP
      value: {{ include "kafka-k8s.payments.bootstrap" . }}.{{ .Release.Namespace }}.svc:9092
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
  - name: image-volumes
    emptyDir:
      sizeLimit: 1Mi

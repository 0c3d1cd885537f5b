{{ include "kafka-k8s.kafka.values" . -}}
{{- if .Values.companions.kafkaExporter.enabled }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-kafka-exporter
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    app.kubernetes.io/component: kafka-exporter
    app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    app.kubernetes.io/name: kafka
    helm.sh/chart: {{ include "kafka-k8s.kafka.chart" . }}
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonLabels) }}
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: kafka-exporter
      app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
      app.kubernetes.io/name: kafka
  template:
    metadata:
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
        {{- include "kafka-k8s.kafka.entries" (list 8 .Values.podAnnotations .Values.supportPodAnnotations) }}
      {{- end }}
      labels:
        app.kubernetes.io/component: kafka-exporter
        app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        app.kubernetes.io/managed-by: {{ .Release.Service }}
        app.kubernetes.io/name: kafka
        {{- include "kafka-k8s.kafka.entries" (list 8 .Values.podLabels .Values.commonLabels .Values.supportPodLabels) }}
    spec:
      {{- include "kafka-k8s.kafka.pod" . | nindent 6 }}
      containers:
      - name: kafka-exporter
        image: {{ include "kafka-k8s.kafka.image" (list . .Values.companions.kafkaExporter.image) | quote }}
        args:
        - {{ printf "--kafka.server=%s.%s.svc:%d" (include "kafka-k8s.kafka.bootstrap" .) .Release.Namespace (int .Values.listeners.client.port) | quote }}
        - "--kafka.version=4.4.0"
        - "--group.filter=.*"
        - "--topic.filter=.*"
        - "--topic.exclude=^__"
        - "--web.listen-address=:9308"
        {{- /* Passwords on the listener client */}}
        {{- if include "kafka-k8s.kafka.protocol" (list . "client") | hasPrefix "SASL" }}
        {{- /* Protocol of the listener client */}}
        {{- if eq .Values.listeners.client.protocol "SASL_PLAINTEXT" }}
        - "--sasl.enabled"
        - "--sasl.mechanism=scram-sha512"
        - {{ printf "--sasl.username=%s-kafka-exporter" (include "kafka-k8s.kafka.fullname" .) | quote }}
        {{- else }}
        - "--tls.enabled"
        - "--tls.ca-file=/etc/kafka-credentials/ca.crt"
        - "--sasl.enabled"
        {{- end }}
        {{- end }}
        {{- /* Protocol of the listener client */}}
        {{- if eq (include "kafka-k8s.kafka.protocol" (list . "client")) "SASL_SSL" }}
        - "--sasl.mechanism=scram-sha512"
        - {{ printf "--sasl.username=%s-kafka-exporter" (include "kafka-k8s.kafka.fullname" .) | quote }}
        {{- end }}
        command:
        - /bin/sh
        - "-c"
        - {{ printf "trap 'exit 0' TERM; until nc -w 5 %s.%s.svc %d </dev/null >/dev/null 2>&1; do sleep 2; done; exec \"$0\" \"$@\"" (include "kafka-k8s.kafka.bootstrap" .) .Release.Namespace (int .Values.listeners.client.port) | quote }}
        - kafka_exporter
        {{- /* Passwords on the listener client */}}
        {{- if include "kafka-k8s.kafka.protocol" (list . "client") | hasPrefix "SASL" }}
        env:
        - name: SASL_USER_PASSWORD
          valueFrom:
            secretKeyRef:
              name: {{ include "kafka-k8s.kafka.fullname" . }}-kafka-exporter-kafka-credentials
              key: password
        {{- end }}
        imagePullPolicy: {{ .Values.companions.kafkaExporter.image.pullPolicy }}
        ports:
        - name: metrics
          containerPort: 9308
          protocol: TCP
        readinessProbe:
          httpGet:
            path: /healthz
            port: metrics
          periodSeconds: 10
          timeoutSeconds: 5
        resources:
          limits:
            {{- /* CPU limit */}}
            {{- if .Values.resources.limits.cpu }}
            cpu: "1"
            {{- end }}
            memory: 128Mi
          requests:
            cpu: 50m
            memory: 128Mi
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
        {{- /* Passwords on the listener client */}}
        {{- if include "kafka-k8s.kafka.protocol" (list . "client") | hasPrefix "SASL" }}
        - name: credentials
          mountPath: /etc/kafka-credentials
          readOnly: true
        {{- end }}
      restartPolicy: Always
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 128Mi
      {{- /* Passwords on the listener client */}}
      {{- if include "kafka-k8s.kafka.protocol" (list . "client") | hasPrefix "SASL" }}
      - name: credentials
        secret:
          secretName: {{ include "kafka-k8s.kafka.fullname" . }}-kafka-exporter-kafka-credentials
      {{- end }}
{{- end }}

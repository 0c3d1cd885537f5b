{{ include "kafka-k8s.kafka.values" . -}}
{{- if .Values.companions.kafbatUi.enabled }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-kafbat-ui
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    app.kubernetes.io/component: kafbat-ui
    app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    app.kubernetes.io/name: kafka
    helm.sh/chart: {{ include "kafka-k8s.kafka.chart" . }}
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonLabels) }}
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: kafbat-ui
      app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
      app.kubernetes.io/name: kafka
  template:
    metadata:
      annotations:
        checksum/kafbat-ui.yaml: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.kafka.kafbat-ui.kafbat-ui.yaml" . | replace "\r" "") "" | sha256sum | quote }}
        {{- /* Service mesh */}}
        {{- if eq .Values.serviceMesh "istio-sidecar" }}
        sidecar.istio.io/nativeSidecar: "true"
        {{- end }}
        {{- /* Service mesh */}}
        {{- if eq .Values.serviceMesh "linkerd" }}
        config.alpha.linkerd.io/proxy-enable-native-sidecar: "true"
        {{- end }}
        {{- include "kafka-k8s.kafka.entries" (list 8 .Values.podAnnotations .Values.supportPodAnnotations) }}
      labels:
        app.kubernetes.io/component: kafbat-ui
        app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        app.kubernetes.io/managed-by: {{ .Release.Service }}
        app.kubernetes.io/name: kafka
        {{- include "kafka-k8s.kafka.entries" (list 8 .Values.podLabels .Values.commonLabels .Values.supportPodLabels) }}
    spec:
      {{- include "kafka-k8s.kafka.pod" . | nindent 6 }}
      containers:
      - name: kafbat-ui
        image: {{ include "kafka-k8s.kafka.image" (list . .Values.companions.kafbatUi.image) | quote }}
        env:
        - name: SPRING_SECURITY_USER_NAME
          valueFrom:
            secretKeyRef:
              name: {{ .Values.companions.kafbatUi.loginSecret | quote }}
              key: username
        - name: SPRING_SECURITY_USER_PASSWORD
          valueFrom:
            secretKeyRef:
              name: {{ .Values.companions.kafbatUi.loginSecret | quote }}
              key: password
        {{- /* Protocol of the listener client */}}
        {{- if eq (include "kafka-k8s.kafka.protocol" (list . "client")) "SASL_SSL" }}
        - name: KAFKA_CA_CRT
          valueFrom:
            secretKeyRef:
              name: {{ include "kafka-k8s.kafka.fullname" . }}-kafbat-ui-kafka-credentials
              key: ca.crt
        {{- end }}
        {{- /* Passwords on the listener client */}}
        {{- if include "kafka-k8s.kafka.protocol" (list . "client") | hasPrefix "SASL" }}
        - name: KAFKA_PASSWORD
          valueFrom:
            secretKeyRef:
              name: {{ include "kafka-k8s.kafka.fullname" . }}-kafbat-ui-kafka-credentials
              key: password
        {{- end }}
        - name: AUTH_TYPE
          value: LOGIN_FORM
        - name: DYNAMIC_CONFIG_ENABLED
          value: "false"
        - name: JAVA_OPTS
          value: "-XX:MaxRAMPercentage=50"
        - name: SPRING_CONFIG_ADDITIONAL_LOCATION
          value: /etc/kafka-k8s/kafbat-ui.yaml
        imagePullPolicy: {{ .Values.companions.kafbatUi.image.pullPolicy }}
        ports:
        - name: http
          containerPort: 8080
          protocol: TCP
        readinessProbe:
          httpGet:
            path: /actuator/health
            port: http
          periodSeconds: 10
          timeoutSeconds: 5
        resources:
          limits:
            {{- /* CPU limit */}}
            {{- if .Values.resources.limits.cpu }}
            cpu: "1"
            {{- end }}
            memory: 1Gi
          requests:
            cpu: 100m
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - name: config
          mountPath: /etc/kafka-k8s
          readOnly: true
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
      - name: config
        configMap:
          name: {{ include "kafka-k8s.kafka.fullname" . }}-kafbat-ui
      {{- /* Passwords on the listener client */}}
      {{- if include "kafka-k8s.kafka.protocol" (list . "client") | hasPrefix "SASL" }}
      - name: credentials
        secret:
          secretName: {{ include "kafka-k8s.kafka.fullname" . }}-kafbat-ui-kafka-credentials
      {{- end }}
{{- end }}

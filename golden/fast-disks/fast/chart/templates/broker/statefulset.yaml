{{ include "kafka-k8s.fast.values" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "kafka-k8s.fast.fullname" . }}-broker
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.fast.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.fast.broker.labels" . | nindent 4 }}
    app.kubernetes.io/version: {{ include "kafka-k8s.fast.version" . }}
spec:
  minReadySeconds: 5
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: Parallel
  replicas: {{ int .Values.replicaCount }}
  selector:
    matchLabels:
      {{- include "kafka-k8s.fast.broker.selectorLabels" . | nindent 6 }}
  serviceName: {{ include "kafka-k8s.fast.fullname" . }}-broker-headless
  template:
    metadata:
      annotations:
        {{- if .Values.metrics.enabled }}
        checksum/jmx-exporter.yaml: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.fast.broker.jmx-exporter.yaml" . | replace "\r" "") "" | sha256sum | quote }}
        {{- end }}
        checksum/log4j.properties: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.fast.files.log4j.properties" . | replace "\r" "") "" | sha256sum | quote }}
        checksum/server.properties: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.fast.broker.server.properties" . | replace "\r" "") "" | sha256sum | quote }}
        checksum/start.sh: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.fast.broker.start.sh" . | replace "\r" "") "" | sha256sum | quote }}
        {{- /* Service mesh */}}
        {{- if eq .Values.serviceMesh "linkerd" }}
        config.alpha.linkerd.io/proxy-enable-native-sidecar: "true"
        config.linkerd.io/opaque-ports: "9091,9093,9191,9193,9092"
        {{- end }}
        kubectl.kubernetes.io/default-container: kafka
        {{- /* Service mesh */}}
        {{- if eq .Values.serviceMesh "istio-sidecar" }}
        sidecar.istio.io/nativeSidecar: "true"
        {{- end }}
        {{- include "kafka-k8s.fast.entries" (list 8 .Values.podAnnotations) }}
      labels:
        {{- include "kafka-k8s.fast.broker.selectorLabels" . | nindent 8 }}
        app.kubernetes.io/managed-by: {{ .Release.Service }}
        kafkak8s.github.io/broker: "true"
        {{- include "kafka-k8s.fast.entries" (list 8 .Values.commonLabels .Values.podLabels) }}
    spec:
      {{- include "kafka-k8s.fast.pod" . | nindent 6 }}
      {{- include "kafka-k8s.fast.broker.affinity" . | nindent 6 }}
      containers:
      - name: kafka
        image: {{ include "kafka-k8s.fast.image" (list . .Values.image) | quote }}
        command:
        - /bin/sh
        - /etc/kafka-k8s/start.sh
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: LOG_DIR
          value: /run/kafka/logs
        {{- range $name, $value := .Values.env }}
        - name: {{ $name | quote }}
          value: {{ $value | quote }}
        {{- end }}
        {{- /* Environment from Secrets */}}
        {{- if .Values.envFromSecrets }}
        envFrom:
        {{- range .Values.envFromSecrets }}
        - secretRef:
            name: {{ . | quote }}
        {{- end }}
        {{- end }}
        imagePullPolicy: {{ .Values.image.pullPolicy }}
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - "-c"
              - "[ ! -f /etc/kafka-k8s/stop.sh ] || exec /bin/sh /etc/kafka-k8s/stop.sh"
        ports:
        - name: replication
          containerPort: 9091
          protocol: TCP
        - name: client
          containerPort: 9092
          protocol: TCP
        readinessProbe:
          exec:
            command:
            - /bin/sh
            - "-c"
            - "[ ! -f /etc/kafka-k8s/ready.sh ] || exec /bin/sh /etc/kafka-k8s/ready.sh"
          failureThreshold: 3
          periodSeconds: 10
          timeoutSeconds: 60
        resources:
          limits:
            {{- /* CPU limit */}}
            {{- if .Values.resources.limits.cpu }}
            cpu: {{ .Values.resources.limits.cpu | quote }}
            {{- end }}
            memory: {{ .Values.resources.limits.memory | quote }}
          requests:
            cpu: {{ .Values.resources.requests.cpu | quote }}
            memory: {{ .Values.resources.limits.memory | quote }}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 720
          periodSeconds: 5
          tcpSocket:
            port: replication
          timeoutSeconds: 5
        volumeMounts:
        - name: config
          mountPath: /etc/kafka-k8s
          readOnly: true
        - name: data
          mountPath: /var/lib/kafka/data
        - name: run
          mountPath: /run/kafka
        - name: tmp
          mountPath: /tmp
        - name: image-volumes
          mountPath: /etc/kafka/secrets
          readOnly: true
        - name: image-volumes
          mountPath: /mnt/shared/config
          readOnly: true
      {{- if .Values.metrics.enabled }}
      - name: jmx-exporter
        image: {{ include "kafka-k8s.fast.image" (list . .Values.metrics.image) | quote }}
        command:
        - /bin/sh
        - "-c"
        - |
          set -- /opt/*/jmx_prometheus_javaagent*.jar
          if [ ! -f "$1" ]; then
            echo "This image has no file /opt/*/jmx_prometheus_javaagent*.jar, the JMX exporter's agent. Use another image for metrics." >&2
            exit 1
          fi
          exec java -Xmx128m -cp "$1:/etc/kafka-k8s/sidecar.jar" io.github.kafkak8s.sidecar.JmxSidecar "$1" 9404 /etc/kafka-k8s/jmx-exporter.yaml
        imagePullPolicy: {{ .Values.metrics.image.pullPolicy }}
        ports:
        - name: metrics
          containerPort: 9404
          protocol: TCP
        resources:
          limits:
            {{- /* CPU limit */}}
            {{- if .Values.resources.limits.cpu }}
            cpu: "1"
            {{- end }}
            memory: 256Mi
          requests:
            cpu: 50m
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: config
          mountPath: /etc/kafka-k8s
          readOnly: true
        - name: tmp-metrics
          mountPath: /tmp
      {{- end }}
      serviceAccountName: {{ include "kafka-k8s.fast.fullname" . }}-broker
      terminationGracePeriodSeconds: {{ int .Values.terminationGracePeriodSeconds }}
      {{- /* Even spread over zones */}}
      {{- if .Values.topologySpread }}
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            {{- include "kafka-k8s.fast.broker.selectorLabels" . | nindent 12 }}
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      {{- end }}
      volumes:
      - name: config
        configMap:
          name: {{ include "kafka-k8s.fast.fullname" . }}-broker-config
      - name: data
        emptyDir:
          sizeLimit: 400Gi
      - name: run
        emptyDir:
          sizeLimit: 16Mi
      - name: tmp
        emptyDir:
          sizeLimit: 100Mi
      {{- if .Values.metrics.enabled }}
      - name: tmp-metrics
        emptyDir:
          sizeLimit: 16Mi
      {{- end }}
      - name: image-volumes
        emptyDir:
          sizeLimit: 1Mi
  updateStrategy:
    type: RollingUpdate

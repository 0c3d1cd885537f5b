{{ include "kafka-k8s.kafka.values" . -}}
{{- if .Values.controller.enabled }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-controller
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.controller.labels" . | nindent 4 }}
    app.kubernetes.io/version: {{ include "kafka-k8s.kafka.version" . }}
spec:
  minReadySeconds: 5
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: Parallel
  replicas: {{ int .Values.controller.replicaCount }}
  selector:
    matchLabels:
      {{- include "kafka-k8s.kafka.controller.selectorLabels" . | nindent 6 }}
  serviceName: {{ include "kafka-k8s.kafka.fullname" . }}-controller-headless
  template:
    metadata:
      annotations:
        {{- if .Values.tls.enabled }}
        checksum/admin.properties: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.kafka.files.admin.properties" . | replace "\r" "") "" | sha256sum | quote }}
        checksum/certificates.sh: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.kafka.controller.certificates.sh" . | replace "\r" "") "" | sha256sum | quote }}
        {{- end }}
        {{- if .Values.metrics.enabled }}
        checksum/jmx-exporter.yaml: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.kafka.controller.jmx-exporter.yaml" . | replace "\r" "") "" | sha256sum | quote }}
        {{- end }}
        checksum/log4j.properties: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.kafka.files.log4j.properties" . | replace "\r" "") "" | sha256sum | quote }}
        checksum/server.properties: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.kafka.controller.server.properties" . | replace "\r" "") "" | sha256sum | quote }}
        checksum/start.sh: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.kafka.controller.start.sh" . | replace "\r" "") "" | sha256sum | quote }}
        {{- /* Service mesh */}}
        {{- if eq .Values.serviceMesh "linkerd" }}
        config.alpha.linkerd.io/proxy-enable-native-sidecar: "true"
        config.linkerd.io/opaque-ports: "9091,9093,9191,9193"
        {{- end }}
        kubectl.kubernetes.io/default-container: kafka
        {{- /* Service mesh */}}
        {{- if eq .Values.serviceMesh "istio-sidecar" }}
        sidecar.istio.io/nativeSidecar: "true"
        {{- end }}
        {{- include "kafka-k8s.kafka.entries" (list 8 .Values.podAnnotations) }}
      labels:
        {{- include "kafka-k8s.kafka.controller.selectorLabels" . | nindent 8 }}
        app.kubernetes.io/managed-by: {{ .Release.Service }}
        {{- include "kafka-k8s.kafka.entries" (list 8 .Values.commonLabels .Values.podLabels) }}
    spec:
      {{- include "kafka-k8s.kafka.controller.affinity" . | nindent 6 }}
      automountServiceAccountToken: false
      containers:
      - name: kafka
        image: {{ include "kafka-k8s.kafka.image" (list . .Values.image) | quote }}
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
        imagePullPolicy: {{ .Values.image.pullPolicy }}
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - "-c"
              - "[ ! -f /etc/kafka-k8s/stop.sh ] || exec /bin/sh /etc/kafka-k8s/stop.sh"
        ports:
        {{- if .Values.tls.enabled }}
        - name: controller-tls
          containerPort: 9193
          protocol: TCP
        {{- else }}
        - name: controller
          containerPort: 9093
          protocol: TCP
        {{- end }}
        {{- if .Values.metrics.enabled }}
        - name: metrics
          containerPort: 9404
          protocol: TCP
        {{- end }}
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
            {{- if include "kafka-k8s.kafka.cpuLimit" (list . .Values.controller.resources.limits.cpu .Values.controller.resources.requests.cpu) }}
            cpu: {{ include "kafka-k8s.kafka.cpuLimit" (list . .Values.controller.resources.limits.cpu .Values.controller.resources.requests.cpu) | quote }}
            {{- end }}
            {{- /* Limit of ephemeral storage */}}
            {{- if index .Values.controller.resources.limits "ephemeral-storage" }}
            ephemeral-storage: {{ index .Values.controller.resources.limits "ephemeral-storage" | quote }}
            {{- end }}
            memory: {{ .Values.controller.resources.limits.memory | quote }}
          requests:
            cpu: {{ .Values.controller.resources.requests.cpu | quote }}
            {{- /* Requested ephemeral storage */}}
            {{- if index .Values.controller.resources.requests "ephemeral-storage" }}
            ephemeral-storage: {{ index .Values.controller.resources.requests "ephemeral-storage" | quote }}
            {{- end }}
            memory: {{ .Values.controller.resources.limits.memory | quote }}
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
            {{- if .Values.tls.enabled }}
            port: controller-tls
            {{- else }}
            port: controller
            {{- end }}
          timeoutSeconds: 5
        volumeMounts:
        - name: config
          mountPath: /etc/kafka-k8s
          readOnly: true
        - name: data
          mountPath: /var/lib/kafka/data
        - name: run
          mountPath: /run/kafka
        {{- if .Values.tls.enabled }}
        - name: tls-cluster
          mountPath: /etc/kafka-tls/cluster
          readOnly: true
        - name: tls
          mountPath: /run/kafka-tls
        {{- end }}
        - name: tmp
          mountPath: /tmp
        {{- if .Values.metrics.enabled }}
        - name: jmx-exporter
          mountPath: /opt/jmx-exporter
        {{- end }}
        {{- /* Own rules of the JMX exporter */}}
        {{- if .Values.metrics.existingConfigMap }}
        - name: kafka-k8s-jmx-rules
          mountPath: /etc/kafka-k8s-jmx-rules
          readOnly: true
        {{- end }}
        {{- with (include "kafka-k8s.kafka.extras" (list . .Values.controller) | mustFromJson).mounts }}{{ include "kafka-k8s.kafka.yaml" . | nindent 8 }}{{ end }}
        - name: image-volumes
          mountPath: /etc/kafka/secrets
          readOnly: true
        - name: image-volumes
          mountPath: /mnt/shared/config
          readOnly: true
      {{- with (include "kafka-k8s.kafka.extras" (list . .Values.controller) | mustFromJson).sidecars }}{{ include "kafka-k8s.kafka.yaml" . | nindent 6 }}{{ end }}
      enableServiceLinks: false
      {{- /* Pull secrets */}}
      {{- if include "kafka-k8s.kafka.pullSecrets" . | mustFromJson }}
      imagePullSecrets:
      {{- range include "kafka-k8s.kafka.pullSecrets" . | mustFromJson }}
      - name: {{ . | quote }}
      {{- end }}
      {{- end }}
      {{- /* JMX metrics, added init containers */}}
      {{- if or .Values.metrics.enabled .Values.controller.initContainers }}
      initContainers:
      {{- if .Values.metrics.enabled }}
      - name: copy-jmx-exporter
        image: {{ include "kafka-k8s.kafka.image" (list . .Values.metrics.image) | quote }}
        command:
        - /bin/sh
        - "-c"
        - |
          set -- /opt/*/jmx_prometheus_javaagent*.jar
          if [ ! -f "$1" ]; then
            echo "This image has no file /opt/*/jmx_prometheus_javaagent*.jar, the JMX exporter's agent. Use another image for metrics." >&2
            exit 1
          fi
          cp "$1" /jmx-exporter/jmx_prometheus_javaagent.jar
        imagePullPolicy: {{ .Values.metrics.image.pullPolicy }}
        resources:
          limits:
            {{- /* CPU limit */}}
            {{- if .Values.resources.limits.cpu }}
            cpu: "1"
            {{- end }}
            memory: 64Mi
          requests:
            cpu: 50m
            memory: 64Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - name: jmx-exporter
          mountPath: /jmx-exporter
      {{- end }}
      {{- with (include "kafka-k8s.kafka.extras" (list . .Values.controller) | mustFromJson).initContainers }}{{ include "kafka-k8s.kafka.yaml" . | nindent 6 }}{{ end }}
      {{- end }}
      {{- /* Node selector */}}
      {{- if .Values.controller.nodeSelector }}
      nodeSelector:
        {{- include "kafka-k8s.kafka.entries" (list 8 .Values.controller.nodeSelector) }}
      {{- end }}
      {{- /* Priority class */}}
      {{- if .Values.priorityClassName }}
      priorityClassName: {{ .Values.priorityClassName | quote }}
      {{- end }}
      securityContext:
        {{- /* OpenShift */}}
        {{- if not .Values.openshift }}
        fsGroup: {{ int .Values.podSecurityContext.fsGroup }}
        {{- end }}
        fsGroupChangePolicy: OnRootMismatch
        {{- /* OpenShift */}}
        {{- if not .Values.openshift }}
        runAsGroup: {{ int .Values.podSecurityContext.runAsGroup }}
        {{- end }}
        runAsNonRoot: true
        {{- /* OpenShift */}}
        {{- if not .Values.openshift }}
        runAsUser: {{ int .Values.podSecurityContext.runAsUser }}
        {{- end }}
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: {{ include "kafka-k8s.kafka.fullname" . }}-controller
      {{- /* Several controllers */}}
      {{- if include "kafka-k8s.kafka.majority" . | int | lt 0 }}
      terminationGracePeriodSeconds: 720
      {{- else }}
      terminationGracePeriodSeconds: 120
      {{- end }}
      {{- /* Tolerations */}}
      {{- if .Values.controller.tolerations }}
      tolerations:
      {{- include "kafka-k8s.kafka.yaml" .Values.controller.tolerations | nindent 6 }}
      {{- end }}
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            {{- include "kafka-k8s.kafka.controller.selectorLabels" . | nindent 12 }}
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        {{- /* Strict spread over zones */}}
        {{- if .Values.strictSpread }}
        whenUnsatisfiable: DoNotSchedule
        {{- else }}
        whenUnsatisfiable: ScheduleAnyway
        {{- end }}
      volumes:
      - name: config
        configMap:
          name: {{ include "kafka-k8s.kafka.fullname" . }}-controller-config
      {{- /* Persistent storage */}}
      {{- if not .Values.storage.persistent }}
      - name: data
        emptyDir:
          sizeLimit: {{ .Values.controller.storage.size }}
      {{- end }}
      - name: run
        emptyDir:
          sizeLimit: 16Mi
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
      - name: tls
        emptyDir:
          medium: Memory
          sizeLimit: 1Mi
      {{- end }}
      - name: tmp
        emptyDir:
          sizeLimit: 100Mi
      {{- if .Values.metrics.enabled }}
      - name: jmx-exporter
        emptyDir:
          sizeLimit: 64Mi
      {{- end }}
      {{- /* Own rules of the JMX exporter */}}
      {{- if .Values.metrics.existingConfigMap }}
      - name: kafka-k8s-jmx-rules
        configMap:
          name: {{ .Values.metrics.existingConfigMap | quote }}
      {{- end }}
      {{- with .Values.controller.extraVolumes }}{{ include "kafka-k8s.kafka.yaml" . | nindent 6 }}{{ end }}
      - name: image-volumes
        emptyDir:
          sizeLimit: 1Mi
  updateStrategy:
    type: RollingUpdate
  {{- /* Persistent storage */}}
  {{- if .Values.storage.persistent }}
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
      {{- with include "kafka-k8s.kafka.runningClaim" (list . "controller" "data") }}
      {{- . | nindent 6 }}
      {{- else }}
      annotations:
        argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
        kustomize.toolkit.fluxcd.io/prune: disabled
      labels:
        {{- include "kafka-k8s.kafka.controller.selectorLabels" . | nindent 8 }}
      {{- end }}
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: {{ .Values.controller.storage.size }}
      {{- /* StorageClass */}}
      {{- if include "kafka-k8s.kafka.storageClass" (list . .Values.controller.storage) }}
      storageClassName: {{ include "kafka-k8s.kafka.storageClass" (list . .Values.controller.storage) | quote }}
      {{- end }}
      {{- /* VolumeAttributesClass */}}
      {{- if .Values.controller.storage.attributesClassName }}
      volumeAttributesClassName: {{ .Values.controller.storage.attributesClassName | quote }}
      {{- end }}
  {{- end }}
{{- end }}

{{ include "kafka-k8s.kafka.values" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-broker
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.broker.labels" . | nindent 4 }}
    app.kubernetes.io/version: {{ include "kafka-k8s.kafka.version" . }}
spec:
  minReadySeconds: 5
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: Parallel
  replicas: {{ int .Values.replicaCount }}
  selector:
    matchLabels:
      {{- include "kafka-k8s.kafka.broker.selectorLabels" . | nindent 6 }}
  serviceName: {{ include "kafka-k8s.kafka.fullname" . }}-broker-headless
  template:
    metadata:
      annotations:
        {{- if .Values.tls.enabled }}
        checksum/admin.properties: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.kafka.files.admin.properties" . | replace "\r" "") "" | sha256sum | quote }}
        checksum/certificates.sh: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.kafka.broker.certificates.sh" . | replace "\r" "") "" | sha256sum | quote }}
        {{- end }}
        {{- if .Values.metrics.enabled }}
        {{- if .Values.metrics.prometheusRule.enabled }}
        checksum/jmx-exporter.yaml: "4a1d844da57db6b75da0f4a71d22a62607b49b9fae03c002fcb11be270d50c2b"
        {{- else }}
        checksum/jmx-exporter.yaml: "3b225fc55829d2f02593d0b106f85bc3864a8a3ed43b63916eb9d83a3722bb48"
        {{- end }}
        {{- end }}
        checksum/log4j.properties: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.kafka.files.log4j.properties" . | replace "\r" "") "" | sha256sum | quote }}
        checksum/server.properties: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.kafka.broker.server.properties" . | replace "\r" "") "" | sha256sum | quote }}
        checksum/start.sh: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.kafka.broker.start.sh" . | replace "\r" "") "" | sha256sum | quote }}
        {{- /* Service mesh */}}
        {{- if eq .Values.serviceMesh "linkerd" }}
        config.alpha.linkerd.io/proxy-enable-native-sidecar: "true"
        {{- if .Values.externalAccess.enabled }}
        config.linkerd.io/opaque-ports: {{ printf "9091,9093,9191,9193,%d,%d" (int .Values.listeners.client.port) (int .Values.externalAccess.port) | quote }}
        {{- else }}
        config.linkerd.io/opaque-ports: {{ printf "9091,9093,9191,9193,%d" (int .Values.listeners.client.port) | quote }}
        {{- end }}
        {{- end }}
        kubectl.kubernetes.io/default-container: kafka
        {{- /* Service mesh */}}
        {{- if eq .Values.serviceMesh "istio-sidecar" }}
        sidecar.istio.io/nativeSidecar: "true"
        {{- end }}
        {{- include "kafka-k8s.kafka.entries" (list 8 .Values.podAnnotations) }}
      labels:
        {{- include "kafka-k8s.kafka.broker.selectorLabels" . | nindent 8 }}
        app.kubernetes.io/managed-by: {{ .Release.Service }}
        kafkak8s.github.io/broker: "true"
        {{- include "kafka-k8s.kafka.entries" (list 8 .Values.commonLabels .Values.podLabels) }}
    spec:
      {{- include "kafka-k8s.kafka.pod" . | nindent 6 }}
      {{- include "kafka-k8s.kafka.broker.affinity" . | nindent 6 }}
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
        {{- /* Node ports at the address of each node */}}
        {{- if and .Values.externalAccess.enabled (eq .Values.externalAccess.type "NodePort") (not .Values.externalAccess.host) }}
        - name: POD_NODE_IP
          valueFrom:
            fieldRef:
              fieldPath: status.hostIP
        {{- end }}
        {{- with (include "kafka-k8s.kafka.plainUsers" . | mustFromJson).env }}{{ include "kafka-k8s.kafka.yaml" . | nindent 8 }}{{ end }}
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
        {{- if .Values.tls.enabled }}
        - name: replication-tls
          containerPort: 9191
          protocol: TCP
        {{- else }}
        - name: replication
          containerPort: 9091
          protocol: TCP
        {{- end }}
        - name: client
          containerPort: {{ int .Values.listeners.client.port }}
          protocol: TCP
        {{- if .Values.externalAccess.enabled }}
        - name: external
          containerPort: {{ int .Values.externalAccess.port }}
          protocol: TCP
        {{- end }}
        {{- if and .Values.tls.enabled (not .Values.controller.enabled) }}
        - name: controller-tls
          containerPort: 9193
          protocol: TCP
        {{- end }}
        {{- if and (not .Values.controller.enabled) (not .Values.tls.enabled) }}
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
            {{- if .Values.resources.limits.cpu }}
            cpu: {{ .Values.resources.limits.cpu | quote }}
            {{- end }}
            {{- /* Limit of ephemeral storage */}}
            {{- if index .Values.resources.limits "ephemeral-storage" }}
            ephemeral-storage: {{ index .Values.resources.limits "ephemeral-storage" | quote }}
            {{- end }}
            memory: {{ .Values.resources.limits.memory | quote }}
          requests:
            cpu: {{ .Values.resources.requests.cpu | quote }}
            {{- /* Requested ephemeral storage */}}
            {{- if index .Values.resources.requests "ephemeral-storage" }}
            ephemeral-storage: {{ index .Values.resources.requests "ephemeral-storage" | quote }}
            {{- end }}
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
            {{- if .Values.tls.enabled }}
            port: replication-tls
            {{- else }}
            port: replication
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
        {{- with (include "kafka-k8s.kafka.extras" (list . .Values) | mustFromJson).mounts }}{{ include "kafka-k8s.kafka.yaml" . | nindent 8 }}{{ end }}
        - name: image-volumes
          mountPath: /etc/kafka/secrets
          readOnly: true
        - name: image-volumes
          mountPath: /mnt/shared/config
          readOnly: true
      {{- with (include "kafka-k8s.kafka.extras" (list . .Values) | mustFromJson).sidecars }}{{ include "kafka-k8s.kafka.yaml" . | nindent 6 }}{{ end }}
      {{- /* Init containers */}}
      {{- if or .Values.rack.enabled .Values.metrics.enabled .Values.initContainers }}
      initContainers:
      {{- if .Values.rack.enabled }}
      - name: zone
        image: {{ include "kafka-k8s.kafka.image" (list . .Values.rack.image) | quote }}
        command:
        - /bin/sh
        - "-c"
        - "kubectl get node \"$NODE_NAME\" -o 'jsonpath={.metadata.labels.topology\\.kubernetes\\.io/zone}' >/run/kafka/zone"
        env:
        - name: NODE_NAME
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        - name: HOME
          value: /tmp
        imagePullPolicy: {{ .Values.rack.image.pullPolicy }}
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
        - name: run
          mountPath: /run/kafka
        - name: tmp
          mountPath: /tmp
        - name: node-reader-token
          mountPath: /var/run/secrets/kubernetes.io/serviceaccount
          readOnly: true
      {{- end }}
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
      {{- with (include "kafka-k8s.kafka.extras" (list . .Values) | mustFromJson).initContainers }}{{ include "kafka-k8s.kafka.yaml" . | nindent 6 }}{{ end }}
      {{- end }}
      serviceAccountName: {{ include "kafka-k8s.kafka.serviceAccount" . | quote }}
      terminationGracePeriodSeconds: {{ int .Values.terminationGracePeriodSeconds }}
      {{- /* Even spread over zones, strict spread over zones */}}
      {{- if or .Values.topologySpread .Values.strictSpread }}
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            {{- include "kafka-k8s.kafka.broker.selectorLabels" . | nindent 12 }}
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        {{- /* Strict spread over zones */}}
        {{- if .Values.strictSpread }}
        whenUnsatisfiable: DoNotSchedule
        {{- else }}
        whenUnsatisfiable: ScheduleAnyway
        {{- end }}
      {{- end }}
      volumes:
      - name: config
        configMap:
          name: {{ include "kafka-k8s.kafka.fullname" . }}-broker-config
      {{- /* Persistent storage */}}
      {{- if not .Values.storage.persistent }}
      - name: data
        emptyDir:
          sizeLimit: {{ .Values.storage.size }}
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
      {{- if .Values.rack.enabled }}
      - name: node-reader-token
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
      {{- with .Values.extraVolumes }}{{ include "kafka-k8s.kafka.yaml" . | nindent 6 }}{{ end }}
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
      {{- with include "kafka-k8s.kafka.runningClaim" (list . "broker" "data") }}
      {{- . | nindent 6 }}
      {{- else }}
      annotations:
        argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
        kustomize.toolkit.fluxcd.io/prune: disabled
      labels:
        {{- include "kafka-k8s.kafka.broker.selectorLabels" . | nindent 8 }}
      {{- end }}
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: {{ .Values.storage.size }}
      {{- /* StorageClass */}}
      {{- if include "kafka-k8s.kafka.storageClass" (list . .Values.storage) }}
      storageClassName: {{ include "kafka-k8s.kafka.storageClass" (list . .Values.storage) | quote }}
      {{- end }}
      {{- /* VolumeAttributesClass */}}
      {{- if .Values.storage.attributesClassName }}
      volumeAttributesClassName: {{ .Values.storage.attributesClassName | quote }}
      {{- end }}
  {{- end }}

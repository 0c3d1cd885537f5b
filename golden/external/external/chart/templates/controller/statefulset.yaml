{{ include "kafka-k8s.external.values" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "kafka-k8s.external.fullname" . }}-controller
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.external.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.external.controller.labels" . | nindent 4 }}
    app.kubernetes.io/version: {{ include "kafka-k8s.external.version" . }}
spec:
  minReadySeconds: 5
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      {{- include "kafka-k8s.external.controller.selectorLabels" . | nindent 6 }}
  serviceName: {{ include "kafka-k8s.external.fullname" . }}-controller-headless
  template:
    metadata:
      annotations:
        checksum/admin.properties: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.external.files.admin.properties" . | replace "\r" "") "" | sha256sum | quote }}
        checksum/certificates.sh: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.external.controller.certificates.sh" . | replace "\r" "") "" | sha256sum | quote }}
        checksum/log4j2.yaml: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.external.files.log4j2.yaml" . | replace "\r" "") "" | sha256sum | quote }}
        checksum/server.properties: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.external.controller.server.properties" . | replace "\r" "") "" | sha256sum | quote }}
        checksum/start.sh: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.external.controller.start.sh" . | replace "\r" "") "" | sha256sum | quote }}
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
        {{- include "kafka-k8s.external.entries" (list 8 .Values.podAnnotations) }}
      labels:
        {{- include "kafka-k8s.external.controller.selectorLabels" . | nindent 8 }}
        app.kubernetes.io/managed-by: {{ .Release.Service }}
        {{- include "kafka-k8s.external.entries" (list 8 .Values.commonLabels .Values.podLabels) }}
    spec:
      {{- include "kafka-k8s.external.controller.affinity" . | nindent 6 }}
      automountServiceAccountToken: false
      containers:
      - name: kafka
        image: {{ include "kafka-k8s.external.image" (list . .Values.image) | quote }}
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
        - name: controller-tls
          containerPort: 9193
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
            {{- if include "kafka-k8s.external.cpuLimit" (list . .Values.controller.resources.limits.cpu .Values.controller.resources.requests.cpu) }}
            cpu: {{ include "kafka-k8s.external.cpuLimit" (list . .Values.controller.resources.limits.cpu .Values.controller.resources.requests.cpu) | quote }}
            {{- end }}
            memory: {{ .Values.controller.resources.limits.memory | quote }}
          requests:
            cpu: {{ .Values.controller.resources.requests.cpu | quote }}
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
            port: controller-tls
          timeoutSeconds: 5
        volumeMounts:
        - name: config
          mountPath: /etc/kafka-k8s
          readOnly: true
        - name: data
          mountPath: /var/lib/kafka/data
        - name: run
          mountPath: /run/kafka
        - name: tls-cluster
          mountPath: /etc/kafka-tls/cluster
          readOnly: true
        - name: tls
          mountPath: /run/kafka-tls
        - name: tmp
          mountPath: /tmp
        - name: image-volumes
          mountPath: /etc/kafka/secrets
          readOnly: true
        - name: image-volumes
          mountPath: /mnt/shared/config
          readOnly: true
      enableServiceLinks: false
      {{- /* Pull secrets */}}
      {{- if include "kafka-k8s.external.pullSecrets" . | mustFromJson }}
      imagePullSecrets:
      {{- range include "kafka-k8s.external.pullSecrets" . | mustFromJson }}
      - name: {{ . | quote }}
      {{- end }}
      {{- end }}
      {{- /* Node selector */}}
      {{- if .Values.controller.nodeSelector }}
      nodeSelector:
        {{- include "kafka-k8s.external.entries" (list 8 .Values.controller.nodeSelector) }}
      {{- end }}
      {{- /* Priority class */}}
      {{- if .Values.priorityClassName }}
      priorityClassName: {{ .Values.priorityClassName | quote }}
      {{- end }}
      securityContext:
        {{- /* OpenShift */}}
        {{- if not .Values.openshift }}
        fsGroup: 1000
        {{- end }}
        fsGroupChangePolicy: OnRootMismatch
        {{- /* OpenShift */}}
        {{- if not .Values.openshift }}
        runAsGroup: 1000
        {{- end }}
        runAsNonRoot: true
        {{- /* OpenShift */}}
        {{- if not .Values.openshift }}
        runAsUser: 1000
        {{- end }}
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: {{ include "kafka-k8s.external.fullname" . }}-controller
      terminationGracePeriodSeconds: 720
      {{- /* Tolerations */}}
      {{- if .Values.controller.tolerations }}
      tolerations:
      {{- include "kafka-k8s.external.yaml" .Values.controller.tolerations | nindent 6 }}
      {{- end }}
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            {{- include "kafka-k8s.external.controller.selectorLabels" . | nindent 12 }}
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: config
        configMap:
          name: {{ include "kafka-k8s.external.fullname" . }}-controller-config
      - name: run
        emptyDir:
          sizeLimit: 16Mi
      - name: tls-cluster
        secret:
          secretName: {{ include "kafka-k8s.external.fullname" . }}-tls
      - name: tls
        emptyDir:
          medium: Memory
          sizeLimit: 1Mi
      - name: tmp
        emptyDir:
          sizeLimit: 100Mi
      - name: image-volumes
        emptyDir:
          sizeLimit: 1Mi
  updateStrategy:
    type: RollingUpdate
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
      {{- with include "kafka-k8s.external.runningClaim" (list . "controller" "data") }}
      {{- . | nindent 6 }}
      {{- else }}
      annotations:
        argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
        kustomize.toolkit.fluxcd.io/prune: disabled
      labels:
        {{- include "kafka-k8s.external.controller.selectorLabels" . | nindent 8 }}
      {{- end }}
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: {{ .Values.controller.storage.size }}
      {{- /* StorageClass */}}
      {{- if include "kafka-k8s.external.storageClass" (list . .Values.controller.storage) }}
      storageClassName: {{ include "kafka-k8s.external.storageClass" (list . .Values.controller.storage) | quote }}
      {{- end }}
      {{- /* VolumeAttributesClass */}}
      {{- if .Values.controller.storage.attributesClassName }}
      volumeAttributesClassName: {{ .Values.controller.storage.attributesClassName | quote }}
      {{- end }}

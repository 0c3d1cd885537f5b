{{ include "kafka-k8s.fast.values" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "kafka-k8s.fast.fullname" . }}-zookeeper
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.fast.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.fast.zookeeper.labels" . | nindent 4 }}
spec:
  minReadySeconds: 5
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      {{- include "kafka-k8s.fast.zookeeper.selectorLabels" . | nindent 6 }}
  serviceName: {{ include "kafka-k8s.fast.fullname" . }}-zookeeper-headless
  template:
    metadata:
      annotations:
        checksum/start.sh: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.fast.zookeeper.start.sh" . | replace "\r" "") "" | sha256sum | quote }}
        checksum/zoo.cfg: {{ regexReplaceAll `(?m)^# The next line restarts no pod.*\n.*\n` (include "kafka-k8s.fast.zookeeper.zoo.cfg" . | replace "\r" "") "" | sha256sum | quote }}
        {{- /* Service mesh */}}
        {{- if eq .Values.serviceMesh "linkerd" }}
        config.alpha.linkerd.io/proxy-enable-native-sidecar: "true"
        config.linkerd.io/opaque-ports: "2181,2888,3888"
        {{- end }}
        kubectl.kubernetes.io/default-container: zookeeper
        {{- /* Service mesh */}}
        {{- if eq .Values.serviceMesh "istio-sidecar" }}
        sidecar.istio.io/nativeSidecar: "true"
        {{- end }}
        {{- include "kafka-k8s.fast.entries" (list 8 .Values.podAnnotations) }}
      labels:
        {{- include "kafka-k8s.fast.zookeeper.selectorLabels" . | nindent 8 }}
        app.kubernetes.io/managed-by: {{ .Release.Service }}
        {{- include "kafka-k8s.fast.entries" (list 8 .Values.commonLabels .Values.podLabels) }}
    spec:
      {{- include "kafka-k8s.fast.zookeeper.affinity" . | nindent 6 }}
      automountServiceAccountToken: false
      containers:
      - name: zookeeper
        image: {{ include "kafka-k8s.fast.image" (list . .Values.zookeeper.image) | quote }}
        command:
        - /bin/sh
        - /etc/kafka-k8s/start.sh
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: ZOO_LOG_DIR
          value: /tmp
        imagePullPolicy: {{ .Values.zookeeper.image.pullPolicy }}
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - "-c"
              - "[ ! -f /etc/kafka-k8s/stop.sh ] || exec /bin/sh /etc/kafka-k8s/stop.sh"
        livenessProbe:
          exec:
            command:
            - /bin/bash
            - "-c"
            - "exec 3<>/dev/tcp/127.0.0.1/2181 && echo ruok >&3 && grep -q imok <&3"
          failureThreshold: 6
          periodSeconds: 10
          timeoutSeconds: 5
        ports:
        - name: client
          containerPort: 2181
          protocol: TCP
        - name: server
          containerPort: 2888
          protocol: TCP
        - name: election
          containerPort: 3888
          protocol: TCP
        readinessProbe:
          exec:
            command:
            - /bin/bash
            - "-c"
            - "exec 3<>/dev/tcp/127.0.0.1/2181 && echo srvr >&3 && grep -q Mode: <&3"
          failureThreshold: 3
          periodSeconds: 10
          timeoutSeconds: 5
        resources:
          limits:
            {{- /* CPU limit */}}
            {{- if include "kafka-k8s.fast.cpuLimit" (list . .Values.zookeeper.resources.limits.cpu .Values.zookeeper.resources.requests.cpu) }}
            cpu: {{ include "kafka-k8s.fast.cpuLimit" (list . .Values.zookeeper.resources.limits.cpu .Values.zookeeper.resources.requests.cpu) | quote }}
            {{- end }}
            memory: {{ .Values.zookeeper.resources.limits.memory | quote }}
          requests:
            cpu: {{ .Values.zookeeper.resources.requests.cpu | quote }}
            memory: {{ .Values.zookeeper.resources.limits.memory | quote }}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          exec:
            command:
            - /bin/bash
            - "-c"
            - "exec 3<>/dev/tcp/127.0.0.1/2181 && echo ruok >&3 && grep -q imok <&3"
          failureThreshold: 120
          periodSeconds: 5
          timeoutSeconds: 5
        volumeMounts:
        - name: config
          mountPath: /etc/kafka-k8s
          readOnly: true
        - name: data
          mountPath: /data
          subPath: data
        - name: data
          mountPath: /datalog
          subPath: datalog
        - name: tmp
          mountPath: /tmp
        - name: image-volumes
          mountPath: /logs
          readOnly: true
      enableServiceLinks: false
      {{- /* Pull secrets */}}
      {{- if include "kafka-k8s.fast.pullSecrets" . | mustFromJson }}
      imagePullSecrets:
      {{- range include "kafka-k8s.fast.pullSecrets" . | mustFromJson }}
      - name: {{ . | quote }}
      {{- end }}
      {{- end }}
      {{- /* Node selector */}}
      {{- if .Values.zookeeper.nodeSelector }}
      nodeSelector:
        {{- include "kafka-k8s.fast.entries" (list 8 .Values.zookeeper.nodeSelector) }}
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
      serviceAccountName: {{ include "kafka-k8s.fast.fullname" . }}-zookeeper
      terminationGracePeriodSeconds: 630
      {{- /* Tolerations */}}
      {{- if .Values.zookeeper.tolerations }}
      tolerations:
      {{- include "kafka-k8s.fast.yaml" .Values.zookeeper.tolerations | nindent 6 }}
      {{- end }}
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            {{- include "kafka-k8s.fast.zookeeper.selectorLabels" . | nindent 12 }}
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: config
        configMap:
          name: {{ include "kafka-k8s.fast.fullname" . }}-zookeeper-config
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
      {{- with include "kafka-k8s.fast.runningClaim" (list . "zookeeper" "data") }}
      {{- . | nindent 6 }}
      {{- else }}
      annotations:
        argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
        kustomize.toolkit.fluxcd.io/prune: disabled
      labels:
        {{- include "kafka-k8s.fast.zookeeper.selectorLabels" . | nindent 8 }}
      {{- end }}
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: {{ .Values.zookeeper.storage.size }}
      {{- /* StorageClass */}}
      {{- if include "kafka-k8s.fast.storageClass" (list . .Values.zookeeper.storage) }}
      storageClassName: {{ include "kafka-k8s.fast.storageClass" (list . .Values.zookeeper.storage) | quote }}
      {{- end }}
      {{- /* VolumeAttributesClass */}}
      {{- if .Values.zookeeper.storage.attributesClassName }}
      volumeAttributesClassName: {{ .Values.zookeeper.storage.attributesClassName | quote }}
      {{- end }}

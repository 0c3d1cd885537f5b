apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka
  namespace: test
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
    app.kubernetes.io/version: 3.9.1
spec:
  minReadySeconds: 5
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: broker
      app.kubernetes.io/instance: kafka
      app.kubernetes.io/name: kafka
  serviceName: kafka
  template:
    metadata:
      annotations:
        checksum/jmx-exporter.yaml: "3b225fc55829d2f02593d0b106f85bc3864a8a3ed43b63916eb9d83a3722bb48"
        checksum/kafka-pixy.yaml: "868b409e46e73fc2c19992421bd5656b69eae42b38f3d9b3c6eb8094257c167e"
        checksum/log4j.properties: c9be7391bf9cc4b9fe3dce831b1af6028320e7540d44961d90725935a7e8514c
        checksum/server.properties: "7c19d16cecd9daf797c0823def62ad7570df442b711e352b07cb8ccdb47ecf4d"
        checksum/start.sh: "14ec5fad7fc072c0a13166a8e61b74b6fb4b7f61d84fad0bbf953185ac564a37"
        checksum/telegraf.conf: "28436b3e324c914921abd5ef33832cd057b23992d8f5364c1afd935b508cf820"
        kontrol.unity3d.com/opentsdb: kairosdb.us-east-1.applifier.info
        kubectl.kubernetes.io/default-container: kafka
      labels:
        app: kafka
        app.kubernetes.io/component: broker
        app.kubernetes.io/instance: kafka
        app.kubernetes.io/managed-by: kafka-k8s
        app.kubernetes.io/name: kafka
        kafkak8s.github.io/broker: "true"
        role: broker
        tier: data
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/component: broker
                app.kubernetes.io/instance: kafka
                app.kubernetes.io/name: kafka
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - name: kafka
        image: registry.example.com:5005/ads-infra-kafka:3.9.1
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
        - name: NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        imagePullPolicy: Always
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
        - name: metrics
          containerPort: 9404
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
            memory: 2Gi
          requests:
            cpu: "1"
            memory: 2Gi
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
          mountPath: /data
        - name: run
          mountPath: /run/kafka
        - name: tmp
          mountPath: /tmp
        - name: jmx-exporter
          mountPath: /opt/jmx-exporter
        - name: image-volumes
          mountPath: /etc/kafka/secrets
          readOnly: true
        - name: image-volumes
          mountPath: /mnt/shared/config
          readOnly: true
        - name: image-volumes
          mountPath: /var/lib/kafka/data
          readOnly: true
      - name: kafka-pixy
        image: docker.io/mailgun/kafka-pixy:0.17.0
        args:
        - "--config"
        - /etc/kafka-k8s/kafka-pixy.yaml
        command:
        - /bin/sh
        - "-c"
        - |
          trap 'kill "$child"; wait "$child"; exit 0' TERM
          while :; do
            "$0" "$@" & child=$!
            wait "$child" || echo "$0 ended, and starts again in 10 seconds" >&2
            sleep 10 & child=$!
            wait "$child"
          done
        - kafka-pixy
        imagePullPolicy: IfNotPresent
        ports:
        - name: pixy-grpc
          containerPort: 19091
          protocol: TCP
        - name: pixy-http
          containerPort: 19092
          protocol: TCP
        resources:
          limits:
            memory: 256Mi
          requests:
            cpu: 100m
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
      - name: kontrol
        image: registry.example.com:5005/ads-infra-kontrol:1.0.0
        command:
        - /bin/sh
        - "-c"
        - |
          trap 'kill "$child"; wait "$child"; exit 0' TERM
          while :; do
            "$0" "$@" & child=$!
            wait "$child" || echo "$0 ended, and starts again in 10 seconds" >&2
            sleep 10 & child=$!
            wait "$child"
          done
        - kontrol
        env:
        - name: NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: KONTROL_ETCD
          valueFrom:
            fieldRef:
              fieldPath: status.hostIP
        - name: KONTROL_ID
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: KONTROL_IP
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        - name: KONTROL_ANNOTATIONS
          value: "{\"kontrol.unity3d.com/master\": \"kontrol.test.svc\"}"
        - name: KONTROL_DAMPER
          value: "10"
        - name: KONTROL_FOVER
          value: "60"
        - name: KONTROL_LABELS
          value: "{\"app\": \"kafka\", \"role\": \"broker\"}"
        - name: KONTROL_MODE
          value: slave
        - name: KONTROL_PORT
          value: "8000"
        - name: KONTROL_TTL
          value: "25"
        imagePullPolicy: IfNotPresent
        ports:
        - name: kontrol
          containerPort: 8000
          protocol: TCP
        resources:
          limits:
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
      - name: telegraf
        image: docker.io/library/telegraf:1.39.3-alpine
        args:
        - "--config"
        - /etc/kafka-k8s/telegraf.conf
        command:
        - /bin/sh
        - "-c"
        - |
          trap 'kill "$child"; wait "$child"; exit 0' TERM
          while :; do
            "$0" "$@" & child=$!
            wait "$child" || echo "$0 ended, and starts again in 10 seconds" >&2
            sleep 10 & child=$!
            wait "$child"
          done
        - telegraf
        imagePullPolicy: IfNotPresent
        resources:
          limits:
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
        volumeMounts:
        - name: config
          mountPath: /etc/kafka-k8s
          readOnly: true
      enableServiceLinks: false
      initContainers:
      - name: copy-jmx-exporter
        image: quay.io/strimzi/kafka:1.2.0-kafka-4.3.1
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
        imagePullPolicy: IfNotPresent
        resources:
          limits:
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
      nodeSelector:
        unity3d.com/array: data
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: kafka
      terminationGracePeriodSeconds: 300
      volumes:
      - name: config
        configMap:
          name: kafka-config
      - name: run
        emptyDir:
          sizeLimit: 16Mi
      - name: tmp
        emptyDir:
          sizeLimit: 100Mi
      - name: jmx-exporter
        emptyDir:
          sizeLimit: 64Mi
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
      annotations:
        argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
        kustomize.toolkit.fluxcd.io/prune: disabled
      labels:
        app.kubernetes.io/component: broker
        app.kubernetes.io/instance: kafka
        app.kubernetes.io/name: kafka
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 250Gi
      storageClassName: ebs

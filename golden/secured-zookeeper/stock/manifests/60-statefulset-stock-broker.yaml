apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: stock-broker
  namespace: kafka
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: stock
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
      app.kubernetes.io/instance: stock
      app.kubernetes.io/name: kafka
  serviceName: stock-broker-headless
  template:
    metadata:
      annotations:
        checksum/admin.properties: ad82bb066aefb61423c005f09bec1958fede1b76cde84412debbaea4ae155754
        checksum/certificates.sh: e693c6779bf0e8aba793509767cb7af3f3bb01542baefd4439cd2f4b462b4f28
        checksum/log4j.properties: c9be7391bf9cc4b9fe3dce831b1af6028320e7540d44961d90725935a7e8514c
        checksum/server.properties: "7a9197f77fa47aa880d705b6fe9119bffb103d7b7e9511b27a2607c29a20abe1"
        checksum/start.sh: "559d35ff885e00862f7685a55d55c018623826d7a889d596d5074acab995a5a4"
        kubectl.kubernetes.io/default-container: kafka
      labels:
        app.kubernetes.io/component: broker
        app.kubernetes.io/instance: stock
        app.kubernetes.io/managed-by: kafka-k8s
        app.kubernetes.io/name: kafka
        kafkak8s.github.io/broker: "true"
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/component: broker
                app.kubernetes.io/instance: stock
                app.kubernetes.io/name: kafka
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - name: kafka
        image: docker.io/apache/kafka:3.9.1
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
        - name: PLAIN_PASSWORD_client_scanner
          valueFrom:
            secretKeyRef:
              name: stock-users
              key: scanner
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - "-c"
              - "[ ! -f /etc/kafka-k8s/stop.sh ] || exec /bin/sh /etc/kafka-k8s/stop.sh"
        ports:
        - name: replication-tls
          containerPort: 9191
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
            memory: 8Gi
          requests:
            cpu: "2"
            memory: 8Gi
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
            port: replication-tls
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
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: stock-broker
      terminationGracePeriodSeconds: 300
      volumes:
      - name: config
        configMap:
          name: stock-broker-config
      - name: run
        emptyDir:
          sizeLimit: 16Mi
      - name: tls-cluster
        secret:
          secretName: stock-tls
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
      annotations:
        argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
        kustomize.toolkit.fluxcd.io/prune: disabled
      labels:
        app.kubernetes.io/component: broker
        app.kubernetes.io/instance: stock
        app.kubernetes.io/name: kafka
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 100Gi

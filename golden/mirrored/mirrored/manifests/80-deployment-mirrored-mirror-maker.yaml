apiVersion: apps/v1
kind: Deployment
metadata:
  name: mirrored-mirror-maker
  namespace: kafka
  labels:
    app.kubernetes.io/component: mirror-maker
    app.kubernetes.io/instance: mirrored
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: mirror-maker
      app.kubernetes.io/instance: mirrored
      app.kubernetes.io/name: kafka
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        checksum/log4j.properties: "6c0fb0d60a1f5d12f590e4345def928e9651d11c38c3a095b8753703cb992a8e"
        checksum/log4j2.properties: "9270c1f6349a23788b710c2eaf82d02affb164c35bccfba18639bfb9ef5ff6ec"
        checksum/mirror.sh: a3ff29be11fe2994ad41fdf9b4af1f069986eda3c3bc1a00b3182dd3ea4226d6
        checksum/mm2.properties: c99e5c68a16db31c5bd059fb8fc95bbfc05458eca0aa694661e524f0f8ad0c60
      labels:
        app.kubernetes.io/component: mirror-maker
        app.kubernetes.io/instance: mirrored
        app.kubernetes.io/managed-by: kafka-k8s
        app.kubernetes.io/name: kafka
    spec:
      automountServiceAccountToken: false
      containers:
      - name: mirror-maker
        image: docker.io/apache/kafka:4.3.1
        command:
        - /bin/sh
        - /etc/kafka-k8s/mirror.sh
        - run
        env:
        - name: OLD_PASSWORD
          valueFrom:
            secretKeyRef:
              name: old-kafka-login
              key: password
        imagePullPolicy: IfNotPresent
        resources:
          limits:
            memory: 1536Mi
          requests:
            cpu: 250m
            memory: 1536Mi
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
        - name: old-ca
          mountPath: /etc/kafka-mirror/old-ca
          readOnly: true
        - name: image-volumes
          mountPath: /etc/kafka/secrets
          readOnly: true
        - name: image-volumes
          mountPath: /mnt/shared/config
          readOnly: true
        - name: image-volumes
          mountPath: /var/lib/kafka/data
          readOnly: true
      enableServiceLinks: false
      restartPolicy: Always
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 128Mi
      - name: config
        configMap:
          name: mirrored-mirror-maker
      - name: old-ca
        secret:
          secretName: old-kafka-ca
      - name: image-volumes
        emptyDir:
          sizeLimit: 1Mi

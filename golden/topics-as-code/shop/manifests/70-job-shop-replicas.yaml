apiVersion: batch/v1
kind: Job
metadata:
  name: shop-replicas-abb4cd78
  namespace: shop
  labels:
    app.kubernetes.io/component: topics
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
spec:
  backoffLimit: 6
  podFailurePolicy:
    rules:
    - action: Ignore
      onPodConditions:
      - status: "True"
        type: DisruptionTarget
  template:
    metadata:
      labels:
        app.kubernetes.io/component: topics
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: kafka-k8s
        app.kubernetes.io/name: kafka
    spec:
      automountServiceAccountToken: false
      containers:
      - name: topics
        image: docker.io/apache/kafka:4.3.1
        args:
        - rebalance
        command:
        - /opt/kafka/bin/kafka-run-class.sh
        - io.github.kafkak8s.provisioner.Provisioner
        env:
        - name: KAFKA_K8S_ACCOUNT
          valueFrom:
            fieldRef:
              fieldPath: spec.serviceAccountName
        - name: KAFKA_K8S_JOB
          valueFrom:
            fieldRef:
              fieldPath: "metadata.labels['batch.kubernetes.io/job-name']"
        - name: KAFKA_K8S_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: ADMIN_CONFIG
          value: /etc/kafka-k8s/admin.properties
        - name: BOOTSTRAP_SERVERS
          value: "shop-broker-0.shop-broker-headless.shop.svc.cluster.local:9191,shop-broker-1.shop-broker-headless.shop.svc.cluster.local:9191,shop-broker-2.shop-broker-headless.shop.svc.cluster.local:9191"
        - name: CLASSPATH
          value: /etc/kafka-k8s/provisioner.jar
        - name: KAFKA_HEAP_OPTS
          value: "-Xmx192m"
        - name: KAFKA_LOG4J_OPTS
          value: "-Dlog4j2.configurationFile=/etc/kafka-k8s/log4j2.yaml"
        - name: LOG_DIR
          value: /tmp/logs
        imagePullPolicy: IfNotPresent
        resources:
          limits:
            memory: 384Mi
          requests:
            cpu: 100m
            memory: 384Mi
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
        - name: topics
          mountPath: /etc/kafka-provisioning/topics
          readOnly: true
        - name: tls-cluster
          mountPath: /etc/kafka-tls/cluster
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
      restartPolicy: Never
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shop-topics
      volumes:
      - name: config
        configMap:
          name: shop-topics-program
      - name: tmp
        emptyDir:
          sizeLimit: 32Mi
      - name: topics
        configMap:
          name: shop-topics
      - name: tls-cluster
        secret:
          secretName: shop-tls
      - name: image-volumes
        emptyDir:
          sizeLimit: 1Mi

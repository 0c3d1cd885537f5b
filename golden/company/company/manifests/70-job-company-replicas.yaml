apiVersion: batch/v1
kind: Job
metadata:
  name: company-replicas-a4cbf7d8
  namespace: kafka
  labels:
    app.kubernetes.io/component: topics
    app.kubernetes.io/instance: company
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
        admission.datadoghq.com/enabled: "false"
        app.kubernetes.io/component: topics
        app.kubernetes.io/instance: company
        app.kubernetes.io/managed-by: kafka-k8s
        app.kubernetes.io/name: kafka
    spec:
      automountServiceAccountToken: false
      containers:
      - name: topics
        image: docker.io/apache/kafka:4.4.0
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
          value: "company-broker-0.company-broker-headless.kafka.svc.cluster.local:9191,company-broker-1.company-broker-headless.kafka.svc.cluster.local:9191,company-broker-2.company-broker-headless.kafka.svc.cluster.local:9191"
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
      serviceAccountName: company-topics
      volumes:
      - name: config
        configMap:
          name: company-topics-program
      - name: tmp
        emptyDir:
          sizeLimit: 32Mi
      - name: topics
        configMap:
          name: company-topics
      - name: tls-cluster
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          - key: tls.crt
            path: tls.crt
          - key: tls.key
            path: tls.key
          secretName: company-generated-tls
      - name: image-volumes
        emptyDir:
          sizeLimit: 1Mi

apiVersion: batch/v1
kind: Job
metadata:
  name: test-cluster-1-topics-af5a01ff
  namespace: default
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: "Force=true,Replace=true"
    kustomize.toolkit.fluxcd.io/force: enabled
  labels:
    app.kubernetes.io/component: topics
    app.kubernetes.io/instance: test-cluster-1
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
spec:
  backoffLimit: 2
  template:
    metadata:
      labels:
        app.kubernetes.io/component: topics
        app.kubernetes.io/instance: test-cluster-1
        app.kubernetes.io/managed-by: kafka-k8s
        app.kubernetes.io/name: kafka
    spec:
      automountServiceAccountToken: false
      containers:
      - name: topics
        image: docker.io/confluentinc/cp-kafka:7.9.1
        args:
        - apply
        command:
        - /usr/bin/kafka-run-class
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
        - name: BOOTSTRAP_SERVERS
          value: "test-cluster-1-0.test-cluster-1.default.svc.cluster.local:9091,test-cluster-1-1.test-cluster-1.default.svc.cluster.local:9091,test-cluster-1-2.test-cluster-1.default.svc.cluster.local:9091"
        - name: CLASSPATH
          value: /etc/kafka-k8s/provisioner.jar
        - name: KAFKA_HEAP_OPTS
          value: "-Xmx192m"
        - name: KAFKA_LOG4J_OPTS
          value: "-Dlog4j.configuration=file:/etc/kafka-k8s/log4j.properties"
        - name: LOG_DIR
          value: /tmp/logs
        - name: TOOL
          value: "kubectl -n default exec test-cluster-1-0 -- /usr/bin/kafka-%s --bootstrap-server localhost:9091"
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
        - name: image-volumes
          mountPath: /etc/kafka/secrets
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
      serviceAccountName: test-cluster-1-topics
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 1200
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 1200
      volumes:
      - name: config
        configMap:
          name: test-cluster-1-topics-program
      - name: tmp
        emptyDir:
          sizeLimit: 32Mi
      - name: topics
        configMap:
          name: test-cluster-1-topics
      - name: image-volumes
        emptyDir:
          sizeLimit: 1Mi

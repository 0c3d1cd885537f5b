apiVersion: batch/v1
kind: Job
metadata:
  name: kafka-topics-117ea7a3
  namespace: kafka
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: "Force=true,Replace=true"
    kustomize.toolkit.fluxcd.io/force: enabled
  labels:
    app.kubernetes.io/component: topics
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
spec:
  backoffLimit: 2
  template:
    metadata:
      labels:
        app.kubernetes.io/component: topics
        app.kubernetes.io/instance: kafka
        app.kubernetes.io/managed-by: kafka-k8s
        app.kubernetes.io/name: kafka
    spec:
      automountServiceAccountToken: false
      containers:
      - name: topics
        image: docker.io/apache/kafka:3.9.1
        args:
        - apply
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
        - name: BOOTSTRAP_SERVERS
          value: "kafka-0.broker.kafka.svc.cluster.local:9091,kafka-1.broker.kafka.svc.cluster.local:9091,kafka-2.broker.kafka.svc.cluster.local:9091"
        - name: CLASSPATH
          value: /etc/kafka-k8s/provisioner.jar
        - name: KAFKA_HEAP_OPTS
          value: "-Xmx192m"
        - name: KAFKA_LOG4J_OPTS
          value: "-Dlog4j.configuration=file:/etc/kafka-k8s/log4j.properties"
        - name: LOG_DIR
          value: /tmp/logs
        - name: TOOL
          value: "kubectl -n kafka exec kafka-0 -- /opt/kafka/bin/kafka-%s.sh --bootstrap-server localhost:9091"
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
        - name: applications
          mountPath: /etc/kafka-provisioning/applications
          readOnly: true
        - name: token
          mountPath: /var/run/secrets/kubernetes.io/serviceaccount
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
      serviceAccountName: kafka-topics
      volumes:
      - name: config
        configMap:
          name: kafka-topics-program
      - name: tmp
        emptyDir:
          sizeLimit: 32Mi
      - name: topics
        configMap:
          name: kafka-topics
      - name: applications
        configMap:
          name: kafka-applications
      - name: token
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
      - name: image-volumes
        emptyDir:
          sizeLimit: 1Mi

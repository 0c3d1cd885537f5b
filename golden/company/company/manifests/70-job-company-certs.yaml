apiVersion: batch/v1
kind: Job
metadata:
  name: company-certs-d33d1d8b
  namespace: kafka
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: "Force=true,Replace=true"
    kustomize.toolkit.fluxcd.io/force: enabled
  labels:
    app.kubernetes.io/component: certs
    app.kubernetes.io/instance: company
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
spec:
  template:
    metadata:
      labels:
        admission.datadoghq.com/enabled: "false"
        app.kubernetes.io/component: certs
        app.kubernetes.io/instance: company
        app.kubernetes.io/managed-by: kafka-k8s
        app.kubernetes.io/name: kafka
    spec:
      automountServiceAccountToken: false
      containers:
      - name: certs
        image: docker.io/apache/kafka:4.4.0
        command:
        - /opt/kafka/bin/kafka-run-class.sh
        - io.github.kafkak8s.provisioner.certificates.Renewal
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
        - name: CA_SECRET
          value: company-generated-ca
        - name: CLASSPATH
          value: /etc/kafka-k8s/provisioner.jar
        - name: HOSTS
          value: "*.company-controller-headless.kafka.svc.cluster.local *.company-broker-headless.kafka.svc.cluster.local company-bootstrap company-bootstrap.kafka company-bootstrap.kafka.svc company-bootstrap.kafka.svc.cluster.local"
        - name: KAFKA_HEAP_OPTS
          value: "-Xmx192m"
        - name: KAFKA_LOG4J_OPTS
          value: "-Dlog4j2.configurationFile=/etc/kafka-k8s/log4j2.yaml"
        - name: LOG_DIR
          value: /tmp/logs
        - name: OTHER_HOSTS
          value: "localhost kafka-0.prod.example.com kafka-1.prod.example.com kafka-2.prod.example.com kafka.prod.example.com"
        - name: SUBJECT
          value: "CN=company,OU=kafka"
        - name: TLS_SECRET
          value: company-generated-tls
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
      serviceAccountName: company-certs
      volumes:
      - name: config
        configMap:
          name: company-topics-program
      - name: tmp
        emptyDir:
          sizeLimit: 32Mi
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

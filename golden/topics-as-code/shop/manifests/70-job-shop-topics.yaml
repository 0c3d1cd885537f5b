apiVersion: batch/v1
kind: Job
metadata:
  name: shop-topics-ee065bd8
  namespace: shop
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: "Force=true,Replace=true"
    kustomize.toolkit.fluxcd.io/force: enabled
  labels:
    app.kubernetes.io/component: topics
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
spec:
  backoffLimit: 2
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
        - name: TOOL
          value: "kubectl -n shop exec shop-broker-0 -- /opt/kafka/bin/kafka-%s.sh --bootstrap-server localhost:9191 --command-config /etc/kafka-k8s/admin.properties"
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
      - name: applications
        configMap:
          name: shop-applications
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
      - name: tls-cluster
        secret:
          secretName: shop-tls
      - name: image-volumes
        emptyDir:
          sizeLimit: 1Mi

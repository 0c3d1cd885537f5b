{{ include "kafka-k8s.kafka.values" . -}}
{{- /* Generated certificates */}}
{{- if include "kafka-k8s.kafka.generatesCertificates" . }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "kafka-k8s.kafka.job" (list . "certs") }}
  namespace: {{ .Release.Namespace | quote }}
  annotations:
    argocd.argoproj.io/sync-options: "Force=true,Replace=true"
    kustomize.toolkit.fluxcd.io/force: enabled
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations (dict "argocd.argoproj.io/compare-options" "IgnoreExtraneous")) }}
  labels:
    app.kubernetes.io/component: certs
    app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    app.kubernetes.io/name: kafka
    helm.sh/chart: {{ include "kafka-k8s.kafka.chart" . }}
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonLabels) }}
spec:
  template:
    metadata:
      {{- /* Annotations of support pods */}}
      {{- if or .Values.podAnnotations .Values.supportPodAnnotations (list "istio-sidecar" "linkerd" | has .Values.serviceMesh) }}
      annotations:
        {{- /* Service mesh */}}
        {{- if eq .Values.serviceMesh "istio-sidecar" }}
        sidecar.istio.io/nativeSidecar: "true"
        {{- end }}
        {{- /* Service mesh */}}
        {{- if eq .Values.serviceMesh "linkerd" }}
        config.alpha.linkerd.io/proxy-enable-native-sidecar: "true"
        {{- end }}
        {{- include "kafka-k8s.kafka.entries" (list 8 .Values.podAnnotations .Values.supportPodAnnotations) }}
      {{- end }}
      labels:
        app.kubernetes.io/component: certs
        app.kubernetes.io/instance: {{ include "kafka-k8s.kafka.fullname" . | quote }}
        app.kubernetes.io/managed-by: {{ .Release.Service }}
        app.kubernetes.io/name: kafka
        {{- include "kafka-k8s.kafka.entries" (list 8 .Values.podLabels .Values.commonLabels .Values.supportPodLabels) }}
    spec:
      {{- include "kafka-k8s.kafka.pod" . | nindent 6 }}
      containers:
      - name: certs
        image: {{ include "kafka-k8s.kafka.image" (list . .Values.image) | quote }}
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
          value: {{ include "kafka-k8s.kafka.fullname" . }}-generated-ca
        - name: CLASSPATH
          value: /etc/kafka-k8s/provisioner.jar
        - name: HOSTS
          {{- if .Values.controller.enabled }}
          value: {{ printf "*.%s-controller-headless.%s.svc.%s *.%s-broker-headless.%s.svc.%s %s %s.%s %s.%s.svc %s.%s.svc.%s" (include "kafka-k8s.kafka.fullname" .) .Release.Namespace .Values.clusterDomain (include "kafka-k8s.kafka.fullname" .) .Release.Namespace .Values.clusterDomain (include "kafka-k8s.kafka.bootstrap" .) (include "kafka-k8s.kafka.bootstrap" .) .Release.Namespace (include "kafka-k8s.kafka.bootstrap" .) .Release.Namespace (include "kafka-k8s.kafka.bootstrap" .) .Release.Namespace .Values.clusterDomain | quote }}
          {{- else }}
          value: {{ printf "*.%s-broker-headless.%s.svc.%s %s %s.%s %s.%s.svc %s.%s.svc.%s" (include "kafka-k8s.kafka.fullname" .) .Release.Namespace .Values.clusterDomain (include "kafka-k8s.kafka.bootstrap" .) (include "kafka-k8s.kafka.bootstrap" .) .Release.Namespace (include "kafka-k8s.kafka.bootstrap" .) .Release.Namespace (include "kafka-k8s.kafka.bootstrap" .) .Release.Namespace .Values.clusterDomain | quote }}
          {{- end }}
        - name: KAFKA_HEAP_OPTS
          value: "-Xmx192m"
        - name: KAFKA_LOG4J_OPTS
          value: "-Dlog4j.configuration=file:/etc/kafka-k8s/log4j.properties"
        - name: LOG_DIR
          value: /tmp/logs
        - name: OTHER_HOSTS
          value: {{ concat (list "localhost") (include "kafka-k8s.kafka.externalHosts" (list . false) | mustFromJson) (include "kafka-k8s.kafka.externalHosts" (list . true) | mustFromJson) | join " " | quote }}
        - name: SUBJECT
          value: {{ printf "CN=%s,OU=%s" (include "kafka-k8s.kafka.fullname" .) .Release.Namespace | quote }}
        - name: TLS_SECRET
          value: {{ include "kafka-k8s.kafka.fullname" . }}-generated-tls
        imagePullPolicy: {{ .Values.image.pullPolicy }}
        resources:
          limits:
            {{- /* CPU limit */}}
            {{- if .Values.resources.limits.cpu }}
            cpu: "1"
            {{- end }}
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
      restartPolicy: Never
      serviceAccountName: {{ include "kafka-k8s.kafka.fullname" . }}-certs
      volumes:
      - name: config
        configMap:
          name: {{ include "kafka-k8s.kafka.fullname" . }}-topics-program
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
{{- end }}

{{ include "kafka-k8s.kafka.values" . -}}
{{- /* Jobs */}}
{{- if include "kafka-k8s.kafka.hasJobs" . }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-topics-program
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.topics.labels" . | nindent 4 }}
binaryData:
  provisioner.jar: {{ (get .Subcharts "kafka-k8s-programs").Files.Get "files/provisioner.jar.base64" | required "charts/kafka-k8s-programs/files/provisioner.jar.base64 is missing. Copy the whole folder of the chart, and let no .helmignore leave this file out" }}
data:
  {{- if .Values.tls.enabled }}
  admin.properties: |
    {{- include "kafka-k8s.kafka.files.admin.properties" . | nindent 4 }}
  {{- end }}
  {{- /* Finalized version */}}
  {{- if .Values.finalizedVersion }}
  features.properties: |
    version={{ .Values.finalizedVersion }}
    levels={{ include "kafka-k8s.kafka.featureLevels" . }}
  {{- end }}
  log4j2.yaml: |
    # Rendered by kafka-k8s: to the container's output only.
    Configuration:
      Appenders:
        Console:
          name: stdout
          PatternLayout:
            pattern: "[%d] %p %m (%c)%n"
      Loggers:
        Root:
          level: ERROR
          AppenderRef:
            ref: stdout
  {{- /* Rebalancing */}}
  {{- if .Values.rebalancing }}
  rebalancing.properties: |
    brokers={{ include "kafka-k8s.kafka.brokerIds" (list . "all") }}
    leaving={{ include "kafka-k8s.kafka.brokerIds" (list . "leaving") }}
    bytes.per.second={{ include "kafka-k8s.kafka.bytes" .Values.rebalancing }}
    offsets.topic.replication.factor={{ include "kafka-k8s.kafka.replicationFactor" (list . "offsets.topic.replication.factor") }}
    share.coordinator.state.topic.min.isr={{ include "kafka-k8s.kafka.minInsyncReplicas" (list . "share.coordinator.state.topic.min.isr" "share.coordinator.state.topic.replication.factor") }}
    share.coordinator.state.topic.replication.factor={{ include "kafka-k8s.kafka.replicationFactor" (list . "share.coordinator.state.topic.replication.factor") }}
    transaction.state.log.min.isr={{ include "kafka-k8s.kafka.minInsyncReplicas" (list . "transaction.state.log.min.isr" "transaction.state.log.replication.factor") }}
    transaction.state.log.replication.factor={{ include "kafka-k8s.kafka.replicationFactor" (list . "transaction.state.log.replication.factor") }}
  {{- end }}
  refuse-copy.sh: |
    #!/bin/sh
    # Fails under another namespace or name, as in a Kustomize overlay. All addresses in this pod's files would lead to the original cluster.
    set -u
    if [ -z "${KUBERNETES_SERVICE_HOST:-}" ]; then
      exit 0
    fi
    refuse() {
      message="This pod stops, because it has the $1 $2 instead of $3, and would work on the original Kafka cluster: render the files again for the new $1."
      if [ -w /dev/termination-log ]; then
        echo "$message" >/dev/termination-log
      fi
      echo "$message" >&2
      exit 1
    }

    # The kubelet puts the pod's namespace into the search domains.
    searched=$(grep -s '^search' /etc/resolv.conf | tr ' ' '\n' | sed -n 's/^\([^.]*\)[.]svc[.].*/\1/p')
    namespaces=${KAFKA_K8S_NAMESPACE:-$searched}
    if [ -n "$namespaces" ] && ! echo "$namespaces" | grep -qxF "{{ .Release.Namespace }}"; then
      refuse namespace "$(echo "$namespaces" | head -n 1)" "{{ .Release.Namespace }}"
    fi

    if [ -n "${KAFKA_K8S_JOB:-}" ]; then
      # People choose other names for Jobs, or for their ServiceAccounts. Only a copy has the same prefix and suffix in both.
      name=$KAFKA_K8S_ACCOUNT
      owner=$KAFKA_K8S_JOB
    else
      # The name of a Deployment's pod ends with a hash, which Kubernetes may cut, and five random characters.
      name=$(printenv HOSTNAME | sed -E 's/-?.{5}$//; s/-[^-]*$//')
      owner=$name
    fi
    names="{{ include "kafka-k8s.kafka.fullname" . }}-topics {{ include "kafka-k8s.kafka.fullname" . }}-certs {{ include "kafka-k8s.kafka.fullname" . }}-test-clients"
    for rendered in $names; do
      prefix=${name%%"$rendered"*}
      suffix=${name#*"$rendered"}
      if [ "$name" = "$prefix$rendered$suffix" ] && [ -n "$prefix$suffix" ]; then
        case $owner in
          "$prefix"*"$suffix"*) refuse name "$name" "$rendered" ;;
        esac
      fi
    done
  {{- /* Rebalancing */}}
  {{- if .Values.rebalancing }}
  replicas-job: {{ include "kafka-k8s.kafka.job" (list . "replicas") }}
  {{- end }}
{{- end }}

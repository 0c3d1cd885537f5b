{{ include "kafka-k8s.kafka.values" . -}}
{{- if .Values.controller.enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kafka-k8s.kafka.fullname" . }}-controller-config
  namespace: {{ .Release.Namespace | quote }}
  {{- /* Annotations of all objects */}}
  {{- if .Values.commonAnnotations }}
  annotations:
    {{- include "kafka-k8s.kafka.entries" (list 4 .Values.commonAnnotations) }}
  {{- end }}
  labels:
    {{- include "kafka-k8s.kafka.controller.labels" . | nindent 4 }}
data:
  {{- if .Values.tls.enabled }}
  admin.properties: |
    {{- include "kafka-k8s.kafka.files.admin.properties" . | nindent 4 }}
  certificates.sh: |
    {{- include "kafka-k8s.kafka.controller.certificates.sh" . | nindent 4 }}
  {{- end }}
  facts.properties: |
    {{- include "kafka-k8s.kafka.controller.facts.properties" . | nindent 4 }}
  functions.sh: |
    #!/bin/sh
    # What ready.sh and stop.sh have in common.
    host="$POD_NAME.{{ include "kafka-k8s.kafka.fullname" . }}-controller-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}"
    id=$((1000 + ${POD_NAME##*-}))
    export KAFKA_HEAP_OPTS="-Xmx64m -XX:+ExitOnOutOfMemoryError" KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1"
    up() { cut -d. -f1 /proc/uptime; }

    # answers HOST: whether the server there says anything, or closes the connection. One that hangs accepts connections, too.
    answers() {
    {{- if .Values.tls.enabled }}
      timeout 6 bash -c 'trap "" PIPE; exec 3<>"/dev/tcp/$1/9193" && { printf "\26\3\1\0\144\1\0\0\140\3\3%032d\0\0\12\23\1\300\57\300\53\300\60\300\54\1\0\0\55\0\53\0\5\4\3\4\3\3\0\63\0\2\0\0\0\12\0\10\0\6\0\27\0\30\0\31\0\15\0\16\0\14\4\3\5\3\6\3\10\4\4\1\10\7" 0 >&3; read -r -t 5 -u 3 -d "" _; [ $? -le 128 ]; }' - "$1" 2>/dev/null
    {{- else }}
      timeout 6 bash -c 'trap "" PIPE; exec 3<>"/dev/tcp/$1/9093" && { printf "\0\0\0\12\0\22\0\0\0\0\0\1\377\377" >&3; read -r -t 5 -u 3 -d "" _; [ $? -le 128 ]; }' - "$1" 2>/dev/null
    {{- end }}
    }

    hosts() { i=0; while [ $i -lt "$2" ]; do echo "$1-$i$3"; i=$((i + 1)); done; }
    # others NUMBER: whether so many of the other servers answer.
    others() {
      missing=$1
      for other in $(hosts {{ include "kafka-k8s.kafka.fullname" . }}-controller {{ int .Values.controller.replicaCount }} .{{ include "kafka-k8s.kafka.fullname" . }}-controller-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}); do
        [ "$other" = "$host" ] || ! answers "$other" || missing=$((missing - 1))
        [ $missing -gt 0 ] || return 0
      done
      return 1
    }

    # A server that hangs hears no other signal. start.sh is process 1, and ends with it.
    kill_server() {
      for stat in /proc/[0-9]*/stat; do
        { read -r pid name _ parent _ <"$stat"; } 2>/dev/null
        [ "$name $parent" != "(java) 1" ] || kill -9 "$pid"
      done
    }
  {{- if .Values.metrics.enabled }}
  jmx-exporter.yaml: |
    {{- include "kafka-k8s.kafka.controller.jmx-exporter.yaml" . | nindent 4 }}
  {{- end }}
  log4j2.yaml: |
    {{- include "kafka-k8s.kafka.files.log4j2.yaml" . | nindent 4 }}
  ready.sh: |
    {{- include "kafka-k8s.kafka.controller.ready.sh" . | nindent 4 }}
  server.properties: |
    {{- include "kafka-k8s.kafka.controller.server.properties" . | nindent 4 }}
  start.sh: |
    {{- include "kafka-k8s.kafka.controller.start.sh" . | nindent 4 }}
  stop.sh: |
    {{- include "kafka-k8s.kafka.controller.stop.sh" . | nindent 4 }}
{{- end }}

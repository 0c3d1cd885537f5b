apiVersion: v1
kind: ConfigMap
metadata:
  name: kafka-cmak
  namespace: kafka
  labels:
    app.kubernetes.io/component: cmak
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
data:
  cmak-logback.xml: |
    <configuration>
      <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
        <encoder><pattern>%date %-5level %logger{20} %msg%n</pattern></encoder>
      </appender>
      <root level="WARN"><appender-ref ref="OUT"/></root>
    </configuration>
  cmak.sh: |
    # The next line restarts no pod when it changes.
    /bin/sh /etc/kafka-k8s/refuse-copy.sh || exit
    # Runs CMAK, and adds this cluster to CMAK as soon as CMAK answers.
    register() {
      body="name=kafka&zkHosts=$ZK_HOSTS&kafkaVersion=3.1.0&securityProtocol=PLAINTEXT"
      exec 3<>/dev/tcp/127.0.0.1/9000 || return 1
      printf 'POST /clusters HTTP/1.0\r\nHost: localhost\r\nAuthorization: Basic %s\r\nContent-Type: application/x-www-form-urlencoded\r\nContent-Length: %d\r\n\r\n%s' \
        "$(printf '%s' "$KAFKA_MANAGER_USERNAME:$KAFKA_MANAGER_PASSWORD" | base64 -w 0)" "${#body}" "$body" >&3
      answer="$(tr -d '\r' <&3)"
      case "$answer" in *Done!* | *'Cluster already exists'*) return ;; esac
      reason="$(echo "$answer" | sed -n 's/.*Yikes!<[^>]*> *//p; s/.*-feedback">\([^<]*\).*/\1/p')"
      echo "CMAK did not add the cluster kafka: ${answer%%$'\n'*}. $reason"
      # Status 4xx is the answer to the request itself, and would not change.
      [[ "$answer" == HTTP/1.?' 4'* ]]
    }
    until register 2>/dev/null; do sleep 5; done &
    # It signs the cookies of one start.
    export APPLICATION_SECRET="$(head -c 32 /dev/urandom | base64 -w 0)"
    exec /opt/cmak/bin/cmak -Dhttp.port=9000 -Dpidfile.path=/dev/null \
      -Dlogger.file=/etc/kafka-k8s/cmak-logback.xml -Dlogback.configurationFile=/etc/kafka-k8s/cmak-logback.xml \
      -J-XX:MaxRAMPercentage=50 -J--add-exports=java.base/sun.net.www.protocol.file=ALL-UNNAMED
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
    if [ -n "$namespaces" ] && ! echo "$namespaces" | grep -qxF "kafka"; then
      refuse namespace "$(echo "$namespaces" | head -n 1)" "kafka"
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
    names="kafka-cmak"
    for rendered in $names; do
      prefix=${name%%"$rendered"*}
      suffix=${name#*"$rendered"}
      if [ "$name" = "$prefix$rendered$suffix" ] && [ -n "$prefix$suffix" ]; then
        case $owner in
          "$prefix"*"$suffix"*) refuse name "$name" "$rendered" ;;
        esac
      fi
    done

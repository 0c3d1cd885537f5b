#@ The container runs this script with bash.
# The next line restarts no pod when it changes.
/bin/sh /etc/kafka-k8s/refuse-copy.sh || exit
# Runs CMAK, and adds this cluster to CMAK as soon as CMAK answers.
register() {
  body="name=@CLUSTER@&zkHosts=$ZK_HOSTS&kafkaVersion=@KAFKA_VERSION@&securityProtocol=PLAINTEXT"
  exec 3<>/dev/tcp/127.0.0.1/@PORT@ || return 1
  printf 'POST /clusters HTTP/1.0\r\nHost: localhost\r\nAuthorization: Basic %s\r\nContent-Type: application/x-www-form-urlencoded\r\nContent-Length: %d\r\n\r\n%s' \
    "$(printf '%s' "$KAFKA_MANAGER_USERNAME:$KAFKA_MANAGER_PASSWORD" | base64 -w 0)" "${#body}" "$body" >&3
  answer="$(tr -d '\r' <&3)"
  case "$answer" in *Done!* | *'Cluster already exists'*) return ;; esac
  reason="$(echo "$answer" | sed -n 's/.*Yikes!<[^>]*> *//p; s/.*-feedback">\([^<]*\).*/\1/p')"
  echo "CMAK did not add the cluster @CLUSTER@: ${answer%%$'\n'*}. $reason"
  # Status 4xx is the answer to the request itself, and would not change.
  [[ "$answer" == HTTP/1.?' 4'* ]]
}
until register 2>/dev/null; do sleep 5; done &
# It signs the cookies of one start.
export APPLICATION_SECRET="$(head -c 32 /dev/urandom | base64 -w 0)"
exec /opt/cmak/bin/cmak -Dhttp.port=@PORT@ -Dpidfile.path=/dev/null \
  -Dlogger.file=@LOGBACK@ -Dlogback.configurationFile=@LOGBACK@ \
  -J-XX:MaxRAMPercentage=50 -J--add-exports=java.base/sun.net.www.protocol.file=ALL-UNNAMED

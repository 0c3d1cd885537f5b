#@ The end of certificates.sh in Kafka's pods. It makes Kafka load renewed certificates.
host="$POD_NAME@DOMAIN@"
id=@ID@
export KAFKA_HEAP_OPTS="-Xmx64m -XX:+ExitOnOutOfMemoryError" KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1"
# Any change of a dynamic setting of this node will do: this one says what holds anyway, and is gone afterwards.
setting=listener.name.@LISTENER@.ssl.keystore.type
#@if CLUSTER_CERTIFICATE
# Kafka's own certificate may be older than the pod, and lack its name.
admin=@STORES_DIR@/admin.properties
{ cat @ADMIN_CONFIG@; echo ssl.endpoint.identification.algorithm=; } >"$admin"
configure() { @KAFKA_CONFIGS@ @BOOTSTRAP_OPTION@ "$host:@PORT@" --command-config "$admin" --alter --entity-type brokers --entity-name "$id" "$@"; }
#@else
configure() { @KAFKA_CONFIGS@ @BOOTSTRAP_OPTION@ "$host:@PORT@"@LOGIN_OPTION@ --alter --entity-type brokers --entity-name "$id" "$@"; }
#@end
#@if CONTROLLER
#@ Kafka's tools reach controllers only from metadata.version 3.7 on. The line above stays, because its removal would restart users' pods.
@NO_RESTART@
configure() (. @CONFIG_DIR@/functions.sh; @ASK_CONFIGURE@ "$@" >&2)
#@end
reread() { configure --add-config "$setting=PEM" && { sleep 5; configure --delete-config "$setting" || true; }; }
# The certificates themselves: a change that Kafka refuses is only in its log.
serves() {
  command -v keytool >/dev/null || return 0
  keytool -J-Xmx64m -printcert -rfc -sslserver "$host:$1" 2>/dev/null | tr -d '\r\n' | grep -qF -e "$(sed -n '/BEGIN CERT/,/END CERT/p; /END CERT/q' "@SECRETS_DIR@/$2/tls.crt" | tr -d '\r\n')"
}
#@if RESTARTS
# Connections to KRaft controllers keep the certificates of the start (KAFKA-20025). So after a renewal each pod restarts
# Kafka once, in ten minutes of a week that are its own, and only while nobody else is missing.
old=
#@ The pods cannot agree on which pod restarts next, so the clock decides.
turn() { time=$(date +%s); [ $((time / 600 % 1000)) -eq $((id % 1000)) ] && [ $((time % 600)) -lt 300 ]; }
#@ whole succeeds while all replicas of the partitions, or all voters of the quorum, are in sync.
#@if BROKER
whole() { [ -z "$(timeout 50 @DESCRIBE_REPLICATION@ 2>/dev/null || echo unknown)" ]; }
#@else
whole() { timeout 50 @DESCRIBE_REPLICATION@ 2>/dev/null | awk '$7 == "Leader" { leader = 1 } $7 ~ /^(Leader|Follower)$/ && $4 >= 100 { behind = 1 } END { exit !leader || behind }'; }
#@end
#@ kafka-topics.sh runs out of memory with thousands of topics, and kafka-metadata-quorum.sh needs metadata.version 3.7.
#@ The lines above stay, because their removal would restart users' pods.
@NO_RESTART@
whole() (. @CONFIG_DIR@/functions.sh; timeout 50 @ASK_WHOLE@ >/dev/null 2>&1)
restart() {
  if whole; then
    echo "certificates.sh: restarts Kafka, whose connections to controllers have the old certificates."
    old=
    kill "$PPID"
  else
    echo "certificates.sh: ERROR: Kafka cannot restart, since another node is missing or behind. Restart the pod before the old certificates expire." >&2
  fi
}
#@end
known=$(files)
while sleep 60 && kill -0 "$PPID" 2>/dev/null; do
  now=$(files)
#@if RESTARTS
  [ "$now" != "$known" ] || { [ -z "$old" ] || ! turn || restart; continue; }
#@else
  [ "$now" != "$known" ] || continue
#@end
  copy || { sleep 240; continue; }
  if reread >/dev/null && sleep 15@AND_SERVES_EACH@; then
#@if RESTARTS
    known=$now old=1
#@else
    known=$now
#@end
    echo "certificates.sh: Kafka has the renewed certificates."
  else
    echo "certificates.sh: ERROR: Kafka does not have the renewed certificates. Unless this ends, restart the pod before the old ones expire." >&2
    sleep 240
  fi
done

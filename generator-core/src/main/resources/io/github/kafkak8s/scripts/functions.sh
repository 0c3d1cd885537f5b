#!/bin/sh
# The functions that the other scripts share.
host="$POD_NAME@DOMAIN@"
#@if KAFKA
id=@ID@
#@ The heap grows only in clusters with tens of thousands of partitions.
export KAFKA_HEAP_OPTS="-Xms16m -Xmx160m -XX:+ExitOnOutOfMemoryError" KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1"
export CLASSPATH=@JAR@
#@end
up() { cut -d. -f1 /proc/uptime; }

# answers HOST: whether the server there sends a byte. A server that hangs accepts connections, too.
# This pod's server may also close the connection. For another host, a mesh's proxy does that when the server is down.
#@ Even a busy server answers within 5 seconds. bash itself reads the answer, because the timeout of BusyBox would leave a child process behind.
answers() {
  timeout 6 bash -c 'trap "" PIPE; exec 3<>"/dev/tcp/$1/@PORT@" && { @REQUEST@ >&3; read -r -t 5 -n 1 -u 3 -d "" _ || { [ $? -le 128 ] && [ "$1" = localhost ]; }; }' - "$1" 2>/dev/null
}

hosts() { i=0; while [ $i -lt "$2" ]; do echo "$1-$i$3"; i=$((i + 1)); done; }
peers() { @HOSTS@; }
# others NUMBER [HOSTS]: whether so many of the other servers answer.
others() {
  missing=$1
  for other in ${2:-$(peers)}; do
    [ "$other" = "$host" ] || ! answers "$other" || missing=$((missing - 1))
    [ $missing -gt 0 ] || return 0
  done
  return 1
}
#@if KAFKA

# Kafka's network threads answer a TLS handshake, even if its request handlers hang. A real request needs a JVM, so it is sent once a minute.
hangs() {
  tls=@TLS@
  $tls || return 1
  [ $(($(up) - $(cat @RUN_DIR@/asked 2>/dev/null || echo -60))) -ge 60 ] || [ -f @SILENT@ ] || return 1
  up >@RUN_DIR@/asked
  timeout 45 @ASK_HANGS@ --peers "$(peers)" >/dev/null 2>&1
  [ $? -eq 10 ]
}
#@end

# A server that hangs hears no other signal. start.sh is its parent, and ends with it.
kill_server() {
  for stat in /proc/[0-9]*/stat; do
    { read -r pid name _ parent _ <"$stat"; } 2>/dev/null
    if [ "$name" = "(java)" ] && tr '\0' '\n' 2>/dev/null <"/proc/$parent/cmdline" | grep -q '/start[.]sh$'; then kill -9 "$pid"; fi
  done
}

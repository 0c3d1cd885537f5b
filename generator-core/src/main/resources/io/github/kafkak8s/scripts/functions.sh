#!/bin/sh
# What ready.sh and stop.sh have in common.
host="$POD_NAME@DOMAIN@"
#@if KAFKA
id=@ID@
export KAFKA_HEAP_OPTS="-Xmx64m -XX:+ExitOnOutOfMemoryError" KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1"
#@end
up() { cut -d. -f1 /proc/uptime; }

# answers HOST: whether the server there says anything, or closes the connection. One that hangs accepts connections, too.
#@ Even a busy server answers within 5 seconds. bash itself reads the answer, because the timeout of BusyBox would leave a child process behind.
answers() {
  timeout 6 bash -c 'trap "" PIPE; exec 3<>"/dev/tcp/$1/@PORT@" && { @REQUEST@ >&3; read -r -t 5 -u 3 -d "" _; [ $? -le 128 ]; }' - "$1" 2>/dev/null
}

hosts() { i=0; while [ $i -lt "$2" ]; do echo "$1-$i$3"; i=$((i + 1)); done; }
# others NUMBER: whether so many of the other servers answer.
others() {
  missing=$1
  for other in $(@HOSTS@); do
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

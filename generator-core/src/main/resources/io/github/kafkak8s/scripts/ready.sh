#!/bin/sh
#@if BROKER
# Ready means: since it started, this broker has been in the ISR of every partition that it has, and it still answers.
#@else
# Ready means: since it started, this controller has caught up with the quorum, and it still answers.
#@end
# Kafka's tools tell the first: a file remembers it, so that later probes start no JVM. To go on regardless: touch @IN_SYNC@
. @CONFIG_DIR@/functions.sh
if [ -f @IN_SYNC@ ]; then
  # If no other answers either, all are busy, and clients need an address.
  if answers localhost || ! others 1; then rm -f @SILENT@; exit 0; fi
  [ -f @SILENT@ ] || up >@SILENT@
  silence=$(($(up) - $(cat @SILENT@)))
  echo "Kafka has not answered for $silence seconds"
  # Text in that file means that the pod stops: Kafka may close its port long before it ends.
#@ Five minutes are longer than the pauses from which Kafka recovers by itself.
  if [ "$silence" -ge 300 ] && [ ! -s @IN_SYNC@ ]; then kill_server; fi
  exit 1
fi
if ! answer=$(timeout 50 @DESCRIBE_REPLICATION@ 2>&1); then
  why=$(echo "$answer" | grep -v WARN | head -n 1)
  echo "Kafka does not answer${why:+: $why}"
  exit 1
fi
#@if BROKER
echo "$answer" | awk -v id="$id" -v node=",$id," '
$7 == "Replicas:" && index("," $8 ",", node) && !index("," $10 ",", node) { n++; example = $2 "-" $4 }
END { if (n) { print "not yet in sync: " n " partitions, such as " example; exit 1 } }' || exit 1
#@else
echo "$answer" | awk -v id="$id" -v node=",$id," '
$1 == id && $7 != "Observer" { lag = $4; found = 1 }
END { if (!found || lag >= 100) { print "not yet in the quorum, or " lag " records behind"; exit 1 } }' || exit 1
#@end
rm -f @SILENT@
touch @IN_SYNC@

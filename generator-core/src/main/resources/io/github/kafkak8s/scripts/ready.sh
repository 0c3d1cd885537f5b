#!/bin/sh
#@if BROKER
# Ready means: since it started, this broker has been in the ISR of every partition that it has, and it still answers.
#@else
# Ready means: since it started, this controller has caught up with the quorum, and it still answers.
#@end
# node.jar tells the first: a file remembers it, so that later probes need not ask. To go on regardless: touch @IN_SYNC@
. @CONFIG_DIR@/functions.sh
. @CONFIG_DIR@/guard.sh
ready() { rm -f @SILENT@; has_wanted_settings || exit 1; remember; exit 0; }
if [ -f @WAITING@ ]; then cat @WAITING@; exit 1; fi
if [ -f @IN_SYNC@ ]; then
  # If no other answers either, all are busy, and clients need an address.
  if answers localhost; then hangs || ready; else others 1 || ready; fi
  [ -f @SILENT@ ] || up >@SILENT@
  silence=$(($(up) - $(cat @SILENT@)))
  echo "Kafka has not answered for $silence seconds"
  # Text in that file means that the pod stops: Kafka may close its port long before it ends.
#@ Five minutes are longer than the pauses from which Kafka recovers by itself.
  if [ "$silence" -ge 300 ] && [ ! -s @IN_SYNC@ ]; then kill_server; fi
  exit 1
fi
#@ The startup probe also passes behind a mesh's proxy, or while the pod waits with an empty disk.
answers localhost || { echo "Kafka does not answer yet"; exit 1; }
if ! answer=$(timeout 50 @ASK_IN_SYNC@ 2>&1); then
#@ The JVM reports JAVA_TOOL_OPTIONS first, and kubectl shows only the first line of an event.
  answer=$(echo "$answer" | sed '/^Picked up /d')
  echo "${answer:-Kafka does not answer within 50 seconds}" | head -n 3
  exit 1
fi
touch @IN_SYNC@
ready

#!/bin/sh
# Before this server stops: waits, for @MAX_SECONDS@ seconds at most, until the others are a majority without it.
. @CONFIG_DIR@/functions.sh
# A server that hangs does not hear the order to stop.
#@if KAFKA
if [ -f @IN_SYNC@ ] && [ -f @SILENT@ ] && { ! answers localhost || hangs; }; then kill_server; exit 0; fi
[ ! -f @IN_SYNC@ ] || echo stops >@IN_SYNC@
#@else
#@ ZooKeeper has no ready.sh that records a silence, so this script asks twice.
if ! answers localhost && ! answers localhost; then kill_server; exit 0; fi
#@end
may_stop() { others @MAJORITY@; }
@WAIT@
# Brokers that stop at the same time cannot leave without this server.
sleep @DELAY_SECONDS@

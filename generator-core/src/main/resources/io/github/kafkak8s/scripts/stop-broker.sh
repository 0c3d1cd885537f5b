#!/bin/sh
#@if NEEDS_MAJORITY
# Before this broker stops: waits, for @MAX_SECONDS@ seconds at most, while a partition that it has in sync lacks another replica,
# or the other controllers are no majority.
#@else
# Before this broker stops: waits, for @MAX_SECONDS@ seconds at most, while a partition that it has in sync lacks another replica.
#@end
# To stop it at once: rm @IN_SYNC@
. @CONFIG_DIR@/functions.sh
# A server that hangs does not hear the order to stop.
if [ -f @IN_SYNC@ ] && [ -f @SILENT@ ] && { ! answers localhost || hangs; }; then kill_server; exit 0; fi
[ ! -f @IN_SYNC@ ] || echo stops >@IN_SYNC@
#@if POOLS
#@ Without turns, a broker of each pool would find all replicas in sync at the same moment, and stop.
# Pools roll side by side: each has its own @TURN_SECONDS@ of every @ROUND_SECONDS@ seconds to stop a broker, and sees those of the others.
turn() { now=$(date +%s); [ $((now / @TURN_SECONDS@ % @POOL_COUNT@)) -eq @POOL_INDEX@ ] && [ $((now % @TURN_SECONDS@)) -lt "$1" ]; }
#@end
#@if NEEDS_MAJORITY
#@ Plain brokers and pools answer too, but have no vote.
voters() { sed -n 's/^controller[.]quorum[.]voters=//p' @CONFIG_DIR@/server.properties | tr , '\n' | sed 's/.*@//; s/:.*//'; }
#@end
# Whether each partition that this broker has in sync has all other replicas.
replaceable() { timeout $((end + @CHECK_SECONDS@ - $(up))) @ASK_REPLACEABLE@ >/dev/null 2>&1; }
#@if POOLS
may_stop() { @MAJORITY_AND@turn 10 && replaceable && turn 20; }
#@else
may_stop() { @MAJORITY_AND@replaceable; }
#@end
@WAIT@

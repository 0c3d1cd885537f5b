#@ A part of stop-broker.sh and stop-quorum.sh. It waits until their function may_stop succeeds.
# The pod knows its own name from /etc/hosts, even when its Service is gone.
reachable() { for _ in 1 2 3; do timeout 5 bash -c ": </dev/tcp/$host/@PORT@ </dev/tcp/${host#*.}/@PORT@" 2>/dev/null && return; sleep 1; done; return 1; }
end=$(($(up) + @SECONDS@))
#@if KAFKA
while [ -f @IN_SYNC@ ] && [ "$(up)" -lt "$end" ] && reachable && ! may_stop; do sleep 2; done
#@else
while [ "$(up)" -lt "$end" ] && reachable && ! may_stop; do sleep 2; done
#@end

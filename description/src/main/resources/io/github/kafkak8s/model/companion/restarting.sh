#@ The command of a container: runs the program $0, and restarts the program whenever it exits.
trap 'kill "$child"; wait "$child"; exit 0' TERM
while :; do
  "$0" "$@" & child=$!
  wait "$child" || echo "$0 ended, and starts again in 10 seconds" >&2
  sleep 10 & child=$!
  wait "$child"
done

#@ The command of a container: waits until Kafka answers, and then runs the program $0.
#@ Not every nc has -z. Without that option, nc ends when Kafka closes the connection.
#@if CLIENT_CERTIFICATE
#@ Programs read their certificates only once, and cert-manager renews a certificate a month before it expires.
trap 'exit 0' TERM; until nc -w 5 @HOST@ @PORT@ </dev/null >/dev/null 2>&1; do sleep 2; done; exec timeout 604800 "$0" "$@"
#@else
trap 'exit 0' TERM; until nc -w 5 @HOST@ @PORT@ </dev/null >/dev/null 2>&1; do sleep 2; done; exec "$0" "$@"
#@end

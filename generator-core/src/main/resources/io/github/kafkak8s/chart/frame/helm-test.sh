#@ The command of the pod that helm test starts: produces a message, and consumes it.
set -eu
cd @FOLDER@
topic="helm-test-$(date +%s)"
# Right after an installation, the brokers may still be starting.
for attempt in 1 2 3 4 5 6 7 8 9 10; do
  ./kafka-topics@SUFFIX@ --bootstrap-server "$BOOTSTRAP"@ADMIN_LOGIN@ --create --if-not-exists --topic "$topic" --partitions 1 && break
  [ "$attempt" -lt 10 ]
  sleep 10
done
echo "hello from helm test" | ./kafka-console-producer@SUFFIX@ --bootstrap-server "$BOOTSTRAP"@PRODUCER_LOGIN@ --topic "$topic"
./kafka-console-consumer@SUFFIX@ --bootstrap-server "$BOOTSTRAP"@CONSUMER_LOGIN@ --topic "$topic" --from-beginning --max-messages 1 \
  --timeout-ms 60000 | grep -x "hello from helm test"
./kafka-topics@SUFFIX@ --bootstrap-server "$BOOTSTRAP"@ADMIN_LOGIN@ --delete --topic "$topic"

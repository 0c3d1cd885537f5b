#@ Runs kafka-topics in an old broker's container. The old image can have Kafka's tools in any of several folders.
#@ The tool must not inherit the broker's variables, because it would claim the broker's metrics port and memory.
#@if LOGIN
#@ The password travels through standard input, so no process list shows it.
kubectl get secret -n @NAMESPACE@ @SECRET@ -o 'jsonpath={.data.@KEY@}' | base64 -d |
  kubectl exec -i -n @NAMESPACE@ @POD@ -c @CONTAINER@ -- sh -c 'unset JMX_PORT KAFKA_JMX_OPTS KAFKA_OPTS; export KAFKA_HEAP_OPTS=-Xmx256m; PATH=$PATH:/opt/kafka/bin:/opt/bitnami/kafka/bin; tool=$(command -v kafka-topics.sh || command -v kafka-topics || echo kafka-topics.sh); read -r secret
  for which in @LISTS@; do
    echo "$which:"
#@if JAAS_ENTRY
    printf "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=@MECHANISM@\nsasl.jaas.config=%s\n" "$(printf %s "$secret" | sed "s/[\\]/&&/g")" |
#@else
    printf "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=@MECHANISM@\nsasl.jaas.config=org.apache.kafka.common.security.@MODULE@ required username=\"%s\" password=\"%s\";\n" @USER@ "$secret" |
#@end
      "$tool" @SERVER_OPTION@ --command-config /dev/stdin --describe --$which-partitions
  done'
#@else
kubectl exec -n @NAMESPACE@ @POD@ -c @CONTAINER@ -- sh -c 'unset JMX_PORT KAFKA_JMX_OPTS KAFKA_OPTS; export KAFKA_HEAP_OPTS=-Xmx256m; PATH=$PATH:/opt/kafka/bin:/opt/bitnami/kafka/bin; tool=$(command -v kafka-topics.sh || command -v kafka-topics || echo kafka-topics.sh); for which in @LISTS@; do
    echo "$which:"
    "$tool" @SERVER_OPTION@ --describe --$which-partitions
  done'
#@end

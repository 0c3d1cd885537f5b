brokers: 5
image: example.com/cp-server
imageTag: 7.0.0
heapOptions: -Xmx2g
configurationOverrides: {num.partitions: "4"}
customEnv: {TZ: Etc/UTC}
persistence: {size: 40Gi, disksPerBroker: 2}
prometheus: {jmx: {enabled: true, port: 5557}}
jmx: {port: 5554}
nodeport: {enabled: true, firstListenerPort: 31100}
cp-zookeeper: {enabled: true, servers: 5}
cp-kafka: {brokers: 5}
cp-schema-registry: {enabled: true}

# Written after the facts of github.com/mchianale/loan_request_app, k8s/kafka-0-deployment.yaml to kafka-2-deployment.yaml and the files beside them
apiVersion: apps/v1
kind: Deployment
metadata: {name: credit-0, namespace: demo, labels: {io.kompose.service: credit-0}}
spec: {replicas: 1, strategy: {type: Recreate}, selector: {matchLabels: {io.kompose.service: credit-0}}, template: {
  metadata: {labels: {io.kompose.service: credit-0}},
  spec: {
    initContainers: [{name: patience, image: busybox, command: [sh, -c, "while ! nc -z keeper 2181; do sleep 1; done"]}],
    containers: [{name: credit-0, image: "bitnami/kafka:latest", ports: [{containerPort: 9092}, {containerPort: 29092}],
      env: [{name: KAFKA_CFG_BROKER_ID, value: "0"}, {name: KAFKA_CFG_ZOOKEEPER_CONNECT, value: "keeper:2181"},
        {name: KAFKA_CFG_LISTENERS, value: "INTERNAL://:9092,EXTERNAL://:29092"},
        {name: KAFKA_CFG_ADVERTISED_LISTENERS, value: "INTERNAL://credit-0:9092,EXTERNAL://localhost:29092"},
        {name: KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP, value: "EXTERNAL:PLAINTEXT,INTERNAL:PLAINTEXT"},
        {name: KAFKA_CFG_INTER_BROKER_LISTENER_NAME, value: INTERNAL}, {name: ALLOW_PLAINTEXT_LISTENER, value: "yes"}],
      volumeMounts: [{name: records, mountPath: /bitnami/kafka}]}],
    volumes: [{name: records, persistentVolumeClaim: {claimName: credit-0-records}}]}}}
---
{apiVersion: v1, kind: Service, metadata: {name: credit-0, namespace: demo}, spec: {selector: {io.kompose.service: credit-0}, ports: [{name: "9092", port: 9092, targetPort: 9092}, {name: "29092", port: 29092, targetPort: 29092}]}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: credit-0-records, namespace: demo}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Mi}}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: credit-1, namespace: demo, labels: {io.kompose.service: credit-1}}
spec: {replicas: 1, strategy: {type: Recreate}, selector: {matchLabels: {io.kompose.service: credit-1}}, template: {
  metadata: {labels: {io.kompose.service: credit-1}},
  spec: {
    initContainers: [{name: patience, image: busybox, command: [sh, -c, "while ! nc -z keeper 2181; do sleep 1; done"]}],
    containers: [{name: credit-1, image: "bitnami/kafka:latest", ports: [{containerPort: 9092}, {containerPort: 29093}],
      env: [{name: KAFKA_CFG_BROKER_ID, value: "1"}, {name: KAFKA_CFG_ZOOKEEPER_CONNECT, value: "keeper:2181"},
        {name: KAFKA_CFG_LISTENERS, value: "INTERNAL://:9092,EXTERNAL://:29093"},
        {name: KAFKA_CFG_ADVERTISED_LISTENERS, value: "INTERNAL://credit-1:9092,EXTERNAL://localhost:29093"},
        {name: KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP, value: "EXTERNAL:PLAINTEXT,INTERNAL:PLAINTEXT"},
        {name: KAFKA_CFG_INTER_BROKER_LISTENER_NAME, value: INTERNAL}, {name: ALLOW_PLAINTEXT_LISTENER, value: "yes"}],
      volumeMounts: [{name: records, mountPath: /bitnami/kafka}]}],
    volumes: [{name: records, persistentVolumeClaim: {claimName: credit-1-records}}]}}}
---
{apiVersion: v1, kind: Service, metadata: {name: credit-1, namespace: demo}, spec: {selector: {io.kompose.service: credit-1}, ports: [{name: "9092", port: 9092, targetPort: 9092}, {name: "29093", port: 29093, targetPort: 29093}]}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: credit-1-records, namespace: demo}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Mi}}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: credit-2, namespace: demo, labels: {io.kompose.service: credit-2}}
spec: {replicas: 1, strategy: {type: Recreate}, selector: {matchLabels: {io.kompose.service: credit-2}}, template: {
  metadata: {labels: {io.kompose.service: credit-2}},
  spec: {
    initContainers: [{name: patience, image: busybox, command: [sh, -c, "while ! nc -z keeper 2181; do sleep 1; done"]}],
    containers: [{name: credit-2, image: "bitnami/kafka:latest", ports: [{containerPort: 9092}, {containerPort: 29094}],
      env: [{name: KAFKA_CFG_BROKER_ID, value: "2"}, {name: KAFKA_CFG_ZOOKEEPER_CONNECT, value: "keeper:2181"},
        {name: KAFKA_CFG_LISTENERS, value: "INTERNAL://:9092,EXTERNAL://:29094"},
        {name: KAFKA_CFG_ADVERTISED_LISTENERS, value: "INTERNAL://credit-2:9092,EXTERNAL://localhost:29094"},
        {name: KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP, value: "EXTERNAL:PLAINTEXT,INTERNAL:PLAINTEXT"},
        {name: KAFKA_CFG_INTER_BROKER_LISTENER_NAME, value: INTERNAL}, {name: ALLOW_PLAINTEXT_LISTENER, value: "yes"}],
      volumeMounts: [{name: records, mountPath: /bitnami/kafka}]}],
    volumes: [{name: records, persistentVolumeClaim: {claimName: credit-2-records}}]}}}
---
{apiVersion: v1, kind: Service, metadata: {name: credit-2, namespace: demo}, spec: {selector: {io.kompose.service: credit-2}, ports: [{name: "9092", port: 9092, targetPort: 9092}, {name: "29094", port: 29094, targetPort: 29094}]}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: credit-2-records, namespace: demo}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Mi}}}}

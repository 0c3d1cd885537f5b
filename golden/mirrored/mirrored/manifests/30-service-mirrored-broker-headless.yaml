apiVersion: v1
kind: Service
metadata:
  name: mirrored-broker-headless
  namespace: kafka
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: mirrored
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
spec:
  clusterIP: None
  ports:
  - name: replication
    port: 9091
    protocol: TCP
    targetPort: replication
  - name: client
    port: 9092
    protocol: TCP
    targetPort: client
  - name: controller
    port: 9093
    protocol: TCP
    targetPort: controller
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: mirrored
    app.kubernetes.io/name: kafka
  type: ClusterIP

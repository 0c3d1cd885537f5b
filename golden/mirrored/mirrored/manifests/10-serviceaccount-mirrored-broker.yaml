apiVersion: v1
kind: ServiceAccount
metadata:
  name: mirrored-broker
  namespace: kafka
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: mirrored
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
automountServiceAccountToken: false

apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mirrored-broker
  namespace: kafka
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: mirrored
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: broker
          app.kubernetes.io/instance: mirrored
          app.kubernetes.io/name: kafka
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: mirror-maker
          app.kubernetes.io/instance: mirrored
          app.kubernetes.io/name: kafka
    ports:
    - port: replication
      protocol: TCP
    - port: controller
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: mirrored
          app.kubernetes.io/name: kafka
    - podSelector: {}
    ports:
    - port: client
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: broker
      app.kubernetes.io/instance: mirrored
      app.kubernetes.io/name: kafka
  policyTypes:
  - Ingress

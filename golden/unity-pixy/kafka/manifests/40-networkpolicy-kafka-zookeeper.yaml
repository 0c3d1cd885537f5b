apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kafka-zookeeper
  namespace: test
  labels:
    app.kubernetes.io/component: zookeeper
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: broker
          app.kubernetes.io/instance: kafka
          app.kubernetes.io/name: kafka
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: zookeeper
          app.kubernetes.io/instance: kafka
          app.kubernetes.io/name: kafka
    ports:
    - port: client
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: zookeeper
          app.kubernetes.io/instance: kafka
          app.kubernetes.io/name: kafka
    ports:
    - port: server
      protocol: TCP
    - port: election
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: zookeeper
      app.kubernetes.io/instance: kafka
      app.kubernetes.io/name: kafka
  policyTypes:
  - Ingress

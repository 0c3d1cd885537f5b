apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: secured-broker
  namespace: kafka
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: secured
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: secured
          app.kubernetes.io/name: kafka
    ports:
    - port: replication-tls
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: secured
          app.kubernetes.io/name: kafka
    - podSelector: {}
    ports:
    - port: client
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: secured
          app.kubernetes.io/name: kafka
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: batch
    - namespaceSelector:
        matchLabels:
          team: reports
    ports:
    - port: jobs
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: broker
      app.kubernetes.io/instance: secured
      app.kubernetes.io/name: kafka
  policyTypes:
  - Ingress

apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mirrored-mirror-maker
  namespace: kafka
  labels:
    app.kubernetes.io/component: mirror-maker
    app.kubernetes.io/instance: mirrored
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: mirror-maker
      app.kubernetes.io/instance: mirrored
      app.kubernetes.io/name: kafka
  policyTypes:
  - Ingress

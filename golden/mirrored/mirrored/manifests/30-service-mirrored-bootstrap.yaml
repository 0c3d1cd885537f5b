apiVersion: v1
kind: Service
metadata:
  name: mirrored-bootstrap
  namespace: kafka
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: mirrored
    app.kubernetes.io/managed-by: kafka-k8s
    app.kubernetes.io/name: kafka
spec:
  ports:
  - name: client
    port: 9092
    protocol: TCP
    targetPort: client
  selector:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: mirrored
    app.kubernetes.io/name: kafka
  type: ClusterIP

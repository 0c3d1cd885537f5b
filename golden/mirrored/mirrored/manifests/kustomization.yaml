apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- 10-serviceaccount-mirrored-broker.yaml
- 20-configmap-mirrored-broker-config.yaml
- 20-configmap-mirrored-mirror-maker.yaml
- 30-service-mirrored-bootstrap.yaml
- 30-service-mirrored-broker-headless.yaml
- 40-networkpolicy-mirrored-broker.yaml
- 40-networkpolicy-mirrored-mirror-maker.yaml
- 50-poddisruptionbudget-mirrored-broker.yaml
- 60-statefulset-mirrored-broker.yaml
- 80-deployment-mirrored-mirror-maker.yaml

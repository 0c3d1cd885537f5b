#@ The command of an init container: writes the node's zone to the file from which start.sh reads it.
kubectl get node "$NODE_NAME" -o 'jsonpath={.metadata.labels.@ZONE_LABEL@}' >@ZONE_FILE@

#@ Prints meta.properties of each pod of a StatefulSet. The command has one line, because Maven writes a prefix before each line.
#@if ADDRESSES
#@ Start scripts compute some addresses, so only the file with which Kafka was started has them.
#@ That file can also contain passwords, so the command prints only one setting.
for pod in @PODS@; do echo "pod=$pod"; kubectl exec -n @NAMESPACE@ "$pod" -c @CONTAINER@ -- sh -c 'cat "$0"/meta.properties; cat /proc/[0-9]*/cmdline | tr "\0" "\n" | grep "^[^-].*[.]properties$" | sort -u | xargs sed -n "/^advertised.listeners=/p"' @LOG_DIR@; done
#@else
for pod in @PODS@; do echo "pod=$pod"; kubectl exec -n @NAMESPACE@ "$pod" -c @CONTAINER@ -- cat @LOG_DIR@/meta.properties; done
#@end

#!/bin/sh
# Fails under another namespace or name, as in a Kustomize overlay. All addresses in this pod's files would lead to the original cluster.
set -u
if [ -z "${KUBERNETES_SERVICE_HOST:-}" ]; then
  exit 0
fi
refuse() {
  message="This pod stops, because it has the $1 $2 instead of $3, and would work on the original Kafka cluster: render the files again for the new $1."
  if [ -w /dev/termination-log ]; then
    echo "$message" >/dev/termination-log
  fi
  echo "$message" >&2
  exit 1
}

#@ A new variable would restart running pods, so only Jobs have one. Without the cluster's DNS, the namespace of other pods stays unknown.
# The kubelet puts the pod's namespace into the search domains.
searched=$(grep -s '^search' /etc/resolv.conf | tr ' ' '\n' | sed -n 's/^\([^.]*\)[.]svc[.].*/\1/p')
namespaces=${KAFKA_K8S_NAMESPACE:-$searched}
if [ -n "$namespaces" ] && ! echo "$namespaces" | grep -qxF "@NAMESPACE@"; then
  refuse namespace "$(echo "$namespaces" | head -n 1)" "@NAMESPACE@"
fi

#@if SERVER
if [ "${POD_NAME%-*}" != "@NAMES@" ]; then
  refuse name "${POD_NAME%-*}" "@NAMES@"
fi
#@else
if [ -n "${KAFKA_K8S_JOB:-}" ]; then
  # People choose other names for Jobs, or for their ServiceAccounts. Only a copy has the same prefix and suffix in both.
  name=$KAFKA_K8S_ACCOUNT
  owner=$KAFKA_K8S_JOB
else
  # The name of a Deployment's pod ends with a hash, which Kubernetes may cut, and five random characters.
  name=$(printenv HOSTNAME | sed -E 's/-?.{5}$//; s/-[^-]*$//')
  owner=$name
fi
names="@NAMES@"
for rendered in $names; do
  prefix=${name%%"$rendered"*}
  suffix=${name#*"$rendered"}
  if [ "$name" = "$prefix$rendered$suffix" ] && [ -n "$prefix$suffix" ]; then
    case $owner in
      "$prefix"*"$suffix"*) refuse name "$name" "$rendered" ;;
    esac
  fi
done
#@end

#@ A part of guard.sh.
# A node with an empty disk waits until it cannot become a leader for data that only other nodes have.
await_others() {
  # Kafka writes these files at its first start. A marker stays until the pod is ready, also after a crash.
  roles=$(setting 'process[.]roles')
  case $roles in *controller*) exists "$metadata_dir"/__cluster_metadata-0/*.log || mark "$metadata_dir" ;; esac
  if [ "$roles" != controller ]; then
    for dir in $(echo "$log_dirs" | tr , ' '); do exists "$dir"/*-checkpoint || mark "$dir"; done
  fi
  for dir in $all_dirs; do if [ -e "$dir/catching-up" ]; then wait_as_empty; break; fi; done
  started=$(seconds)
}
mark() { { mkdir -p "$1" && touch "$1/catching-up"; } 2>/dev/null || true; }
wait_as_empty() {
  await && return 0
  # The other controllers need this node's vote, but its broker must not start yet.
  [ $? -eq 10 ] || exit 1
  @KAFKA_SERVER_START@ @RUN_DIR@/controller.properties &
  controller=$!
  await --controller-pid "$controller" || exit 1
  kill "$controller"
  wait "$controller" || true
}
exists() { for file; do [ ! -e "$file" ] || return 0; done; return 1; }

#@ The subshell keeps Kafka's own JVM options apart. It runs in the background, so that start.sh hears the order to stop.
await() {
  (
    unset KAFKA_OPTS KAFKA_JMX_OPTS KAFKA_LOG4J_OPTS EXTRA_ARGS
    . @CONFIG_DIR@/functions.sh
    exec @AWAIT@ --peers "$(peers)" --config "$settings" "$@"
  ) &
  wait $!
}

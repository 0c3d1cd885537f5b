#@ A part of guard.sh.
#@if DYNAMIC_QUORUM
#@ Kafka's file may still list the voters from before the quorum became dynamic.
# A dynamic quorum keeps its voters in the metadata log.
check_voters() { :; }
#@else
# Under other controllers, Kafka would cut its metadata log, and lose its topics. Kafka itself notes the voters, also on brokers.
check_voters() {
  # In a migration from ZooKeeper, nodes start with other metadata on purpose.
  [ -z "$(setting 'zookeeper[.]connect')" ] || return 0
  noted=$(tr '{}' '\n\n' 2>/dev/null <"$metadata_dir/__cluster_metadata-0/quorum-state" | sed -n 's/^"voterId":\([0-9]*\)$/\1/p' | sorted)
  named=$(setting 'controller[.]quorum[.]voters' | tr , '\n' | cut -d@ -f1 | sorted)
  case $noted in "" | "$named") return 0 ;; esac
  [ "${ACCEPTED_VOTERS:-}" != "$named" ] || return 0
  refusal="The data of $POD_NAME belongs to the controllers $noted, but its settings name the controllers $named. Kafka could lose all topics, so the disk is untouched."
  refusal="$refusal Revert the change of the controllers, and delete this pod. Only if the metadata of $named is the right one, set the environment variable ACCEPTED_VOTERS=$named."
  [ ! -w /dev/termination-log ] || echo "$refusal" >/dev/termination-log
  echo "$refusal" >&2
  exit 1
}
sorted() { sort -n | tr '\n' , | sed 's/,$//'; }
#@end

#@ A part of guard.sh.
# Under other controllers, Kafka would cut its metadata log, and lose its topics. Kafka itself notes the voters, also on brokers.
check_voters() {
  # In a migration from ZooKeeper, nodes start with other metadata on purpose.
  [ -z "$(setting 'zookeeper[.]connect')" ] || return 0
  noted=$(tr '{}' '\n\n' 2>/dev/null <"$metadata_dir/__cluster_metadata-0/quorum-state" | sed -n 's/^"voterId":\([0-9]*\)$/\1/p' | sorted)
  named=$(setting 'controller[.]quorum[.]voters' | tr , '\n' | cut -d@ -f1 | sorted)
  case $noted in "" | "$named") return 0 ;; esac
#@if DYNAMIC_QUORUM
  # A dynamic quorum gains and loses voters, and Kafka's file may still list its first ones.
  for voter in $(echo "$noted" | tr , ' '); do case ",$named," in *",$voter,"*) return 0 ;; esac; done
#@end
  [ "$(echo "${ACCEPTED_VOTERS:-}" | tr -cs 0-9 '\n' | sed '/^$/d' | sorted)" != "$named" ] || return 0
  refusal="The data of $POD_NAME belongs to the controllers $noted, but its settings name the controllers $named. Kafka could lose all topics, so the disk is untouched."
  refusal="$refusal If the settings are wrong, revert the change of the controllers, and delete this pod."
#@if COMBINED
#@ A volume that notes more voters may have run with wrong settings. Returning to those would stop the real voters.
  case $named in "$noted",*) refusal="$refusal To add brokers, set voters to $(echo "$noted" | tr , '\n' | grep -c .) in the chart's values or the description." ;; esac
#@end
  refusal="$refusal Only if $named have the metadata of all your topics, set the environment variable ACCEPTED_VOTERS=$named."
  [ ! -w /dev/termination-log ] || echo "$refusal" >/dev/termination-log
  echo "$refusal" >&2
  exit 1
}
sorted() { sort -n | tr '\n' , | sed 's/,$//'; }

#@ A part of guard.sh. Without it, one wrong setting and the restart of a second pod would stop the cluster.
# The volume keeps the last settings with which this pod was ready. If Kafka fails with newer ones, the next start uses the kept ones.
good=$metadata_dir/last-good.properties
#@ The lines that start.sh adds stay out, because they follow the pod, and may refer to passwords.
rendered() { sed '/^# This pod$/,$d' "$settings"; }
# Older values of these settings could open a listener, admit a user, or hide data.
fixed='listener|^ssl|sasl|authoriz|super[.]users|allow[.]everyone|principal|security|provider|roles|quorum|log[.]dirs?$|inter[.]broker|zookeeper|remote[.]log|^rsm[.]|^rlmm[.]'

choose_settings() {
  rm -f @RUN_DIR@/fell-back
  trap 'note_failure $?' EXIT
  [ -s "$good" ] && [ "$(rendered)" = "$(cat @RUN_DIR@/failed 2>/dev/null)" ] || return 0
#@ ssl.allow.* comes without a restart, so the kept settings may lack it.
  changed=$({ rendered; cat "$good"; } | sed '/^#/d; /^$/d; /^ssl[.]allow[.]/d' | sort | uniq -u | cut -d= -f1 | sort -u | tr '\n' ' ')
  [ -n "$changed" ] || return 0
  if echo "$changed" | tr ' ' '\n' | grep -qE "$fixed"; then
    echo "Kafka has failed with new values of ${changed% }. This pod never goes back over such settings, so correct them, or revert the change." >&2
    return 0
  fi
  echo "Kafka has failed with new values of ${changed% }, and runs with its last good settings. See the error with kubectl logs --previous." \
    "Correct the settings, or revert the change. To try the same settings again, delete this pod." | tee @RUN_DIR@/fell-back >&2
  { cat "$good"; sed -n '/^# This pod$/,$p' "$settings"; } >"$settings.new"
  mv "$settings.new" "$settings"
  # If the kept settings fail too, the new ones were not the cause.
  rm @RUN_DIR@/failed
}

# Blames the settings only if Kafka was never in sync, no signal ended it, and it did not wait in vain for its quorum.
note_failure() {
  [ "$1" -ne 0 ] && [ "$1" -lt 128 ] && [ ! -f @IN_SYNC@ ] && [ ! -f @RUN_DIR@/fell-back ] || return 0
  [ -n "${formatted:-}" ] && ! quorum_accepts || rendered >@RUN_DIR@/failed
}
quorum_accepts() {
  all=0 up=0 quorum=$(setting 'controller[.]quorum[.]voters')
  [ -n "$(setting 'process[.]roles')" ] || quorum=$(setting 'zookeeper[.]connect')
  for server in $(echo "${quorum%%/*}" | tr , ' '); do
    all=$((all + 1)) server=${server#*@}
    if [ "${server%%.*}" = "$POD_NAME" ] || timeout 2 bash -c ": </dev/tcp/${server%:*}/${server#*:}" 2>/dev/null; then up=$((up + 1)); fi
  done
  [ $((up * 2)) -gt "$all" ]
}

# For ready.sh. A pod that fell back serves its partitions and votes, but stays unready, which stops the update.
has_wanted_settings() {
  [ -f @RUN_DIR@/fell-back ] && [ "$(rendered)" != "$(cat @CONFIG_DIR@/server.properties)" ] || return 0
  cat @RUN_DIR@/fell-back
  return 1
}

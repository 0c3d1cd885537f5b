#@ A part of guard.sh. Without it, one wrong setting and the restart of a second pod would stop the cluster.
# The volume keeps the last settings with which this pod was ready. If Kafka fails with newer ones, the next start uses the kept ones.
good=$metadata_dir/last-good.properties
#@ The lines that start.sh adds stay out, because they follow the pod, and may refer to passwords.
rendered() { sed '/^# This pod$/,$d' "$settings"; }
# Older values of these settings could open a listener, admit a user, or hide or delete records.
fixed='listener|^ssl|sasl|authoriz|super[.]users|allow[.]everyone|principal|security|provider|roles|quorum|log[.]dirs?$|inter[.]broker|zookeeper|remote[.]log|^rsm[.]|^rlmm[.]'
fixed="$fixed|delegation|policy|retention|unclean|min[.]insync"

choose_settings() {
  rm -f @RUN_DIR@/fell-back
  trap 'note_failure $?' EXIT
  grep -qs '^log[.]dirs=' "$good" && [ "$(rendered)" = "$(cat @RUN_DIR@/failed 2>/dev/null)" ] || return 0
#@ A line that comes without a restart may be missing from the kept settings.
  changed=$({ rendered; cat "$good"; } | sed '/^@NO_RESTART@$/{N;d;}; /^#/d; /^$/d' | sort | uniq -u | cut -d= -f1 | sort -u | tr '\n' ' ')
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
  waited_for_quorum || rendered >@RUN_DIR@/failed
}
#@ In KRaft mode, a broker waits for a minute. Voters that all fail early are no quorum for each other, and must still fall back.
waited_for_quorum() {
  [ -n "${started:-}" ] && { [ -z "$roles" ] || [ $(($(seconds) - started)) -ge 50 ]; } && ! quorum_accepts
}
seconds() { cut -d. -f1 /proc/uptime; }
quorum_accepts() {
  all=0 up=0 quorum=$(setting 'controller[.]quorum[.]voters')
  [ -n "$(setting 'process[.]roles')" ] || quorum=$(setting 'zookeeper[.]connect')
  for server in $(echo "${quorum%%/*}" | tr , ' '); do
    all=$((all + 1)) server=${server#*@}
    if [ "${server%%.*}" = "$POD_NAME" ] || listens "${server%:*}/${server#*:}"; then up=$((up + 1)); fi
  done
  [ $((up * 2)) -gt "$all" ]
}
# A server waits for a request. A mesh's proxy closes the connection if the server is down.
listens() { timeout 4 bash -c 'exec 3<>"/dev/tcp/$1" && { read -r -t 2 -u 3 _; [ $? -gt 128 ]; }' - "$1" 2>/dev/null; }

# For ready.sh. A pod that fell back serves its partitions and votes, but stays unready, which stops the update.
has_wanted_settings() {
  [ -f @RUN_DIR@/fell-back ] && [ "$(rendered)" != "$(cat @CONFIG_DIR@/server.properties)" ] || return 0
  cat @RUN_DIR@/fell-back
  return 1
}

#!/bin/sh
# Protects the data of the cluster when Kafka starts. start.sh and ready.sh call these functions.
settings=@RUN_DIR@/server.properties
setting() { sed -n "s/^$1=//p" "$settings" | tail -n 1 | tr -d ' '; }
log_dirs=$(setting 'log[.]dirs')
metadata_dir=$(setting 'metadata[.]log[.]dir')
metadata_dir=${metadata_dir:-${log_dirs%%,*}}
all_dirs=$(echo "$metadata_dir,$log_dirs" | tr , ' ')

@VOTERS@

@LAST_GOOD@

@EMPTY_DISK@

before_format() {
  rm -f @WAITING@ @RUN_DIR@/remembered
  check_voters
  choose_settings
}

# Once after each start, when the pod is ready. A full or broken disk must not make the pod unready.
remember() {
  [ ! -f @RUN_DIR@/remembered ] || return 0
  saved=yes
  for dir in $all_dirs; do rm -f "$dir/catching-up" || saved=; done 2>/dev/null
#@ The old file goes first. If the disk is full, the pod must not keep settings from before the last good ones.
  { [ "$(rendered)" = "$(cat "$good")" ] || { rm -f "$good" && rendered >"$good.new" && mv "$good.new" "$good"; }; } 2>/dev/null || saved=
  [ -z "$saved" ] || touch @RUN_DIR@/remembered
}

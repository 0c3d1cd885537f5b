#@ A part of start.sh. It runs when $config is complete, and before Kafka formats any folder.
# Kafka would start on an empty folder beside its data without a word, and others would delete theirs.
dirs=$(sed -n 's/^log\.dirs=//p; s/^metadata\.log\.dir=//p' "$config" | tr -d ' ' | tr '\n' ,)
for dir in $(echo "$dirs" | tr , ' '); do
  [ ! -e "$dir/meta.properties" ] || continue
  for folder in @FOLDERS@; do
    [ -e "$folder/meta.properties" ] || continue
    case ",$dirs" in *",$folder,"*) continue ;; esac
    set -- "$folder"/*-[0-9]*
    if [ -e "$1" ]; then
      echo "$POD_NAME is to use $dir, which is empty, but its partitions are in $folder." >&2
      echo "Name that folder in the description (logFolder, log.dirs), or move what it holds." >&2
      exit 1
    fi
  done
done
#@if CONTROLLER_WITH_SEVERAL_VOLUMES
# A controller whose metadata log stayed elsewhere would vote without its memory.
metadata=$(sed -n 's/^metadata\.log\.dir=//p' "$config")
metadata=${metadata:-${dirs%%,*}}
for log in $(echo "$dirs" | tr , ' '); do
  if [ -e "$log/__cluster_metadata-0" ] && [ ! -e "$metadata/__cluster_metadata-0" ]; then
    echo "The metadata log of $POD_NAME is in $log, but its settings name $metadata." >&2
    echo "Undo that change of the description, or move the folder __cluster_metadata-0 there." >&2
    exit 1
  fi
done
#@end

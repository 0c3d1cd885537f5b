# Prints the JAAS entry that the Kafka in this container uses for a listener and a mechanism, in one line.
# Usage: sh -s LISTENER MECHANISM <jaas.sh
listener=$(printf %s "$1" | tr '[:upper:]' '[:lower:]')
mechanism=$(printf %s "$2" | tr '[:upper:]' '[:lower:]')
key=listener.name.$listener.$mechanism.sasl.jaas.config
module=ScramLoginModule
[ "$mechanism" != plain ] || module=PlainLoginModule

# Only the running process tells which files count: start scripts copy and complete them.
arguments=$(
  for process in "${PROCESSES:-/proc}"/[0-9]*; do
    words=$(tr '\0\n' '\n ' 2>/dev/null <"$process/cmdline")
    if printf '%s\n' "$words" | grep -q '^\(kafka[.]Kafka\|io[.]confluent[.].*Kafka\)$'; then
      printf '%s\n' "$words"
      break
    fi
  done
)
[ -n "$arguments" ] || { echo "Kafka does not run in this container." >&2; exit 1; }
settings=$(printf '%s\n' "$arguments" | sed -n '/^\(kafka[.]Kafka\|io[.]confluent[.].*Kafka\)$/{n;p;}')
static=$(printf '%s\n' "$arguments" | sed -n 's/^-Djava[.]security[.]auth[.]login[.]config==*//p' | tail -n 1)

first_entry() {
  tr '\r\n\t' '   ' | grep -oE "org[.]apache[.]kafka[.a-z]*$module"'([^";]|"([^"\\]|\\.)*")*;' | head -n 1
}

# Joins continued lines, and undoes the escapes of a properties file. The last line with the key counts.
from_settings() {
  tr -d '\r' <"$settings" | sed -e :more -e '/\\$/{N;s/\\\n[[:space:]]*//;b more' -e '}' |
    grep "^[[:space:]]*${key}[[:space:]=:]" | tail -n 1 | awk '{
    for (i = 1; i <= length($0); i++) {
      one = substr($0, i, 1)
      if (one == "\\") {
        one = substr($0, ++i, 1)
        if (one ~ /[fnrt]/) one = " "
        else if (one == "u") one = "\\u"
      }
      printf "%s", one
    }
  } END { print "" }'
}

# Drops comments, but not what looks like one inside a password.
without_comments() {
  awk '{
    line = ""
    for (i = 1; i <= length($0); i++) {
      one = substr($0, i, 1); two = substr($0, i, 2)
      if (comment) { if (two == "*/") { comment = 0; i++ } }
      else if (quoted && one == "\\") { line = line two; i++ }
      else if (!quoted && two == "//") break
      else if (!quoted && two == "/*") { comment = 1; i++ }
      else { if (one == "\"") quoted = !quoted; line = line one }
    }
    printf "%s ", line
  } END { print "" }'
}

from_section() {
  [ -z "$static" ] || without_comments <"$static" | grep -oE "(^|[[:space:];])$1[[:space:]]*[{]"'([^"}]|"([^"\\]|\\.)*")*[}]'
}

# In the order in which Kafka looks.
entry=$(printf '%s\n' "$arguments" | grep -F "$key=" | tail -n 1 | first_entry)
[ -n "$entry" ] || entry=$(from_settings | first_entry)
[ -n "$entry" ] || entry=$(from_section "${listener}[.]KafkaServer" | first_entry)
[ -n "$entry" ] || entry=$(from_section KafkaServer | first_entry)

case $entry in
  '') echo "Neither $key nor the section KafkaServer of a JAAS file has a $module." >&2; exit 1 ;;
  *\\u[0-9a-fA-F]*) echo "The JAAS entry for $1 has Unicode escapes. Write it into the Secret yourself, with the characters." >&2; exit 1 ;;
  *\$\{*\}*) echo "The JAAS entry for $1 refers to variables or files. Write it into the Secret yourself, with their values." >&2; exit 1 ;;
esac
printf '%s' "$entry"

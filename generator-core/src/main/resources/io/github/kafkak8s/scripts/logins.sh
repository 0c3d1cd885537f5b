#@ A part of start.sh. It prepares the environment variables from which Kafka reads passwords.
#@if PLAIN_USERS
#@ The provider is added here, because a chart's values can replace config.providers in server.properties.
# Kafka reads the users of SASL PLAIN from the environment, with one more config provider.
providers=$(sed -n 's/^config[.]providers=\(..*\)/\1,/p' "$config" | tail -n 1)
printf 'config.providers=%s\n' "${providers}@PROVIDER@" >>"$config"
# A container that restarts before its turn in an update lacks new variables. These users cannot log in until then.
#@if PLAIN_PASSWORDS
#@ Kafka also resolves references in a resolved value, so even a dollar sign must be escaped.
#@ Only ASCII works: octal escapes end at 255, and the image decides how Java decodes other characters in variables.
#@ Kafka rejects every login with an empty password.
#@ Without these two lines, an image that lacks a tool would start with empty passwords.
@NO_RESTART@ Some images have no printenv.
printenv() { eval "[ -z \"\${$1+set}\" ] || printf '%s\\n' \"\$$1\""; }
@NO_RESTART@
command -v od >/dev/null || { echo "The image has no od, which PLAIN passwords need. Add coreutils or BusyBox to the image." >&2; exit 1; }
# password VARIABLE PLACE: escapes each byte, so that JAAS reads quotes and line breaks as they are.
password() {
  bytes=$(printenv "$1" | od -An -v -to1)
  bytes=$(printf %s "$bytes" | tr -dc 0-7 | sed 's/.../ &/g')
  case $bytes in
    " 012") echo "The password in $2 is empty." >&2; exit 1 ;;
    *" "[23]*) echo "The password in $2 contains characters other than ASCII." >&2; exit 1 ;;
  esac
  export "$1=$(printf %s "${bytes% 012}" | tr ' ' '\134')"
}
#@end
@PLAIN_VARIABLES@
#@end
#@if INHERITED_CLIENTS
# The passwords of clients are in one list.
set -f
set -- $(printf %s "$@PASSWORD_LIST@" | tr ',;' '  ')
set +f
[ $# -ge @USERS@ ] || { echo "client-passwords in the Secret @SECRET@ has $# passwords for @USERS@ users." >&2; exit 1; }
@CLIENT_VARIABLES@
#@end

#!/bin/sh
# Puts each key into one file with its certificates, as the server wants them. With "watch", does so again when they were
# renewed, and has the server read them: one that starts with expired ones fails.
# @ORIGIN@
set -u
#@if ACLS
#@ Without this check, a node without permissions would start, and Kafka's tools would show it no under-replicated partition.
# Only of plain subjects: keytool and Kafka write others in different ways.
may_join() {
  owner=$(keytool -J-Xmx64m -printcert -file @CLUSTER_SECRET@/tls.crt 2>/dev/null | sed -n '/^Owner: /{s///;s/, /,/g;p;q}')
  echo "$owner" | grep -qE '^((CN|OU|O|L|ST|C|DC)=[A-Za-z0-9 ._@-]+(,|$))+$' || return 0
  users=$(sed -n 's/^super.users=//p' @CONFIG_DIR@/server.properties)
  case ";$users;" in *";User:$owner;"*) return 0 ;; esac
  echo "@CLUSTER_SECRET@/tls.crt is for $owner, who may not join the cluster: its super users are $users. Use a certificate for one of them, or add this one to superUsers." >&2
  return 1
}
#@end
copy() {
#@if ACLS
  may_join || return 1
#@end
  for secret in @SECRETS_DIR@/*; do
    if ! grep -q "BEGIN PRIVATE KEY" "$secret/tls.key"; then
      echo "$secret/tls.key is no unencrypted PKCS#8 key, which Kafka needs: openssl pkcs8 -topk8 -nocrypt -in tls.key" >&2
      return 1
    fi
    store="@STORES_DIR@/${secret##*/}.pem"
    (umask 077 && { cat "$secret/tls.key" && echo && cat "$secret/tls.crt"; } >"$store.new") && mv "$store.new" "$store" || return 1
  done
}
[ "${1:-}" = watch ] || { copy; exit; }

files() { cat @SECRETS_DIR@/*/*.crt | sha256sum; }
#@if KAFKA
@RELOAD_KAFKA@
#@else
#@ ZooKeeper reloads changed files by itself.
known=$(files)
while sleep 60 && kill -0 "$PPID" 2>/dev/null; do
  now=$(files)
  [ "$now" = "$known" ] || ! copy || known=$now
done
#@end

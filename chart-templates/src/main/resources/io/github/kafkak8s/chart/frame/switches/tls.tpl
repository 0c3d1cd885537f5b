[# The parts of the chart that belong to TlsSwitch. The README.md of this module explains the parts. #]
[# part: readme-row #]
| [TLS, logins and ACLs](#tls-and-users) | `tls.enabled: true` | needs a short break |
[# part: readme #]
### TLS and users

```yaml
tls:
  enabled: true
  generated: true
topics:
  - {name: orders, partitions: 6}
users:
  - {name: shop, produces: [orders]}
  - {name: billing, consumes: [orders]}
```

All connections to Kafka are now encrypted, except for metrics. Clients log in with SCRAM-SHA-512, and may do only what their ACLs allow. For each user, a Job generates a password
and fills the Secret `NAME-kafka-credentials`. The Secret contains `client.properties` for Java clients, and `user`, `password`, `ca.crt` and `bootstrap.servers` for other clients.
A consumer may use the group that has its user's name, unless you list other `groups`.
If two releases in one namespace have a user of the same name, give one of them another `secret`.
For an administrator, or a program whose topics you do not know, write `{name: admin, fullAccess: true}`.

Anyone who can read Secrets or create pods in the release's namespace can become a super user. Run applications in other namespaces, and set the `namespace` of their users.

With `generated`, a Job creates a private CA and the certificate, and a CronJob renews the certificate. Back up the Secret `[= name =]-generated-ca`.
If you lose this Secret, every client must trust a new CA. The Job makes the Secret immutable, so a tool that would empty it fails instead.
If `helm rollback` fails for this reason, repeat the rollback to the same revision. See [the commands for a backup](#back-up-the-secrets).

If you use cert-manager, replace `generated` with `issuer: kafka-ca`, and create this [CA issuer](https://cert-manager.io/docs/configuration/ca/) in the release's namespace. Use that CA only for this cluster,
because anyone who can request a certificate from it can become a super user. To create a private CA, apply this in the release's namespace:

```yaml
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: self-signed}
spec: {selfSigned: {}}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: kafka-ca}
spec:
  isCA: true
  commonName: kafka-ca
  secretName: kafka-ca
  duration: 87600h
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Never}   # a new key would be a new CA
  issuerRef: {name: self-signed}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: kafka-ca}
spec: {ca: {secretName: kafka-ca}}
```

Another issuer must fill `ca.crt`, sign ECDSA P-256 keys, and keep the requested subject. With Vault, use the path `sign-verbatim`, or a role with `key_type=ec` and the release's namespace as `ou`.

If a new certificate lacks a name, for example after a scale-down, Kafka loads it only with `ssl.allow.san.changes=true`. The chart sets this, but a pod has the setting only from its next start.
After such a change, search the pods' logs for `certificates.sh: ERROR`. If you find that line, restart the pods before the old certificate expires.

For a certificate that you provide, replace `generated` with `existingSecret` and `subject`. The certificate must allow both server and client authentication, and be valid for these DNS names:
[= switchedNames =].[% if hasControllers %] The names of the controllers are needed only with `controller.enabled`.[% endif %]

If the release is not named `[= name =]`, if its namespace is not `[= namespace =]`, or if you set `service.name`, adjust the names.[% if hasExternal %] With access from outside, add `*.DOMAIN` or the external hosts.[% endif %]


If you turn on TLS for a running cluster, `helm upgrade` refuses the change and prints the steps. They stop all pods for a few minutes, and keep the data.
To turn on TLS without a break, you need a Java description with `TlsStep`.

### Other logins

Each of these needs `tls.enabled`, because the brokers always log in to each other with certificates. With `generated`, you never handle these certificates.

| Clients | Set | Then |
|---|---|---|
| log in without TLS | `listeners.client.protocol: SASL_PLAINTEXT` | Also set `listeners.client.acceptOpen: true`. Use this only in a closed network. |
| have certificates | `listeners.client.protocol: SSL` | The cluster's CA must sign them. A user's subject is `CN=NAME`, unless you set its `subject`. Companions cannot run. |
| neither log in nor use TLS | `listeners.client.protocol: PLAINTEXT` | Also set `listeners.client.acceptOpen: true`. These clients have full access. |
| support only PLAIN | `plainUsers` | Create a Secret with one key for each user. List each name in `users`, too. A name with capitals, `_` or `.` can only be in `superUsers`. |
[% if hasExternal %]
| are outside Kubernetes | `externalAccess.protocol` | Their entries in `users` need `external: true`. The default protocol is `SASL_SSL`. |
[% endif %]

In this example, clients inside Kubernetes log in without TLS[% if hasExternal %], and clients outside need a certificate[% endif %]:

```yaml
tls: {enabled: true, generated: true}
listeners:
  client: {protocol: SASL_PLAINTEXT, acceptOpen: true}
plainUsers: {names: [old-shop], existingSecret: plain-passwords}
[% if hasExternal %]
externalAccess: {enabled: true, domain: kafka.example.com, protocol: SSL}
[% endif %]
users:
  - {name: admin, fullAccess: true}
  - {name: old-shop, produces: [orders-*]}
[% if hasExternal %]
  - {name: partner, consumes: [orders-*], external: true, subject: "CN=partner,O=example"}
[% endif %]
```

Anyone who can get a certificate from the cluster's CA can choose the brokers' subject, and become a super user. Sign client certificates only after you have checked their subjects.
`helm upgrade` refuses a change of a protocol, because it cuts off the listener's clients.

[# part: production #]

# Unless you trust the network, turn on TLS and logins now. A later change needs a short break.
# tls:
#   enabled: true
#   generated: true
# topics:
#   - {name: orders, partitions: 6}
# users:
#   - {name: shop, produces: [orders]}
[# part: listener-problems #]
{{- include "[= prefix =].loginProblems" . }}
{{- if .Values.tls.enabled }}
{{- include "[= prefix =].tlsProblems" . }}
{{- end }}
[# part: tls-users #]

{{- /* The Secret with the certificate of the pods. */}}
{{- define "[= prefix =].tlsSecret" -}}
{{- .Values.tls.existingSecret | default (include "[= prefix =].fullname" . | printf (ternary "%s-generated-tls" "%s-tls" .Values.tls.generated)) }}
{{- end }}

{{- /* Not empty if a Job creates that certificate. */}}
{{- define "[= prefix =].generatesCertificates" -}}
{{- if and .Values.tls.enabled .Values.tls.generated (not .Values.tls.existingSecret) }}true{{ end }}
{{- end }}

{{- /* All users that the Job creates, each with the name of its file and with the defaults of its fields, as JSON. */}}
{{- define "[= prefix =].logins" -}}
{{- $users := .Values.users | default list }}
{{- if include "[= prefix =].protocol" (list . "client") | hasPrefix "SASL" }}
{{- $name := include "[= prefix =].fullname" . }}
[% if helm.isSwitch("companions.kafkaExporter.enabled") %]
{{- if .Values.companions.kafkaExporter.enabled }}
{{- $users = dict "file" "companion.kafka-exporter" "name" (print $name "-kafka-exporter") "describes" (list "*") | append $users }}
{{- end }}
[% endif %]
[% if helm.isSwitch("companions.kafbatUi.enabled") %]
{{- if .Values.companions.kafbatUi.enabled }}
{{- $users = dict "file" "companion.kafbat-ui" "name" (print $name "-kafbat-ui") "describes" (list "*") "consumes" (list "*") | append $users }}
{{- end }}
[% endif %]
{{- end }}
{{- $logins := list }}
{{- range $users }}
{{- $login := dict "name" .name "file" (.file | default .name) "secret" (.secret | default (print .name "-kafka-credentials")) "passwordSecret" (.passwordSecret | default "") "namespace" (.namespace | default "") "quota" (.quota | default dict) }}
{{- $login = pick . "external" "fullAccess" "subject" | merge $login }}
{{- range $field, $names := pick .[% for use in uses %] "[= use.field =]"[% endfor %] }}
{{- with $names }}{{ $_ := uniq . | sortAlpha | set $login $field }}{{ end }}
{{- end }}
{{- if and (or .consumes .owns) (not .groups) (not .file) }}
{{- $_ := set $login "groups" (list .name) }}
{{- end }}
{{- $logins = append $logins $login }}
{{- end }}
{{- toJson $logins }}
{{- end }}

{{- /* The namespaces of the Secrets that the Job fills, by their names, as JSON. */}}
{{- define "[= prefix =].credentials" -}}
{{- $secrets := dict }}
{{- range include "[= prefix =].logins" . | fromJsonArray }}{{ $_ := .namespace | default $.Release.Namespace | set $secrets .secret }}{{ end }}
{{- toJson $secrets }}
{{- end }}

{{- /* The Secrets of users without a namespace, as JSON. Arguments: the root, the field secret or passwordSecret. */}}
{{- define "[= prefix =].localSecrets" -}}
{{- $names := list }}
{{- range include "[= prefix =].logins" (first .) | fromJsonArray }}
{{- if not .namespace }}{{ $names = get . (last $) | append $names }}{{ end }}
{{- end }}
{{- compact $names | uniq | toJson }}
{{- end }}

{{- /* The namespaces of the users that connect inside Kubernetes, as JSON. */}}
{{- define "[= prefix =].clientNamespaces" -}}
{{- $namespaces := list }}
{{- range .Values.users }}{{ if not .external }}{{ $namespaces = append $namespaces .namespace }}{{ end }}{{ end }}
{{- compact $namespaces | toJson }}
{{- end }}

{{- /* The namespaces that users name, by user, as JSON. */}}
{{- define "[= prefix =].userNamespaces" -}}
{{- $namespaces := dict }}
{{- range .Values.users }}{{ if .namespace }}{{ $_ := set $namespaces .name .namespace }}{{ end }}{{ end }}
{{- toJson $namespaces }}
{{- end }}

{{- /* What the Job may do in the namespace of a user, as JSON. Arguments: the root, the name of the user. */}}
{{- define "[= prefix =].userRules" -}}
{{- $rules := list }}
{{- $secrets := dict "apiGroups" (list "") "resources" (list "secrets") }}
{{- range include "[= prefix =].logins" (first .) | fromJsonArray }}
{{- if eq .name (last $) }}
{{- $rules = merge (dict "resourceNames" (list .secret) "verbs" (list "get" "patch")) $secrets | append $rules }}
{{- with .passwordSecret }}{{ $rules = merge (dict "resourceNames" (list .) "verbs" (list "get")) $secrets | append $rules }}{{ end }}
{{- end }}
{{- end }}
{{- toJson $rules }}
{{- end }}

{{- /* Not empty if Jobs change topics, users, replicas or certificates. */}}
{{- define "[= prefix =].hasJobs" -}}
{{- if or .Values.topics .Values.rebalancing[% if helm.isValue("finalizedVersion") %] .Values.finalizedVersion[% endif %] (include "[= prefix =].logins" . | fromJsonArray) (include "[= prefix =].generatesCertificates" .) }}true{{ end }}
{{- end }}

{{- /* A file of properties for each user, by its name, as JSON. */}}
{{- define "[= prefix =].users" -}}
{{- $cluster := include "[= prefix =].fullname" . }}
{{- $listeners := dict }}
{{- range list "client" "external" }}{{ $_ := dict "protocol" (include "[= prefix =].protocol" (list $ .)) "servers" (include "[= prefix =].servers" (list $ .)) | set $listeners . }}{{ end }}
{{- $files := dict }}
{{- range $login := include "[= prefix =].logins" . | fromJsonArray }}
{{- $listener := ternary $listeners.client $listeners.external (empty .external) }}
{{- $isCertified := eq $listener.protocol "SSL" }}
{{- $lines := list }}
{{- if ne $listener.protocol "PLAINTEXT" }}
{{- $lines = ternary (.subject | default (print "CN=" .name)) .name $isCertified | print "user=" | list }}
{{- range list[% for use in uses %] (list "[= use.field =]" "[= use.key =]")[% endfor %] }}
{{- $key := last . }}
{{- with get $login (first .) }}{{ $lines = print $key "=" (join "," .) | append $lines }}{{ end }}
{{- end }}
{{- if .fullAccess }}{{ $lines = append $lines "full.access=true" }}{{ end }}
{{- end }}
{{- $lines = concat $lines (list (print "cluster=" $cluster) (print "secret=" .secret)) }}
{{- with .namespace }}{{ $lines = print "namespace=" . | append $lines }}{{ end }}
{{- if hasPrefix "SASL" $listener.protocol }}
{{- $lines = append $lines "scram=true" }}
{{- with .passwordSecret }}{{ $lines = print "password.secret=" . | append $lines }}{{ end }}
[% if helm.isSwitch("externalAccess.enabled") %]
{{- if .external }}
{{- $lines = regexReplaceAll ":[0-9]+" (include "[= prefix =].brokerServers" $) (int $.Values.externalAccess.port | print ":") | print "login.servers=" | append $lines }}
{{- end }}
[% endif %]
{{- end }}
{{- if hasSuffix "SSL" $listener.protocol }}{{ $lines = append $lines "authority=[= authority =]" }}{{ end }}
{{- with .quota.consumeRate }}{{ $lines = include "[= prefix =].bytes" . | print "quota.consumer_byte_rate=" | append $lines }}{{ end }}
{{- with .quota.mutationRate }}{{ $lines = int64 . | print "quota.controller_mutation_rate=" | append $lines }}{{ end }}
{{- with .quota.produceRate }}{{ $lines = include "[= prefix =].bytes" . | print "quota.producer_byte_rate=" | append $lines }}{{ end }}
{{- with .quota.requestPercent }}{{ $lines = int64 . | print "quota.request_percentage=" | append $lines }}{{ end }}
{{- $lines = concat $lines (list (print "client.bootstrap.servers=" $listener.servers) (print "client.security.protocol=" $listener.protocol)) }}
{{- range .groups }}
{{- if not (hasSuffix "*" .) }}
{{- $lines = print "client.group.id=" . | append $lines }}
{{- break }}
{{- end }}
{{- end }}
{{- if and (eq $listener.protocol "PLAINTEXT") .quota }}{{ $lines = print "client.client.id=" .name | append $lines }}{{ end }}
{{- if or $isCertified .subject }}{{ $lines = concat $lines (list "client.ssl.keystore.type=PEM" "client.ssl.keystore.location=[= credentialsDir =]/client.pem") }}{{ end }}
{{- $_ := append $lines "" | join "\n" | replace `\` `\\` | set $files .file }}
{{- end }}
{{- toJson $files }}
{{- end }}

{{- /* What is wrong with the certificate and the users, each problem in a line. Argument: the root. */}}
{{- define "[= prefix =].tlsProblems" -}}
{{- $tls := .Values.tls }}
{{- if not (or $tls.generated $tls.issuer $tls.existingSecret) }}
tls.enabled: needs a certificate. Set tls.generated to true, name a cert-manager issuer in tls.issuer, or set tls.existingSecret and tls.subject
{{- else if and $tls.existingSecret (not $tls.subject) }}
tls.subject: is empty, so the brokers would deny each other access. Set the subject of the certificate in {{ $tls.existingSecret }}, such as CN=kafka
{{- end }}
{{- $superUsers := include "[= prefix =].superUsers" . | splitList ";" }}
{{- if has (first $superUsers) (rest $superUsers) }}
superUsers: {{ first $superUsers | trimPrefix "User:" }} is the cluster's own user, which always has full access. Remove it
{{- end }}
{{- $logins := include "[= prefix =].logins" . | fromJsonArray }}
{{- $tlsSecrets := include "[= prefix =].tlsSecret" . | list }}
{{- if include "[= prefix =].generatesCertificates" . }}
{{- $tlsSecrets = include "[= prefix =].fullname" . | printf "%s-generated-ca" | append $tlsSecrets }}
{{- end }}
{{- $topics := list }}
{{- range .Values.topics }}{{ if not .deleted }}{{ $topics = append $topics .name }}{{ end }}{{ end }}
{{- $owned := list }}
{{- range $logins }}{{ $owned = concat $owned (.owns | default list) }}{{ end }}
{{- $names := list }}
{{- $subjects := first $superUsers | list }}
{{- $secrets := concat (include "[= prefix =].pullSecrets" . | fromJsonArray) $tlsSecrets }}
{{- range $login := $logins }}
{{- $path := print "users[" .name "]" }}
{{- if has .name $names }}
{{ $path }}: is listed twice. Give each user a unique name
{{- else if has .secret $secrets }}
{{ $path }}.secret: {{ .secret }} is already used by another user or by the cluster. Give each user its own Secret{{ if .namespace }}. The name must differ even in another namespace{{ end }}
{{- end }}
{{- $names = append $names .name }}
{{- $secrets = append $secrets .secret }}
{{- $protocol := include "[= prefix =].protocol" (list $ (ternary "client" "external" (empty .external))) }}
{{- $user := ternary (.subject | default (print "CN=" .name)) .name (eq $protocol "SSL") }}
{{- if eq $protocol "none" }}
{{ $path }}.external: needs a listener for clients outside. Set externalAccess.enabled to true, or remove this field
{{- else if and .subject (hasPrefix "SASL" $protocol) }}
{{ $path }}.subject: has no effect, because the user's listener has the protocol {{ $protocol }}. Remove it, or use a listener with the protocol SSL
{{- else if and .passwordSecret (eq $protocol "SSL") }}
{{ $path }}.passwordSecret: has no effect, because the user's listener needs a certificate. Remove it
{{- else if and (eq $protocol "SSL") (has (print "User:" $user) $subjects) }}
{{ $path }}.subject: {{ $user }} is already the subject of another user or of the cluster. Give each user its own subject
{{- end }}
{{- if eq $protocol "SSL" }}{{ $subjects = print "User:" $user | append $subjects }}{{ end }}
{{- if and (ne $protocol "PLAINTEXT") (has (print "User:" $user) (rest $superUsers)) }}
{{ $path }}: is also listed in superUsers, so ACLs would not restrict it. Use a different name, or remove it from superUsers
{{- end }}
{{- if has .passwordSecret (concat (include "[= prefix =].credentials" $ | fromJson | keys) $tlsSecrets) }}
{{ $path }}.passwordSecret: {{ .passwordSecret }} is already used by a user or by the cluster. Use a separate Secret that contains only this password
{{- end }}
{{- with and (not .external) .namespace }}
{{- include "[= prefix =].unreachable" (list $ "[= listeners[0].name =]" . (print "the user " $login.name)) }}
{{- end }}
{{- $uses := pick .[% for use in uses %] "[= use.field =]"[% endfor %] }}
{{- if not (or $uses .fullAccess) }}
{{ $path }}: may not use any topic. Add produces or consumes, such as consumes: [orders], or remove the user
{{- else if and $uses .fullAccess }}
{{ $path }}.fullAccess: includes all other permissions, so these would not restrict the user. Remove fullAccess, or remove {{ keys $uses | sortAlpha | join " and " }}
{{- end }}
{{- range $field, $given := pick .[% for use in uses %][% if not use.isShared %] "[= use.field =]"[% endif %][% endfor %] }}
{{- if has "*" $given }}
{{ $path }}.{{ $field }}: "*" also matches the names of other users. Use a prefix such as {{ $login.name }}-*, or give the user fullAccess: true instead of its lists
{{- end }}
{{- end }}
{{- range $field, $given := pick . "consumes" "produces" }}
{{- range $topic := $given }}
{{- $exists := or (has . $topics) (hasSuffix "*" .) (hasPrefix "__" .) }}
{{- range $owned }}{{ $exists = or $exists (eq . $topic) (and (hasSuffix "*" .) (hasPrefix (trimSuffix "*" .) $topic)) }}{{ end }}
{{- if not $exists }}
{{ $path }}.{{ $field }}: {{ $topic }} is not in the value topics, or is marked as deleted. Add the topic there, or correct the name
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
[# part: tls-advice #]

{{- /*
Why old and new pods could not connect, and what avoids a break. Argument: what the pods use before and after; what of that the new and the
old pods lack; the release; what comes before the names of values.
*/}}
{{- define "[= prefix =].otherTls" -}}
{{- $values := last . }}
{{- $hadTls := contains " SSL" (join "," (first .)) }}
{{- $differences := concat (index . 2) (index . 3) | join "," }}
{{- if ne $hadTls (contains " SSL" (join "," (index . 1))) }}
{{- printf "TLS would be turned %s. Old and new pods could not connect to each other, so brokers would stop accepting records. Keep %stls.enabled at %t, or take a short break" (ternary "off" "on" $hadTls) $values $hadTls }}
{{- else }}
{{- printf "connections between pods would change from %s to %s. Old and new pods could not connect to each other, so brokers would stop accepting records" (index . 2 | join ", " | default "the current settings") (index . 3 | join ", " | default "other settings") }}
{{- if contains "User:" $differences }}
{{- printf ". To change the subject without a break, first add the new subject to %ssuperUsers in a separate upgrade. When you change the subject, list the old subject there instead" $values }}
{{- else if contains "Certificates of" $differences }}
{{- printf ". If the same CA signs the old and the new certificates, only add encryption:%s to %sacceptedChanges. Otherwise, keep the current values of %stls, or take a short break" (index . 4) $values $values }}
{{- end }}
{{- end }}
{{- end }}

{{- /* A problem with the steps that stop all pods at once. Argument: that of "changes"; why the pods must stop; the other harms. */}}
{{- define "[= prefix =].fullStop" -}}
{{- $root := (first .).root }}
{{- $why := index . 1 }}
{{- $sets := list }}
{{- $pods := list }}
{{- $loses := false }}
{{- range $name, $running := (first .).before }}
{{- $sets = append $sets $name }}
{{- range until (int $running.set.spec.replicas) }}{{ $pods = append $pods (printf "%s-%d" $name .) }}{{ end }}
{{- $loses = or $loses (include "[= prefix =].facts" $running | contains " on emptyDir ") }}
{{- end }}
{{- $options := printf "-n %s --ignore-not-found" $root.Release.Namespace }}
{{- $command := printf "kubectl delete statefulset --cascade=orphan %s %s && kubectl delete pod %s %s" $options (join " " $sets) $options (join " " $pods) }}
{{- /* New pods would start with the old certificate, and never load that of the new issuer. */}}
{{- if regexMatch "from Certificates of (Cluster)?Issuer .* to Certificates of (Cluster)?Issuer " $why }}
{{- $command = printf "%s && kubectl delete certificate,secret %s %s-tls" $command $options (include "[= prefix =].fullname" $root) }}
{{- end }}
{{- $tokens := append ($root.Values.acceptedChanges | default list | compact) (print "encryption:" $root.Release.Name) }}
{{- $tokens = concat $tokens ($root.scaledDown | default list) }}
{{- range last . }}
{{- if contains "tls.enabled" (index . 2) }}{{ $tokens = append $tokens (printf "%s:%s%s" (first .) (index . 1) (slice . 3 | join "")) }}{{ end }}
{{- end }}
{{- printf "%s: %s. " $root.Release.Name $why }}
{{- if $loses }}A break loses all topics and records, because they are in emptyDir volumes. {{ end }}
{{- if $root.isGitOps }}
{{- printf "For a break, first pause Argo CD or Flux, and set %sacceptedChanges to %s. " (include "[= prefix =].valuesPath" $root) (uniq $tokens | toJson) }}
{{- print "Check the new values with helm template --is-upgrade --dry-run=server, and solve any problem that remains. " }}
{{- printf "Then stop all pods with this command: \"%s\". Then commit the values, and resume when the tool shows that commit. Finally, remove these entries from acceptedChanges" $command }}
{{- else }}
{{- printf "For a break, first repeat this upgrade with --dry-run=server --set '%sacceptedChanges={%s}', and solve any problem that remains. " (include "[= prefix =].valuesPath" $root) (uniq $tokens | join ",") }}
{{- printf "Then stop all pods with this command: \"%s\". Then repeat the last upgrade without --dry-run=server. Finally, reset acceptedChanges with the command in its notes" $command }}
{{- end }}
{{- end }}
[# part: tls-user-notes #]
{{- range $user := .Values.users }}
{{- range $limit, $rate := pick (.quota | default dict) "consumeRate" "produceRate" }}
{{- $bytes := include "[= prefix =].bytes" $rate | int64 }}
{{- if lt $bytes 1024 }}

Warning: users[{{ $user.name }}].quota.{{ $limit }} allows only {{ $bytes }} bytes per second. Add a unit, such as {{ $bytes }}Mi.
{{- end }}
{{- end }}
{{- end }}
{{- $permitted := .Values.superUsers | default list }}
{{- range .Values.users }}{{ $permitted = append $permitted .name }}{{ end }}
{{- range .Values.plainUsers.names }}
{{- if not (has . $permitted) }}

Warning: plainUsers.names: {{ . }} can log in, but gets no ACLs from this chart. Add an entry with this name to users.
{{- end }}
{{- end }}
{{- if and .removedUsers .Values.tls.enabled }}
{{- if or .Values.topics[% if helm.isValue("finalizedVersion") %] .Values.finalizedVersion[% endif %] (include "[= prefix =].logins" . | fromJsonArray) }}

This upgrade deletes these users, so their clients can no longer log in: {{ join ", " .removedUsers }}
{{- else }}

Warning: these users can still log in, because no Job runs without topics and users: {{ join ", " .removedUsers }}
To delete them, list one topic in the value topics.
{{- end }}
{{- end }}
[# part: tls-login-notes #]
{{- if .Values.tls.enabled }}
{{- range .Values.users }}
{{- $protocol := include "[= prefix =].protocol" (list $ (ternary "client" "external" (empty .external))) }}

The Secret {{ .secret | default (print .name "-kafka-credentials") }}{{ with .namespace }} in the namespace {{ . }}{{ end }} has the {{ if hasPrefix "SASL" $protocol }}password and the {{ end }}client.properties of the user {{ .name }}.
{{- if eq $protocol "SSL" }} Its ssl.keystore.location must contain the user's key, and a certificate for {{ .subject | default (print "CN=" .name) }} from the cluster's CA.{{ end }}
{{- if eq $protocol "PLAINTEXT" }} This user has no password and no ACLs, because the listener client has no logins.{{ end }}
{{- end }}

With SASL, clients log in with SCRAM-SHA-512{{ with .Values.plainUsers.names }}, and {{ join ", " . }} also with PLAIN{{ end }}. To create users with their ACLs, list them in the value users.
To save a user's settings for Kafka's Java clients, run this command with the namespace of the user's Secret:

    kubectl -n {{ .Release.Namespace }} get secret USER-kafka-credentials -o 'jsonpath={.data.client\.properties}' | base64 -d >client.properties

Other clients need the keys user, password and ca.crt of that Secret.
{{- end }}

[% if helm.isSwitch("tls.enabled") %]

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
[% if helm.isSwitch("companions.kafkaExporter.enabled") %]
{{- if and .Values.tls.enabled .Values.companions.kafkaExporter.enabled }}
{{- $name := include "[= prefix =].fullname" . | printf "%s-kafka-exporter" }}
{{- $users = dict "file" "companion.kafka-exporter" "name" $name "describes" (list "*") | append $users }}
{{- end }}
[% endif %]
{{- $logins := list }}
{{- range $users }}
{{- $login := dict "name" .name "file" (.file | default .name) "secret" (.secret | default (print .name "-kafka-credentials")) "passwordSecret" (.passwordSecret | default "") "namespace" (.namespace | default "") "quota" (.quota | default dict) }}
{{- range $field, $names := pick .[% for use in uses %] "[= use.field =]"[% endfor %] }}
{{- with $names }}{{ $_ := uniq . | sortAlpha | set $login $field }}{{ end }}
{{- end }}
{{- if and (or .consumes .owns) (not .groups) }}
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
{{- if or .Values.topics .Values.rebalancing .Values.finalizedVersion (include "[= prefix =].logins" . | fromJsonArray) (include "[= prefix =].generatesCertificates" .) }}true{{ end }}
{{- end }}

{{- /* A file of properties for each user, by its name, as JSON. */}}
{{- define "[= prefix =].users" -}}
{{- $cluster := include "[= prefix =].fullname" . }}
{{- $server := printf "%s.%s.svc:[= listeners[0].port =]" ([= bootstrapName =]) .Release.Namespace }}
{{- $files := dict }}
{{- range $login := include "[= prefix =].logins" . | fromJsonArray }}
{{- $lines := list (print "user=" .name) }}
{{- range list[% for use in uses %] (list "[= use.field =]" "[= use.key =]")[% endfor %] }}
{{- $key := last . }}
{{- with get $login (first .) }}{{ $lines = print $key "=" (join "," .) | append $lines }}{{ end }}
{{- end }}
{{- $lines = concat $lines (list (print "cluster=" $cluster) (print "secret=" .secret)) }}
{{- with .namespace }}{{ $lines = print "namespace=" . | append $lines }}{{ end }}
{{- $lines = append $lines "scram=true" }}
{{- with .passwordSecret }}{{ $lines = print "password.secret=" . | append $lines }}{{ end }}
{{- $lines = append $lines "authority=[= authority =]" }}
{{- with .quota.consumeRate }}{{ $lines = include "[= prefix =].bytes" . | print "quota.consumer_byte_rate=" | append $lines }}{{ end }}
{{- with .quota.mutationRate }}{{ $lines = int64 . | print "quota.controller_mutation_rate=" | append $lines }}{{ end }}
{{- with .quota.produceRate }}{{ $lines = include "[= prefix =].bytes" . | print "quota.producer_byte_rate=" | append $lines }}{{ end }}
{{- with .quota.requestPercent }}{{ $lines = int64 . | print "quota.request_percentage=" | append $lines }}{{ end }}
{{- $lines = concat $lines (list (print "client.bootstrap.servers=" $server) "client.security.protocol=SASL_SSL") }}
{{- range .groups }}
{{- if not (hasSuffix "*" .) }}
{{- $lines = print "client.group.id=" . | append $lines }}
{{- break }}
{{- end }}
{{- end }}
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
{{- if has (print "User:" .name) $superUsers }}
{{ $path }}: is also listed in superUsers, so ACLs would not restrict it. Use a different name, or remove it from superUsers
{{- end }}
{{- if has .passwordSecret (concat (include "[= prefix =].credentials" $ | fromJson | keys) $tlsSecrets) }}
{{ $path }}.passwordSecret: {{ .passwordSecret }} is already used by a user or by the cluster. Use a separate Secret that contains only this password
{{- end }}
{{- with .namespace }}
{{- include "[= prefix =].unreachable" (list $ "[= listeners[0].name =]" . (print "the user " $login.name)) }}
{{- end }}
{{- if not (pick .[% for use in uses %] "[= use.field =]"[% endfor %]) }}
{{ $path }}: may not use any topic. Add produces or consumes, such as consumes: [orders], or remove the user
{{- end }}
{{- range $field, $given := pick .[% for use in uses %][% if not use.isShared %] "[= use.field =]"[% endif %][% endfor %] }}
{{- if has "*" $given }}
{{ $path }}.{{ $field }}: "*" also matches the names of other users. Use a prefix such as {{ $login.name }}-*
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
[% endif %]

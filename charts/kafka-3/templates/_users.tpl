
{{- define "kafka-k8s.kafka.tlsSecret" -}}
{{- .Values.tls.existingSecret | default (include "kafka-k8s.kafka.fullname" . | printf (ternary "%s-generated-tls" "%s-tls" .Values.tls.generated)) }}
{{- end }}

{{- define "kafka-k8s.kafka.generatesCertificates" -}}
{{- if and .Values.tls.enabled .Values.tls.generated (not .Values.tls.existingSecret) }}true{{ end }}
{{- end }}

{{- define "kafka-k8s.kafka.logins" -}}
{{- $users := .Values.users | default list }}
{{- if include "kafka-k8s.kafka.protocol" (list . "client") | hasPrefix "SASL" }}
{{- $name := include "kafka-k8s.kafka.fullname" . }}
{{- if .Values.companions.kafkaExporter.enabled }}
{{- $users = dict "file" "companion.kafka-exporter" "name" (print $name "-kafka-exporter") "describes" (list "*") | append $users }}
{{- end }}
{{- if .Values.companions.kafbatUi.enabled }}
{{- $users = dict "file" "companion.kafbat-ui" "name" (print $name "-kafbat-ui") "describes" (list "*") "consumes" (list "*") | append $users }}
{{- end }}
{{- end }}
{{- $logins := list }}
{{- range $users }}
{{- $login := dict "name" .name "file" (.file | default .name) "secret" (.secret | default (print .name "-kafka-credentials")) "passwordSecret" (.passwordSecret | default "") "namespace" (.namespace | default "") "quota" (.quota | default dict) }}
{{- $login = pick . "external" "fullAccess" "subject" | merge $login }}
{{- range $field, $names := pick . "consumes" "produces" "describes" "owns" "groups" "transactionalIds" }}
{{- with $names }}{{ $_ := uniq . | sortAlpha | set $login $field }}{{ end }}
{{- end }}
{{- if and (or .consumes .owns) (not .groups) (not .file) }}
{{- $_ := set $login "groups" (list .name) }}
{{- end }}
{{- $logins = append $logins $login }}
{{- end }}
{{- toJson $logins }}
{{- end }}

{{- define "kafka-k8s.kafka.credentials" -}}
{{- $secrets := dict }}
{{- range include "kafka-k8s.kafka.logins" . | mustFromJson }}{{ $_ := .namespace | default $.Release.Namespace | set $secrets .secret }}{{ end }}
{{- toJson $secrets }}
{{- end }}

{{- define "kafka-k8s.kafka.localSecrets" -}}
{{- $names := list }}
{{- range include "kafka-k8s.kafka.logins" (first .) | mustFromJson }}
{{- if not .namespace }}{{ $names = get . (last $) | append $names }}{{ end }}
{{- end }}
{{- compact $names | uniq | toJson }}
{{- end }}

{{- define "kafka-k8s.kafka.clientNamespaces" -}}
{{- $namespaces := list }}
{{- range .Values.users }}{{ if not .external }}{{ $namespaces = append $namespaces .namespace }}{{ end }}{{ end }}
{{- compact $namespaces | toJson }}
{{- end }}

{{- define "kafka-k8s.kafka.userNamespaces" -}}
{{- $namespaces := dict }}
{{- range .Values.users }}{{ if .namespace }}{{ $_ := set $namespaces .name .namespace }}{{ end }}{{ end }}
{{- toJson $namespaces }}
{{- end }}

{{- define "kafka-k8s.kafka.userRules" -}}
{{- $rules := list }}
{{- $secrets := dict "apiGroups" (list "") "resources" (list "secrets") }}
{{- range include "kafka-k8s.kafka.logins" (first .) | mustFromJson }}
{{- if eq .name (last $) }}
{{- $rules = merge (dict "resourceNames" (list .secret) "verbs" (list "get" "patch")) $secrets | append $rules }}
{{- with .passwordSecret }}{{ $rules = merge (dict "resourceNames" (list .) "verbs" (list "get")) $secrets | append $rules }}{{ end }}
{{- end }}
{{- end }}
{{- toJson $rules }}
{{- end }}

{{- define "kafka-k8s.kafka.hasJobs" -}}
{{- if or .Values.topics .Values.rebalancing .Values.finalizedVersion (include "kafka-k8s.kafka.logins" . | mustFromJson) (include "kafka-k8s.kafka.generatesCertificates" .) }}true{{ end }}
{{- end }}

{{- define "kafka-k8s.kafka.users" -}}
{{- $cluster := include "kafka-k8s.kafka.fullname" . }}
{{- $listeners := dict }}
{{- range list "client" "external" }}{{ $_ := dict "protocol" (include "kafka-k8s.kafka.protocol" (list $ .)) "servers" (include "kafka-k8s.kafka.servers" (list $ .)) | set $listeners . }}{{ end }}
{{- $files := dict }}
{{- range $login := include "kafka-k8s.kafka.logins" . | mustFromJson }}
{{- $listener := ternary $listeners.client $listeners.external (empty .external) }}
{{- $isCertified := eq $listener.protocol "SSL" }}
{{- $lines := list }}
{{- if ne $listener.protocol "PLAINTEXT" }}
{{- $lines = ternary (.subject | default (print "CN=" .name)) .name $isCertified | print "user=" | list }}
{{- range list (list "consumes" "consumes") (list "produces" "produces") (list "describes" "describes") (list "owns" "owns") (list "groups" "groups") (list "transactionalIds" "transactional.ids") }}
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
{{- if .external }}
{{- $lines = regexReplaceAll ":[0-9]+" (include "kafka-k8s.kafka.brokerServers" $) (int $.Values.externalAccess.port | print ":") | print "login.servers=" | append $lines }}
{{- end }}
{{- end }}
{{- if hasSuffix "SSL" $listener.protocol }}{{ $lines = append $lines "authority=/etc/kafka-tls/cluster/ca.crt" }}{{ end }}
{{- with .quota.consumeRate }}{{ $lines = include "kafka-k8s.kafka.bytes" . | print "quota.consumer_byte_rate=" | append $lines }}{{ end }}
{{- with .quota.mutationRate }}{{ $lines = int64 . | print "quota.controller_mutation_rate=" | append $lines }}{{ end }}
{{- with .quota.produceRate }}{{ $lines = include "kafka-k8s.kafka.bytes" . | print "quota.producer_byte_rate=" | append $lines }}{{ end }}
{{- with .quota.requestPercent }}{{ $lines = int64 . | print "quota.request_percentage=" | append $lines }}{{ end }}
{{- $lines = concat $lines (list (print "client.bootstrap.servers=" $listener.servers) (print "client.security.protocol=" $listener.protocol)) }}
{{- range .groups }}
{{- if not (hasSuffix "*" .) }}
{{- $lines = print "client.group.id=" . | append $lines }}
{{- break }}
{{- end }}
{{- end }}
{{- if and (eq $listener.protocol "PLAINTEXT") .quota }}{{ $lines = print "client.client.id=" .name | append $lines }}{{ end }}
{{- if or $isCertified .subject }}{{ $lines = concat $lines (list "client.ssl.keystore.type=PEM" "client.ssl.keystore.location=/etc/kafka-credentials/client.pem") }}{{ end }}
{{- $_ := append $lines "" | join "\n" | replace `\` `\\` | set $files .file }}
{{- end }}
{{- toJson $files }}
{{- end }}

{{- define "kafka-k8s.kafka.tlsProblems" -}}
{{- $tls := .Values.tls }}
{{- if not (or $tls.generated $tls.issuer $tls.existingSecret) }}
tls.enabled: needs a certificate. Set tls.generated to true, name a cert-manager issuer in tls.issuer, or set tls.existingSecret and tls.subject
{{- else if and $tls.existingSecret (not $tls.subject) }}
tls.subject: is empty, so the brokers would deny each other access. Set the subject of the certificate in {{ $tls.existingSecret }}, such as CN=kafka
{{- end }}
{{- $superUsers := include "kafka-k8s.kafka.superUsers" . | splitList ";" }}
{{- if has (first $superUsers) (rest $superUsers) }}
superUsers: {{ first $superUsers | trimPrefix "User:" }} is the cluster's own user, which always has full access. Remove it
{{- end }}
{{- $logins := include "kafka-k8s.kafka.logins" . | mustFromJson }}
{{- $tlsSecrets := include "kafka-k8s.kafka.tlsSecret" . | list }}
{{- if include "kafka-k8s.kafka.generatesCertificates" . }}
{{- $tlsSecrets = include "kafka-k8s.kafka.fullname" . | printf "%s-generated-ca" | append $tlsSecrets }}
{{- end }}
{{- $topics := list }}
{{- range .Values.topics }}{{ if not .deleted }}{{ $topics = append $topics .name }}{{ end }}{{ end }}
{{- $owned := list }}
{{- range $logins }}{{ $owned = concat $owned (.owns | default list) }}{{ end }}
{{- $names := list }}
{{- $subjects := first $superUsers | list }}
{{- $secrets := concat (include "kafka-k8s.kafka.pullSecrets" . | mustFromJson) $tlsSecrets }}
{{- range $login := $logins }}
{{- $path := print "users[" .name "]" }}
{{- if has .name $names }}
{{ $path }}: is listed twice. Give each user a unique name
{{- else if has .secret $secrets }}
{{ $path }}.secret: {{ .secret }} is already used by another user or by the cluster. Give each user its own Secret{{ if .namespace }}. The name must differ even in another namespace{{ end }}
{{- end }}
{{- $names = append $names .name }}
{{- $secrets = append $secrets .secret }}
{{- $protocol := include "kafka-k8s.kafka.protocol" (list $ (ternary "client" "external" (empty .external))) }}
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
{{- if has .passwordSecret (concat (include "kafka-k8s.kafka.credentials" $ | mustFromJson | keys) $tlsSecrets) }}
{{ $path }}.passwordSecret: {{ .passwordSecret }} is already used by a user or by the cluster. Use a separate Secret that contains only this password
{{- end }}
{{- with and (not .external) .namespace }}
{{- include "kafka-k8s.kafka.unreachable" (list $ "client" . (print "the user " $login.name)) }}
{{- end }}
{{- $uses := pick . "consumes" "produces" "describes" "owns" "groups" "transactionalIds" }}
{{- if not (or $uses .fullAccess) }}
{{ $path }}: may not use any topic. Add produces or consumes, such as consumes: [orders], or remove the user
{{- else if and $uses .fullAccess }}
{{ $path }}.fullAccess: includes all other permissions, so these would not restrict the user. Remove fullAccess, or remove {{ keys $uses | sortAlpha | join " and " }}
{{- end }}
{{- range $field, $given := pick . "owns" "groups" "transactionalIds" }}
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

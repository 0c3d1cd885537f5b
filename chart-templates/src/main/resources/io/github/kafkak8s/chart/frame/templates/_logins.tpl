[% if helm.isSwitch("tls.enabled") %]
[% set hasExternal = helm.isSwitch("externalAccess.enabled") %]
{{- /* The protocol of a listener, or none if the listener is off. Arguments: the root, client or external. */}}
{{- define "[= prefix =].protocol" -}}
{{- $values := (first .).Values }}
{{- $listener := ternary $values.listeners.client ($values.externalAccess | default dict) (eq (last .) "client") }}
{{- if or (eq (last .) "client") $listener.enabled }}{{ ternary ($listener.protocol | default "SASL_SSL") "PLAINTEXT" $values.tls.enabled }}{{ else }}none{{ end }}
{{- end }}

{{- /* What the brokers need for the PLAIN users, as JSON: variables, lines of the start script, and the JAAS entry of each listener. */}}
{{- define "[= prefix =].plainUsers" -}}
{{- $all := dict }}
{{- $keys := dict }}
{{- $script := list }}
{{- $secret := .Values.plainUsers.existingSecret }}
{{- range $listener := list "client" "external" }}
{{- if include "[= prefix =].protocol" (list $ .) | hasPrefix "SASL" | and $.Values.plainUsers.names }}
{{- $entry := "org.apache.kafka.common.security.plain.PlainLoginModule required" }}
{{- range $.Values.plainUsers.names }}
{{- $variable := replace "_" "_5f" . | replace "-" "_2d" | replace "." "_2e" | printf "PLAIN_PASSWORD_%s_%s" $listener }}
{{- $_ := set $keys $variable . }}
{{- $script = printf "password %s \"the key %s of the Secret %s\"" $variable . $secret | append $script }}
{{- $entry = printf "%s user_%s=\"${plainusers:%s}\"" $entry . $variable }}
{{- end }}
{{- $_ := print $entry ";" | set $all $listener }}
{{- end }}
{{- end }}
{{- $env := list }}
{{- range $variable, $key := $keys }}{{ $env = dict "name" $variable "valueFrom" (dict "secretKeyRef" (dict "name" $secret "key" $key)) | append $env }}{{ end }}
{{- dict "env" $env "script" $script | merge $all | toJson }}
{{- end }}

{{- /* The bootstrap servers of a listener. Arguments: the root, client or external. */}}
{{- define "[= prefix =].servers" -}}
{{- $listener := last . }}
{{- with $root := first . }}
{{- $servers := printf "%s.%s.svc:%d" ([= bootstrapName =]) .Release.Namespace [= listeners[0].port =] | list }}
[% if hasExternal %]
{{- $access := .Values.externalAccess }}
{{- if eq $listener "client" }}
{{- else if eq $access.type "NodePort" }}
{{- $servers = list }}
{{- range until ([= helm.brokerCount() =]) }}{{ $servers = add $access.firstNodePort . | print (include "[= prefix =].beforePort" $access.host) | append $servers }}{{ end }}
{{- else if eq $access.type "Addresses" }}
{{- $servers = $access.addresses }}
{{- else }}
{{- $servers = printf "%s.%s:%d" ($access.bootstrapHost | default (include "[= prefix =].fullname" . | printf "%s-bootstrap")) $access.domain (int $access.port) | list }}
{{- end }}
[% endif %]
{{- join "," $servers }}
{{- end }}
{{- end }}

{{- /* What is wrong with the protocols and the PLAIN users, each problem in a line. Argument: the root. */}}
{{- define "[= prefix =].loginProblems" -}}
{{- $client := .Values.listeners.client }}
{{- $taken := list[% for port in takenPorts %] [= port =][% endfor %] }}
[% if metricsPort %]
{{- if [= ".Values.metrics.enabled" if helm.isValue("metrics.enabled") else "true" =] }}{{ $taken = append $taken [= metricsPort =] }}{{ end }}
[% endif %]
{{- if has (int $client.port) $taken }}
listeners.client.port: {{ int $client.port }} is reserved for another purpose in the pods. Use a different port, such as 9092
{{- end }}
{{- if not .Values.tls.enabled }}
{{- if has $client.protocol (list "SASL_PLAINTEXT" "SASL_SSL" "SSL") }}
listeners.client.protocol: {{ $client.protocol }} needs tls.enabled, with which the brokers log in to each other. Add tls: {enabled: true, generated: true}, and list your clients in users{{ if eq $client.protocol "SASL_PLAINTEXT" }}. These clients still need no TLS, but also set listeners.client.acceptOpen to true{{ end }}
{{- end }}
{{- else if and (hasSuffix "PLAINTEXT" $client.protocol) (not $client.acceptOpen) }}
listeners.client.protocol: with {{ $client.protocol }}, anyone who {{ eq $client.protocol "PLAINTEXT" | ternary "reaches the port can read, write and delete all records" "captures the traffic can read records and PLAIN passwords" }}. Remove this value. In a closed network, set listeners.client.acceptOpen to true
{{- else if and (eq $client.protocol "PLAINTEXT") (has .Values.service.type (list "NodePort" "LoadBalancer")) }}
service.type: {{ .Values.service.type }} would give anyone outside Kubernetes full access, because listeners.client.protocol is PLAINTEXT. Remove service.type
{{- else if eq $client.protocol "SSL" }}
{{- range $name, $companion := .Values.companions }}
{{- if .enabled }}
companions.{{ $name }}.enabled: needs a password, but listeners.client.protocol is SSL. Use client certificates only in externalAccess.protocol, or turn the companion off
{{- end }}
{{- end }}
{{- end }}
{{- with and .Values.tls.enabled .Values.plainUsers.names .Values.plainUsers }}
{{- if not .existingSecret }}
plainUsers.existingSecret: is empty. Name a Secret that has the password of each user, in the key with the user's name
{{- else if include "[= prefix =].credentials" $ | fromJson | keys | has .existingSecret }}
plainUsers.existingSecret: {{ .existingSecret }} is the Secret of an entry in users, which a Job fills. Use a separate Secret
{{- end }}
{{- $passwords := (include "[= prefix =].plainUsers" $ | fromJson).env }}
{{- if not $passwords }}
plainUsers.names: have no effect, because no listener accepts passwords. Use the protocol SASL_SSL or SASL_PLAINTEXT, or remove plainUsers
{{- end }}
{{- range $passwords }}
{{- if hasKey ($.Values.env | default dict) .name }}
env.{{ .name }}: would replace a password from plainUsers.existingSecret. If clients use this password, first copy it into the key {{ .valueFrom.secretKeyRef.key }} of that Secret. Then remove the variable
{{- end }}
{{- end }}
{{- range $key, $any := include "[= prefix =].config" $ | fromJson }}
{{- if hasPrefix "config.providers.plainusers." $key }}
config.{{ $key }}: is set by the chart, for plainUsers. Remove the setting
{{- end }}
{{- end }}
{{- end }}
{{- end }}
[% endif %]

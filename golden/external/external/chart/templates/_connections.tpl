{{- define "kafka-k8s.external.ofEachPod" -}}
{{- $set := last . }}
{{- $all := list }}
{{- range $pod, $address := first . }}
{{- $all = printf "%d=%s" $pod (nospace .) | append $all }}
{{- $ports := regexFind `[$][(][(][0-9]+ [^)]*[)][)]` . }}
{{- range until (int $set.spec.replicas) }}
{{- $one := replace "$POD_NAME" (printf "%s-%d" $set.metadata.name .) $address }}
{{- if $ports }}{{ $one = replace $ports (regexFind "[0-9]+" $ports | int | add . | toString) $one }}{{ end }}
{{- if ne $one $address }}{{ $all = printf "%d=%s" . (nospace $one) | append $all }}{{ end }}
{{- end }}
{{- end }}
{{- join " " $all }}
{{- end }}

{{- define "kafka-k8s.external.loginNotes" -}}
{{- range $name, $running := first . }}
{{- with get (last $) $name }}
{{- $old := include "kafka-k8s.external.listeners" $running | mustFromJson }}
{{- $new := include "kafka-k8s.external.listeners" . | mustFromJson }}
{{- $was := include "kafka-k8s.external.properties" $running.files | mustFromJson }}
{{- $is := include "kafka-k8s.external.properties" .files | mustFromJson }}
{{- range $listener, $port := $new.ports }}
{{- if and (hasSuffix " PLAINTEXT" $port) (eq $port (get $old.ports $listener)) $old.anonymous $new.acls (not $new.anonymous) }}
Warning: {{ $name }}, listener {{ $listener }}: ACLs now apply to its clients, which are User:ANONYMOUS. Without ACLs for that user, they lose all access.
{{- end }}
{{- if and (hasSuffix "SSL" $port) (eq $port (get $old.ports $listener)) }}
{{- $secret := get $new.certificates $listener | default (get $new.certificates "cluster") }}
{{- $isOwn := or (hasKey $old.certificates $listener) (hasKey $new.certificates $listener) }}
{{- if and $isOwn (ne $secret (get $old.certificates $listener | default (get $old.certificates "cluster"))) }}
Warning: {{ $name }}, listener {{ $listener }}: now shows the certificate in the Secret {{ $secret }}. Clients that do not trust its CA cannot connect.
{{- end }}
{{- $tokens := printf "listener.name.%s.oauthbearer.sasl.oauthbearer." $listener }}
{{- if and (hasKey $was (print $tokens "expected.issuer")) (hasKey $is (print $tokens "expected.issuer")) }}
{{- range $key, $effect := dict
  "expected.audience" "the audience of tokens changes. Clients whose tokens lack the new audience cannot log in"
  "expected.issuer" "the issuer of tokens changes. Clients with tokens of the old issuer cannot log in"
  "sub.claim.name" "another claim of the tokens now names the user. Clients lose their permissions, unless ACLs exist for the new names"
}}
{{- if ne (get $was (print $tokens $key)) (get $is (print $tokens $key)) }}
Warning: {{ $name }}, listener {{ $listener }}: {{ $effect }}.
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.external.listeners" -}}
{{- $settings := include "kafka-k8s.external.properties" .files | mustFromJson }}
{{- $protocols := dict }}
{{- range get $settings "listener.security.protocol.map" | splitList "," }}
{{- $_ := set $protocols (regexFind "^[^:]*" .) (regexFind "[^:]*$" .) }}
{{- end }}
{{- $ports := dict }}
{{- $logins := dict }}
{{- $plain := dict }}
{{- range get $settings "listeners" | splitList "," | compact }}
{{- $listener := regexFind "^[^:]*" . }}
{{- $name := lower $listener }}
{{- $port := printf "%s %s" (regexFind "[^:]*$" .) (get $protocols $listener) }}
{{- $entry := get $settings (printf "listener.name.%s.plain.sasl.jaas.config" $name) }}
{{- $users := ternary (list "the users of a JAAS entry") list (hasPrefix "${plainusers:" $entry) }}
{{- range regexFindAll " user_[^ =]+=\"[$][{]plainusers:" $entry -1 }}{{ $users = regexFind "^[^=]*" . | trimPrefix " user_" | append $users }}{{ end }}
{{- $_ := set $plain $port (dict "listener" $name "users" $users) }}
{{- if not (regexMatch "^(replication|controller)(_tls)?$" $name) }}
{{- $_ := set $ports $name $port }}
{{- $_ := set $logins $name (get $settings (printf "listener.name.%s.sasl.enabled.mechanisms" $name) | splitList "," | compact) }}
{{- end }}
{{- end }}
{{- if gt (len $ports) 1 }}
{{- $ports = omit $ports (get $settings "inter.broker.listener.name" | lower) }}
{{- end }}
{{- $outside := dict }}
{{- range regexFind "advertised[.]listeners=[^\"]*" (get (.files | default dict) "start.sh") | trimPrefix "advertised.listeners=" | splitList "," }}
{{- if not (contains "://$host:" .) }}
{{- $address := regexReplaceAll "^[^:]*://" . "" }}
{{- $each := regexFind "[(]echo [^|]*" $address | trimPrefix "(echo " | splitList " " | compact }}
{{- $placeholders := regexFindAll `[$][(][(][$][{]POD_NAME##[*]-[}] [+] [0-9]+[)][)]` $address -1 }}
{{- if and $placeholders (not $each) }}
{{- range $ordinal := until (int $.set.spec.replicas) }}
{{- $one := $address }}
{{- range $placeholders }}{{ $one = replace . (regexFind "[0-9]+" . | int | add $ordinal | toString) $one }}{{ end }}
{{- $each = append $each $one }}
{{- end }}
{{- end }}
{{- $_ := set $outside (regexFind "^[^:]*" . | lower) ($each | default (compact (list $address))) }}
{{- end }}
{{- end }}
{{- $users := list }}
{{- range $key, $value := $settings }}
{{- if hasSuffix ".plain.sasl.jaas.config" $key }}
{{- range regexFindAll "user_[^ =]+=\"[$][{]env:INHERITED_CLIENT[^}]*" $value -1 }}{{ $users = append $users (trimPrefix "user_" .) }}{{ end }}
{{- end }}
{{- end }}
{{- $certificates := dict }}
{{- range .set.spec.template.spec.volumes }}
{{- if and .secret (hasPrefix "tls-" .name) }}{{ $_ := set $certificates (trimPrefix "tls-" .name) .secret.secretName }}{{ end }}
{{- end }}
{{- $anonymous := get $settings "super.users" | splitList ";" | has "User:ANONYMOUS" }}
{{- dict "plain" $plain "ports" $ports "logins" $logins "outside" $outside "users" (uniq $users) "certificates" $certificates "acls" (hasKey $settings "authorizer.class.name") "anonymous" $anonymous | toJson }}
{{- end }}

{{- define "kafka-k8s.kafka.olderFacts" -}}
{{- $settings := first . }}
{{- $files := index . 1 | default dict }}
{{- $start := get $files "start.sh" }}
{{- $id := regexFind "(node|broker)[.]id=.*" $start }}
{{- $protocols := dict }}
{{- range get $settings "listener.security.protocol.map" | splitList "," }}
{{- $_ := set $protocols (regexFind "^[^:]*" .) (regexFind "[^:]*$" .) }}
{{- end }}
{{- $used := list (get $settings "inter.broker.listener.name") (get $settings "controller.listener.names" | splitList "," | first) }}
{{- $secret := "" }}
{{- range (last .).spec.template.spec.containers }}
{{- range .env }}
{{- if regexMatch "^INHERITED_(BROKER|CONTROLLER)_PASSWORD$" .name }}{{ $secret = dig "valueFrom" "secretKeyRef" "name" "" . }}{{ end }}
{{- end }}
{{- end }}
{{- $offers := list }}
{{- $uses := list }}
{{- range get $settings "listeners" | splitList "," | compact }}
{{- $name := regexFind "^[^:]*" . }}
{{- $offered := printf "%s %s" (regexFind "[^:]*$" .) (get $protocols $name) | list }}
{{- if not (regexMatch "^(REPLICATION|CONTROLLER)(_TLS)?$" $name) }}{{ $offered = append $offered (print "the listener " $name) }}{{ end }}
{{- range $key, $value := $settings }}
{{- if and (hasPrefix (printf "listener.name.%s." (lower $name)) $key) (hasSuffix ".sasl.jaas.config" $key) (contains " username=" $value) }}
{{- $offered = printf "the login %s of the Secret %s" (regexFind " username=[^ ]*" $value | trimPrefix " username=\"" | trimSuffix "\"") $secret | append $offered }}
{{- end }}
{{- end }}
{{- $offers = concat $offers $offered }}
{{- if has $name $used }}{{ $uses = concat $uses $offered }}{{ end }}
{{- end }}
{{- $withTls := contains " SSL" (join "," $uses) }}
{{- with regexFind "# Certificates of [^\n]*" (get $files "certificates.sh") | trimPrefix "# " }}
{{- $offers = append $offers . }}
{{- if $withTls }}{{ $uses = append $uses . }}{{ end }}
{{- end }}
{{- $users := without (get $settings "super.users" | splitList ";" | compact) "User:ANONYMOUS" }}
{{- $offers = concat $offers $users }}
{{- if and $withTls (hasKey $settings "authorizer.class.name") }}
{{- $uses = concat $uses (slice $users 0 (min 1 (len $users))) }}
{{- else }}
{{- $offers = append $offers "User:" }}
{{- end }}
{{- dict
  "cluster-id" (regexFind "--cluster-id[ =][^ ]+" $start | trimPrefix "--cluster-id" | trimPrefix " " | trimPrefix "=")
  "node-ids" (regexFind "echo [0-9 ]+[|]" $id | trimPrefix "echo " | trimSuffix "|" | trim | default (regexFind "[0-9]+" $id))
  "offers" (ternary (join ";" $offers) "" (hasKey $settings "listeners"))
  "uses" (join ";" $uses)
  | toJson }}
{{- end }}

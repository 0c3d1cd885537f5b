{{- define "kafka-k8s.kafka.clients" -}}
{{- $harms := list }}
{{- $set := .name }}
{{- $refused := list }}
{{- $old := include "kafka-k8s.kafka.listeners" .before | mustFromJson }}
{{- $new := include "kafka-k8s.kafka.listeners" .after | mustFromJson }}
{{- range $listener, $port := ternary dict $old.ports (empty $new.ports) }}
{{- $says := list }}
{{- $next := "" }}
{{- range $name, $other := $new.ports }}{{ if eq $other $port }}{{ $next = $name }}{{ end }}{{ end }}
{{- $path := printf "%slisteners.%s" $.values $next }}
{{- if eq $next "external" }}{{ $path = print $.values "externalAccess" }}{{ end }}
{{- $outside := get $new.outside $next | default list }}
{{- $addresses := get $old.outside $listener | default list }}
{{- $before := include "kafka-k8s.kafka.admitted" (list $.before $port $.namespace) | mustFromJson }}
{{- $after := include "kafka-k8s.kafka.admitted" (list $.after $port $.namespace) | mustFromJson }}
{{- if not (or $before.everyone $before.peers) }}
{{- else if $next }}
{{- $lost := include "kafka-k8s.kafka.lost" (list $before $after $.namespace $outside) | mustFromJson }}
{{- if $lost.words }}
{{- $peers := list }}
{{- if not $before.everyone }}
{{- range concat $after.peers $lost.peers }}{{ $peers = append $peers .from }}{{ end }}
{{- end }}
{{- $name := printf "listeners.%s.peers" $next }}
{{- if eq $next "external" }}{{ $name = "externalAccess.peers" }}{{ end }}
{{- $keep := include "kafka-k8s.kafka.setValue" (list $.root (get $.root.olderNames $name | default $name) (toJson $peers)) }}
{{- $says = append $says (printf "listener %s would immediately be closed to clients %s. To keep their access, %s" $listener (join ", and to clients " $lost.words) $keep) }}
{{- end }}
{{- $gone := $addresses }}
{{- range $addresses }}{{ if has . $outside }}{{ $gone = list }}{{ end }}{{ end }}
{{- $each := include "kafka-k8s.kafka.ofEachPod" (list $outside $.after.set) | splitList " " }}
{{- range include "kafka-k8s.kafka.ofEachPod" (list $addresses $.before.set) | splitList " " }}{{ if has . $each }}{{ $gone = list }}{{ end }}{{ end }}
{{- if $gone }}
{{- $change := printf "%s instead of %s" (join ", " $outside | default "names inside the Kubernetes cluster") (join ", " $gone) }}
{{- $change = regexReplaceAll `[$][(][(]([0-9]+) [^)]*[)][)]` $change "${1} and the following ports" | replace "${POD_NODE_IP:-$host}" "NODE_IP" }}
{{- $says = append $says (printf "brokers would advertise %s on listener %s, so external clients that use the old addresses would be cut off. Keep the current values of %s" $change $listener $path) }}
{{- end }}
{{- range get $old.logins $listener | default list }}
{{- if not (or (has . (get $new.logins $next | default list)) (and (eq . "PLAIN") (dig $port "users" list $old.plain))) }}
{{- $says = append $says (printf "clients that log in to listener %s with %s would be cut off. Keep this mechanism in the description until no client uses it" $listener .) }}
{{- end }}
{{- end }}
{{- else }}
{{- $other := get $new.ports $listener }}
{{- $instead := "Keep the listener in the description until no client uses it" }}
{{- if eq $listener "external" }}
{{- $keep := ternary "enabled at true" (regexFind "^[0-9]+" $port | print "port at ") (empty $other) }}
{{- $instead = printf "Keep %sexternalAccess.%s until no client uses the listener" $.values $keep }}
{{- end }}
{{- if and $other (ne $old.acls $new.acls) (ne (regexFind " .*" $port) (regexFind " .*" $other)) }}
{{- $instead = printf "Keep %stls.enabled at %t until you can change the settings of all clients" $.values $old.acls }}
{{- else if and $other (ne (regexFind " .*" $port) (regexFind " .*" $other)) }}
{{- $instead = printf "Keep %s%s.protocol at%s until you can change the settings of all clients" $.values (ternary "externalAccess" "listeners.client" (eq $listener "external")) (regexFind " .*" $port) }}
{{- else if and $other (eq $listener "client") }}
{{- $instead = printf "Keep %slisteners.client.port at %s until you can change the settings of all clients" $.values (regexFind "^[0-9]+" $port) }}
{{- end }}
{{- $says = append $says (printf "listener %s would change from %s to %s, so its clients would be cut off. %s" $listener $port ($other | default "no listener") $instead) }}
{{- end }}
{{- range $says }}
{{- $refused = append $refused $listener }}
{{- $harms = append $harms (list "clients" $set . (print ":" ($next | default $listener))) }}
{{- end }}
{{- end }}
{{- range $port, $was := $old.plain }}
{{- with $is := get $new.plain $port }}
{{- $lost := list }}
{{- range $was.users }}{{ if not (has . $is.users) }}{{ $lost = append $lost . }}{{ end }}{{ end }}
{{- $unknown := "the users of a JAAS entry" }}
{{- if and $lost (not (has $unknown $is.users)) (not (and (has $unknown $lost) $is.users)) }}
{{- $harms = append $harms (list "clients" $set (printf "clients that log in to listener %s with PLAIN as %s would be cut off. Keep these users in plainUsers.names until no client uses them" $was.listener (join ", " $lost)) (print ":" $is.listener)) }}
{{- end }}
{{- end }}
{{- end }}
{{- $hasUsers := values $old.ports | join "," | contains "SSL" }}
{{- $isMain := eq "broker" (dig "metadata" "labels" "app.kubernetes.io/component" "" .after.set) }}
{{- if and $isMain $hasUsers (not $old.certificates.cluster) $new.certificates.cluster (not $old.acls) $new.acls $new.anonymous }}
{{- $harms = append $harms (list "clients" $set "this upgrade turns on ACLs, but no ACLs exist yet, so the clients of listeners with TLS would lose all access. Add acls(false) to the description, and keep it until the cluster uses TLS") }}
{{- end }}
{{- range $old.users }}
{{- if not (has . $new.users) }}
{{- $harms = append $harms (list "clients" $set (printf "the user %s could no longer log in, or only with another user's password. In the description, keep clientUsers(…) in the same order as the passwords" (regexFind "^[^=]*" .))) }}
{{- end }}
{{- end }}
{{- $next := .after.services | default dict }}
{{- $types := dict "" 0 "ClusterIP" 1 "NodePort" 2 "LoadBalancer" 3 }}
{{- range $name, $service := .before.services }}
{{- $known := true }}
{{- range $service.spec.ports }}{{ $known = and $known (has .name $refused) }}{{ end }}
{{- $type := dig "spec" "type" "" (get $next $name | default dict) }}
{{- if $known }}
{{- else if not (hasKey $next $name) }}
{{- $keep := include "kafka-k8s.kafka.setValue" (list $.root "service.name" (toJson $name)) | print "To keep its name, " }}
{{- $harms = append $harms (list "clients" $name (printf "the Service %s would be deleted, so clients that use it would find no broker. %s" $name $keep)) }}
{{- else if lt (get $types $type) (get $types ($service.spec.type | default "")) }}
{{- $harms = append $harms (list "clients" $name (printf "the Service type would change from %s to %s, which immediately cuts off its external clients. First move them to a listener with access from outside" $service.spec.type $type)) }}
{{- end }}
{{- end }}
{{- toJson $harms }}
{{- end }}

{{- define "kafka-k8s.kafka.admitted" -}}
{{- $running := first . }}
{{- $names := list "" (regexFind "^[0-9]+" (index . 1)) }}
{{- range $running.set.spec.template.spec.containers }}
{{- range .ports }}
{{- if has (int .containerPort | toString) $names }}{{ $names = append $names .name }}{{ end }}
{{- end }}
{{- end }}
{{- $own := dig "metadata" "labels" "app.kubernetes.io/instance" "" $running.set.spec.template | print "app.kubernetes.io/instance=" }}
{{- $everyone := empty $running.policy }}
{{- $peers := list }}
{{- range dig "spec" "ingress" list ($running.policy | default dict) }}
{{- $isFor := empty .ports }}
{{- range .ports }}{{ $isFor = or $isFor (has (.port | default "" | toString) $names) }}{{ end }}
{{- if $isFor }}
{{- $everyone = or $everyone (empty .from) }}
{{- range .from }}
{{- $namespaces := list (index $ 2 | print "kubernetes.io/metadata.name=") }}
{{- if hasKey . "namespaceSelector" }}{{ $namespaces = include "kafka-k8s.kafka.requirements" .namespaceSelector | mustFromJson }}{{ end }}
{{- $pods := include "kafka-k8s.kafka.requirements" .podSelector | mustFromJson }}
{{- if not (has $own $pods) }}
{{- $peers = append $peers (dict "from" . "cidr" (dig "ipBlock" "cidr" "" .) "except" (dig "ipBlock" "except" list .) "namespaces" $namespaces "pods" $pods) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- dict "everyone" $everyone "peers" $peers | toJson }}
{{- end }}

{{- define "kafka-k8s.kafka.needsPolicies" -}}
{{- range . }}{{ if or (not .ipBlock) (dig "ipBlock" "except" list .) }}true{{ end }}{{ end }}
{{- end }}

{{- define "kafka-k8s.kafka.exceptProblems" -}}
{{- range last . }}
{{- $range := dig "ipBlock" "cidr" "" . }}
{{- range dig "ipBlock" "except" list . }}
{{- if and (print $range . | contains ".") (or (eq $range .) (not (include "kafka-k8s.kafka.contains" (list $range .)))) }}
{{ first $ }}: the exception {{ . }} is not a smaller range within {{ $range }}. Correct it, or remove it
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.requirements" -}}
{{- $all := list }}
{{- range $label, $text := (. | default dict).matchLabels }}{{ $all = append $all (printf "%s=%s" $label $text) }}{{ end }}
{{- range (. | default dict).matchExpressions }}
{{- $values := .values | default list | sortAlpha | join ", " }}
{{- $all = append $all (ternary (printf "%s=%s" .key $values) (printf "%s %s %s" .key .operator $values) (and (eq .operator "In") (not (contains "," $values)))) }}
{{- end }}
{{- toJson $all }}
{{- end }}

{{- define "kafka-k8s.kafka.lost" -}}
{{- $words := list }}
{{- $peers := list }}
{{- $clients := (index . 0).peers }}
{{- if (index . 0).everyone }}
{{- $clients = list (dict "cidr" "" "namespaces" (list (index . 2 | print "kubernetes.io/metadata.name="))) (dict "cidr" "" "namespaces" list) }}
{{- if index . 3 }}{{ $clients = append $clients (dict "cidr" "0.0.0.0/0") }}{{ end }}
{{- end }}
{{- range $client := $clients }}
{{- $admitted := (index $ 1).everyone }}
{{- range $peer := (index $ 1).peers }}
{{- $admits := and (eq (empty $peer.cidr) (empty $client.cidr)) (include "kafka-k8s.kafka.contains" (list $peer.cidr $client.cidr)) }}
{{- range $peer.except }}{{ $admits = and $admits (has . ($client.except | default list)) }}{{ end }}
{{- range $peer.pods }}{{ $admits = and $admits (has . ($client.pods | default list)) }}{{ end }}
{{- $byName := contains "kubernetes.io/metadata.name=" (join "," $client.namespaces) | and (not (contains "kubernetes.io/metadata.name=" (join "," $peer.namespaces))) }}
{{- range ternary list $peer.namespaces (or $byName (not (empty $peer.cidr))) }}{{ $admits = and $admits (has . $client.namespaces) }}{{ end }}
{{- $admitted = or $admitted $admits }}
{{- end }}
{{- if not $admitted }}
{{- $peers = append $peers $client }}
{{- $labels := join ", " $client.pods | printf "with the labels %s " }}
{{- $from := join ", " $client.namespaces | printf "in namespaces with the labels %s" }}
{{- if $client.cidr }}
{{- $from = ternary "outside the Kubernetes cluster" (print "with addresses in " $client.cidr) (eq $client.cidr "0.0.0.0/0") }}
{{- else if not $client.namespaces }}
{{- $from = "in other namespaces" }}
{{- else if and (eq 1 (len $client.namespaces)) (hasPrefix "kubernetes.io/metadata.name=" (first $client.namespaces)) }}
{{- $from = first $client.namespaces | trimPrefix "kubernetes.io/metadata.name=" | print "in the namespace " }}
{{- end }}
{{- $words = append $words (print (ternary $labels "" (not (empty $client.pods))) $from) }}
{{- end }}
{{- end }}
{{- dict "words" (uniq $words) "peers" $peers | toJson }}
{{- end }}

{{- define "kafka-k8s.kafka.contains" -}}
{{- $numbers := list }}
{{- $free := splitList "/" (first .) | last | int | sub 32 | int }}
{{- $size := 1 }}
{{- range until (max 0 $free | int) }}{{ $size = mul 2 $size }}{{ end }}
{{- range . }}
{{- $number := 0 }}
{{- range regexFind "^[0-9.]+/" . | trimSuffix "/" | splitList "." }}{{ $number = mul 256 $number | add (int .) }}{{ end }}
{{- $numbers = append $numbers (div $number $size) }}
{{- end }}
{{- $isNarrower := le (splitList "/" (first .) | last | int) (splitList "/" (last .) | last | int) }}
{{- if or (eq (first .) (last .)) (and (contains "." (first .)) (contains "." (last .)) $isNarrower (eq (first $numbers) (last $numbers))) }}true{{ end }}
{{- end }}

{{- define "kafka-k8s.kafka.forgotten" -}}
{{- $root := (first .).root }}
{{- $values := include "kafka-k8s.kafka.valuesPath" $root }}
{{- $defaults := dict }}
{{- range $path, $default := ($root.Files.Get "known-values.yaml" | include "kafka-k8s.kafka.validYaml" | fromYaml).defaults }}
{{- $value := $root.Values }}
{{- range splitList "." $path }}{{ $value = get ($value | default dict) . }}{{ end }}
{{- if eq (toJson $value) (toJson $default) }}{{ $_ := set $defaults $path $default }}{{ end }}
{{- end }}
{{- $quorum := include "kafka-k8s.kafka.quorum" (first .).before | mustFromJson }}
{{- $pods := dig $quorum.set "set" "spec" "replicas" 0 (first .).before | int }}
{{- if eq (len $quorum.members) (include "kafka-k8s.kafka.votersAmong" (list $root $pods) | int) }}{{ $_ := unset $defaults "voters" }}{{ end }}
{{- $resets := list }}
{{- $anyway := ". If you changed them on purpose, see the other problems" }}
{{- range $name, $running := (first .).before }}
{{- $component := get (first $).after $name | default dict | dig "set" "metadata" "labels" "app.kubernetes.io/component" "" }}
{{- if has $component (list "broker" "controller") }}
{{- $section := ternary "" "controller." (eq $component "broker") }}
{{- $resources := (first $running.set.spec.template.spec.containers).resources | default dict }}
{{- $memory := dig "limits" "memory" "0" $resources }}
{{- $heap := regexFind "-Xms[0-9]+" (get ($running.files | default dict) "start.sh") | trimPrefix "-Xms" | int }}
{{- if gt (mul $heap 2097152) (include "kafka-k8s.kafka.bytes" $memory | int64) }}{{ $memory = printf "%dMi or more" (mul $heap 2) }}{{ end }}
{{- $size := $running.set.claimSize }}
{{- range $running.set.spec.volumeClaimTemplates }}{{ $size = $size | default (dig "spec" "resources" "requests" "storage" "" .) }}{{ end }}
{{- $sizes := dict "resources.limits.memory" $memory "resources.requests.cpu" (dig "requests" "cpu" "0" $resources) "storage.size" $size }}
{{- $user := $running.set.spec.template.spec.securityContext | default dict }}
{{- if and (hasKey $defaults "openshift") $user.runAsNonRoot (not (hasKey $user "runAsUser")) }}
{{- $resets = print $values "openshift" | append $resets | uniq }}
{{- end }}
{{- range $path, $before := $sizes }}
{{- with and $before (get $defaults (print $section $path)) }}
{{- $unit := ternary "kafka-k8s.kafka.millis" "kafka-k8s.kafka.bytes" (hasSuffix ".cpu" $path) }}
{{- if ge (toString $before | trimSuffix " or more" | include $unit | int64) (include $unit . | mul 2) }}
{{- $resets = append $resets (printf "%s%s%s from %v to %v" $values $section $path $before .) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- $token := print "default-values:" $root.Release.Name }}
{{- if has $token ($root.Values.acceptedChanges | default list) }}
{{- $resets = list }}
{{- else if $resets }}
{{- $anyway = printf ". To make this change anyway, add %s to %sacceptedChanges" $token $values }}
{{- end }}
{{- range $path, $default := $defaults }}
{{- if regexMatch (printf "([Kk]eep |, set |--set |--set-json ')%s%s( at | to |=)" $values $path) (last $ | join "\n") }}
{{- $resets = append $resets (print $values $path) }}
{{- end }}
{{- end }}
{{- with $resets }}
{{- $keep := "To keep them, upgrade with --reset-then-reuse-values, or pass your values file again. If you pass any value, Helm otherwise resets all other values" }}
{{- if $root.isGitOps }}{{ $keep = "To keep them, add them to your values again" }}{{ end }}
{{- printf "%s: did you forget your values? %s. These values would return to their defaults: %s%s" $root.Release.Name $keep (join ", " .) $anyway }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.otherTls" -}}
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

{{- define "kafka-k8s.kafka.fullStop" -}}
{{- $root := (first .).root }}
{{- $why := index . 1 }}
{{- $sets := list }}
{{- $pods := list }}
{{- $loses := false }}
{{- range $name, $running := (first .).before }}
{{- $sets = append $sets $name }}
{{- range until (int $running.set.spec.replicas) }}{{ $pods = append $pods (printf "%s-%d" $name .) }}{{ end }}
{{- $loses = or $loses (include "kafka-k8s.kafka.facts" $running | contains " on emptyDir ") }}
{{- end }}
{{- $options := printf "-n %s --ignore-not-found" $root.Release.Namespace }}
{{- $command := printf "kubectl delete statefulset --cascade=orphan %s %s && kubectl delete pod %s %s" $options (join " " $sets) $options (join " " $pods) }}
{{- if regexMatch "from Certificates of (Cluster)?Issuer .* to Certificates of (Cluster)?Issuer " $why }}
{{- $command = printf "%s && kubectl delete certificate,secret %s %s-tls" $command $options (include "kafka-k8s.kafka.fullname" $root) }}
{{- end }}
{{- $tokens := append ($root.Values.acceptedChanges | default list | compact) (print "encryption:" $root.Release.Name) }}
{{- $tokens = concat $tokens ($root.scaledDown | default list) }}
{{- range last . }}
{{- if contains "tls.enabled" (index . 2) }}{{ $tokens = append $tokens (printf "%s:%s%s" (first .) (index . 1) (slice . 3 | join "")) }}{{ end }}
{{- end }}
{{- printf "%s: %s. " $root.Release.Name $why }}
{{- if $loses }}A break loses all topics and records, because they are in emptyDir volumes. {{ end }}
{{- if $root.isGitOps }}
{{- printf "For a break, first pause Argo CD or Flux, and set %sacceptedChanges to %s. " (include "kafka-k8s.kafka.valuesPath" $root) (uniq $tokens | toJson) }}
{{- print "Check the new values with helm template --is-upgrade --dry-run=server, and solve any problem that remains. " }}
{{- printf "Then stop all pods with this command: \"%s\". Then commit the values, and resume when the tool shows that commit. Finally, remove these entries from acceptedChanges" $command }}
{{- else }}
{{- printf "For a break, first repeat this upgrade with --dry-run=server --set '%sacceptedChanges={%s}', and solve any problem that remains. " (include "kafka-k8s.kafka.valuesPath" $root) (uniq $tokens | join ",") }}
{{- printf "Then stop all pods with this command: \"%s\". Then repeat the last upgrade without --dry-run=server. Finally, reset acceptedChanges with the command in its notes" $command }}
{{- end }}
{{- end }}

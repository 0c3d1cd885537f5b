[% if guard.switches() %]
{{- /*
The question whether an upgrade lacks the values of the release; else nothing. A chart cannot see which values are missing, only which have
their default. If the defaults are for a laptop, shrinking to them is a problem of its own. For other values, the question only precedes
a problem that says to keep them. Argument: that of "changes"; its problems.
*/}}
{{- define "[= prefix =].forgotten" -}}
{{- $root := (first .).root }}
{{- $values := include "[= prefix =].valuesPath" $root }}
{{- $defaults := dict }}
{{- range $path, $default := ($root.Files.Get "[= knownValues =]" | fromYaml).defaults }}
{{- $value := $root.Values }}
{{- range splitList "." $path }}{{ $value = get ($value | default dict) . }}{{ end }}
{{- if eq (toJson $value) (toJson $default) }}{{ $_ := set $defaults $path $default }}{{ end }}
{{- end }}
[% if helm.isValue("controller.enabled") %]
{{- /* If the default of voters results in the running controllers, the advice to set voters names a new value, not a forgotten one. */}}
{{- $quorum := include "[= prefix =].quorum" (first .).before | fromJson }}
{{- $pods := dig $quorum.set "set" "spec" "replicas" 0 (first .).before | int }}
{{- if eq (len $quorum.members) (include "[= prefix =].votersAmong" (list $root $pods) | int) }}{{ $_ := unset $defaults "voters" }}{{ end }}
[% endif %]
{{- $resets := list }}
{{- $anyway := ". If you changed them on purpose, see the other problems" }}
[% if isSmall %]
{{- range $name, $running := (first .).before }}
{{- $component := get (first $).after $name | default dict | dig "set" "metadata" "labels" "app.kubernetes.io/component" "" }}
{{- if has $component (list "broker" "controller") }}
{{- $section := ternary "" "controller." (eq $component "broker") }}
{{- $resources := (first $running.set.spec.template.spec.containers).resources | default dict }}
{{- $memory := dig "limits" "memory" "0" $resources }}
{{- /* If the pods are gone too, only their heap shows their memory, which is at least twice as large. */}}
{{- $heap := regexFind "-Xms[0-9]+" (get ($running.files | default dict) "start.sh") | trimPrefix "-Xms" | int }}
{{- if gt (mul $heap 2097152) (include "[= prefix =].bytes" $memory | int64) }}{{ $memory = printf "%dMi or more" (mul $heap 2) }}{{ end }}
{{- $size := $running.set.claimSize }}
{{- range $running.set.spec.volumeClaimTemplates }}{{ $size = $size | default (dig "spec" "resources" "requests" "storage" "" .) }}{{ end }}
{{- $sizes := dict "resources.limits.memory" $memory "resources.requests.cpu" (dig "requests" "cpu" "0" $resources) "storage.size" $size }}
{{- $user := $running.set.spec.template.spec.securityContext | default dict }}
{{- if and (hasKey $defaults "openshift") $user.runAsNonRoot (not (hasKey $user "runAsUser")) }}
{{- $resets = print $values "openshift" | append $resets | uniq }}
{{- end }}
{{- range $path, $before := $sizes }}
{{- with and $before (get $defaults (print $section $path)) }}
{{- $unit := ternary "[= prefix =].millis" "[= prefix =].bytes" (hasSuffix ".cpu" $path) }}
{{- /* Less than twice the default was no size for production. */}}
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
[% endif %]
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
[% endif %]
[% include "switches/tls-advice" %]

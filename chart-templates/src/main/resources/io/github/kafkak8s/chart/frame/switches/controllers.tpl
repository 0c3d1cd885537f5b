[# The parts of the chart that belong to ControllersSwitch. The README.md of this module explains the parts. #]
[# part: readme-row #]
| a single broker | `replicaCount: 1` | refused |
| more brokers than controllers | `replicaCount: 5` and `voters: 3` | [allowed](#add-and-remove-brokers) |
| dedicated controllers | `controller.enabled: true` | refused |
[# part: production #]

# Dedicated controllers keep working while brokers are overloaded or restart. You cannot turn them on after the installation.
controller:
  enabled: true
  resources:
    requests:
      cpu: 500m
    limits:
      memory: 1Gi
  storage:
    size: 10Gi
  podAntiAffinity: required
[# part: helpers #]
{{- /* How many pods are KRaft controllers. */}}
{{- define "[= prefix =].quorumSize" -}}
{{- ternary .Values.controller.replicaCount (include "[= prefix =].votersAmong" (list . .Values.replicaCount)) .Values.controller.enabled | int }}
{{- end }}

{{- /* How many brokers are also controllers in combined mode. Arguments: the root, the number of brokers. */}}
{{- define "[= prefix =].votersAmong" -}}
{{- $count := int (last .) }}
{{- int (first .).Values.voters | default (ternary 3 $count (eq $count 4)) }}
{{- end }}

{{- /* How many other controllers must run while one stops; 0 if the quorum cannot survive that anyway. */}}
{{- define "[= prefix =].majority" -}}
{{- $size := include "[= prefix =].quorumSize" . | int }}
{{- ternary (div $size 2 | add1) 0 (gt $size 2) }}
{{- end }}

{{- /* All controllers, as controller.quorum.voters lists them. */}}
{{- define "[= prefix =].quorumVoters" -}}
{{- $name := [= brokerSets[0].name =] }}
{{- $service := [= brokerSets[0].service =] }}
{{- $first := 0 }}
{{- if .Values.controller.enabled }}
{{- $name = include "[= prefix =].fullname" . | printf "%s-controller" }}
{{- $service = print $name "-headless" }}
{{- $first = [= layout.controllers().get().nodeIds().first() =] }}
{{- end }}
[% if hasTls %]
{{- $port := ternary [= layout.control().get(0).port().number() =] [= off.control().get(0).port().number() =] .Values.tls.enabled }}
[% else %]
{{- $port := [= layout.control().get(0).port().number() =] }}
[% endif %]
{{- $voters := list }}
{{- range $ordinal := include "[= prefix =].quorumSize" . | int | until }}
{{- $host := printf "%s-%d.%s.%s.svc.%s" $name $ordinal $service $.Release.Namespace $.Values.clusterDomain }}
{{- $voters = printf "%d@%s:%d" (add $first $ordinal) $host $port | append $voters }}
{{- end }}
{{- join "," $voters }}
{{- end }}

[# part: problems #]
{{- $size := include "[= prefix =].quorumSize" . | int }}
{{- $plain := sub .Values.replicaCount $size }}
{{- if and (not .Values.controller.enabled) (lt $plain 0) }}
voters: {{ $size }} is more than replicaCount, which is {{ int .Values.replicaCount }}. Each controller runs in a broker's pod. Raise replicaCount, or in a new release use fewer voters
{{- else if not (has $size (list 1 3 5 7 9)) }}
{{- if or .Values.controller.enabled .Values.voters }}
{{ ternary "controller.replicaCount" "voters" .Values.controller.enabled }}: {{ $size }} is even, so the quorum survives no more failures than one of {{ sub $size 1 }}. Use 1, 3 or 5
{{- else }}
replicaCount: {{ $size }} is not a useful size for a quorum, and all brokers would be KRaft controllers. Set voters to 1, 3 or 5. A running release must keep its number of controllers
{{- end }}
{{- end }}
{{- if not .Values.controller.enabled }}
{{- if gt (int .Values.leavingBrokers) (max $plain 0) }}
leavingBrokers: cannot remove brokers that are also the controllers. Set it to {{ if gt $plain 0 }}at most {{ end }}{{ max $plain 0 }}
{{- end }}
{{- else if not (has (int .Values.voters) (list 0 [= defaultVoters =])) }}
voters: has no effect with controller.enabled. Remove it, and use controller.replicaCount
{{- end }}
{{- if and .Values.controller.enabled (gt (print $name "-controller" | len) [= longestStatefulSet =]) }}
controller.enabled: the StatefulSet name {{ $name }}-controller has more than [= longestStatefulSet =] characters, so its pods could not start. Use a shorter release name, or set fullnameOverride
{{- end }}
[# part: controllers-claims #]
{{- /*
Why an installation does not fit the claims that an earlier release left; else nothing. With other controllers, the brokers would discard
their topics. Argument: the root.
*/}}
{{- define "[= prefix =].otherQuorum" -}}
{{- $values := include "[= prefix =].valuesPath" . }}
{{- $names := dict "broker" ([= brokerSets[0].name =]) "controller" (include "[= prefix =].fullname" . | printf "%s-controller") }}
{{- $counts := dict "broker" 0 "controller" 0 }}
{{- range (lookup "v1" "PersistentVolumeClaim" .Release.Namespace "").items }}
{{- $claim := .metadata.name }}
{{- range $role, $name := $names }}
{{- if regexMatch (printf "^data-%s-[0-9]+$" $name) $claim }}
{{- $_ := regexFind "[0-9]+$" $claim | int | add1 | max (get $counts $role) | set $counts $role }}
{{- end }}
{{- end }}
{{- end }}
{{- $wasDedicated := gt (int $counts.controller) 0 }}
{{- $pods := $counts.controller | default $counts.broker | int }}
{{- $size := include "[= prefix =].quorumSize" . | int }}
{{- /* Claims do not show which brokers voted, so the value decides. The pods compare it with their disks. */}}
{{- $hasPlain := and (not $wasDedicated) (lt $size $pods) (or .Values.voters (and (eq $pods 4) (eq $size 3))) }}
{{- $isSame := and (eq $wasDedicated .Values.controller.enabled) (or (eq $pods $size) $hasPlain) }}
{{- $token := print "coordination:" .Release.Name }}
{{- if and $counts.broker (not $isSame) (not (has $token (.Values.acceptedChanges | default list))) }}
{{- printf "%s: the volume claims of an earlier release belong to other controllers, so the brokers could discard their topics. " .Release.Name }}
{{- printf "To keep the data, set %scontroller.enabled to %t and %s%sreplicaCount to %d. " $values $wasDedicated $values (ternary "controller." "" $wasDedicated) $pods }}
{{- if and (not $wasDedicated) (gt $pods 1) }}{{ printf "If only some of these brokers were controllers, also set %svoters to their number. " $values }}{{ end }}
{{- printf "To start empty, use another release name, or first delete those claims. To install anyway, add %s to %sacceptedChanges" $token $values }}
{{- end }}
{{- end }}

[# part: install #]
{{- /* Only a real cluster lists kinds. Libraries that merely render would try to reach one for a lookup. */}}
{{- $hasCluster := .Capabilities.APIVersions.Has "v1/PersistentVolumeClaim" }}
{{- if not (or (not $hasCluster) .Release.IsUpgrade .foreignProblems[= " (not .Values.storage.persistent)" if helm.isSwitch("storage.persistent") else "" =]) }}
{{- $problems = include "[= prefix =].otherQuorum" . | list | compact | concat $problems }}
{{- end }}

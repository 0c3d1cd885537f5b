[% if cluster.chartSwitches() %]
[% set hasTls = helm.isSwitch("tls.enabled") %]
[% set hasExternal = helm.isSwitch("externalAccess.enabled") %]
[% if helm.isSwitch("controller.enabled") %]
{{- /* How many pods are KRaft controllers. */}}
{{- define "[= prefix =].quorumSize" -}}
{{- ternary .Values.controller.replicaCount .Values.replicaCount .Values.controller.enabled | int }}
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

[% endif %]
[% if hasTls or hasExternal %]
{{- /* The names of the brokers' listeners, as JSON. The brokers use the first one for each other. */}}
{{- define "[= prefix =].brokerListeners" -}}
[% if hasTls %]
{{- $names := list (ternary "REPLICATION_TLS" "REPLICATION" .Values.tls.enabled) "CLIENT" }}
[% else %]
{{- $names := list "REPLICATION" "CLIENT" }}
[% endif %]
[% if hasExternal %]
{{- if .Values.externalAccess.enabled }}{{ $names = append $names "EXTERNAL" }}{{ end }}
[% endif %]
{{- toJson $names }}
{{- end }}

[% endif %]
[% if hasTls and hasExternal %]
{{- /* Hosts for clients outside in the certificate, as JSON. Arguments: the root, whether those that are IP addresses. */}}
{{- define "[= prefix =].externalHosts" -}}
{{- $access := (first .).Values.externalAccess }}
{{- $all := list }}
{{- if and $access.enabled (first .).Values.tls.enabled }}
{{- if eq $access.type "LoadBalancer" }}
{{- $all = list (print "*." $access.domain) }}
[% if helm.isValue("externalAccess.brokerHost") %]
{{- if $access.brokerHost }}
{{- with include "[= prefix =].balancers" (first .) | fromJson }}{{ $all = append .hosts .bootstrap }}{{ end }}
{{- end }}
[% endif %]
{{- else if eq $access.type "NodePort" }}
{{- $all = list $access.host | compact }}
{{- else }}
{{- range $access.addresses }}{{ $all = regexReplaceAll ":[0-9]+$" . "" | trimAll "[]" | append $all }}{{ end }}
{{- end }}
{{- end }}
{{- $hosts := list }}
{{- range without $all "localhost" | uniq }}
{{- if regexMatch "^[0-9.]+$|:" . | eq (last $) }}{{ $hosts = append $hosts . }}{{ end }}
{{- end }}
{{- toJson $hosts }}
{{- end }}

[% endif %]
{{- /* A value as JSON. Arguments: the root, the path of the value. */}}
{{- define "[= prefix =].valueAt" -}}
{{- $value := (first .).Values }}
{{- range splitList "." (last .) }}{{ $value = get $value . }}{{ end }}
{{- toJson $value }}
{{- end }}

{{- /* What is wrong with the switches and their values, each problem in a line. Argument: the root. */}}
{{- define "[= prefix =].switchProblems" -}}
{{- $name := include "[= prefix =].fullname" . }}
[% if needs %]
{{- $defaults := (.Files.Get "[= knownValues =]" | fromYaml).defaults }}
{{- range $switch, $paths := dict
[% for needed, paths in needs.items() %]
  "[= needed =]" (list[% for path in paths %] "[= path =]"[% endfor %])
[% endfor %]
}}
{{- if has (include "[= prefix =].valueAt" (list $ $switch)) (list "false" `""`) }}
{{- range $path := $paths }}
{{- if ne (include "[= prefix =].valueAt" (list $ $path)) (get $defaults $path | toJson) }}
[% if helm.isSwitch("controller.enabled") %]
{{- if hasPrefix "controller." $path }}
{{ $path }}: has no effect, because there are no dedicated controllers. For the pods that store records, use {{ trimPrefix "controller." $path }} instead. For dedicated controllers, which store only metadata, set controller.enabled to true
{{- else if eq $path "leavingBrokers" }}
leavingBrokers: cannot remove brokers that are also the controllers. Set it to 0
{{- else }}
[% endif %]
{{ $path }}: has no effect without {{ $switch }}. Set {{ $switch }}{{ if hasSuffix ".enabled" $switch }} to true{{ end }}, or remove this value
[% if helm.isSwitch("controller.enabled") %]
{{- end }}
[% endif %]
{{- end }}
{{- end }}
{{- end }}
{{- end }}
[% endif %]
[% if helm.isSwitch("controller.enabled") %]
{{- $size := include "[= prefix =].quorumSize" . | int }}
{{- if not (has $size (list 1 3 5 7 9)) }}
{{- if .Values.controller.enabled }}
controller.replicaCount: {{ $size }} is even, so the quorum survives no more failures than one of {{ sub $size 1 }}. Use 1, 3 or 5
{{- else }}
replicaCount: {{ $size }} is not a useful size for a quorum, and the brokers are also the KRaft controllers. Use 1, 3 or 5. For any other number, install a new release with controller.enabled=true
{{- end }}
{{- end }}
{{- if and .Values.controller.enabled (gt (print $name "-controller" | len) [= longestStatefulSet =]) }}
controller.enabled: the StatefulSet name {{ $name }}-controller has more than [= longestStatefulSet =] characters, so its pods could not start. Use a shorter release name, or set fullnameOverride
{{- end }}
[% endif %]
[% if helm.isSwitch("metrics.enabled") %]
{{- with .Values.metrics }}
{{- if and .existingConfigMap (or .prometheusRule.enabled .dashboard.enabled) }}
metrics.existingConfigMap: replaces the chart's rules, which its alerts and its dashboard need. Remove it, or turn off metrics.prometheusRule and metrics.dashboard
{{- end }}
{{- end }}
[% endif %]
[% if hasTls or hasExternal %]
[% if hasTls %]
{{- $listeners := include "[= prefix =].brokerListeners" . | fromJsonArray | concat (ternary "CONTROLLER_TLS" "CONTROLLER" .Values.tls.enabled | list) }}
[% else %]
{{- $listeners := include "[= prefix =].brokerListeners" . | fromJsonArray | concat (list "CONTROLLER") }}
[% endif %]
{{- range $key, $any := include "[= prefix =].config" . | fromJson }}
{{- $listener := regexFind "^listener[.]name[.][^.]+" $key | trimPrefix "listener.name." }}
{{- if and $listener (not (has (upper $listener) $listeners)) }}
config.{{ $key }}: has no effect, because the pods have no listener {{ $listener }}. Use one of {{ join ", " $listeners | lower }}, or remove the setting
[% if hasTls %]
{{- else if and $.Values.tls.enabled (regexMatch `[= refusedWithTls =]` $key) }}
config.{{ $key }}: is set by the chart while tls.enabled is true. Remove the setting. For permissions, use the values users and superUsers
{{- else if and (not $.Values.tls.enabled) (regexMatch `[= refusedWithoutTls =]` $key) }}
config.{{ $key }}: has no effect without TLS. Remove the setting, or set tls.enabled to true
[% endif %]
{{- end }}
{{- end }}
[% endif %]
[% if hasTls %]
{{- if .Values.tls.enabled }}
{{- include "[= prefix =].tlsProblems" . }}
{{- end }}
[% endif %]
[% if hasExternal %]
{{- if .Values.externalAccess.enabled }}
{{- include "[= prefix =].externalProblems" . }}
{{- end }}
[% endif %]
{{- end }}
[% if hasExternal %]

{{- /* The keys of externalAccess that differ from their defaults, as JSON. Argument: the root. */}}
{{- define "[= prefix =].externalSettings" -}}
{{- $defaults := (.Files.Get "[= knownValues =]" | fromYaml).defaults }}
{{- $changed := list }}
{{- range $key, $value := .Values.externalAccess }}
{{- if print "externalAccess." $key | get $defaults | toJson | ne (toJson $value) }}{{ $changed = append $changed $key }}{{ end }}
{{- end }}
{{- toJson $changed }}
{{- end }}

{{- /* What is wrong with the listener for clients outside, each problem in a line. Argument: the root. */}}
{{- define "[= prefix =].externalProblems" -}}
{{- $root := . }}
{{- $access := .Values.externalAccess }}
{{- $count := [= helm.brokerCount() =] }}
{{- $lastPod := printf "%s-%d" ([= brokerSets[0].name =]) (sub $count 1) }}
{{- $unspecified := "^(0[.]0[.]0[.]0|[0:]+)$" }}
{{- if not [= "(or .Values.tls.enabled $access.acceptOpen)" if hasTls else "$access.acceptOpen" =] }}
externalAccess.enabled: without TLS, anyone who reaches the port could read, write and delete all records. [= "Set tls.enabled to true. " if hasTls else "" =]On a laptop or in a closed network, set externalAccess.acceptOpen to true
{{- end }}
{{- $taken := list[% for port in takenPorts %] [= port =][% endfor %] [= listeners[0].port =] }}
[% if metricsPort %]
{{- if [= ".Values.metrics.enabled" if helm.isValue("metrics.enabled") else "true" =] }}{{ $taken = append $taken [= metricsPort =] }}{{ end }}
[% endif %]
{{- if has (int $access.port) $taken }}
externalAccess.port: {{ int $access.port }} is reserved for another purpose in the pods. Use a different port, such as 9094
{{- end }}
{{- $types := dict "domain" "LoadBalancer" "annotations" "LoadBalancer" "bootstrapAnnotations" "LoadBalancer" "brokerAnnotations" "LoadBalancer" "brokerHost" "LoadBalancer" "bootstrapHost" "LoadBalancer" "labels" "LoadBalancer" "loadBalancerClass" "LoadBalancer" "externalTrafficPolicy" "LoadBalancer" "allocateLoadBalancerNodePorts" "LoadBalancer" "host" "NodePort" "firstNodePort" "NodePort" "addresses" "Addresses" }}
{{- range include "[= prefix =].externalSettings" . | fromJsonArray }}
{{- if get $types . | default $access.type | ne $access.type }}
externalAccess.{{ . }}: has no effect with the type {{ $access.type }}. Set externalAccess.type to {{ get $types . }}, or remove this value
{{- end }}
{{- end }}
{{- $services := list (print $lastPod "-external") }}
{{- $isLimited := and $access.peers (not .Values.networkPolicy.enabled) }}
{{- if eq $access.type "LoadBalancer" }}
{{- $services = include "[= prefix =].fullname" . | printf "%s-bootstrap-external" | append $services }}
{{- $isLimited = and $isLimited (include "[= prefix =].needsPolicies" $access.peers) }}
{{- if not $access.domain }}
externalAccess.domain: is empty, but each load balancer needs a DNS name. Set a domain such as kafka.example.com, or set externalAccess.type to NodePort or Addresses
{{- else if gt (print $lastPod "." $access.domain | len) [= longestHost =] }}
externalAccess.domain: results in host names of more than [= longestHost =] characters, which DNS does not allow. Use a shorter domain
{{- end }}
{{- else if eq $access.type "NodePort" }}
{{- if regexMatch $unspecified $access.host }}
externalAccess.host: {{ $access.host }} is not an address that clients can connect to. Set a DNS name or an IP address of a node. For kind with port mappings, use localhost
[% if hasTls %]
{{- else if and .Values.tls.enabled (not $access.host) }}
externalAccess.host: is empty, but with TLS, the certificate must name the host. Set a DNS name or an IP address that leads to the nodes
[% endif %]
{{- else if and (not $access.host) (hasKey (.Values.env | default dict) "[= nodeIp =]") }}
env.[= nodeIp =]: is set by the chart, because externalAccess.host is empty. Remove it
{{- end }}
{{- $last := sub (add $access.firstNodePort $count) 1 }}
{{- if gt $last 32767 }}
externalAccess.firstNodePort: {{ $count }} brokers would need node ports up to {{ $last }}, but the highest node port is 32767. Use a lower port
{{- end }}
{{- else }}
{{- $services = list }}
{{- if ne (len $access.addresses) $count }}
externalAccess.addresses: has {{ len $access.addresses }} address(es) for {{ $count }} broker(s). List one address for each broker, in the order of the pods
{{- end }}
{{- range $access.addresses }}
{{- if or (regexReplaceAll ":[0-9]+$" . "" | trimAll "[]" | regexMatch $unspecified) (gt (regexFind "[0-9]+$" . | int) 65535) }}
externalAccess.addresses: {{ . }} is not an address that clients can connect to. Use a host and a port such as 192.0.2.70:9094
{{- end }}
{{- end }}
{{- end }}
{{- if $isLimited }}
externalAccess.peers: have no effect without NetworkPolicies, so anyone could connect. Set networkPolicy.enabled to true, or set the peers to []
{{- end }}
{{- include "[= prefix =].exceptProblems" (list "externalAccess.peers" $access.peers) }}
{{- range $services }}
{{- if gt (len .) [= longestLabel =] }}
externalAccess.enabled: the Service name {{ . }} has more than [= longestLabel =] characters, which Kubernetes rejects. Use a shorter release name, or set fullnameOverride
{{- end }}
{{- end }}
{{- end }}
[% endif %]
[% endif %]

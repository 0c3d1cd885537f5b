[% include "switches/external-balancers" %]
{{- /* What is wrong with the IP families, the egress rules, the service mesh and the load balancers, each problem in a line. Argument: the root. */}}
{{- define "[= prefix =].networkProblems" -}}
[% if helm.isValue("service.name") %]
{{- if regexMatch (include "[= prefix =].fullname" . | printf "^%s-(.*-headless|(bootstrap|broker.*-[0-9]+)-[a-z0-9]+[% for companion in cluster.companions() %]|[= companion.name() =][% endfor %])$") .Values.service.name }}
service.name: {{ .Values.service.name }} is reserved for another Service of this chart. Use a different name
[% for pods in layout.podSets() %]
[% if pods.isServiceNamed() %]
{{- else if eq .Values.service.name "[= pods.service() =]" }}
service.name: {{ .Values.service.name }} is the name of a headless Service of this chart. Use a different name
[% endif %]
[% endfor %]
{{- end }}
[% endif %]
{{- if and (gt (len (.Values.ipFamilies | default list)) 1) (not (hasSuffix "DualStack" .Values.ipFamilyPolicy)) }}
ipFamilies: Kubernetes rejects two IP families for a single-stack Service. Set ipFamilyPolicy to PreferDualStack, or list one IP family
{{- end }}
{{- if .Values.networkPolicy.egress.enabled }}
{{- include "[= prefix =].exceptProblems" (list "networkPolicy.egress.dns" .Values.networkPolicy.egress.dns) }}
{{- range $list, $rules := pick .Values.networkPolicy.egress "apiServer" "destinations" }}
{{- range $index, $rule := $rules }}
{{- $path := printf "networkPolicy.egress.%s.%d" $list $index }}
{{- if not $rule.ports }}
{{ $path }}: has no port, so the rule would allow all ports. List the ports, e.g. ports: [{port: 443}]
{{- end }}
{{- if and (hasKey $rule "to") (not $rule.to) }}
{{ $path }}.to: is empty, so the rule would allow all addresses. List the servers, or remove the key
{{- end }}
{{- include "[= prefix =].exceptProblems" (list (print $path ".to") $rule.to) }}
{{- end }}
{{- end }}
{{- if not .Values.networkPolicy.enabled }}
networkPolicy.egress.enabled: needs NetworkPolicies, which are turned off. Set networkPolicy.enabled to true. Only if the namespace allows egress, you can turn off both values instead
{{- else if not .Values.networkPolicy.egress.destinations }}
[% for connection, condition in egress.items() %]
{{- if [= condition =] }}
networkPolicy.egress.destinations: is empty, so [= connection =]. Add that destination, e.g. {to: [{ipBlock: {cidr: 10.20.0.0/16}}], ports: [{port: 443}]}
{{- end }}
[% endfor %]
{{- end }}
{{- end }}
{{- $annotations := dict[% for mesh, keys in meshAnnotations.items() %] "[= mesh =]" (list[% for key in keys %] "[= key =]"[% endfor %])[% endfor %] }}
{{- range $key := get $annotations .Values.serviceMesh }}
{{- range list "podAnnotations" "supportPodAnnotations" }}
{{- if hasKey (get $.Values . | default dict) $key }}
{{ . }}: {{ $key }} is set by the chart, because serviceMesh is {{ $.Values.serviceMesh }}. Remove the annotation
{{- end }}
{{- end }}
{{- end }}
{{- $proxies := dict[% for mesh, ports in meshPorts.items() %] "[= mesh =]" (list[% for port in ports %] [= port =][% endfor %])[% endfor %] }}
{{- $ports := list[% for listener in listeners %] [= listener.port =][% endfor %] }}
[% if helm.isSwitch("externalAccess.enabled") %]
{{- if .Values.externalAccess.enabled }}{{ $ports = int .Values.externalAccess.port | append $ports }}{{ end }}
[% endif %]
{{- range get $proxies .Values.serviceMesh }}
{{- if has . $ports }}
serviceMesh: the proxy of {{ $.Values.serviceMesh }} needs port {{ . }}, which a listener uses. Give the listener a different port
{{- end }}
{{- end }}
[% include "switches/external-balancer-problems" %]
[% for listener in listeners %]
[% for value, keys in listener.ownKeys.items() %]
[% for key in keys %]
{{- if hasKey (.Values.[= value =] | default dict) "[= key =]" }}
[= value =]: [= key =] is already set for the Services of the listener [= listener.name =]. Remove it
{{- end }}
[% endfor %]
[% endfor %]
[% if listener.hidesClients %]
{{- if and .Values.networkPolicy.enabled (include "[= prefix =].sourceRanges" .Values.listeners.[= listener.name =].peers | fromJsonArray) }}
listeners.[= listener.name =].peers: contain an ipBlock, but the traffic policy Cluster hides the addresses of clients from the NetworkPolicy. Remove the ipBlock, or set networkPolicy.enabled to false
{{- end }}
[% endif %]
[% endfor %]
{{- end }}

{{- /* The peers of a listener, as JSON: the default includes the namespaces of applications. Arguments: the peers, the namespaces. */}}
{{- define "[= prefix =].withApplications" -}}
{{- $peers := first . | default list }}
{{- if eq (toJson $peers) `[{"podSelector":{}}]` }}
{{- range last . | uniq | sortAlpha }}
{{- $peers = dict "matchLabels" (dict "kubernetes.io/metadata.name" .) | dict "namespaceSelector" | append $peers }}
{{- end }}
{{- end }}
{{- toJson $peers }}
{{- end }}

{{- /* A line if no peer of a listener can select pods in a namespace. Arguments: the root, the listener, the namespace, who runs there. */}}
{{- define "[= prefix =].unreachable" -}}
{{- $root := first . }}
{{- $listener := index . 1 }}
{{- $namespace := index . 2 }}
{{- $peers := include "[= prefix =].withApplications" (list (get $root.Values.listeners $listener).peers (list $namespace)) | fromJsonArray }}
{{- $matches := or (not $peers) (not $root.Values.networkPolicy.enabled) }}
{{- range $peers }}
{{- $selected := ternary (dig "namespaceSelector" "matchLabels" "kubernetes.io/metadata.name" $namespace .) $root.Release.Namespace (hasKey . "namespaceSelector") }}
{{- $matches = or $matches (hasKey . "ipBlock") (eq $selected $namespace) }}
{{- end }}
{{- if not $matches }}
listeners.{{ $listener }}.peers: select no pod in the namespace {{ $namespace }}, so {{ last . }} could not connect. Add {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {{ $namespace }}}}}
{{- end }}
{{- end }}

{{- /* Not empty if applications of a listener name their namespaces. Arguments: the root, the listener. */}}
{{- define "[= prefix =].hasOtherNamespaces" -}}
[% if helm.isValue("users") %]
{{- range (first .).Values.users }}{{ .namespace | default "" }}{{ end }}
[% endif %]
[% for login in layout.logins() %]
[% if login.hasOwnNamespace() %]
{{- if eq (last .) "[= login.listener().name() =]" }}true{{ end }}
[% endif %]
[% endfor %]
{{- end }}

{{- /* Applications of the description that cannot reach their listener, each in a line. Argument: the root. */}}
{{- define "[= prefix =].applicationProblems" -}}
[% for login in layout.logins() %]
[% if login.hasOwnNamespace() %]
{{- include "[= prefix =].unreachable" (list . "[= login.listener().name() =]" "[= login.namespace() =]" "the application [= login.key() =]") }}
[% endif %]
[% endfor %]
{{- end }}

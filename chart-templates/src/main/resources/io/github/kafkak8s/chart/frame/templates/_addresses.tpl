[% if helm.isValue("externalAccess.brokerHost") %]
{{- /* The load balancers as JSON: the host name and annotations of each broker, the host name in the start script, and the first one. */}}
{{- define "[= prefix =].balancers" -}}
{{- $access := .Values.externalAccess }}
{{- $name := include "[= prefix =].fullname" . }}
{{- $pods := [= brokerSets[0].name =] }}
{{- $template := printf "%s.%s" ($access.brokerHost | default (print $pods "-{id}")) $access.domain }}
{{- $hosts := list }}
{{- $annotations := list }}
{{- range $id := until (int .Values.replicaCount) }}
{{- $hosts = replace "{id}" (toString $id) $template | append $hosts }}
{{- $own := dict }}
{{- if lt $id (len $access.brokerAnnotations) }}{{ $own = index $access.brokerAnnotations $id }}{{ end }}
{{- $annotations = append $annotations $own }}
{{- end }}
{{- $inShell := ternary (print "$POD_NAME." $access.domain) (replace "{id}" "$((${POD_NAME##*-} + 0))" $template) (empty $access.brokerHost) }}
{{- $bootstrap := printf "%s.%s" ($access.bootstrapHost | default (print $name "-bootstrap")) $access.domain }}
{{- dict "hosts" $hosts "annotations" $annotations "inShell" $inShell "bootstrap" $bootstrap | toJson }}
{{- end }}

[% endif %]
{{- /* What is wrong with the IP families, the service mesh and the load balancers, each problem in a line. Argument: the root. */}}
{{- define "[= prefix =].networkProblems" -}}
{{- if and (gt (len .Values.ipFamilies) 1) (not (hasSuffix "DualStack" .Values.ipFamilyPolicy)) }}
ipFamilies: Kubernetes rejects two IP families for a single-stack Service. Set ipFamilyPolicy to PreferDualStack, or list one IP family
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
[% if helm.isSwitch("externalAccess.enabled") %]
{{- $access := .Values.externalAccess }}
{{- if and $access.enabled (eq $access.type "LoadBalancer") }}
{{- $ofSome := dict "bootstrapAnnotations" $access.bootstrapAnnotations }}
[% if helm.isValue("externalAccess.brokerHost") %]
{{- $all := include "[= prefix =].balancers" . | fromJson }}
{{- if has $all.bootstrap $all.hosts }}
externalAccess.bootstrapHost: {{ $all.bootstrap }} is also the host name of a broker. Use a different name
{{- end }}
{{- if and $access.brokerHost (gt (last $all.hosts | len | max (len $all.bootstrap)) [= longestHost =]) }}
externalAccess.brokerHost: results in host names of more than [= longestHost =] characters, which DNS does not allow. Use shorter names
{{- end }}
{{- with $access.brokerAnnotations }}
{{- $_ := first . | set $ofSome "brokerAnnotations" }}
{{- $keys := list }}
{{- range . }}{{ $keys = keys . | sortAlpha | join " " | append $keys }}{{ end }}
{{- if or (ne (len .) (len $all.hosts)) (gt (uniq $keys | len) 1) }}
externalAccess.brokerAnnotations: needs {{ len $all.hosts }} map(s) with the same keys. List one map for each broker, in the order of the pods
{{- end }}
{{- end }}
[% endif %]
{{- range $path, $annotations := $ofSome }}
{{- range $key, $value := $annotations }}
{{- if or (hasKey ($access.annotations | default dict) $key) (hasKey ($.Values.commonAnnotations | default dict) $key) }}
externalAccess.{{ $path }}: {{ $key }} is already set in externalAccess.annotations or commonAnnotations. Set it in only one place
{{- end }}
{{- end }}
{{- end }}
{{- range $key, $value := $access.labels }}
{{- if hasKey ($.Values.commonLabels | default dict) $key }}
externalAccess.labels: {{ $key }} is already set in commonLabels. Set it in only one place
{{- end }}
{{- end }}
{{- if and (eq $access.externalTrafficPolicy "Cluster") .Values.networkPolicy.enabled (include "[= prefix =].sourceRanges" $access.peers | fromJsonArray) }}
externalAccess.externalTrafficPolicy: Cluster hides the addresses of clients, so the NetworkPolicy would block the IP ranges in externalAccess.peers. Use Local, or set networkPolicy.enabled to false
{{- end }}
{{- end }}
[% endif %]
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

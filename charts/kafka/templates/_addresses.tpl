{{- define "kafka-k8s.kafka.balancers" -}}
{{- $access := .Values.externalAccess }}
{{- $name := include "kafka-k8s.kafka.fullname" . }}
{{- $pods := printf "%s-broker" (include "kafka-k8s.kafka.fullname" .) }}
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

{{- define "kafka-k8s.kafka.networkProblems" -}}
{{- if regexMatch (include "kafka-k8s.kafka.fullname" . | printf "^%s-(.*-headless|(bootstrap|broker.*-[0-9]+)-[a-z0-9]+|kafka-exporter|kafbat-ui)$") .Values.service.name }}
service.name: {{ .Values.service.name }} is reserved for another Service of this chart. Use a different name
{{- end }}
{{- if and (gt (len (.Values.ipFamilies | default list)) 1) (not (hasSuffix "DualStack" .Values.ipFamilyPolicy)) }}
ipFamilies: Kubernetes rejects two IP families for a single-stack Service. Set ipFamilyPolicy to PreferDualStack, or list one IP family
{{- end }}
{{- if .Values.networkPolicy.egress.enabled }}
{{- include "kafka-k8s.kafka.exceptProblems" (list "networkPolicy.egress.dns" .Values.networkPolicy.egress.dns) }}
{{- range $list, $rules := pick .Values.networkPolicy.egress "apiServer" "destinations" }}
{{- range $index, $rule := $rules }}
{{- $path := printf "networkPolicy.egress.%s.%d" $list $index }}
{{- if not $rule.ports }}
{{ $path }}: has no port, so the rule would allow all ports. List the ports, e.g. ports: [{port: 443}]
{{- end }}
{{- if and (hasKey $rule "to") (not $rule.to) }}
{{ $path }}.to: is empty, so the rule would allow all addresses. List the servers, or remove the key
{{- end }}
{{- include "kafka-k8s.kafka.exceptProblems" (list (print $path ".to") $rule.to) }}
{{- end }}
{{- end }}
{{- if not .Values.networkPolicy.enabled }}
networkPolicy.egress.enabled: needs NetworkPolicies, which are turned off. Set networkPolicy.enabled to true. Only if the namespace allows egress, you can turn off both values instead
{{- else if not .Values.networkPolicy.egress.destinations }}
{{- if eq (get (include "kafka-k8s.kafka.config" . | mustFromJson) "remote.log.storage.system.enable" | toString) "true" }}
networkPolicy.egress.destinations: is empty, so the brokers could not connect to their remote storage. Add that destination, e.g. {to: [{ipBlock: {cidr: 10.20.0.0/16}}], ports: [{port: 443}]}
{{- end }}
{{- end }}
{{- end }}
{{- $annotations := dict "none" (list) "istio-ambient" (list) "istio-sidecar" (list "sidecar.istio.io/nativeSidecar") "linkerd" (list "config.alpha.linkerd.io/proxy-enable-native-sidecar" "config.linkerd.io/opaque-ports") }}
{{- range $key := get $annotations .Values.serviceMesh }}
{{- range list "podAnnotations" "supportPodAnnotations" }}
{{- if hasKey (get $.Values . | default dict) $key }}
{{ . }}: {{ $key }} is set by the chart, because serviceMesh is {{ $.Values.serviceMesh }}. Remove the annotation
{{- end }}
{{- end }}
{{- end }}
{{- $proxies := dict "none" (list) "istio-ambient" (list 15001 15006 15008) "istio-sidecar" (list 15000 15001 15004 15006 15008 15020 15021 15053 15090) "linkerd" (list 4140 4143 4190 4191) }}
{{- $ports := list (int .Values.listeners.client.port) }}
{{- if .Values.externalAccess.enabled }}{{ $ports = int .Values.externalAccess.port | append $ports }}{{ end }}
{{- range get $proxies .Values.serviceMesh }}
{{- if has . $ports }}
serviceMesh: the proxy of {{ $.Values.serviceMesh }} needs port {{ . }}, which a listener uses. Give the listener a different port
{{- end }}
{{- end }}
{{- $access := .Values.externalAccess }}
{{- if and $access.enabled (eq $access.type "LoadBalancer") }}
{{- $ofSome := dict "bootstrapAnnotations" $access.bootstrapAnnotations }}
{{- $all := include "kafka-k8s.kafka.balancers" . | mustFromJson }}
{{- if has $all.bootstrap $all.hosts }}
externalAccess.bootstrapHost: {{ $all.bootstrap }} is also the host name of a broker. Use a different name
{{- end }}
{{- if and $access.brokerHost (gt (last $all.hosts | len | max (len $all.bootstrap)) 253) }}
externalAccess.brokerHost: results in host names of more than 253 characters, which DNS does not allow. Use shorter names
{{- end }}
{{- with $access.brokerAnnotations }}
{{- $_ := first . | set $ofSome "brokerAnnotations" }}
{{- $keys := list }}
{{- range . }}{{ $keys = keys . | sortAlpha | join " " | append $keys }}{{ end }}
{{- if or (ne (len .) (len $all.hosts)) (gt (uniq $keys | len) 1) }}
externalAccess.brokerAnnotations: needs {{ len $all.hosts }} map(s) with the same keys. List one map for each broker, in the order of the pods
{{- end }}
{{- end }}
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
{{- if and (eq $access.externalTrafficPolicy "Cluster") .Values.networkPolicy.enabled (include "kafka-k8s.kafka.sourceRanges" $access.peers | mustFromJson) }}
externalAccess.externalTrafficPolicy: Cluster hides the addresses of clients, so the NetworkPolicy would block the IP ranges in externalAccess.peers. Use Local, or set networkPolicy.enabled to false
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.withApplications" -}}
{{- $peers := first . | default list }}
{{- if eq (toJson $peers) `[{"podSelector":{}}]` }}
{{- range last . | uniq | sortAlpha }}
{{- $peers = dict "matchLabels" (dict "kubernetes.io/metadata.name" .) | dict "namespaceSelector" | append $peers }}
{{- end }}
{{- end }}
{{- toJson $peers }}
{{- end }}

{{- define "kafka-k8s.kafka.unreachable" -}}
{{- $root := first . }}
{{- $listener := index . 1 }}
{{- $namespace := index . 2 }}
{{- $peers := include "kafka-k8s.kafka.withApplications" (list (get $root.Values.listeners $listener).peers (list $namespace)) | mustFromJson }}
{{- $matches := or (not $peers) (not $root.Values.networkPolicy.enabled) }}
{{- range $peers }}
{{- $selected := ternary (dig "namespaceSelector" "matchLabels" "kubernetes.io/metadata.name" $namespace .) $root.Release.Namespace (hasKey . "namespaceSelector") }}
{{- $matches = or $matches (hasKey . "ipBlock") (eq $selected $namespace) }}
{{- end }}
{{- if not $matches }}
listeners.{{ $listener }}.peers: select no pod in the namespace {{ $namespace }}, so {{ last . }} could not connect. Add {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {{ $namespace }}}}}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.hasOtherNamespaces" -}}
{{- range (first .).Values.users }}{{ .namespace | default "" }}{{ end }}
{{- end }}

{{- define "kafka-k8s.kafka.applicationProblems" -}}
{{- end }}

{{- define "kafka-k8s.payments.networkProblems" -}}
{{- if regexMatch (include "kafka-k8s.payments.fullname" . | printf "^%s-(.*-headless|(bootstrap|broker.*-[0-9]+)-[a-z0-9]+)$") .Values.service.name }}
service.name: {{ .Values.service.name }} is reserved for another Service of this chart. Use a different name
{{- end }}
{{- if and (gt (len (.Values.ipFamilies | default list)) 1) (not (hasSuffix "DualStack" .Values.ipFamilyPolicy)) }}
ipFamilies: Kubernetes rejects two IP families for a single-stack Service. Set ipFamilyPolicy to PreferDualStack, or list one IP family
{{- end }}
{{- if .Values.networkPolicy.egress.enabled }}
{{- include "kafka-k8s.payments.exceptProblems" (list "networkPolicy.egress.dns" .Values.networkPolicy.egress.dns) }}
{{- range $list, $rules := pick .Values.networkPolicy.egress "apiServer" "destinations" }}
{{- range $index, $rule := $rules }}
{{- $path := printf "networkPolicy.egress.%s.%d" $list $index }}
{{- if not $rule.ports }}
{{ $path }}: has no port, so the rule would allow all ports. List the ports, e.g. ports: [{port: 443}]
{{- end }}
{{- if and (hasKey $rule "to") (not $rule.to) }}
{{ $path }}.to: is empty, so the rule would allow all addresses. List the servers, or remove the key
{{- end }}
{{- include "kafka-k8s.payments.exceptProblems" (list (print $path ".to") $rule.to) }}
{{- end }}
{{- end }}
{{- if not .Values.networkPolicy.enabled }}
networkPolicy.egress.enabled: needs NetworkPolicies, which are turned off. Set networkPolicy.enabled to true. Only if the namespace allows egress, you can turn off both values instead
{{- else if not .Values.networkPolicy.egress.destinations }}
{{- if eq (get (include "kafka-k8s.payments.config" . | mustFromJson) "remote.log.storage.system.enable" | toString) "true" }}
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
{{- $ports := list 9092 }}
{{- range get $proxies .Values.serviceMesh }}
{{- if has . $ports }}
serviceMesh: the proxy of {{ $.Values.serviceMesh }} needs port {{ . }}, which a listener uses. Give the listener a different port
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.payments.withApplications" -}}
{{- $peers := first . | default list }}
{{- if eq (toJson $peers) `[{"podSelector":{}}]` }}
{{- range last . | uniq | sortAlpha }}
{{- $peers = dict "matchLabels" (dict "kubernetes.io/metadata.name" .) | dict "namespaceSelector" | append $peers }}
{{- end }}
{{- end }}
{{- toJson $peers }}
{{- end }}

{{- define "kafka-k8s.payments.unreachable" -}}
{{- $root := first . }}
{{- $listener := index . 1 }}
{{- $namespace := index . 2 }}
{{- $peers := include "kafka-k8s.payments.withApplications" (list (get $root.Values.listeners $listener).peers (list $namespace)) | mustFromJson }}
{{- $matches := or (not $peers) (not $root.Values.networkPolicy.enabled) }}
{{- range $peers }}
{{- $selected := ternary (dig "namespaceSelector" "matchLabels" "kubernetes.io/metadata.name" $namespace .) $root.Release.Namespace (hasKey . "namespaceSelector") }}
{{- $matches = or $matches (hasKey . "ipBlock") (eq $selected $namespace) }}
{{- end }}
{{- if not $matches }}
listeners.{{ $listener }}.peers: select no pod in the namespace {{ $namespace }}, so {{ last . }} could not connect. Add {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {{ $namespace }}}}}
{{- end }}
{{- end }}

{{- define "kafka-k8s.payments.hasOtherNamespaces" -}}
{{- end }}

{{- define "kafka-k8s.payments.applicationProblems" -}}
{{- end }}

[# The parts of the chart that belong to ExternalAccessSwitch. The README.md of this module explains the parts. #]
[# part: readme-row #]
| [access from outside](#access-from-outside) | `externalAccess.enabled: true` | pods restart |
[# part: readme #]
### Access from outside

Clients connect to each broker directly, so each broker needs its own address. Set `externalAccess.enabled: true`, and choose a type:

| `type` | Also set | Address of the first broker |
|---|---|---|
| `LoadBalancer` | `domain: kafka.example.com` | `[= layout.brokers().pod(0) =].kafka.example.com:9094`. ExternalDNS creates the names, or you create them yourself. |
| `NodePort` | `host: 192.0.2.21` | `192.0.2.21:30010`. Each further broker uses the next port. |
| `NodePort` | nothing | Port 30010 at the IP address of the broker's node. With TLS, the certificate in `tls.existingSecret` must list the addresses of all nodes. |
| `Addresses` | `addresses: [192.0.2.70:9094, …]` | `192.0.2.70:9094`. You provide a proxy or a Service for each broker, for example in `extraObjects`. |

```yaml
externalAccess: {enabled: true, type: NodePort, acceptOpen: true}
```

For load balancers, you can also set `loadBalancerClass`, `labels` and `annotations`.[% if helm.isValue("externalAccess.brokerHost") %] `brokerAnnotations` requests a fixed address for each broker, and `brokerHost: kafka-{id}` changes the host names.[% endif %]


Without TLS, anyone who reaches these addresses has full access, so the chart also asks for `acceptOpen: true`. If your Kubernetes cluster cannot create
load balancers, use another type. Otherwise, `--wait` waits for their addresses until it times out. Two releases need different node ports.

[# part: listener-problems #]
{{- if .Values.externalAccess.enabled }}
{{- include "[= prefix =].externalProblems" . }}
{{- end }}
[# part: external-helpers #]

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
[% if hasTls %]
{{- if and .Values.tls.enabled (eq $access.protocol "SASL_PLAINTEXT") (not $access.acceptOpen) }}
externalAccess.protocol: with SASL_PLAINTEXT, anyone who captures the traffic can read records and PLAIN passwords. Remove this value. In a closed network, set externalAccess.acceptOpen to true
{{- end }}
[% endif %]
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
{{- else if and .Values.tls.enabled (ne $access.protocol "SASL_PLAINTEXT") (not $access.host) (not .Values.tls.existingSecret) }}
externalAccess.host: is empty, but with TLS, the certificate must name the host. Set a DNS name or an IP address that leads to the nodes, or provide a certificate for all nodes in tls.existingSecret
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
[# part: external-hosts #]
[% if hasTls %]
{{- /* Hosts for clients outside in the certificate, as JSON. Arguments: the root, whether those that are IP addresses. */}}
{{- define "[= prefix =].externalHosts" -}}
{{- $access := (first .).Values.externalAccess }}
{{- $all := list }}
{{- if include "[= prefix =].protocol" (list (first .) "external") | hasSuffix "SSL" }}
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

{{- /* The hosts of externalHosts that a Certificate lacks. A domain such as the namespace's name repeats a name of the bootstrap Service. */}}
{{- define "[= prefix =].addedHosts" -}}
{{- $hosts := include "[= prefix =].externalHosts" . | fromJsonArray }}
{{- with first . }}
{{- $service := print ([= bootstrapName =]) "." .Release.Namespace }}
{{- without $hosts $service (print $service ".svc") (print $service ".svc." .Values.clusterDomain) | toJson }}
{{- end }}
{{- end }}

[% endif %]
[# part: external-balancers #]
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
[# part: external-balancer-problems #]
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
[# part: listener-notes #]
{{- if .Values.externalAccess.enabled }}
{{- with .Values.externalAccess }}
{{- $name := include "[= prefix =].fullname" $ }}
{{- $address := printf "%s.%s:%d" (.bootstrapHost | default (print $name "-bootstrap")) .domain (int .port) }}
{{- if eq .type "NodePort" }}
{{- $address = print (include "[= prefix =].beforePort" .host) (int .firstNodePort) }}
{{- else if eq .type "Addresses" }}
{{- $address = join "," .addresses }}
{{- end }}

    {{ $address }}   (listener external:[% if hasTls %] {{ include "[= prefix =].protocol" (list $ "external") }}[% else %] PLAINTEXT[% endif %])
{{- if .peers }}
  Only the peers in externalAccess.peers can connect.
{{- if eq .type "NodePort" }} Node ports may hide the client addresses, so an ipBlock may not match.{{ end }}
{{- else }}
  Clients can connect from anywhere. To restrict this, set externalAccess.peers.
{{- end }}
{{- if eq .type "NodePort" }}
  This is the address of the first broker. The other brokers use the following ports. Give clients all of these addresses.
{{- if not .host }}
  Replace NODE_IP with the address of any node, see kubectl get nodes -o wide. Clients must be able to reach all nodes.
{{- end }}
{{- else if eq .type "Addresses" }}
  Forward each address to port {{ int .port }} of one broker, in the order of the pods.
{{- else }}
  The broker names in {{ .domain }} must resolve to their load balancers.
  Without ExternalDNS, create the DNS records yourself. To list them:

    kubectl -n {{ $.Release.Namespace }} get service -l app.kubernetes.io/instance={{ $name }} -o \
      'custom-columns=HOST:.metadata.annotations.external-dns\.alpha\.kubernetes\.io/hostname,ADDRESS:.status.loadBalancer.ingress[0]' | grep -v "^<none>"
{{- end }}
{{- $templates := list }}
{{- range concat (list .annotations .bootstrapAnnotations) (.brokerAnnotations | default list) }}
{{- range $key, $value := . }}{{ if contains "{id" (toString $value) }}{{ $templates = append $templates $key }}{{ end }}{{ end }}
{{- end }}
{{- range uniq $templates }}

Warning: the chart does not replace {id} in the annotation {{ . }} of externalAccess.[= " List each broker's own value in externalAccess.brokerAnnotations." if helm.isValue("externalAccess.brokerAnnotations") else "" =]
{{- end }}
{{- end }}
{{- else }}
{{- with without (include "[= prefix =].externalSettings" . | fromJsonArray) "acceptOpen" }}

Warning: externalAccess.enabled is false, so these values have no effect: {{ join ", " . }}
{{- end }}
{{- end }}
{{- if has .Values.service.type (list "NodePort" "LoadBalancer") }}

Warning: service.type is {{ .Values.service.type }}, but the brokers advertise addresses inside Kubernetes there. For clients outside, use externalAccess.
[% if hasTls %]
{{- if not .Values.tls.enabled }}
[% endif %]
Anyone who reaches that Service can read, write and delete all records.
[% if hasTls %]
{{- end }}
[% endif %]
{{- end }}

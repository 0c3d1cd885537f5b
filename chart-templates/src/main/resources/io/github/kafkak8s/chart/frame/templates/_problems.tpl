{{- /* What allowed-values.json cannot see: values that do not fit together, each problem in a line. Argument: the root. */}}
{{- define "[= prefix =].problems" }}
{{- $root := . }}
{{- $secret := `[= secretText =]` }}
{{- range .valueProblems }}
{{ . }}
{{- end }}
[% if cluster.chartSwitches() %]
{{- include "[= prefix =].switchProblems" . }}
[% endif %]
{{- if hasPrefix "svc." .Values.clusterDomain }}
clusterDomain: begins with svc, which Service names already contain, so pods could not find each other. Remove the leading "svc."
{{- end }}
{{- include "[= prefix =].networkProblems" . }}
{{- include "[= prefix =].scalerProblems" . }}
{{- include "[= prefix =].logProblems" (list . $secret) }}
{{- if and .Chart.IsRoot (eq (get .Values "enabled" | toString) "false") }}
enabled: false works only in an umbrella chart. Here, Helm would still install everything. Remove the value. To remove a release, use helm uninstall
{{- end }}
{{- $name := include "[= prefix =].fullname" . }}
{{- $source := ternary "release name" "release name and alias" .Chart.IsRoot }}
{{- $override := include "[= prefix =].valuesPath" . | printf "%sfullnameOverride" }}
{{- if not (regexMatch "^[a-z]([a-z0-9-]*[a-z0-9])?$" $name) }}
{{- $example := ternary "" (kebabcase $name | printf ", e.g. to %s") .Chart.IsRoot }}
{{ $source }}: {{ printf "%q" $name }} is not a valid DNS label. Use lower-case letters, digits and "-", starting with a letter, or set {{ $override }}{{ $example }}
{{- end }}
{{- $longest := [= longestName =] }}
[% if longestName > longestWithTopics %]
{{- if or .Values.topics .Values.rebalancing[% if helm.isValue("finalizedVersion") %] .Values.finalizedVersion[% endif %][% if generatesCertificates %] true[% elif helm.isSwitch("tls.enabled") %] (include "[= prefix =].generatesCertificates" .)[% endif %] }}
{{- /* Names of Jobs are made of it, too. */}}
{{- $longest = [= longestWithTopics =] }}
{{- end }}
[% endif %]
{{- if gt (len $name) (int $longest) }}
{{- $way := printf ", or set %s" $override }}
{{- if .Values.fullnameOverride }}
{{- $source = $override }}
{{- $way = "" }}
{{- end }}
{{ $source }}: {{ printf "%q" $name }} has {{ len $name }} characters, so the names derived from it would be too long. Use at most {{ $longest }}{{ $way }}
{{- end }}
{{- $count := [= helm.brokerCount() =] }}
{{- range $key := list[% for key in factors %] "[= key =]"[% endfor %] }}
{{- $text := include "[= prefix =].replicationFactor" (list $ $key) }}
{{- $factor := include "[= prefix =].whole" $text | int }}
{{- if and (lt $factor 1) (not (hasPrefix "$" $text)) }}
config.{{ $key }}: {{ $text }} is less than 1. Use at least 1
{{- end }}
{{- if gt $factor $count }}
config.{{ $key }}: {{ $factor }} exceeds the number of brokers, {{ $count }}. Use at most {{ $count }}
{{- end }}
{{- end }}
{{- range $pair := list[% for minimum in minima %] (list "[= minimum.key =]" "[= minimum.factor =]")[% endfor %] }}
{{- $factor := include "[= prefix =].replicationFactor" (list $ (index $pair 1)) | include "[= prefix =].whole" | int }}
{{- $minimum := include "[= prefix =].minInsyncReplicas" (list $ (index $pair 0) (index $pair 1)) | include "[= prefix =].whole" | int }}
{{- if and (gt $factor 0) (gt $minimum 1) (ge $minimum $factor) }}
config.{{ index $pair 0 }}: {{ $minimum }} is not less than {{ index $pair 1 }}, which is {{ $factor }}, so writes with acks=all fail while a broker is down. Use a lower number
{{- end }}
{{- end }}
{{- $image := printf "%s:%s" .Values.image.repository (.Values.image.tag | default "") }}
{{- if and (regexMatch "[= anyKafka =]" $image) (not (regexMatch "[= sameKafka =]" $image)) }}
image.tag: {{ $image }} cannot read the configuration files of this chart, which is for Kafka [= cluster.version() =]. Use a chart for the image's Kafka version[= ". The ready-made charts are charts/kafka and charts/kafka-3" if cluster.chartSwitches() else "" =]
{{- end }}
[% if otherLayout %]
{{- if regexMatch "[= otherLayout =]" .Values.image.repository }}
image.repository: {{ .Values.image.repository }} does not have Kafka in the directories that this chart expects. Use apache/kafka, or generate a chart for that image
{{- end }}
[% endif %]
{{- $config := include "[= prefix =].config" . | fromJson }}
{{- include "[= prefix =].settingProblems" (list . "config" $config $config) }}
{{- $copies := print (get $config "remote.log.metadata.manager.impl.prefix" | default "rlmm.config.") "remote.log.metadata.topic.replication.factor" }}
{{- if and (eq (get $config "[= tieredStorage =]") "true") (gt (get $config $copies | include "[= prefix =].whole" | int) $count) }}
config.{{ $copies }}: {{ get $config $copies }} exceeds the number of brokers, {{ $count }}, so Kafka cannot create the topic that lists remote segments. Use at most {{ $count }}, or remove it
{{- end }}
[% for pods in withoutPlugins %]
{{- if and [= ".Values.controller.enabled " if helm.isSwitch("controller.enabled") else "" =][= "" if plugin.mounted else '(get (.Values.env | default dict) "CLASSPATH" | default "" | trim) ' =](regexMatch "[= plugin.image =]" [= pods.repository =]) }}
{{- include "[= prefix =].pluginProblems" (list "[= pods.name =]" (include "[= prefix =].[= pods.settings =]" . | fromJson)) }}
{{- end }}
[% endfor %]
[% if helm.capacity() %]
{{- include "[= prefix =].capacityProblems" (list . "config" $config [= helm.capacity() =]) }}
[% endif %]
{{- include "[= prefix =].topicProblems" . }}
[% for pool in poolsWithSettings %]
{{- $own := dict[% for key, value in pool.settings.items() %] "[= key =]" "[= value =]"[% endfor %] }}
{{- $all := merge (dict) $own $config }}
{{- include "[= prefix =].settingProblems" (list . "config of the pool [= pool.name =]" $own $all) }}
[% if pool.capacity %]
{{- include "[= prefix =].capacityProblems" (list . "config, for the pool [= pool.name =]" $all "[= pool.capacity =]") }}
[% endif %]
{{- if lt [= pool.heap =] (include "[= prefix =].leastHeap" $all | int) }}
config.log.cleaner.dedupe.buffer.size: does not fit into the heap of the pool [= pool.name =], which is [= pool.heap =]Mi. Use a smaller buffer
{{- end }}
[% endfor %]
{{- range $path, $texts := dict "config" $config "env" (.Values.env | default dict) }}
{{- range $key, $text := $texts }}
{{- if and (regexMatch $secret $text) (not (regexMatch "^[$][{][^{}]*[}]$" $text)) }}
{{ $path }}.{{ $key }}: looks like a secret, and anyone who can read the release would see it. Store it in a Kubernetes Secret, and use envFromSecrets or a config provider reference
{{- end }}
{{- end }}
{{- end }}
{{- range $name, $text := .Values.env }}
{{- if regexMatch "[= agentOption =]" $text }}
env.{{ $name }}: starts an agent in every JVM of the pod, so the probes would fail. [% if helm.isValue("jvmOptions") %]Move the option to jvmOptions[% else %]Add the agent to the description with jvmOption[% endif %]

{{- else if regexMatch "[= heapOption =]" $text }}
env.{{ $name }}: sets the heap of every JVM of the pod, regardless of the memory limit. Use the chart value heap instead
{{- else if regexMatch "[= collectorOption =]" $text }}
env.{{ $name }}: chooses a garbage collector for every JVM of the pod. The probes use a different collector, and would fail. Use garbageCollector in the description instead
{{- end }}
{{- end }}
[% set hasExternal = helm.isSwitch("externalAccess.enabled") %]
[% if hasExternal %]
{{- $ofBalancers := ternary .Values.externalAccess.annotations dict (and .Values.externalAccess.enabled (eq .Values.externalAccess.type "LoadBalancer")) }}
[% endif %]
{{- range $path, $annotations := dict [= '"externalAccess.annotations" $ofBalancers "externalAccess.bootstrapAnnotations" (ternary .Values.externalAccess.bootstrapAnnotations dict .Values.externalAccess.enabled) ' if hasExternal else "" =]"commonAnnotations" .Values.commonAnnotations "podAnnotations" .Values.podAnnotations "supportPodAnnotations" .Values.supportPodAnnotations "service.annotations" .Values.service.annotations "serviceAccount.annotations" .Values.serviceAccount.annotations[% for listener in listeners %][% if listener.access == "LoadBalancers" %] "listeners.[= listener.name =].annotations" .Values.listeners.[= listener.name =].annotations[% endif %][% endfor %] }}
{{- $bytes := 0 }}
{{- range $key, $text := $annotations }}
{{- $bytes = add $bytes (len $key) (len $text) }}
{{- if regexMatch $secret $text }}
{{ $path }}.{{ $key }}: looks like a secret, and anyone who can read the object would see it. Remove the annotation
{{- end }}
{{- end }}
{{- if gt $bytes [= mostAnnotations =] }}
{{ $path }}: contain {{ $bytes }} bytes, but Kubernetes allows at most [= mostAnnotations =] per object. Shorten or remove annotations
{{- end }}
{{- end }}
[% if hasExternal %]
{{- range $ordinal, $annotations := ternary .Values.externalAccess.brokerAnnotations list .Values.externalAccess.enabled }}
{{- range $key, $text := $annotations }}
{{- if regexMatch $secret $text }}
externalAccess.brokerAnnotations[{{ $ordinal }}].{{ $key }}: looks like a secret, and anyone who can read the object would see it. Remove the annotation
{{- end }}
{{- end }}
{{- end }}
[% endif %]
{{- range $pair := list [= '(list "externalAccess.annotations" $ofBalancers .Values.commonAnnotations) ' if hasExternal else "" =](list "podLabels" .Values.podLabels .Values.commonLabels) (list "service.annotations" .Values.service.annotations .Values.commonAnnotations)[% for listener in listeners %][% if listener.access == "LoadBalancers" %] (list "listeners.[= listener.name =].annotations" .Values.listeners.[= listener.name =].annotations .Values.commonAnnotations)[% endif %][% endfor %] (list "serviceAccount.annotations" .Values.serviceAccount.annotations .Values.commonAnnotations) }}
{{- range $key, $value := index $pair 1 }}
{{- if hasKey (index $pair 2 | default dict) $key }}
{{ first $pair }}: {{ $key }} is already set for all objects, in commonLabels or commonAnnotations. Set it in only one place
{{- end }}
{{- end }}
{{- end }}
[% if helm.isValue("metrics.dashboard.enabled") %]
{{- if and [= ".Values.metrics.enabled " if helm.isValue("metrics.enabled") else "" =].Values.metrics.dashboard.enabled (hasKey (.Values.commonAnnotations | default dict) "k8s-sidecar-target-directory") }}
commonAnnotations: k8s-sidecar-target-directory is set by the chart, for its dashboard. Remove it
{{- end }}
[% endif %]
{{- /* Other charts have values there, too: what is near to one of ours in an umbrella chart may be theirs. */}}
{{- range $key, $value := .Values.global }}
{{- range $name := list[% for name in globals %] "[= name =]"[% endfor %] }}
{{- $isNear := ternary (hasPrefix (trunc (sub (len $name) 3 | int) $name | lower) (lower $key)) (eq (lower $key) (lower $name)) $.Chart.IsRoot }}
{{- if and $isNear (ne $key $name) (not (get $.Values.global $name)) }}
global.{{ $key }}: is ignored by this chart. Use global.{{ $name }}
{{- end }}
{{- end }}
{{- end }}
[% for listener in listeners %]
{{- with .Values.listeners.[= listener.name =].peers }}
{{- include "[= prefix =].exceptProblems" (list "listeners.[= listener.name =].peers" .) }}
[% if listener.via == "LOAD_BALANCERS" %]
{{- if and (not $.Values.networkPolicy.enabled) (include "[= prefix =].needsPolicies" .) }}
[% elif listener.access != "Inside" %]
{{- if not $.Values.networkPolicy.enabled }}
[% else %]
{{- if and (not $.Values.networkPolicy.enabled) (ne (toJson .) `[{"podSelector":{}}]`) }}
[% endif %]
listeners.[= listener.name =].peers: have no effect without NetworkPolicies, so anyone could connect. Set networkPolicy.enabled to true, or set the peers to []
{{- end }}
{{- end }}
[% if listener.via == "GATEWAY" %]
{{- if toJson .Values.listeners.[= listener.name =].peers | contains `"ipBlock"` }}
listeners.[= listener.name =].peers: contain an ipBlock, but NetworkPolicies see only the Gateway's pods, not the client addresses. Select the Gateway's namespace instead
{{- end }}
[% endif %]
[% endfor %]
{{- include "[= prefix =].applicationProblems" . }}
[% for companion in companions %]
{{- if and .Values.[= companion =].enabled .Values.[= companion =].peers (not .Values.networkPolicy.enabled) }}
[= companion =].peers: have no effect without NetworkPolicies, so anyone could connect. Set networkPolicy.enabled to true, or set the peers to []
{{- end }}
[% endfor %]
[% if layout.hasAcls() and layout.zooKeeper().isPresent() %]
{{- if not .Values.networkPolicy.enabled }}
networkPolicy.enabled: is false, but only NetworkPolicies protect ZooKeeper. Anyone who can connect to ZooKeeper can change the ACLs. Set it to true
{{- end }}
[% endif %]
[% for listener in listeners %]
[% if listener.access == "NodePorts" %]
{{- $last := sub (add .Values.listeners.[= listener.name =].firstNodePort $count) 1 }}
{{- if gt $last 32767 }}
listeners.[= listener.name =].firstNodePort: {{ $count }} brokers would need node ports up to {{ $last }}, but the highest node port is 32767. Use a lower port
{{- end }}
[% endif %]
[% for other in listeners %]
[% if loop.index > listener.index %]
[% if listener.access == "NodePorts" and other.access == "NodePorts" %]
{{- $apart := sub .Values.listeners.[= other.name =].firstNodePort .Values.listeners.[= listener.name =].firstNodePort }}
{{- if and (lt $apart $count) (gt $apart (sub 0 $count)) }}
listeners.[= other.name =].firstNodePort: the node ports overlap with those of the listener [= listener.name =]. Choose first ports that are at least {{ $count }} apart
{{- end }}
[% endif %]
[% if listener.access in ["LoadBalancers", "Gateway"] and other.access in ["LoadBalancers", "Gateway"] %]
{{- if eq .Values.listeners.[= other.name =].domain .Values.listeners.[= listener.name =].domain }}
listeners.[= other.name =].domain: is also the domain of the listener [= listener.name =], but the two listeners need separate DNS names. Use a different domain
{{- end }}
[% endif %]
[% endif %]
[% endfor %]
[% endfor %]
[% for class in storageClasses %]
{{- if and .Values.storageClass.create (not (eq "[= class.name =]"[% for value in class.referring %] [= value =][% endfor %])) }}
storageClass.create: has no effect for [= class.name =], because no volume claim uses that StorageClass. Set storageClass.create to false
{{- end }}
[% endfor %]
[% for image in images %]
{{- if and (eq .Values.[= image.path =].tag "latest") (not .Values.[= image.path =].digest) }}
[= image.path =].tag: latest can change between two pods of one cluster. Use a version tag or a digest
{{- end }}
{{- if regexMatch "[= image.otherProduct =]" .Values.[= image.path =].repository }}
[= image.path =].repository: {{ .Values.[= image.path =].repository }} contains a different program than these pods run. Use an image of the right program
{{- end }}
[% endfor %]
[% for group in groups %]
{{- with [= group.section =] }}
{{- /* Selectors that do not mention Kafka may be meant for other pods. The notes warn of those. */}}
{{- if and (toJson (.affinity).podAntiAffinity | regexMatch `"(cp-)?kafka"`) (include "[= prefix =].missesOwnPods" (list $ . "[= group.component =]")) }}
[= group.path =]affinity.podAntiAffinity: replaces the chart's own rule, but selects none of the [= group.component =] pods, so they could share a node. Remove it, and set [= group.path =]podAntiAffinity to required or preferred. If you mean other pods, set [= group.path =]podAntiAffinity to none
{{- end }}
{{- $limit := toString .resources.limits.memory }}
{{- $memory := include "[= prefix =].bytes" $limit | int64 }}
{{- with .resources.requests.memory }}
{{- if ne $memory (include "[= prefix =].bytes" . | int64) }}
[= group.path =]resources.requests.memory: {{ . }} differs from the limit, {{ $limit }}, but Kafka uses all the memory that it gets. {{ if gt (include "[= prefix =].bytes" . | int64) $memory }}Set [= group.path =]resources.limits.memory to {{ . }}{{ else }}Remove the request, or set it to the limit{{ end }}
{{- end }}
{{- end }}
{{- with .storage }}
{{- with .size }}
{{- if lt (include "[= prefix =].bytes" . | int64) 10485760 }}
[= group.path =]storage.size: {{ . }} is too small to store a log. Use at least 10Mi
{{- end }}
{{- end }}
{{- end }}
[% if group.broker %]
{{- $least := include "[= prefix =].leastHeap" $config | int64 }}
[% else %]
{{- $least := 64 }}
[% endif %]
{{- if lt $memory 268435456 }}
[% if group.kafka %]
{{- $room := max (div (add (mul $least 100) [= group.heapPercent - 1 =]) [= group.heapPercent =]) [= (group.beside * 100 + 99 - group.heapPercent) // (100 - group.heapPercent) =] }}
[% if group.heap %]
{{- with .heap }}
{{- $given := max $least (div (include "[= prefix =].bytes" . | int64) 1048576) }}
{{- $room = max (mul 2 $given) (add $given [= group.beside =]) }}
{{- end }}
[% endif %]
[% else %]
{{- $room := 256 }}
[% endif %]
[= group.path =]resources.limits.memory: {{ $limit }} is too little for a Java server. Use at least {{ $room }}Mi
{{- end }}
[% if group.kafka or group.inMemory %]
{{- $beside := sub (div $memory 1048576) (include "[= prefix =].heap" (list . [= group.heapPercent =]) | int64) }}
[% endif %]
[% if group.inMemory %]
{{- if le $beside [= group.inMemory =] }}
[= group.path =]resources.limits.memory: {{ $limit }} leaves {{ max 0 $beside }}Mi outside the heap, too little for the in-memory volumes of [= group.inMemory =]Mi. Raise the limit
{{- end }}
[% endif %]
[% if group.kafka %]
{{- if and (lt $beside [= group.beside =]) (ge $memory 268435456) }}
[= group.path =]resources.limits.memory: {{ $limit }} leaves {{ max 0 $beside }}Mi outside the heap, but the JVM and the probes need at least [= group.beside =]Mi. Raise the limit
{{- end }}
[% endif %]
[% if group.heapPercent < 25 %]
{{- $share := include "[= prefix =].heap" (list . [= group.heapPercent =]) | int64 }}
{{- if and (not .heap) (lt $share 64) }}
[= group.path =]resources.limits.memory: {{ $limit }} results in a heap of only {{ $share }}Mi ([= group.heapPercent =] percent). Raise the limit, so that the heap is at least 64Mi
{{- end }}
[% endif %]
[% if group.broker %]
{{- $start := include "[= prefix =].heap" (list . [= group.heapPercent =]) | int64 }}
{{- if and (ge $start 64) (lt $start $least) }}
[= group.path =]heap: {{ $start }}Mi is too little for a broker to start. The log cleaner alone needs {{ sub $least 64 }}Mi (log.cleaner.dedupe.buffer.size). Use at least {{ $least }}Mi
{{- end }}
[% endif %]
[% if group.cpuLimit %]
{{- if gt (include "[= prefix =].millis" .resources.requests.cpu | int64) 256000 }}
[= group.path =]resources.requests.cpu: {{ .resources.requests.cpu }} cores are more than a pod can use. For millicores, add an m, as in 500m
{{- end }}
{{- if and .resources.limits.cpu (lt (include "[= prefix =].millis" .resources.limits.cpu | int64) (include "[= prefix =].millis" .resources.requests.cpu | int64)) }}
[= group.path =]resources.limits.cpu: {{ .resources.limits.cpu }} is less than the request, {{ .resources.requests.cpu }}. Raise the limit, or lower the request
{{- end }}
[% endif %]
[% if group.heap %]
{{- $typed := ternary (int64 .heap) .heap (kindIs "float64" .heap) }}
{{- if and .heap (lt (include "[= prefix =].bytes" .heap | int64) 67108864) }}
[= group.path =]heap: {{ $typed }} is too little for a Java server. Use at least {{ $least }}Mi
{{- end }}
{{- $heap := include "[= prefix =].bytes" (default "0" .heap) | int64 }}
[% if group.kafka %]
{{- if gt (div $heap 1048576) (div $memory 2097152) }}
[= group.path =]heap: {{ $typed }} is more than half of the memory, {{ $limit }}, and leaves too little for the page cache. Set [= group.path =]resources.limits.memory to at least {{ div $heap 524288 }}Mi, or use a smaller heap
{{- end }}
[% else %]
{{- if ge $heap $memory }}
[= group.path =]heap: {{ $typed }} does not fit into the memory, {{ $limit }}. Use a smaller heap, or raise the memory limit
{{- end }}
[% endif %]
[% endif %]
{{- end }}
[% endfor %]
{{- end }}

{{- /* Name and version of this chart, as a label. */}}
{{- define "[= prefix =].chart" -}}
{{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-" | trimSuffix "." }}
{{- end }}

{{- /* Name of the cluster, with which all names begin: the release's, and as a part of another chart also this chart's. */}}
{{- define "[= prefix =].fullname" -}}
{{ .Values.fullnameOverride | default (ternary .Release.Name (printf "%s-%s" .Release.Name .Chart.Name) .Chart.IsRoot) }}
{{- end }}

[% if helm.isValue("service.name") %]
{{- /* Name of the Service that clients connect to first. */}}
{{- define "[= prefix =].bootstrap" -}}
{{ .Values.service.name | default (include "[= prefix =].fullname" . | printf "%s-bootstrap") }}
{{- end }}

[% endif %]
{{- /*
Labels or annotations, each in a line: for some texts, toYaml would write nothing at all. Where several maps have an entry, the last one
counts. Argument: the indentation, maps.
*/}}
{{- define "[= prefix =].entries" }}
{{- $all := dict }}
{{- range $entries := rest . }}
{{- range $name, $value := $entries }}
{{- $_ := set $all $name $value }}
{{- end }}
{{- end }}
{{- range $name, $value := $all }}
{{- printf "%s: %s" (quote $name) (quote $value) | nindent (first $) }}
{{- end }}
{{- end }}

{{- /* Names of the StatefulSets, each in a line. The line ends are LF, even if Git has changed those of this file. */}}
{{- define "[= prefix =].statefulSets" }}
[% for statefulSet in statefulSets %]
[% if loop.first and helm.isSwitch("controller.enabled") %]
{{- if .Values.controller.enabled }}
{{- "\n" }}[= statefulSet =]
{{- end }}
[% else %]
{{- "\n" }}[= statefulSet =]
[% endif %]
[% endfor %]
{{- end }}

{{- /* Reference of an image. A host in the repository is the registry; that of all charts replaces either.
Argument: the root, a section with registry, repository, tag and digest. */}}
{{- define "[= prefix =].image" -}}
{{- $registry := ((first .).Values.global).imageRegistry }}
{{- $host := "^(localhost|[^/]*[.:A-Z][^/]*)/" }}
{{- with last . }}
{{- $image := .repository }}
{{- if and .registry (not (regexMatch $host $image)) }}
{{- $image = printf "%s/%s" .registry $image }}
{{- end }}
{{- with $registry }}
{{- $image = regexReplaceAll $host $image "" | printf "%s/%s" . }}
{{- end }}
{{- $image }}{{ with .tag }}:{{ . }}{{ end }}{{ with .digest }}@{{ . }}{{ end }}
{{- end }}
{{- end }}

{{- /* The version of Kafka that the pods run: by the tag of their image, if its name says that it has Kafka; else that of this chart. */}}
{{- define "[= prefix =].version" -}}
{{- $image := printf "%s:%s" .Values.image.repository (.Values.image.tag | default "") }}
{{- regexFind "(^|/)kafka:[= cluster.version().major() =][.][0-9]+[.][0-9]+" $image | regexFind "[0-9.]+$" | default "[= cluster.version() =]" }}
{{- end }}

{{- /* Names of the Secrets with credentials of registries, as JSON: those of this chart, and of all charts. */}}
{{- define "[= prefix =].pullSecrets" -}}
{{- $names := list }}
{{- range concat (.Values.imagePullSecrets | default list) ((.Values.global).imagePullSecrets | default list) }}
{{- if kindIs "string" . }}
{{- $names = append $names . }}
{{- else }}
{{- $names = append $names .name }}
{{- end }}
{{- end }}
{{- uniq $names | toJson }}
{{- end }}

{{- /* StorageClass of claims: that of all charts, else their own, else the default of all charts.
Argument: the root, a section with className. */}}
{{- define "[= prefix =].storageClass" -}}
{{- $global := (first .).Values.global }}
{{- $global.storageClass | default (last .).className | default $global.defaultStorageClass | default "" }}
{{- end }}

{{- /* Bytes of a quantity such as 8Gi or 1.5Gi, which the API server returns in thousandths if it has such; or of a number, which may be 1e+09 for Helm. */}}
{{- define "[= prefix =].bytes" -}}
{{- $units := dict "m" 0.001 "" 1 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 "Pi" 1125899906842624 "k" 1000 "M" 1000000 "G" 1000000000 "T" 1000000000000 "P" 1000000000000000 }}
{{- $text := toString . }}
{{- mulf (regexFind "^[0-9.]+(e[+][0-9]+)?" $text) (get $units (regexFind "[A-Za-z]*$" $text)) | ceil | int64 }}
{{- end }}

{{- /* Thousandths of a core of a quantity such as 2, 0.5 or 500m. */}}
{{- define "[= prefix =].millis" -}}
{{- ternary (toString . | trimSuffix "m" | int64) (mulf . 1000 | int64) (toString . | hasSuffix "m") }}
{{- end }}

[% if layout.podSets().size() > 1 %]
{{- /* CPU limit of controllers, ZooKeeper servers and pools: their own, else that of the brokers, but no less than the request.
Argument: the root, the own limit, the request. */}}
{{- define "[= prefix =].cpuLimit" -}}
{{- $request := last . }}
{{- if index . 1 }}
{{- index . 1 }}
{{- else }}
{{- with (first .).Values.resources.limits.cpu }}
{{- ternary $request . (gt (include "[= prefix =].millis" $request | int64) (include "[= prefix =].millis" . | int64)) }}
{{- end }}
{{- end }}
{{- end }}

[% endif %]
{{- /* Java heap in mebibytes: as given, else so many percent of the memory, at most 6 GiB. Argument: a section with resources, percent. */}}
{{- define "[= prefix =].heap" -}}
{{- $section := first . }}
{{- if $section.heap }}
{{- div (include "[= prefix =].bytes" $section.heap | int64) 1048576 }}
{{- else }}
{{- $memory := div (include "[= prefix =].bytes" $section.resources.limits.memory | int64) 1048576 }}
{{- min 6144 (div (mul $memory (index . 1)) 100) | max 1 }}
{{- end }}
{{- end }}
[% if "LoadBalancers" in accesses or helm.isSwitch("externalAccess.enabled") %]

{{- /* The ranges of addresses among the peers of a listener, as JSON. */}}
{{- define "[= prefix =].sourceRanges" -}}
{{- $ranges := list }}
{{- range . }}
{{- with .ipBlock }}
{{- $ranges = append $ranges .cidr }}
{{- end }}
{{- end }}
{{- toJson $ranges }}
{{- end }}
[% endif %]
[% if "NodePorts" in accesses or helm.isSwitch("externalAccess.enabled") %]

{{- /* A host and the colon before its port: an IPv6 address has brackets there. */}}
{{- define "[= prefix =].beforePort" -}}
{{- contains ":" . | ternary (print "[" . "]") . | default "NODE_IP" }}:
{{- end }}
[% endif %]
[% for owner, all in hosts.items() %]

{{- /* Hosts for clients outside in the certificate of the [= "cluster" if owner == "cluster" else "listener " + owner =], as JSON. Arguments: root, whether those that are IP addresses. */}}
{{- define "[= prefix =].hosts.[= owner =]" -}}
{{- $addresses := index . 1 }}
{{- $hosts := list }}
{{- with index . 0 }}
{{- range [= 'without (list ' + all + ') "localhost"' if owner == "cluster" else "list " + all =] | uniq }}
{{- if regexMatch "^[0-9.]+$|:" . | eq $addresses }}
{{- $hosts = append $hosts . }}
{{- end }}
{{- end }}
{{- end }}
{{- toJson $hosts }}
{{- end }}
[% endfor %]
[% if layout.hasAcls() %]

{{- /* Whom no ACL limits: the cluster itself, then administrators. */}}
{{- define "[= prefix =].superUsers" -}}
[% if cluster.security().step().isPresent() %]User:ANONYMOUS;[% endif %]User:[= subject =]{{ range .Values.superUsers }};User:{{ . | replace "\\" "\\\\" }}{{ end }}[% if helm.isSwitch("tls.enabled") %]{{ if eq .Values.listeners.client.protocol "PLAINTEXT" }};User:ANONYMOUS{{ end }}[% elif layout.exemptsAnonymous() and cluster.security().step().isEmpty() %];User:ANONYMOUS[% endif %]

{{- end }}
[% endif %]
[% if layout.isWithKRaft() and cluster.clusterId().isEmpty() %]

{{- /* Kafka's cluster id. By default, it follows from namespace and name, so it never changes between two renders. */}}
{{- define "[= prefix =].clusterId" -}}
{{ .Values.clusterId | default (printf "%s/%s" .Release.Namespace (include "[= prefix =].fullname" .) | sha256sum | trunc 21 | printf "%sA") }}
{{- end }}
[% endif %]

{{- /* The broker settings as texts, as JSON. */}}
{{- define "[= prefix =].config" -}}
{{- include "[= prefix =].texts" .Values.config }}
{{- end }}

{{- /* A replication factor: as configured, else 3 or as many as there are brokers. Argument: the root and the key. */}}
{{- define "[= prefix =].replicationFactor" -}}
{{- $root := first . }}
{{- get (include "[= prefix =].config" $root | fromJson) (index . 1) | default [= helm.replicationFactor() =] }}
{{- end }}

{{- /* A whole number in a text as Kafka reads it, where Helm takes 010 for octal; 0 for any other text. */}}
{{- define "[= prefix =].whole" -}}
{{ regexReplaceAll "^[+]?(-?)0*([0-9])" . "${1}${2}" | int64 }}
{{- end }}

{{- /* Copies that must be in sync: as configured, else one less than a factor of 3 or more. Argument: the root, the key, the factor's key. */}}
{{- define "[= prefix =].minInsyncReplicas" -}}
{{- $root := first . }}
{{- $factor := include "[= prefix =].replicationFactor" (list $root (index . 2)) | include "[= prefix =].whole" | int }}
{{- get (include "[= prefix =].config" $root | fromJson) (index . 1) | default (ternary (sub $factor 1) 1 (ge $factor 3)) }}
{{- end }}

{{- /* The broker settings that have no place of their own in server.properties, and what follows from them, as JSON. */}}
{{- define "[= prefix =].settings" -}}
{{- $settings := include "[= prefix =].tieredStorage" . | fromJson | merge (include "[= prefix =].config" . | fromJson) }}
{{- omit $settings[% for key in placed %] "[= key =]"[% endfor %] | toJson }}
{{- end }}
[% for component, keys in settingsOfPools.items() %]

{{- /* The same without those that a pool of brokers sets itself, as JSON. */}}
{{- define "[= prefix =].[= component =].settings" -}}
{{- omit (include "[= prefix =].settings" . | fromJson)[% for key in keys %] "[= key =]"[% endfor %] | toJson }}
{{- end }}
[% endfor %]
[% if layout.controllers().isPresent() %]

{{- /* The settings that controllers have, too, as JSON: no plugins of brokers, and nothing that only brokers read. With tiered storage, controllers check topics against the rest. */}}
{{- define "[= prefix =].controller.settings" -}}
{{- $settings := omit (include "[= prefix =].config" . | fromJson)[% for key in placed %] "[= key =]"[% endfor %][% for key in pluginsOfBrokers %]

    "[= key =]"[% endfor %] }}
{{- if not (hasKey $settings "[= tieredStorage =]") }}
{{- $settings = omit $settings[% for key in ofBrokers %]

    "[= key =]"[% endfor %] }}
{{- end }}
{{- toJson $settings }}
{{- end }}
[% endif %]

{{- /*
Labels and annotations of a claim template that runs, as YAML; nothing at an installation. Kubernetes refuses to update them, and reads them
only when it creates a claim. Argument: the root, the component of the StatefulSet, the name of the claim template.
*/}}
{{- define "[= prefix =].runningClaim" -}}
{{- if (first .).Release.IsUpgrade }}
{{- $selector := include (printf "[= prefix =].%s.selectorLabels" (index . 1)) (first .) | fromYaml | toJson }}
{{- range (lookup "apps/v1" "StatefulSet" (first .).Release.Namespace "").items }}
{{- if eq $selector (toJson .spec.selector.matchLabels) }}
{{- range .spec.volumeClaimTemplates }}
{{- if eq .metadata.name (last $) }}
{{- merge (pick .metadata "annotations") (dict "labels" (.metadata.labels | default dict)) | toYaml }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- /* The labels of this cluster's claims if tools may prune one of them; else nothing. Argument: the root. */}}
{{- define "[= prefix =].prunedClaims" -}}
{{- $pruned := "" }}
{{- if .Release.IsUpgrade }}
{{- range (lookup "v1" "PersistentVolumeClaim" .Release.Namespace "").items }}
{{- $labels := pick (.metadata.labels | default dict) "app.kubernetes.io/instance" "app.kubernetes.io/name" }}
{{- $ours := eq (toJson $labels) (dict "app.kubernetes.io/instance" (include "[= prefix =].fullname" $) "app.kubernetes.io/name" "kafka" | toJson) }}
{{- if and $ours (not (hasKey (.metadata.annotations | default dict) "[= pruneAnnotation =]")) }}
{{- $pruned = include "[= prefix =].pairs" $labels | replace " " "," }}
{{- end }}
{{- end }}
{{- end }}
{{- $pruned }}
{{- end }}

{{- /*
The version of Kafka that an upgrade replaces by another one; else nothing. If image.digest keeps it, it is in .pinnedVersion instead.
Argument: the root.
*/}}
{{- define "[= prefix =].replacedVersion" -}}
{{- if .Release.IsUpgrade }}
{{- $selector := include "[= prefix =].broker.selectorLabels" . | fromYaml | toJson }}
{{- range (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items }}
{{- $running := get (.metadata.labels | default dict) "app.kubernetes.io/version" }}
{{- if and (eq $selector (toJson .spec.selector.matchLabels)) (ne $running (include "[= prefix =].version" $)) }}
{{- if and $.Values.image.digest (hasSuffix $.Values.image.digest (first .spec.template.spec.containers).image) }}
{{- $_ := set $ "pinnedVersion" $running }}
{{- else }}
{{- $running }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

[% include "switches/controllers-claims" %]
{{- /* Problems of an upgrade, as a JSON array. Argument: the root. */}}
{{- define "[= prefix =].upgrade" -}}
{{- $after := include "[= prefix =].rendered" . | fromJson }}
{{- $before := dict }}
{{- range $name, $rendered := $after }}
{{- with include "[= prefix =].running" (list $ $rendered) | fromJson }}
{{- $_ := set $before $name . }}
{{- end }}
{{- end }}
{{- $strangers := list }}
{{- $isFound := false }}
{{- $sets := lookup "apps/v1" "StatefulSet" .Release.Namespace "" }}
{{- range $sets.items }}
{{- $labels := .metadata.labels | default dict }}
{{- /* An umbrella chart may hold others like this one, each with its own name in this label. */}}
{{- $isAlike := or $.Chart.IsRoot (regexMatch (printf "^%s-[0-9]+[.]" $.Chart.Name) (get $labels "helm.sh/chart")) }}
{{- if and $isAlike (eq "kafka" (get $labels "app.kubernetes.io/name")) }}
{{- if include "[= prefix =].owns" (list $ .) }}
{{- $isFound = true }}
{{- if or (include "[= prefix =].isTemplated" .) (hasKey $labels "helm.toolkit.fluxcd.io/name") }}{{ $_ := set $ "isGitOps" true }}{{ end }}
{{- if not (hasKey $after .metadata.name) }}
{{- $_ := set $before .metadata.name (dict "set" . "files" (lookup "v1" "ConfigMap" $.Release.Namespace (include "[= prefix =].configMap" . | default "-")).data) }}
{{- end }}
{{- else }}
{{- $strangers = get $labels "app.kubernetes.io/instance" | append $strangers | uniq }}
{{- end }}
{{- end }}
{{- end }}
{{- $unknown := list }}
{{- /* A real upgrade has a higher revision, and without a cluster, lookup returns no list. Passing with nothing to compare would hide a rename. */}}
{{- if and $sets.apiVersion (not $isFound) (not $before) (le (int .Release.Revision) 1) }}
{{- $fix := "Check the namespace, the release's name and the kubectl context" }}
{{- with $strangers }}{{ $fix = printf "To change a running cluster (%s), set %sfullnameOverride to its name" (join ", " .) (include "[= prefix =].valuesPath" $) }}{{ end }}
{{- $unknown = printf "%s: no cluster named %s runs in the namespace %s, so these values would start a new, empty cluster. %s. For a new cluster, omit --is-upgrade" .Release.Name (include "[= prefix =].fullname" .) .Release.Namespace $fix | list }}
{{- end }}
[% if helm.isValue("tls.enabled") %]
{{- /* Once a break has stopped the pods, only claims show how many there were, and a scale-down has left some behind. */}}
{{- $scaledDown := list }}
{{- range $name, $running := $before }}
{{- $count := int $running.set.spec.replicas }}
{{- $next := printf "data-%s-%d" $name $count }}
{{- $left := lookup "v1" "PersistentVolumeClaim" $.Release.Namespace $next }}
{{- if $left }}{{ $scaledDown = printf "fewer-brokers:%s:%d" $name $count | append $scaledDown }}{{ end }}
{{- end }}
{{- $_ := set . "scaledDown" $scaledDown }}
[% endif %]
{{- /* For NOTES.txt. */}}
{{- $_ := include "[= prefix =].restarts" (dict "before" $before "after" $after) | set . "restarts" }}
{{- $_ := include "[= prefix =].loginNotes" (list $before $after) | set . "loginNotes" }}
{{- if and $before .Values.topics }}
{{- $name := include "[= prefix =].fullname" . | printf "%s-topics" }}
{{- $topics := lookup "v1" "ConfigMap" .Release.Namespace $name }}
{{- $_ := set . "runningTopics" $topics.data }}
{{- end }}
{{- $_ := include "[= prefix =].losses" (list . $before $after) | set . "losses" }}
[% if layout.isWithKRaft() and (generatesCertificates or helm.isSwitch("tls.enabled")) %]
{{- $_ := include "[= prefix =].newHosts" . | set . "newHosts" }}
[% endif %]
{{- $_ := include "[= prefix =].claimPatches" (list . $after) | set . "claimPatches" }}
[% if helm.isValue("users") %]
{{- $users := include "[= prefix =].users" . | fromJson }}
{{- $removed := list }}
{{- $applications := include "[= prefix =].fullname" . | printf "%s-applications" }}
{{- $files := lookup "v1" "ConfigMap" .Release.Namespace $applications }}
{{- range $user, $file := $files.data }}
{{- if not (or (hasKey $users $user) (contains "." $user)) }}{{ $removed = append $removed $user }}{{ end }}
{{- end }}
{{- $_ := set . "removedUsers" $removed }}
[% endif %]
[% if countIsValue %]
{{- with [= brokerSets[0].name =] | get $before }}
{{- $_ := lt (int .set.spec.replicas) (int $.Values.replicaCount) | set $ "addsBrokers" }}
{{- end }}
[% endif %]
{{- $network := include "[= prefix =].networkChanges" (list . $before $after) | fromJsonArray }}
{{- $moved := list }}
{{- if $before }}{{ $moved = include "[= prefix =].movedUsers" . | fromJsonArray }}{{ end }}
{{- include "[= prefix =].changes" (dict "before" $before "after" $after "emptied" (include "[= prefix =].emptied" . | fromJson) "root" .) | fromJsonArray | concat $unknown $network $moved | default list | toJson }}
{{- end }}

{{- /* Some text if a running object comes from a chart, but from no release. Argo CD and Kustomize only run "helm template". */}}
{{- define "[= prefix =].isTemplated" -}}
{{- if and (dig "metadata" "labels" "helm.sh/chart" "" .) (not (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .)) }}x{{ end }}
{{- end }}

{{- /*
Some text if a running object belongs to this release. Without a release, the object's Argo CD Application or its cluster must have the
release's name, or the cluster's name must stay. Argument: the root, the object.
*/}}
{{- define "[= prefix =].owns" -}}
{{- $release := (first .).Release.Name }}
{{- $annotations := dig "metadata" "annotations" dict (last .) | default dict }}
{{- if include "[= prefix =].isTemplated" (last .) }}
{{- $application := get $annotations "argocd.argoproj.io/tracking-id" | regexFind "[^_:]*:" | trimSuffix ":" }}
{{- $cluster := get (last .).metadata.labels "app.kubernetes.io/instance" }}
{{- if or (eq $release $application $cluster) (eq $cluster (include "[= prefix =].fullname" (first .))) }}x{{ end }}
{{- else if eq $release (get $annotations "meta.helm.sh/release-name") }}x{{ end }}
{{- end }}

{{- /*
Names of the StatefulSets whose pods restart. What only the running pod template has is mostly no change: Kubernetes adds defaults, and Helm
keeps what other tools add. Argument: the StatefulSets before and after by name.
*/}}
{{- define "[= prefix =].restarts" -}}
{{- $names := list }}
{{- range $name, $rendered := .after }}
{{- with get $.before $name }}
{{- $after := $rendered.set.spec.template }}
{{- $running := .set.spec.template }}
{{- $added := include "[= prefix =].differs" (list "" $after $running) }}
{{- $removed := include "[= prefix =].differs" (list "" (pick (first $running.spec.containers) "lifecycle" "resources") (first $after.spec.containers)) }}
{{- range .set.metadata.managedFields }}
{{- if hasPrefix "helm" .manager }}
{{- $removed = include "[= prefix =].dropped" (list (dig "fieldsV1" "f:spec" "f:template" dict .) $running $after) | print $removed }}
{{- end }}
{{- end }}
{{- if or $added $removed }}
{{- $names = append $names $name }}
{{- end }}
{{- end }}
{{- end }}
{{- join ", " $names }}
{{- end }}

{{- /*
Some text if an upgrade removes something that Helm has put into a pod template; else nothing. Argument: the fields that Helm manages, as
Kubernetes records them; the running pod template; the rendered one.
*/}}
{{- define "[= prefix =].dropped" -}}
{{- $managed := first . }}
{{- $running := index . 1 }}
{{- $after := last . }}
{{- range $part := list "annotations" "labels" }}
{{- range $key, $any := omit (dig "f:metadata" (print "f:" $part) dict $managed) "." }}
{{- if not (hasKey (get $after.metadata $part) (trimPrefix "f:" $key)) }}x{{ end }}
{{- end }}
{{- end }}
{{- range list "affinity" "imagePullSecrets" "nodeSelector" "priorityClassName" "securityContext" "tolerations" "topologySpreadConstraints" }}
{{- if hasKey (dig "f:spec" dict $managed) (print "f:" .) }}
{{- include "[= prefix =].differs" (list "" (get $running.spec .) (get $after.spec .)) }}
{{- end }}
{{- end }}
{{- $container := first $running.spec.containers }}
{{- $fields := dig "f:spec" "f:containers" (printf "k:{\"name\":%q}" $container.name) dict $managed }}
{{- $own := pick $container (ternary "envFrom" "" (hasKey $fields "f:envFrom")) }}
{{- range $container.env }}
{{- if hasKey (dig "f:env" dict $fields) (printf "k:{\"name\":%q}" .name) }}
{{- $_ := pick . "name" | append ($own.env | default list) | set $own "env" }}
{{- end }}
{{- end }}
{{- include "[= prefix =].differs" (list "" $own (first $after.spec.containers)) }}
{{- end }}

{{- /* Some text if a tree has anything that another one lacks; else nothing. Argument: the path of both, the tree, the other one. */}}
{{- define "[= prefix =].differs" -}}
{{- $path := first . }}
{{- $own := index . 1 }}
{{- $other := index . 2 }}
{{- if kindIs "map" $own }}
{{- range $key, $part := $own }}
{{- include "[= prefix =].differs" (list (print $path "/" $key) $part (get (ternary $other dict (kindIs "map" $other)) $key)) }}
{{- end }}
{{- else if kindIs "slice" $own }}
{{- range $item := $own }}
{{- $found := false }}
{{- range ternary $other list (kindIs "slice" $other) }}
{{- if not $found }}{{ $found = empty (include "[= prefix =].differs" (list $path $item .)) }}{{ end }}
{{- end }}
{{- if not $found }}x{{ end }}
{{- end }}
{{- else if regexMatch "/(resources/(limits|requests)/.*|sizeLimit|divisor)$" $path }}
{{- /* Kubernetes stores 0.5 as 500m, and 1024Mi as 1Gi. */}}
{{- $unit := ternary "[= prefix =].millis" "[= prefix =].bytes" (hasSuffix "/cpu" $path) }}
{{- if ne (include $unit $own) (include $unit $other) }}x{{ end }}
{{- else if and (or $own $other) (ne (toJson $own) (toJson $other)) }}x{{ end }}
{{- end }}

{{- /* The ids of brokers that a Job empties, its name, and whether it is complete or has failed, as JSON. Argument: the root. */}}
{{- define "[= prefix =].emptied" -}}
{{- $emptied := dict "ids" list }}
{{- $name := include "[= prefix =].fullname" . | printf "%s-topics-program" }}
{{- $program := lookup "v1" "ConfigMap" .Release.Namespace $name }}
{{- $files := dig "data" dict $program }}
{{- with get $files "[= rebalancingFile =]" | regexFind "leaving=[0-9].*" | trimPrefix "leaving=" }}
{{- $job := get $files "[= moverKey =]" }}
{{- $running := lookup "batch/v1" "Job" $.Release.Namespace $job }}
{{- $emptied = dict "ids" (splitList "," .) "job" $job "gone" (empty $running) "isGitOps" $.isGitOps }}
{{- /* After a rollback, the brokers that this one emptied may have replicas again. */}}
{{- range (lookup "batch/v1" "Job" $.Release.Namespace "").items }}
{{- if and $running (hasPrefix (include "[= prefix =].fullname" $ | printf "%s-replicas-") .metadata.name) }}
{{- if gt (.metadata.creationTimestamp | default "") ($running.metadata.creationTimestamp | default "") }}
{{- $_ := set $emptied "gone" true }}
{{- end }}
{{- end }}
{{- end }}
{{- range dig "status" "conditions" list $running }}
{{- if eq .status "True" }}
{{- $_ := set $emptied (lower .type) true }}
{{- end }}
{{- end }}
{{- end }}
{{- toJson $emptied }}
{{- end }}

{{- /*
The StatefulSets of this chart by name, each with the files of its pods, their static volumes, NetworkPolicy and Services, as JSON.
Argument: the root.
*/}}
{{- define "[= prefix =].rendered" -}}
{{- $sets := dict }}
{{- $files := dict }}
[% if guard.staticVolumes() %]
{{- $volumes := dict }}
[% endif %]
{{- $policies := dict }}
{{- $services := dict }}
{{- range $template := list[% for template in comparedTemplates %] "[= template =]"[% endfor %] }}
{{- range include (print $.Template.BasePath "/" $template) $ | replace "\r" "" | splitList "\n---\n" }}
{{- with fromYaml . }}
{{- if eq .kind "StatefulSet" }}
{{- $_ := set $sets .metadata.name . }}
[% if guard.staticVolumes() %]
{{- else if eq .kind "PersistentVolume" }}
{{- $_ := set $volumes .metadata.name . }}
[% endif %]
{{- else if eq .kind "NetworkPolicy" }}
{{- $_ := set $policies .metadata.name . }}
{{- else if eq .kind "ConfigMap" }}
{{- $_ := set $files .metadata.name .data }}
{{- else if not (or (eq "None" (.spec.clusterIP | default "")) (hasKey .spec.selector "statefulset.kubernetes.io/pod-name")) }}
{{- $_ := set $services .metadata.name . }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- $all := dict }}
{{- range $name, $set := $sets }}
[% if guard.staticVolumes() %]
{{- $own := dict }}
{{- range $volume, $object := $volumes }}
{{- if eq (get .metadata.labels "app.kubernetes.io/component") (get $set.metadata.labels "app.kubernetes.io/component") }}
{{- $_ := set $own $volume . }}
{{- end }}
{{- end }}
[% endif %]
{{- /* All brokers have the same Services. */}}
{{- $entrances := ternary $services dict (eq "broker" (get $set.metadata.labels "app.kubernetes.io/component")) }}
{{- $_ := set $all $name (dict "set" $set "files" (get $files (include "[= prefix =].configMap" $set))[% if guard.staticVolumes() %] "volumes" $own[% endif %] "policy" (get $policies $name) "services" $entrances) }}
{{- end }}
{{- toJson $all }}
{{- end }}

{{- /*
The StatefulSet that runs under the name of a rendered one, with the same beside it, as JSON; {} if there is none. Argument: the
root, the rendered one with what belongs to it: whoever may not create volumes or policies may not read them either.
*/}}
{{- define "[= prefix =].running" -}}
{{- $namespace := (first .).Release.Namespace }}
{{- $rendered := (last .).set }}
{{- $set := lookup "apps/v1" "StatefulSet" $namespace $rendered.metadata.name }}
{{- if not (and $set $set.spec.replicas) }}
{{- $pods := (lookup "v1" "Pod" $namespace "").items }}
{{- $claims := (lookup "v1" "PersistentVolumeClaim" $namespace "").items }}
{{- $set = include "[= prefix =].left" (dict "set" $set "rendered" $rendered "pods" $pods "claims" $claims) | fromJson }}
{{- end }}
{{- if $set }}
[% if guard.staticVolumes() %]
{{- $volumes := dict }}
{{- range $name, $volume := (last .).volumes }}
{{- with lookup "v1" "PersistentVolume" "" $name }}
{{- $_ := set $volumes $name . }}
{{- end }}
{{- end }}
[% endif %]
{{- $policy := dict }}
{{- if (last .).policy }}
{{- $policy = lookup "networking.k8s.io/v1" "NetworkPolicy" $namespace $rendered.metadata.name }}
{{- end }}
{{- $services := dict }}
{{- $files := (lookup "v1" "ConfigMap" $namespace (include "[= prefix =].configMap" $set | default "-")).data }}
{{- with (last .).services }}
{{- /* The running bootstrap Service may have another name than the rendered one. */}}
{{- $bootstrap := get ($files | default dict) "[= factsFile =]" | regexFind "(?m)^bootstrap-service=.*" | trimPrefix "bootstrap-service=" }}
{{- range $name := keys . | sortAlpha | concat (list ($bootstrap | default (include "[= prefix =].fullname" (first $) | printf "%s-bootstrap"))) }}
{{- $service := lookup "v1" "Service" $namespace $name }}
{{- if include "[= prefix =].owns" (list (first $) $service) }}
{{- $_ := set $services $name $service }}
{{- end }}
{{- end }}
{{- end }}
{{- dict "set" $set "policy" $policy "services" $services "files" $files[% if guard.staticVolumes() %] "volumes" $volumes[% endif %] | toJson }}
{{- else }}
{{- dict | toJson }}
{{- end }}
{{- end }}

{{- /*
What a StatefulSet was before it was scaled to 0, by its claims; or deleted with --cascade=orphan, by its pods, and without any by
its claims. As JSON; {} if nothing is left. Argument: the StatefulSet, if there is one; the rendered one; pods and claims.
*/}}
{{- define "[= prefix =].left" -}}
{{- $name := .rendered.metadata.name }}
{{- $pod := .rendered.spec.template }}
{{- $pods := 0 }}
{{- range .pods }}
{{- if regexMatch (printf "^%s-[0-9]+$" $name) .metadata.name }}
{{- $pod = . }}
{{- $pods = regexFind "[0-9]+$" .metadata.name | int | add1 | max $pods }}
{{- end }}
{{- end }}
{{- $claimTemplates := .rendered.spec.volumeClaimTemplates }}
[% if helm.isValue("storage.persistent") %]
{{- /* Without pods, only claims show that the data was not in an emptyDir. */}}
{{- if not (or $claimTemplates $pods) }}
{{- $claimTemplates = list (dict "metadata" (dict "name" "data")) }}
{{- $others := list }}
{{- range $pod.spec.volumes }}{{ if ne .name "data" }}{{ $others = append $others . }}{{ end }}{{ end }}
{{- $pod = deepCopy $pod }}
{{- $_ := set $pod.spec "volumes" $others }}
{{- end }}
[% endif %]
{{- $templates := list }}
{{- range $claimTemplates }}
{{- $templates = append $templates .metadata.name }}
{{- end }}
{{- $claims := 0 }}
[% if guard.switches() and isSmall %]
{{- $size := "" }}
[% endif %]
{{- range .claims }}
{{- if regexMatch (printf "^(%s)-%s-[0-9]+$" (join "|" $templates) $name) .metadata.name }}
{{- $claims = regexFind "[0-9]+$" .metadata.name | int | add1 | max $claims }}
[% if guard.switches() and isSmall %]
{{- $size = dig "spec" "resources" "requests" "storage" "" . }}
[% endif %]
{{- end }}
{{- end }}
{{- if .set }}
{{- $_ := set .set.spec "replicas" $claims }}
{{- toJson .set }}
{{- else if or $pods $claims }}
{{- /* Pods do not say their version; the image does, if its tags are those of Kafka. */}}
{{- $version := get .rendered.metadata.labels "app.kubernetes.io/version" }}
{{- if contains (print ":" $version) (first .rendered.spec.template.spec.containers).image }}
{{- $version = regexFind ":[0-9]+[.][0-9.]+" (first $pod.spec.containers).image | trimPrefix ":" }}
{{- end }}
{{- dict
  "metadata" (dict "name" $name "labels" (dict "app.kubernetes.io/version" $version))
[% if guard.switches() and isSmall %]
  "claimSize" $size
[% endif %]
  "spec" (dict "replicas" (default $claims $pods) "template" $pod "volumeClaimTemplates" $claimTemplates)
  | toJson }}
{{- else }}
{{- dict | toJson }}
{{- end }}
{{- end }}

{{- /* The name of the ConfigMap with the files of a StatefulSet's pods. */}}
{{- define "[= prefix =].configMap" -}}
{{- range .spec.template.spec.volumes }}
{{- if eq .name "config" }}
{{- dig "configMap" "name" "" . }}
{{- end }}
{{- end }}
{{- end }}

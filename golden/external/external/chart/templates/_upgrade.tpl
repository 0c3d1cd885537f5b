{{- define "kafka-k8s.external.runningClaim" -}}
{{- if (first .).Release.IsUpgrade }}
{{- $selector := include (printf "kafka-k8s.external.%s.selectorLabels" (index . 1)) (first .) | include "kafka-k8s.external.validYaml" | fromYaml | toJson }}
{{- range (lookup "apps/v1" "StatefulSet" (first .).Release.Namespace "").items }}
{{- if eq $selector (toJson .spec.selector.matchLabels) }}
{{- range .spec.volumeClaimTemplates }}
{{- if eq .metadata.name (last $) }}
{{- merge (pick .metadata "annotations") (dict "labels" (.metadata.labels | default dict)) | include "kafka-k8s.external.yaml" }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.external.prunedClaims" -}}
{{- $pruned := "" }}
{{- if .Release.IsUpgrade }}
{{- range (lookup "v1" "PersistentVolumeClaim" .Release.Namespace "").items }}
{{- $labels := pick (.metadata.labels | default dict) "app.kubernetes.io/instance" "app.kubernetes.io/name" }}
{{- $ours := eq (toJson $labels) (dict "app.kubernetes.io/instance" (include "kafka-k8s.external.fullname" $) "app.kubernetes.io/name" "kafka" | toJson) }}
{{- if and $ours (not (hasKey (.metadata.annotations | default dict) "kustomize.toolkit.fluxcd.io/prune")) }}
{{- $pruned = include "kafka-k8s.external.pairs" $labels | replace " " "," }}
{{- end }}
{{- end }}
{{- end }}
{{- $pruned }}
{{- end }}

{{- define "kafka-k8s.external.replacedVersion" -}}
{{- if .Release.IsUpgrade }}
{{- $selector := include "kafka-k8s.external.broker.selectorLabels" . | include "kafka-k8s.external.validYaml" | fromYaml | toJson }}
{{- range (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items }}
{{- $running := get (.metadata.labels | default dict) "app.kubernetes.io/version" }}
{{- if and (eq $selector (toJson .spec.selector.matchLabels)) (ne $running (include "kafka-k8s.external.version" $)) }}
{{- if and $.Values.image.digest (hasSuffix $.Values.image.digest (first .spec.template.spec.containers).image) }}
{{- $_ := set $ "pinnedVersion" $running }}
{{- else }}
{{- $running }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.external.upgrade" -}}
{{- $after := include "kafka-k8s.external.rendered" . | mustFromJson }}
{{- $before := dict }}
{{- range $name, $rendered := $after }}
{{- with include "kafka-k8s.external.running" (list $ $rendered) | mustFromJson }}
{{- $_ := set $before $name . }}
{{- end }}
{{- end }}
{{- $strangers := list }}
{{- $isFound := false }}
{{- $sets := lookup "apps/v1" "StatefulSet" .Release.Namespace "" }}
{{- range $sets.items }}
{{- $labels := .metadata.labels | default dict }}
{{- $isAlike := or $.Chart.IsRoot (regexMatch (printf "^%s-[0-9]+[.]" $.Chart.Name) (get $labels "helm.sh/chart")) }}
{{- if and $isAlike (eq "kafka" (get $labels "app.kubernetes.io/name")) }}
{{- if include "kafka-k8s.external.owns" (list $ .) }}
{{- $isFound = true }}
{{- if or (include "kafka-k8s.external.isTemplated" .) (hasKey $labels "helm.toolkit.fluxcd.io/name") }}{{ $_ := set $ "isGitOps" true }}{{ end }}
{{- if not (hasKey $after .metadata.name) }}
{{- $_ := set $before .metadata.name (dict "set" . "files" (lookup "v1" "ConfigMap" $.Release.Namespace (include "kafka-k8s.external.configMap" . | default "-")).data) }}
{{- end }}
{{- else }}
{{- $strangers = get $labels "app.kubernetes.io/instance" | append $strangers | uniq }}
{{- end }}
{{- end }}
{{- end }}
{{- $unknown := list }}
{{- if and $sets.apiVersion (not $isFound) (not $before) (le (int .Release.Revision) 1) }}
{{- $fix := "Check the namespace, the release's name and the kubectl context" }}
{{- with $strangers }}{{ $fix = printf "To change a running cluster (%s), set %sfullnameOverride to its name" (join ", " .) (include "kafka-k8s.external.valuesPath" $) }}{{ end }}
{{- $unknown = printf "%s: no cluster named %s runs in the namespace %s, so these values would start a new, empty cluster. %s. For a new cluster, omit --is-upgrade" .Release.Name (include "kafka-k8s.external.fullname" .) .Release.Namespace $fix | list }}
{{- end }}
{{- $_ := include "kafka-k8s.external.restarts" (dict "before" $before "after" $after) | set . "restarts" }}
{{- $_ := include "kafka-k8s.external.loginNotes" (list $before $after) | set . "loginNotes" }}
{{- if and $before .Values.topics }}
{{- $name := include "kafka-k8s.external.fullname" . | printf "%s-topics" }}
{{- $topics := lookup "v1" "ConfigMap" .Release.Namespace $name }}
{{- $_ := set . "runningTopics" $topics.data }}
{{- end }}
{{- $_ := include "kafka-k8s.external.losses" (list . $before $after) | set . "losses" }}
{{- $_ := include "kafka-k8s.external.claimPatches" (list . $after) | set . "claimPatches" }}
{{- with printf "%s-broker" (include "kafka-k8s.external.fullname" .) | get $before }}
{{- $_ := lt (int .set.spec.replicas) (int $.Values.replicaCount) | set $ "addsBrokers" }}
{{- end }}
{{- $network := include "kafka-k8s.external.networkChanges" (list . $before $after) | mustFromJson }}
{{- $moved := list }}
{{- if $before }}{{ $moved = include "kafka-k8s.external.movedUsers" . | mustFromJson }}{{ end }}
{{- include "kafka-k8s.external.changes" (dict "before" $before "after" $after "emptied" (include "kafka-k8s.external.emptied" . | mustFromJson) "root" .) | mustFromJson | concat $unknown $network $moved | default list | toJson }}
{{- end }}

{{- define "kafka-k8s.external.isTemplated" -}}
{{- if and (dig "metadata" "labels" "helm.sh/chart" "" .) (not (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .)) }}x{{ end }}
{{- end }}

{{- define "kafka-k8s.external.owns" -}}
{{- $release := (first .).Release.Name }}
{{- $annotations := dig "metadata" "annotations" dict (last .) | default dict }}
{{- if include "kafka-k8s.external.isTemplated" (last .) }}
{{- $application := get $annotations "argocd.argoproj.io/tracking-id" | regexFind "[^_:]*:" | trimSuffix ":" }}
{{- $cluster := get (last .).metadata.labels "app.kubernetes.io/instance" }}
{{- if or (eq $release $application $cluster) (eq $cluster (include "kafka-k8s.external.fullname" (first .))) }}x{{ end }}
{{- else if eq $release (get $annotations "meta.helm.sh/release-name") }}x{{ end }}
{{- end }}

{{- define "kafka-k8s.external.restarts" -}}
{{- $names := list }}
{{- range $name, $rendered := .after }}
{{- with get $.before $name }}
{{- $after := $rendered.set.spec.template }}
{{- $running := .set.spec.template }}
{{- $added := include "kafka-k8s.external.differs" (list "" $after $running) }}
{{- $removed := include "kafka-k8s.external.differs" (list "" (pick (first $running.spec.containers) "lifecycle" "resources") (first $after.spec.containers)) }}
{{- range .set.metadata.managedFields }}
{{- if hasPrefix "helm" .manager }}
{{- $removed = include "kafka-k8s.external.dropped" (list (dig "fieldsV1" "f:spec" "f:template" dict .) $running $after) | print $removed }}
{{- end }}
{{- end }}
{{- if or $added $removed }}
{{- $names = append $names $name }}
{{- end }}
{{- end }}
{{- end }}
{{- join ", " $names }}
{{- end }}

{{- define "kafka-k8s.external.dropped" -}}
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
{{- include "kafka-k8s.external.differs" (list "" (get $running.spec .) (get $after.spec .)) }}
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
{{- include "kafka-k8s.external.differs" (list "" $own (first $after.spec.containers)) }}
{{- end }}

{{- define "kafka-k8s.external.differs" -}}
{{- $path := first . }}
{{- $own := index . 1 }}
{{- $other := index . 2 }}
{{- if kindIs "map" $own }}
{{- range $key, $part := $own }}
{{- include "kafka-k8s.external.differs" (list (print $path "/" $key) $part (get (ternary $other dict (kindIs "map" $other)) $key)) }}
{{- end }}
{{- else if kindIs "slice" $own }}
{{- range $item := $own }}
{{- $found := false }}
{{- range ternary $other list (kindIs "slice" $other) }}
{{- if not $found }}{{ $found = empty (include "kafka-k8s.external.differs" (list $path $item .)) }}{{ end }}
{{- end }}
{{- if not $found }}x{{ end }}
{{- end }}
{{- else if regexMatch "/(resources/(limits|requests)/.*|sizeLimit|divisor)$" $path }}
{{- $unit := ternary "kafka-k8s.external.millis" "kafka-k8s.external.bytes" (hasSuffix "/cpu" $path) }}
{{- if ne (include $unit $own) (include $unit $other) }}x{{ end }}
{{- else if and (or $own $other) (ne (toJson $own) (toJson $other)) }}x{{ end }}
{{- end }}

{{- define "kafka-k8s.external.emptied" -}}
{{- $emptied := dict "ids" list }}
{{- $name := include "kafka-k8s.external.fullname" . | printf "%s-topics-program" }}
{{- $program := lookup "v1" "ConfigMap" .Release.Namespace $name }}
{{- $files := dig "data" dict $program }}
{{- with get $files "rebalancing.properties" | regexFind "leaving=[0-9].*" | trimPrefix "leaving=" }}
{{- $job := get $files "replicas-job" }}
{{- $running := lookup "batch/v1" "Job" $.Release.Namespace $job }}
{{- $emptied = dict "ids" (splitList "," .) "job" $job "gone" (empty $running) "isGitOps" $.isGitOps }}
{{- range (lookup "batch/v1" "Job" $.Release.Namespace "").items }}
{{- if and $running (hasPrefix (include "kafka-k8s.external.fullname" $ | printf "%s-replicas-") .metadata.name) }}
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

{{- define "kafka-k8s.external.rendered" -}}
{{- $sets := dict }}
{{- $files := dict }}
{{- $policies := dict }}
{{- $services := dict }}
{{- range $template := list "broker/bootstrap-service.yaml" "broker/configmap.yaml" "broker/headless-service.yaml" "broker/networkpolicy.yaml" "broker/office-service.yaml" "broker/partners-bootstrap-service.yaml" "broker/partners-service.yaml" "broker/public-bootstrap-service.yaml" "broker/public-service.yaml" "broker/statefulset.yaml" "controller/configmap.yaml" "controller/headless-service.yaml" "controller/networkpolicy.yaml" "controller/statefulset.yaml" "topics/networkpolicy.yaml" }}
{{- range include (print $.Template.BasePath "/" $template) $ | replace "\r" "" | splitList "\n---\n" }}
{{- with fromYaml (include "kafka-k8s.external.validYaml" .) }}
{{- if eq .kind "StatefulSet" }}
{{- $_ := set $sets .metadata.name . }}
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
{{- $entrances := ternary $services dict (eq "broker" (get $set.metadata.labels "app.kubernetes.io/component")) }}
{{- $_ := set $all $name (dict "set" $set "files" (get $files (include "kafka-k8s.external.configMap" $set)) "policy" (get $policies $name) "services" $entrances) }}
{{- end }}
{{- toJson $all }}
{{- end }}

{{- define "kafka-k8s.external.running" -}}
{{- $namespace := (first .).Release.Namespace }}
{{- $rendered := (last .).set }}
{{- $set := lookup "apps/v1" "StatefulSet" $namespace $rendered.metadata.name }}
{{- if not (and $set $set.spec.replicas) }}
{{- $pods := (lookup "v1" "Pod" $namespace "").items }}
{{- $claims := (lookup "v1" "PersistentVolumeClaim" $namespace "").items }}
{{- $set = include "kafka-k8s.external.left" (dict "set" $set "rendered" $rendered "pods" $pods "claims" $claims) | mustFromJson }}
{{- end }}
{{- if $set }}
{{- $policy := dict }}
{{- if (last .).policy }}
{{- $policy = lookup "networking.k8s.io/v1" "NetworkPolicy" $namespace $rendered.metadata.name }}
{{- end }}
{{- $services := dict }}
{{- $files := (lookup "v1" "ConfigMap" $namespace (include "kafka-k8s.external.configMap" $set | default "-")).data }}
{{- with (last .).services }}
{{- $bootstrap := get ($files | default dict) "facts.properties" | regexFind "(?m)^bootstrap-service=.*" | trimPrefix "bootstrap-service=" }}
{{- range $name := keys . | sortAlpha | concat (list ($bootstrap | default (include "kafka-k8s.external.fullname" (first $) | printf "%s-bootstrap"))) }}
{{- $service := lookup "v1" "Service" $namespace $name }}
{{- if include "kafka-k8s.external.owns" (list (first $) $service) }}
{{- $_ := set $services $name $service }}
{{- end }}
{{- end }}
{{- end }}
{{- dict "set" $set "policy" $policy "services" $services "files" $files | toJson }}
{{- else }}
{{- dict | toJson }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.external.left" -}}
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
{{- $templates := list }}
{{- range $claimTemplates }}
{{- $templates = append $templates .metadata.name }}
{{- end }}
{{- $claims := 0 }}
{{- range .claims }}
{{- if regexMatch (printf "^(%s)-%s-[0-9]+$" (join "|" $templates) $name) .metadata.name }}
{{- $claims = regexFind "[0-9]+$" .metadata.name | int | add1 | max $claims }}
{{- end }}
{{- end }}
{{- if .set }}
{{- $_ := set .set.spec "replicas" $claims }}
{{- toJson .set }}
{{- else if or $pods $claims }}
{{- $version := get .rendered.metadata.labels "app.kubernetes.io/version" }}
{{- if contains (print ":" $version) (first .rendered.spec.template.spec.containers).image }}
{{- $version = regexFind ":[0-9]+[.][0-9.]+" (first $pod.spec.containers).image | trimPrefix ":" }}
{{- end }}
{{- dict
  "metadata" (dict "name" $name "labels" (dict "app.kubernetes.io/version" $version))
  "spec" (dict "replicas" (default $claims $pods) "template" $pod "volumeClaimTemplates" $claimTemplates)
  | toJson }}
{{- else }}
{{- dict | toJson }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.external.configMap" -}}
{{- range .spec.template.spec.volumes }}
{{- if eq .name "config" }}
{{- dig "configMap" "name" "" . }}
{{- end }}
{{- end }}
{{- end }}

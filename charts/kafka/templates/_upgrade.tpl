{{- define "kafka-k8s.kafka.runningClaim" -}}
{{- if (first .).Release.IsUpgrade }}
{{- $selector := include (printf "kafka-k8s.kafka.%s.selectorLabels" (index . 1)) (first .) | include "kafka-k8s.kafka.validYaml" | fromYaml | toJson }}
{{- range (lookup "apps/v1" "StatefulSet" (first .).Release.Namespace "").items }}
{{- if eq $selector (toJson .spec.selector.matchLabels) }}
{{- range .spec.volumeClaimTemplates }}
{{- if eq .metadata.name (last $) }}
{{- merge (pick .metadata "annotations") (dict "labels" (.metadata.labels | default dict)) | include "kafka-k8s.kafka.yaml" }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.prunedClaims" -}}
{{- $pruned := "" }}
{{- if .Release.IsUpgrade }}
{{- range (lookup "v1" "PersistentVolumeClaim" .Release.Namespace "").items }}
{{- $labels := pick (.metadata.labels | default dict) "app.kubernetes.io/instance" "app.kubernetes.io/name" }}
{{- $ours := eq (toJson $labels) (dict "app.kubernetes.io/instance" (include "kafka-k8s.kafka.fullname" $) "app.kubernetes.io/name" "kafka" | toJson) }}
{{- if and $ours (not (hasKey (.metadata.annotations | default dict) "kustomize.toolkit.fluxcd.io/prune")) }}
{{- $pruned = include "kafka-k8s.kafka.pairs" $labels | replace " " "," }}
{{- end }}
{{- end }}
{{- end }}
{{- $pruned }}
{{- end }}

{{- define "kafka-k8s.kafka.replacedVersion" -}}
{{- if .Release.IsUpgrade }}
{{- $selector := include "kafka-k8s.kafka.broker.selectorLabels" . | include "kafka-k8s.kafka.validYaml" | fromYaml | toJson }}
{{- range (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items }}
{{- $running := get (.metadata.labels | default dict) "app.kubernetes.io/version" }}
{{- if and (eq $selector (toJson .spec.selector.matchLabels)) (ne $running (include "kafka-k8s.kafka.version" $)) }}
{{- if and $.Values.image.digest (hasSuffix $.Values.image.digest (first .spec.template.spec.containers).image) }}
{{- $_ := set $ "pinnedVersion" $running }}
{{- else }}
{{- $running }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.otherQuorum" -}}
{{- $values := include "kafka-k8s.kafka.valuesPath" . }}
{{- $names := dict "broker" (printf "%s-broker" (include "kafka-k8s.kafka.fullname" .)) "controller" (include "kafka-k8s.kafka.fullname" . | printf "%s-controller") }}
{{- $counts := dict "broker" 0 "controller" 0 }}
{{- range (lookup "v1" "PersistentVolumeClaim" .Release.Namespace "").items }}
{{- $claim := .metadata.name }}
{{- range $role, $name := $names }}
{{- if regexMatch (printf "^data-%s-[0-9]+$" $name) $claim }}
{{- $_ := regexFind "[0-9]+$" $claim | int | add1 | max (get $counts $role) | set $counts $role }}
{{- end }}
{{- end }}
{{- end }}
{{- $wasDedicated := gt (int $counts.controller) 0 }}
{{- $pods := $counts.controller | default $counts.broker | int }}
{{- $size := include "kafka-k8s.kafka.quorumSize" . | int }}
{{- $hasPlain := and (not $wasDedicated) (lt $size $pods) (or .Values.voters (and (eq $pods 4) (eq $size 3))) }}
{{- $isSame := and (eq $wasDedicated .Values.controller.enabled) (or (eq $pods $size) $hasPlain) }}
{{- $token := print "coordination:" .Release.Name }}
{{- if and $counts.broker (not $isSame) (not (has $token (.Values.acceptedChanges | default list))) }}
{{- printf "%s: the volume claims of an earlier release belong to other controllers, so the brokers could discard their topics. " .Release.Name }}
{{- printf "To keep the data, set %scontroller.enabled to %t and %s%sreplicaCount to %d. " $values $wasDedicated $values (ternary "controller." "" $wasDedicated) $pods }}
{{- if and (not $wasDedicated) (gt $pods 1) }}{{ printf "If only some of these brokers were controllers, also set %svoters to their number. " $values }}{{ end }}
{{- printf "To start empty, use another release name, or first delete those claims. To install anyway, add %s to %sacceptedChanges" $token $values }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.upgrade" -}}
{{- $after := include "kafka-k8s.kafka.rendered" . | mustFromJson }}
{{- $before := dict }}
{{- range $name, $rendered := $after }}
{{- with include "kafka-k8s.kafka.running" (list $ $rendered) | mustFromJson }}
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
{{- if include "kafka-k8s.kafka.owns" (list $ .) }}
{{- $isFound = true }}
{{- if or (include "kafka-k8s.kafka.isTemplated" .) (hasKey $labels "helm.toolkit.fluxcd.io/name") }}{{ $_ := set $ "isGitOps" true }}{{ end }}
{{- if not (hasKey $after .metadata.name) }}
{{- $_ := set $before .metadata.name (dict "set" . "files" (lookup "v1" "ConfigMap" $.Release.Namespace (include "kafka-k8s.kafka.configMap" . | default "-")).data) }}
{{- end }}
{{- else }}
{{- $strangers = get $labels "app.kubernetes.io/instance" | append $strangers | uniq }}
{{- end }}
{{- end }}
{{- end }}
{{- $unknown := list }}
{{- if and $sets.apiVersion (not $isFound) (not $before) (le (int .Release.Revision) 1) }}
{{- $fix := "Check the namespace, the release's name and the kubectl context" }}
{{- with $strangers }}{{ $fix = printf "To change a running cluster (%s), set %sfullnameOverride to its name" (join ", " .) (include "kafka-k8s.kafka.valuesPath" $) }}{{ end }}
{{- $unknown = printf "%s: no cluster named %s runs in the namespace %s, so these values would start a new, empty cluster. %s. For a new cluster, omit --is-upgrade" .Release.Name (include "kafka-k8s.kafka.fullname" .) .Release.Namespace $fix | list }}
{{- end }}
{{- $scaledDown := list }}
{{- range $name, $running := $before }}
{{- $count := int $running.set.spec.replicas }}
{{- $next := printf "data-%s-%d" $name $count }}
{{- $left := lookup "v1" "PersistentVolumeClaim" $.Release.Namespace $next }}
{{- if $left }}{{ $scaledDown = printf "fewer-brokers:%s:%d" $name $count | append $scaledDown }}{{ end }}
{{- end }}
{{- $_ := set . "scaledDown" $scaledDown }}
{{- $_ := include "kafka-k8s.kafka.restarts" (dict "before" $before "after" $after) | set . "restarts" }}
{{- $_ := include "kafka-k8s.kafka.loginNotes" (list $before $after) | set . "loginNotes" }}
{{- if and $before .Values.topics }}
{{- $name := include "kafka-k8s.kafka.fullname" . | printf "%s-topics" }}
{{- $topics := lookup "v1" "ConfigMap" .Release.Namespace $name }}
{{- $_ := set . "runningTopics" $topics.data }}
{{- end }}
{{- $_ := include "kafka-k8s.kafka.losses" (list . $before $after) | set . "losses" }}
{{- $_ := include "kafka-k8s.kafka.newHosts" . | set . "newHosts" }}
{{- $_ := include "kafka-k8s.kafka.claimPatches" (list . $after) | set . "claimPatches" }}
{{- $users := include "kafka-k8s.kafka.users" . | mustFromJson }}
{{- $removed := list }}
{{- $applications := include "kafka-k8s.kafka.fullname" . | printf "%s-applications" }}
{{- $files := lookup "v1" "ConfigMap" .Release.Namespace $applications }}
{{- range $user, $file := $files.data }}
{{- if not (or (hasKey $users $user) (contains "." $user)) }}{{ $removed = append $removed $user }}{{ end }}
{{- end }}
{{- $_ := set . "removedUsers" $removed }}
{{- with printf "%s-broker" (include "kafka-k8s.kafka.fullname" .) | get $before }}
{{- $_ := lt (int .set.spec.replicas) (int $.Values.replicaCount) | set $ "addsBrokers" }}
{{- end }}
{{- $network := include "kafka-k8s.kafka.networkChanges" (list . $before $after) | mustFromJson }}
{{- $moved := list }}
{{- if $before }}{{ $moved = include "kafka-k8s.kafka.movedUsers" . | mustFromJson }}{{ end }}
{{- include "kafka-k8s.kafka.changes" (dict "before" $before "after" $after "emptied" (include "kafka-k8s.kafka.emptied" . | mustFromJson) "root" .) | mustFromJson | concat $unknown $network $moved | default list | toJson }}
{{- end }}

{{- define "kafka-k8s.kafka.isTemplated" -}}
{{- if and (dig "metadata" "labels" "helm.sh/chart" "" .) (not (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .)) }}x{{ end }}
{{- end }}

{{- define "kafka-k8s.kafka.owns" -}}
{{- $release := (first .).Release.Name }}
{{- $annotations := dig "metadata" "annotations" dict (last .) | default dict }}
{{- if include "kafka-k8s.kafka.isTemplated" (last .) }}
{{- $application := get $annotations "argocd.argoproj.io/tracking-id" | regexFind "[^_:]*:" | trimSuffix ":" }}
{{- $cluster := get (last .).metadata.labels "app.kubernetes.io/instance" }}
{{- if or (eq $release $application $cluster) (eq $cluster (include "kafka-k8s.kafka.fullname" (first .))) }}x{{ end }}
{{- else if eq $release (get $annotations "meta.helm.sh/release-name") }}x{{ end }}
{{- end }}

{{- define "kafka-k8s.kafka.restarts" -}}
{{- $names := list }}
{{- range $name, $rendered := .after }}
{{- with get $.before $name }}
{{- $after := $rendered.set.spec.template }}
{{- $running := .set.spec.template }}
{{- $added := include "kafka-k8s.kafka.differs" (list "" $after $running) }}
{{- $removed := include "kafka-k8s.kafka.differs" (list "" (pick (first $running.spec.containers) "lifecycle" "resources") (first $after.spec.containers)) }}
{{- range .set.metadata.managedFields }}
{{- if hasPrefix "helm" .manager }}
{{- $removed = include "kafka-k8s.kafka.dropped" (list (dig "fieldsV1" "f:spec" "f:template" dict .) $running $after) | print $removed }}
{{- end }}
{{- end }}
{{- if or $added $removed }}
{{- $names = append $names $name }}
{{- end }}
{{- end }}
{{- end }}
{{- join ", " $names }}
{{- end }}

{{- define "kafka-k8s.kafka.dropped" -}}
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
{{- include "kafka-k8s.kafka.differs" (list "" (get $running.spec .) (get $after.spec .)) }}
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
{{- include "kafka-k8s.kafka.differs" (list "" $own (first $after.spec.containers)) }}
{{- end }}

{{- define "kafka-k8s.kafka.differs" -}}
{{- $path := first . }}
{{- $own := index . 1 }}
{{- $other := index . 2 }}
{{- if kindIs "map" $own }}
{{- range $key, $part := $own }}
{{- include "kafka-k8s.kafka.differs" (list (print $path "/" $key) $part (get (ternary $other dict (kindIs "map" $other)) $key)) }}
{{- end }}
{{- else if kindIs "slice" $own }}
{{- range $item := $own }}
{{- $found := false }}
{{- range ternary $other list (kindIs "slice" $other) }}
{{- if not $found }}{{ $found = empty (include "kafka-k8s.kafka.differs" (list $path $item .)) }}{{ end }}
{{- end }}
{{- if not $found }}x{{ end }}
{{- end }}
{{- else if regexMatch "/(resources/(limits|requests)/.*|sizeLimit|divisor)$" $path }}
{{- $unit := ternary "kafka-k8s.kafka.millis" "kafka-k8s.kafka.bytes" (hasSuffix "/cpu" $path) }}
{{- if ne (include $unit $own) (include $unit $other) }}x{{ end }}
{{- else if and (or $own $other) (ne (toJson $own) (toJson $other)) }}x{{ end }}
{{- end }}

{{- define "kafka-k8s.kafka.emptied" -}}
{{- $emptied := dict "ids" list }}
{{- $name := include "kafka-k8s.kafka.fullname" . | printf "%s-topics-program" }}
{{- $program := lookup "v1" "ConfigMap" .Release.Namespace $name }}
{{- $files := dig "data" dict $program }}
{{- with get $files "rebalancing.properties" | regexFind "leaving=[0-9].*" | trimPrefix "leaving=" }}
{{- $job := get $files "replicas-job" }}
{{- $running := lookup "batch/v1" "Job" $.Release.Namespace $job }}
{{- $emptied = dict "ids" (splitList "," .) "job" $job "gone" (empty $running) "isGitOps" $.isGitOps }}
{{- range (lookup "batch/v1" "Job" $.Release.Namespace "").items }}
{{- if and $running (hasPrefix (include "kafka-k8s.kafka.fullname" $ | printf "%s-replicas-") .metadata.name) }}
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

{{- define "kafka-k8s.kafka.rendered" -}}
{{- $sets := dict }}
{{- $files := dict }}
{{- $policies := dict }}
{{- $services := dict }}
{{- range $template := list "broker/bootstrap-service.yaml" "broker/configmap.yaml" "broker/external-bootstrap-service.yaml" "broker/external-nodeport-service.yaml" "broker/external-service.yaml" "broker/headless-service.yaml" "broker/networkpolicy.yaml" "broker/statefulset.yaml" "certs/networkpolicy.yaml" "controller/configmap.yaml" "controller/headless-service.yaml" "controller/networkpolicy.yaml" "controller/statefulset.yaml" "kafbat-ui/configmap.yaml" "kafbat-ui/kafbat-ui-service.yaml" "kafbat-ui/networkpolicy.yaml" "kafka-exporter/networkpolicy.yaml" "monitoring/configmap.yaml" "topics/networkpolicy.yaml" }}
{{- range include (print $.Template.BasePath "/" $template) $ | replace "\r" "" | splitList "\n---\n" }}
{{- with fromYaml (include "kafka-k8s.kafka.validYaml" .) }}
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
{{- $_ := set $all $name (dict "set" $set "files" (get $files (include "kafka-k8s.kafka.configMap" $set)) "policy" (get $policies $name) "services" $entrances) }}
{{- end }}
{{- toJson $all }}
{{- end }}

{{- define "kafka-k8s.kafka.running" -}}
{{- $namespace := (first .).Release.Namespace }}
{{- $rendered := (last .).set }}
{{- $set := lookup "apps/v1" "StatefulSet" $namespace $rendered.metadata.name }}
{{- if not (and $set $set.spec.replicas) }}
{{- $pods := (lookup "v1" "Pod" $namespace "").items }}
{{- $claims := (lookup "v1" "PersistentVolumeClaim" $namespace "").items }}
{{- $set = include "kafka-k8s.kafka.left" (dict "set" $set "rendered" $rendered "pods" $pods "claims" $claims) | mustFromJson }}
{{- end }}
{{- if $set }}
{{- $policy := dict }}
{{- if (last .).policy }}
{{- $policy = lookup "networking.k8s.io/v1" "NetworkPolicy" $namespace $rendered.metadata.name }}
{{- end }}
{{- $services := dict }}
{{- $files := (lookup "v1" "ConfigMap" $namespace (include "kafka-k8s.kafka.configMap" $set | default "-")).data }}
{{- with (last .).services }}
{{- $bootstrap := get ($files | default dict) "facts.properties" | regexFind "(?m)^bootstrap-service=.*" | trimPrefix "bootstrap-service=" }}
{{- range $name := keys . | sortAlpha | concat (list ($bootstrap | default (include "kafka-k8s.kafka.fullname" (first $) | printf "%s-bootstrap"))) }}
{{- $service := lookup "v1" "Service" $namespace $name }}
{{- if include "kafka-k8s.kafka.owns" (list (first $) $service) }}
{{- $_ := set $services $name $service }}
{{- end }}
{{- end }}
{{- end }}
{{- dict "set" $set "policy" $policy "services" $services "files" $files | toJson }}
{{- else }}
{{- dict | toJson }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.left" -}}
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
{{- if not (or $claimTemplates $pods) }}
{{- $claimTemplates = list (dict "metadata" (dict "name" "data")) }}
{{- $others := list }}
{{- range $pod.spec.volumes }}{{ if ne .name "data" }}{{ $others = append $others . }}{{ end }}{{ end }}
{{- $pod = deepCopy $pod }}
{{- $_ := set $pod.spec "volumes" $others }}
{{- end }}
{{- $templates := list }}
{{- range $claimTemplates }}
{{- $templates = append $templates .metadata.name }}
{{- end }}
{{- $claims := 0 }}
{{- $size := "" }}
{{- range .claims }}
{{- if regexMatch (printf "^(%s)-%s-[0-9]+$" (join "|" $templates) $name) .metadata.name }}
{{- $claims = regexFind "[0-9]+$" .metadata.name | int | add1 | max $claims }}
{{- $size = dig "spec" "resources" "requests" "storage" "" . }}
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
  "claimSize" $size
  "spec" (dict "replicas" (default $claims $pods) "template" $pod "volumeClaimTemplates" $claimTemplates)
  | toJson }}
{{- else }}
{{- dict | toJson }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.configMap" -}}
{{- range .spec.template.spec.volumes }}
{{- if eq .name "config" }}
{{- dig "configMap" "name" "" . }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Compares single values with running objects. As in _upgrade.tpl, the results only stop Helm, or appear in the notes. */}}

{{- define "kafka-k8s.kafka.networkChanges" -}}
{{- $root := first . }}
{{- $namespace := $root.Release.Namespace }}
{{- $values := include "kafka-k8s.kafka.valuesPath" $root }}
{{- $all := printf "kubectl delete service -n %s -l app.kubernetes.io/instance=%s,app.kubernetes.io/name=kafka --field-selector" $namespace (include "kafka-k8s.kafka.fullname" $root) }}
{{- $problems := list }}
{{- range $set, $running := index . 1 }}
{{- $rendered := get (last $) $set | default dict }}
{{- range $name, $service := $running.services }}
{{- $next := dig "services" $name "spec" dict $rendered }}
{{- $old := $service.spec.ipFamilies | default list | first }}
{{- $new := $next.ipFamilies | default list | first }}
{{- if and $old $new (ne $old $new) }}
{{- $problems = printf "%sipFamilies: Kubernetes cannot change the first IP family of a Service from %s to %s. Keep %s first. Otherwise, interrupt the clients, and first run \"%s spec.clusterIP!=None\"" $values $old $new $old $all | append $problems }}
{{- end }}
{{- $old = $service.spec.loadBalancerClass | default "" }}
{{- $new = $next.loadBalancerClass | default "" }}
{{- $isOurs := $new }}
{{- range $service.metadata.managedFields }}{{ $isOurs = or $isOurs (dig "fieldsV1" "f:spec" dict . | keys | has "f:loadBalancerClass") }}{{ end }}
{{- if and $isOurs (ne $old $new) (eq "LoadBalancer" ($service.spec.type | default "")) (eq "LoadBalancer" ($next.type | default "")) }}
{{- $problems = printf "Service %s: Kubernetes cannot change loadBalancerClass from %q to %q. Keep the class. Otherwise, interrupt the external clients, accept other IP addresses, and first run \"%s spec.type=LoadBalancer\"" $name $old $new $all | append $problems }}
{{- end }}
{{- $old = dig "metadata" "annotations" "external-dns.alpha.kubernetes.io/hostname" "" $service }}
{{- $new = dig "services" $name "metadata" "annotations" "external-dns.alpha.kubernetes.io/hostname" "" $rendered }}
{{- $accept := printf "clients:%s:external" $set }}
{{- if and (hasSuffix "-bootstrap-external" $name) $old (ne $old $new) (eq (regexFind "[.].*" $old) (regexFind "[.].*" $new)) (not (has $accept ($root.Values.acceptedChanges | default list))) }}
{{- $problems = printf "%sexternalAccess.bootstrapHost: clients that start at %s would be cut off. Keep that name. To make this change anyway, add %s to %sacceptedChanges" $values $old $accept $values | append $problems }}
{{- end }}
{{- end }}
{{- $egress := printf "clients:%s:egress" $root.Release.Name }}
{{- if and $rendered.policy (not $root.Values.networkPolicy.egress.enabled) (not (has $egress ($root.Values.acceptedChanges | default list))) }}
{{- $name := print (include "kafka-k8s.kafka.fullname" $root) ".egress" }}
{{- $policy := lookup "networking.k8s.io/v1" "NetworkPolicy" $namespace $name }}
{{- if include "kafka-k8s.kafka.owns" (list $root $policy) }}
{{- $problems = printf "%snetworkPolicy.egress.enabled: if the namespace denies egress, the pods could no longer reach each other. Keep %snetworkPolicy.egress.enabled at true. To make this change anyway, add %s to %sacceptedChanges" $values $values $egress $values | append $problems }}
{{- end }}
{{- end }}
{{- $token := printf "clients:%s:mesh" $root.Release.Name }}
{{- if and $rendered.policy (not (has $token ($root.Values.acceptedChanges | default list))) }}
{{- $tunnels := dict "15008" "istio-ambient" "4143" "linkerd" }}
{{- $name := print $set ".mesh" }}
{{- $policy := lookup "networking.k8s.io/v1" "NetworkPolicy" $namespace $name }}
{{- range dig "spec" "ingress" list $policy }}
{{- range .ports }}
{{- $mesh := toString .port | get $tunnels }}
{{- if and $mesh (ne $mesh $root.Values.serviceMesh) }}
{{- $problems = printf "%sserviceMesh: while the pods are in the mesh, the NetworkPolicies would block all their connections. Keep %s until the pods have left the mesh, and then add %s to %sacceptedChanges" $values $mesh $token $values | append $problems }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- uniq $problems | toJson }}
{{- end }}

{{- define "kafka-k8s.kafka.claimPatches" -}}
{{- $namespace := (first .).Release.Namespace }}
{{- range $name, $rendered := last . }}
{{- range $template := $rendered.set.spec.volumeClaimTemplates }}
{{- with $class := $template.spec.volumeAttributesClassName }}
{{- $claims := list }}
{{- range (lookup "v1" "PersistentVolumeClaim" $namespace "").items }}
{{- if and (regexMatch (printf "^%s-%s-[0-9]+$" $template.metadata.name $name) .metadata.name) (ne $class (.spec.volumeAttributesClassName | default "")) }}
{{- $claims = append $claims .metadata.name }}
{{- end }}
{{- end }}
{{- with $claims }}
kubectl patch pvc -n {{ $namespace }} {{ join " " . }} -p '{{ dict "spec" (dict "volumeAttributesClassName" $class) | toJson }}'
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.newHosts" -}}
{{- $rendered := include (print .Template.BasePath "/certs/cronjob.yaml") . | include "kafka-k8s.kafka.validYaml" | fromYaml }}
{{- if $rendered.metadata }}
{{- $running := lookup "batch/v1" "CronJob" .Release.Namespace $rendered.metadata.name }}
{{- $hosts := list }}
{{- range list $running $rendered }}
{{- $all := list }}
{{- range dig "spec" "jobTemplate" "spec" "template" "spec" "containers" list . }}
{{- range .env }}{{ if has .name (list "HOSTS" "OTHER_HOSTS") }}{{ $all = splitList " " .value | concat $all }}{{ end }}{{ end }}
{{- end }}
{{- if $all }}{{ $hosts = append $hosts $all }}{{ end }}
{{- end }}
{{- $new := list }}
{{- range last $hosts }}{{ if not (has . (first $hosts)) }}{{ $new = append $new . }}{{ end }}{{ end }}
{{- join ", " $new }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.factorChanges" -}}
{{- if $files := .runningTopics }}
{{- $brokers := printf "%s-broker" (include "kafka-k8s.kafka.fullname" .) | printf "%s-config" }}
{{- $config := lookup "v1" "ConfigMap" .Release.Namespace $brokers }}
{{- $standard := get (dig "data" dict $config | include "kafka-k8s.kafka.properties" | mustFromJson) "default.replication.factor" | default "1" | include "kafka-k8s.kafka.whole" }}
{{- range .Values.topics }}
{{- $file := get $files .name }}
{{- $old := regexFind "(?m)^replication[.]factor=[0-9]+" $file | trimPrefix "replication.factor=" | default $standard | int }}
{{- $new := int .replicationFactor }}
{{- if and $new (hasKey $files .name) (not (hasPrefix "deleted=" $file)) (ne $old $new) }}
{{- if not $.Values.rebalancing }}
Warning: the Job will fail, because the replication factor of {{ .name }} changes from {{ $old }} to {{ $new }}. To change it, set rebalancing, for example to 50Mi.
{{- else if lt $new $old }}
Warning: a Job lowers the replication factor of {{ .name }} from {{ $old }} to {{ $new }}, so the topic survives fewer broker failures.
{{- else }}
A Job raises the replication factor of {{ .name }} from {{ $old }} to {{ $new }}. A higher min.insync.replicas takes effect afterwards.
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.deletedAccount" -}}
{{- $name := .Values.serviceAccount.name }}
{{- $account := lookup "v1" "ServiceAccount" .Release.Namespace $name }}
{{- $marks := dig "metadata" "annotations" dict $account }}
{{- if and (eq (get $marks "meta.helm.sh/release-name") .Release.Name) (eq (dig "metadata" "labels" "app.kubernetes.io/component" "" $account) "broker") (ne (get $marks "helm.sh/resource-policy") "keep") }}
serviceAccount.create: is false, so Helm would delete the ServiceAccount {{ $name }}, which the pods need. First annotate it with helm.sh/resource-policy=keep
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.finalizing" -}}
{{- $harms := list }}
{{- if .Release.IsUpgrade }}
{{- $name := include "kafka-k8s.kafka.fullname" . | printf "%s-topics-program" }}
{{- $program := lookup "v1" "ConfigMap" .Release.Namespace $name }}
{{- $file := dig "data" "features.properties" "" $program }}
{{- $old := regexFind "(?m)^version=[0-9]+[.][0-9]+" $file | trimPrefix "version=" | default "0.0" }}
{{- $new := regexFind "^[0-9]+[.][0-9]+" (.Values.finalizedVersion | default "") | default "0.0" }}
{{- $version := include "kafka-k8s.kafka.version" . }}
{{- if semverCompare (printf ">%s.0" $old) (print $new ".0") }}
{{- $says := printf "a Job would finalize Kafka %s. You cannot undo this, and no Kafka older than %s starts afterwards, not even with helm rollback" $new $new }}
{{- $harms = append $harms (list "finalize" .Release.Name $says (print ":" .Values.finalizedVersion)) }}
{{- else if semverCompare (printf "<%s.0" $old) $version }}
{{- $says := printf "a Job has finalized Kafka %s, so Kafka %s would not start. Keep Kafka %s or newer" $old $version $old }}
{{- $harms = append $harms (list "below-finalized" .Release.Name $says) }}
{{- end }}
{{- end }}
{{- toJson $harms }}
{{- end }}

{{- define "kafka-k8s.kafka.movedUsers" -}}
{{- $problems := list }}
{{- $values := include "kafka-k8s.kafka.valuesPath" . }}
{{- $name := include "kafka-k8s.kafka.fullname" . | printf "%s-applications" }}
{{- $running := lookup "v1" "ConfigMap" .Release.Namespace $name }}
{{- $files := $running.data | default dict }}
{{- $rendered := include (print .Template.BasePath "/topics/applications-configmap.yaml") . | include "kafka-k8s.kafka.validYaml" | fromYaml }}
{{- range $user, $text := $rendered.data }}
{{- $from := get $files $user | regexFind "(?m)^namespace=.*$" | trimPrefix "namespace=" | default $.Release.Namespace }}
{{- $to := regexFind "(?m)^namespace=.*$" $text | trimPrefix "namespace=" | default $.Release.Namespace }}
{{- $was := get $files $user | regexFind "(?m)^user=.*$" | trimPrefix "user=" }}
{{- $is := regexFind "(?m)^user=.*$" $text | trimPrefix "user=" }}
{{- $token := print "clients:" $user }}
{{- $isMissing := and (ne $from $to) (ne $to $.Release.Namespace) }}
{{- if $isMissing }}
{{- $namespace := lookup "v1" "Namespace" "" $to }}
{{- $isMissing = empty $namespace }}
{{- end }}
{{- if $isMissing }}
{{- $problems = printf "the namespace %s of %s does not exist, so the upgrade would fail halfway. Create the namespace, or correct its name" $to $user | append $problems }}
{{- else if and (hasKey $files $user) (ne $from $to) (not (has $token ($.Values.acceptedChanges | default list))) }}
{{- $problems = printf "%s.namespace: changes from %s to %s, so Helm would delete the Secret with the password of running clients. To keep the password, copy it to a Secret in %s, and set passwordSecret. Then add %s to %sacceptedChanges" (print "users[" $user "]") $from $to $to $token $values | append $problems }}
{{- else if and $was $is (ne $was $is) (not (has $token ($.Values.acceptedChanges | default list))) }}
{{- $problems = printf "%s: logs in as %s instead of %s, so its running clients would lose their permissions. Add a new entry instead, and remove this one later. To change it anyway, add %s to %sacceptedChanges" (print "users[" $user "]") $is $was $token $values | append $problems }}
{{- end }}
{{- end }}
{{- toJson $problems }}
{{- end }}

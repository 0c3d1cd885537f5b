{{- /* Compares single values with running objects. As in _upgrade.tpl, the results only stop Helm, or appear in the notes. */}}

{{- define "kafka-k8s.payments.networkChanges" -}}
{{- $root := first . }}
{{- $namespace := $root.Release.Namespace }}
{{- $values := include "kafka-k8s.payments.valuesPath" $root }}
{{- $all := printf "kubectl delete service -n %s -l app.kubernetes.io/instance=%s,app.kubernetes.io/name=kafka --field-selector" $namespace (include "kafka-k8s.payments.fullname" $root) }}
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
{{- end }}
{{- $egress := printf "clients:%s:egress" $root.Release.Name }}
{{- if and $rendered.policy (not $root.Values.networkPolicy.egress.enabled) (not (has $egress ($root.Values.acceptedChanges | default list))) }}
{{- $name := print (include "kafka-k8s.payments.fullname" $root) ".egress" }}
{{- $policy := lookup "networking.k8s.io/v1" "NetworkPolicy" $namespace $name }}
{{- if include "kafka-k8s.payments.owns" (list $root $policy) }}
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

{{- define "kafka-k8s.payments.claimPatches" -}}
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

{{- define "kafka-k8s.payments.factorChanges" -}}
{{- if $files := .runningTopics }}
{{- $brokers := printf "%s-broker" (include "kafka-k8s.payments.fullname" .) | printf "%s-config" }}
{{- $config := lookup "v1" "ConfigMap" .Release.Namespace $brokers }}
{{- $standard := get (dig "data" dict $config | include "kafka-k8s.payments.properties" | mustFromJson) "default.replication.factor" | default "1" | include "kafka-k8s.payments.whole" }}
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

{{- define "kafka-k8s.payments.finalizing" -}}
{{- $harms := list }}
{{- if .Release.IsUpgrade }}
{{- $name := include "kafka-k8s.payments.fullname" . | printf "%s-topics-program" }}
{{- $program := lookup "v1" "ConfigMap" .Release.Namespace $name }}
{{- $file := dig "data" "features.properties" "" $program }}
{{- $old := regexFind "(?m)^version=[0-9]+[.][0-9]+" $file | trimPrefix "version=" | default "0.0" }}
{{- $new := regexFind "^[0-9]+[.][0-9]+" (.Values.finalizedVersion | default "") | default "0.0" }}
{{- $version := include "kafka-k8s.payments.version" . }}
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

{{- define "kafka-k8s.payments.movedUsers" -}}
{{- $problems := list }}
{{- toJson $problems }}
{{- end }}

{{- define "kafka-k8s.kafka.validYaml" }}
{{- with (fromYaml .).Error }}{{ fail (print "1 problem(s)\n  values: result in invalid YAML (" . "). Remove unusual characters from them.") }}{{ end }}
{{- . }}
{{- end }}

{{- define "kafka-k8s.kafka.yaml" }}
{{- with (toYaml .) }}{{ . }}{{ else }}
{{- toJson . | regexFind `[^"]{0,10}[\x7f-\x9f\x{fffe}\x{ffff}]` | printf "1 problem(s)\n  values: the text %q contains a control character, which Helm cannot write as YAML. Remove the character." | fail }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.refuseManyTopics" }}
{{- $size := 0 }}
{{- range ternary . list (kindIs "slice" .) }}
{{- if and (kindIs "map" .) (kindIs "map" .config) }}
{{- range $key, $value := .config }}{{ $size = add $size (len $key) (toJson $value | trimAll `"` | len) 2 }}{{ end }}
{{- end }}
{{- end }}
{{- if gt $size 900000 }}{{ include "kafka-k8s.kafka.manyTopics" $size | printf "1 problem(s)\n  %s." | fail }}{{ end }}
{{- end }}

{{- define "kafka-k8s.kafka.manyTopics" -}}
topics: have {{ . }} characters of settings, but a ConfigMap holds at most 1 MiB. Use at most 900000, and set defaults in config instead
{{- end }}

{{- define "kafka-k8s.kafka.sizeProblems" }}
{{- $text := toJson .Values }}
{{- if gt (len $text) 200000 }}
{{- $size := 0 }}
{{- range include "kafka-k8s.kafka.topics" . | mustFromJson }}{{ $size = add $size (len .) }}{{ end }}
{{- if gt $size 900000 }}
{{ include "kafka-k8s.kafka.manyTopics" $size }}
{{- end }}
{{- $words := dict }}
{{- range regexFindAll "[A-Za-z0-9]{6,}" $text -1 }}{{ $_ := set $words . true }}{{ end }}
{{- $size = keys $words | sortAlpha | join "" | len }}
{{- $token := print "release-size:" .Release.Name }}
{{- if and (gt $size 400000) (not (has $token (.Values.acceptedChanges | default list))) }}
values: contain {{ $size }} bytes that do not repeat, too many for the Secret of 1 MiB in which Helm stores a release. Move large objects out of this release. With Argo CD, or if Helm stores its releases in SQL, add {{ $token }} to acceptedChanges
{{- end }}
{{- end }}
{{- end }}

{{- define "kafka-k8s.kafka.objectProblems" }}
{{- if gt (toJson .Values | len) 50000 }}
{{- range $template := list "broker/bootstrap-service.yaml" "broker/certificate.yaml" "broker/clusterrole.yaml" "broker/clusterrolebinding.yaml" "broker/configmap.yaml" "broker/external-bootstrap-service.yaml" "broker/external-nodeport-service.yaml" "broker/external-service.yaml" "broker/headless-service.yaml" "broker/mesh-networkpolicy.yaml" "broker/networkpolicy.yaml" "broker/poddisruptionbudget.yaml" "broker/serviceaccount.yaml" "broker/statefulset.yaml" "certs/cronjob.yaml" "certs/job.yaml" "certs/networkpolicy.yaml" "certs/role.yaml" "certs/rolebinding.yaml" "certs/secret.yaml" "certs/serviceaccount.yaml" "controller/configmap.yaml" "controller/headless-service.yaml" "controller/mesh-networkpolicy.yaml" "controller/networkpolicy.yaml" "controller/poddisruptionbudget.yaml" "controller/serviceaccount.yaml" "controller/statefulset.yaml" "egress-networkpolicy.yaml" "kafbat-ui/configmap.yaml" "kafbat-ui/deployment.yaml" "kafbat-ui/kafbat-ui-service.yaml" "kafbat-ui/mesh-networkpolicy.yaml" "kafbat-ui/networkpolicy.yaml" "kafka-exporter/deployment.yaml" "kafka-exporter/mesh-networkpolicy.yaml" "kafka-exporter/networkpolicy.yaml" "monitoring/configmap.yaml" "monitoring/podmonitor.yaml" "monitoring/prometheusrule.yaml" "test/pod.yaml" "topics/applications-configmap.yaml" "topics/applications-role.yaml" "topics/applications-rolebinding.yaml" "topics/cronjob.yaml" "topics/job.yaml" "topics/networkpolicy.yaml" "topics/replicas-job.yaml" "topics/role.yaml" "topics/rolebinding.yaml" "topics/secret.yaml" "topics/serviceaccount.yaml" "topics/topics-configmap.yaml" "topics/topics-program-configmap.yaml" "extra-objects.yaml" }}
{{- range include (print $.Template.BasePath "/" $template) $ | replace "\r" "" | splitList "\n---\n" }}
{{- if gt (len .) 1048576 }}
{{- $object := fromYaml (include "kafka-k8s.kafka.validYaml" .) }}
{{- $data := 0 }}
{{- if has $object.kind (list "ConfigMap" "Secret") }}
{{- range $field, $isEncoded := dict "data" (eq $object.kind "Secret") "binaryData" true "stringData" false }}
{{- range get $object $field | default dict }}{{ $data = add $data (div (mul (toString . | len) (ternary 3 4 $isEncoded)) 4) }}{{ end }}
{{- end }}
{{- end }}
{{- $size := toJson $object | len }}
{{- if or (gt $data 1048576) (gt $size 1572864) }}
{{ $object.kind }} {{ $object.metadata.name }}: would have {{ $size }} bytes, but Kubernetes allows 1.5 MiB for an object, and 1 MiB for the data of a ConfigMap or Secret. Shorten the values that this object contains
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

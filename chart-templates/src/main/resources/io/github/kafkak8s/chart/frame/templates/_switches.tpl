[% if cluster.chartSwitches() %]
[% set hasTls = helm.isSwitch("tls.enabled") %]
[% set hasExternal = helm.isSwitch("externalAccess.enabled") %]
[% include "switches/helpers" %]
[% if hasTls or hasExternal %]
{{- /* The names of the brokers' listeners, as JSON. The brokers use the first one for each other. */}}
{{- define "[= prefix =].brokerListeners" -}}
[% if hasTls %]
{{- $names := list (ternary "REPLICATION_TLS" "REPLICATION" .Values.tls.enabled) "CLIENT" }}
[% else %]
{{- $names := list "REPLICATION" "CLIENT" }}
[% endif %]
[% if hasExternal %]
{{- if .Values.externalAccess.enabled }}{{ $names = append $names "EXTERNAL" }}{{ end }}
[% endif %]
{{- toJson $names }}
{{- end }}

[% endif %]
[% include "switches/external-hosts" %]
{{- /* A value as JSON. Arguments: the root, the path of the value. */}}
{{- define "[= prefix =].valueAt" -}}
{{- $value := (first .).Values }}
{{- range splitList "." (last .) }}{{ $value = get $value . }}{{ end }}
{{- toJson $value }}
{{- end }}

{{- /* What is wrong with the switches and their values, each problem in a line. Argument: the root. */}}
{{- define "[= prefix =].switchProblems" -}}
{{- $name := include "[= prefix =].fullname" . }}
[% if needs %]
{{- $defaults := (.Files.Get "[= knownValues =]" | fromYaml).defaults }}
{{- range $switch, $paths := dict
[% for needed, paths in needs.items() %]
  "[= needed =]" (list[% for path in paths %] "[= path =]"[% endfor %])
[% endfor %]
}}
{{- if has (include "[= prefix =].valueAt" (list $ $switch)) (list "false" `""` "[]") }}
{{- range $path := $paths }}
{{- if ne (include "[= prefix =].valueAt" (list $ $path)) (get $defaults $path | toJson) }}
[% if helm.isSwitch("controller.enabled") %]
{{- if hasPrefix "controller." $path }}
{{ $path }}: has no effect, because there are no dedicated controllers. For the pods that store records, use {{ trimPrefix "controller." $path }} instead. For dedicated controllers, which store only metadata, set controller.enabled to true
{{- else }}
[% endif %]
{{ $path }}: has no effect without {{ $switch }}. Set {{ $switch }}{{ if hasSuffix ".enabled" $switch }} to true{{ end }}, or remove this value
[% if helm.isSwitch("controller.enabled") %]
{{- end }}
[% endif %]
{{- end }}
{{- end }}
{{- end }}
{{- end }}
[% endif %]
[% include "switches/problems" %]
[% if hasTls or hasExternal %]
[% if hasTls %]
{{- $listeners := include "[= prefix =].brokerListeners" . | fromJsonArray | concat (ternary "CONTROLLER_TLS" "CONTROLLER" .Values.tls.enabled | list) }}
[% else %]
{{- $listeners := include "[= prefix =].brokerListeners" . | fromJsonArray | concat (list "CONTROLLER") }}
[% endif %]
{{- range $key, $any := include "[= prefix =].config" . | fromJson }}
{{- $listener := regexFind "^listener[.]name[.][^.]+" $key | trimPrefix "listener.name." }}
{{- if and $listener (not (has (upper $listener) $listeners)) }}
config.{{ $key }}: has no effect, because the pods have no listener {{ $listener }}. Use one of {{ join ", " $listeners | lower }}, or remove the setting
[% if hasTls %]
{{- else if and $.Values.tls.enabled (regexMatch `[= refusedWithTls =]` $key) }}
config.{{ $key }}: is set by the chart while tls.enabled is true. Remove the setting. For permissions, use the values users and superUsers
{{- else if and (not $.Values.tls.enabled) (regexMatch `[= refusedWithoutTls =]` $key) }}
config.{{ $key }}: has no effect without TLS. Remove the setting, or set tls.enabled to true
[% endif %]
{{- end }}
{{- end }}
[% endif %]
[% include "switches/listener-problems" %]
{{- end }}
[% include "switches/external-helpers" %]
[% endif %]

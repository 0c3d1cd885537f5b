[# The parts of the chart that belong to EmptyDirSwitch. The README.md of this module explains the parts. #]
[# part: readme-row #]
| no PersistentVolumeClaims, for tests | `storage.persistent: false` | refused |
[# part: notes #]
{{- if and .Values.storage.attributesClassName (not .Values.storage.persistent) }}

Warning: storage.persistent is false, so storage.attributesClassName has no effect.
{{- end }}
[# part: restart-notes #]
{{- if not $.Values.storage.persistent }}
Warning: each pod restarts with an empty volume, so records without a replica on another broker are lost. With a single controller, all topics are lost.
{{- end }}

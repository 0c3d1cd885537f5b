[# The parts of the chart that belong to KafbatUiSwitch. The README.md of this module explains the parts. #]
[# part: readme-row #]
| [a web UI](#web-ui) | `companions.kafbatUi.enabled: true` | possible at any time |
[# part: readme #]
### Web UI

Create a Secret with the keys `username` and `password`, and name the Secret. The notes of the release then show the command that opens the UI.

```yaml
companions:
  kafbatUi: {enabled: true, loginSecret: kafka-ui-login}
```

[# part: problems #]
{{- with .Values.companions.kafbatUi }}
{{- if and .enabled (not .loginSecret) }}
companions.kafbatUi.loginSecret: is empty, but the web UI shows all records, and needs a login. Name a Secret with the keys username and password
{{- end }}
{{- end }}

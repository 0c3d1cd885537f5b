[# The parts of the chart that belong to MetricsSwitch. The README.md of this module explains the parts. #]
[# part: readme-row #]
| Prometheus metrics | `metrics.enabled: true` | pods restart |
| a PodMonitor, alerts, a dashboard | also `enabled: true` in `metrics.podMonitor`, `metrics.prometheusRule`, `metrics.dashboard` | alerts restart the brokers |
[# part: readme #]
### Metrics

All flags except the first need the Prometheus operator or Grafana.

```yaml
metrics:
  enabled: true
  podMonitor: {enabled: true}
  prometheusRule: {enabled: true}
  dashboard: {enabled: true}
```

[# part: production #]

# The PodMonitor and the alerts need the Prometheus operator.
# metrics:
#   enabled: true
#   podMonitor: {enabled: true}
#   prometheusRule: {enabled: true}
#   dashboard: {enabled: true}
[# part: problems #]
{{- with .Values.metrics }}
{{- if and .existingConfigMap (or .prometheusRule.enabled .dashboard.enabled) }}
metrics.existingConfigMap: replaces the chart's rules, which its alerts and its dashboard need. Remove it, or turn off metrics.prometheusRule and metrics.dashboard
{{- end }}
{{- end }}

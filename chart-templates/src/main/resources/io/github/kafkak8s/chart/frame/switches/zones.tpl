[# The parts of the chart that belong to ZonesSwitch. The README.md of this module explains the parts. #]
[# part: readme-row #]
| [replicas in different zones](#zones) | [= "`rack.enabled: true` and " if helm.isValue("rack.enabled") else "" =]`strictSpread: true` | pods restart |
[# part: readme #]
### Zones

```yaml
[% if helm.isValue("rack.enabled") %]
rack: {enabled: true}
[% endif %]
strictSpread: true
config:
  # Consumers that set client.rack then read from a replica in their own zone.
  replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector
```

To get one controller in each zone, install three brokers first, and add more brokers later.
Every node needs the label `topology.kubernetes.io/zone`. On a running cluster, volumes stay in their zones, so turn on `strictSpread` only if the pods are already spread evenly.

[# part: production #]

# If the nodes are in several zones:
[% if helm.isValue("rack.enabled") %]
# rack: {enabled: true}
[% endif %]
# strictSpread: true
[# part: notes #]
[% if helm.isValue("rack.enabled") %]
{{- if and .Values.rack.enabled .Release.IsUpgrade (not .Values.rebalancing) }}

Partitions from before rack.enabled keep their replicas where they are. To spread these replicas over the zones, set rebalancing.
{{- else if and (not .Values.rack.enabled) (get (include "[= prefix =].config" . | fromJson) "replica.selector.class" | hasSuffix ".RackAwareReplicaSelector") }}

Warning: config.replica.selector.class has no effect, because the brokers have no racks. Set rack.enabled to true.
{{- end }}
[% if helm.isValue("serviceAccount.name") and helm.isValue("rack.image.tag") %]
{{- if and .Values.rack.enabled (include "[= prefix =].serviceAccount" . | eq "default") }}

Warning: rack.enabled lets all pods with the ServiceAccount default read nodes. Name another account in serviceAccount.name, or set serviceAccount.create to true.
{{- end }}
[% endif %]
[% endif %]

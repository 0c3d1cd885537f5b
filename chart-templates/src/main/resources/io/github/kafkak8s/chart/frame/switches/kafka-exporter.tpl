[# The parts of the chart that belong to KafkaExporterSwitch. The README.md of this module explains the parts. #]
[# part: readme-row #]
| metrics about the lag of consumers | `companions.kafkaExporter.enabled: true` | possible at any time |

# A label value with a control character, and one with a slash.
listeners: {client: {peers: [{namespaceSelector: {matchExpressions: [{key: "1000000", operator: DoesNotExist}, {key: 500m, operator: In, values: ["\x7f", "apache/kafka"]}]}}]}}

apiVersion: v2
name: kafka-k8s-programs
description: The programs that the pods and Jobs of kafka-k8s run.
type: library
version: 1.0.0

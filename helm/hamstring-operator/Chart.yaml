apiVersion: v2
name: hamstring-operator
description: Runs HamstringPipelines, chains of Kafka consumers that process every record exactly once.
type: application
version: 0.9.0
appVersion: 0.9.0
kubeVersion: ">=1.28.0-0"
keywords: [kafka, operator, exactly-once, dns, security]
maintainers:
  - name: The Hamstring maintainers
annotations:
  artifacthub.io/license: Apache-2.0
  artifacthub.io/category: streaming-messaging
  artifacthub.io/operator: "true"
  artifacthub.io/operatorCapabilities: Deep Insights
  artifacthub.io/crds: |
    - kind: HamstringPipeline
      version: v1alpha1
      name: hamstringpipelines.hamstring.io
      displayName: Pipeline
      description: A pipeline of Kafka consumers that processes each record exactly once.
# A release adds home, sources and icon.

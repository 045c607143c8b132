# Detects malware in DNS logs, with one detector for generated domains (DGA) and one for DNS tunnelling. Topic and
# consumer group names match those of HAMSTRING. Sized for a small cluster with a single broker.
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata:
  name: dns
  namespace: security
spec:
  kafka:
    bootstrapServers: kafka-bootstrap:9092
    # Every stage writes the log lines again, so compression saves most of the disk space.
    producerConfig:
      compression.type: lz4
    topics:
      partitions: 6
      replicationFactor: 1
  stages:
    - name: logserver
      type: logserver
      inputs:
        topics: [hamstring_input-dns]
      replicas: 1
    - name: dga-collector
      type: collector
      topicName: dga_collector
      inputs:
        stages: [logserver]
      replicas: 1
      config:
        batchSize: 2000
        batchTimeout: 2s
        # The built-in detectors are stateful, so batches do not need to include earlier lines.
        lookBackLines: 0
    - name: dga-filter
      type: prefilter
      topicName: dga_filter
      inputs:
        stages: [dga-collector]
      replicas: 1
      config:
        relevanceMethod: no_relevance_check
    - name: dga-inspector
      type: inspector
      topicName: dga_inspector
      inputs:
        stages: [dga-filter]
      replicas: 1
      config:
        inspectorClassName: NoInspector
    - name: dga-detector
      type: detector
      topicName: RF-dga_detector
      inputs:
        stages: [dga-inspector]
      replicas: 2
      config:
        detectorClassName: DGADetector
        threshold: 0.5
    - name: domainator
      type: detector
      inputs:
        stages: [dga-inspector]
      replicas: 1
      config:
        detectorClassName: DomainatorDetector
        threshold: 0.5
    - name: alerter
      type: alerter
      topicName: generic
      inputs:
        stages: [dga-detector, domainator]
      outputs:
        topics: [hamstring_alerts]
      replicas: 1

# Three active workers and one standby, which joins the consumer group immediately when an active worker fails. Requires
# Kafka 4.0 or later and the rbac.standby Helm value.
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata:
  name: warm
spec:
  kafka:
    bootstrapServers: kafka-bootstrap:9092
    producerConfig:
      compression.type: lz4
    groupProtocol: consumer
    topics:
      partitions: 6
      replicationFactor: 3
  stages:
    - name: collector
      type: collector
      replicas: 3
      standby: 1
      inputs:
        topics: [pipeline-logserver_to_collector]
      outputs:
        topics: [pipeline-batch_sender_to_prefilter]
      config:
        lookBackLines: 0

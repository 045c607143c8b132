# Three workers and a standby worker, which joins the consumer group as soon as one of the three has died. This needs Kafka 4.0
# or newer, and rbac.standby in the chart's values.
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

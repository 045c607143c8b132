# A stage whose dead workers are replaced at once: a fourth worker waits, warm and outside the group, and joins as soon as
# one of the three has died. Its pod costs memory and next to no CPU. The operator tells it to: rbac.standby in the chart's
# values lets it keep the key for that. It needs a Kafka with the consumer protocol (4.0 and later).
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata:
  name: warm
spec:
  kafka:
    bootstrapServers: kafka-bootstrap:9092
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

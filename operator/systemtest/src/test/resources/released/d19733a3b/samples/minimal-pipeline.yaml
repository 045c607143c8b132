# A minimal pipeline: the Kafka bootstrap address, and a single stage with one input topic and one output topic.
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata:
  name: minimal
spec:
  kafka:
    bootstrapServers: kafka-bootstrap:9092
  stages:
    - name: alerter
      type: alerter
      inputs:
        topics: [detections]
      outputs:
        topics: [alerts]

# The smallest useful pipeline: a Kafka, and one stage that reads a topic and writes another.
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

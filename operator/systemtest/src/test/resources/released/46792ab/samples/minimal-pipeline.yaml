# The least that a pipeline needs: brokers, and one stage that reads a topic and writes another.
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
        topics: [pipeline-detector_to_alerter-generic]

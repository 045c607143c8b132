# A detector that gets as many workers as its backlog needs: each is to be worked off within a minute, by two workers at
# least, and by no more than the input has partitions. Poison goes to a topic of its own.
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata:
  name: elastic
spec:
  kafka:
    bootstrapServers: kafka-bootstrap:9092
    topics:
      partitions: 12
      replicationFactor: 3
  stages:
    - name: dga-detector
      type: detector
      inputs:
        topics: [pipeline-inspector_to_detector-dga-detector]
      outputs:
        topics: [dga-alerts]
      autoscaling:
        minReplicas: 2
        maxReplicas: 12
        targetDrain: 60s
      onPoison:
        maxAttempts: 3
        deadLetterTopic: dga-detector-dlt
      template:
        resources:
          requests: {cpu: 500m, memory: 512Mi}
          limits: {memory: 512Mi}

# A stage that scales between 1 and 4 workers based on its backlog. The sidecar sleeps for 10 ms per record to simulate
# a slow service call, so a single worker cannot keep up with bursts.
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata:
  name: elastic
spec:
  kafka:
    bootstrapServers: kafka-bootstrap:9092
    topics:
      partitions: 4
      replicationFactor: 3
  stages:
    - name: slow-lookup
      type: custom
      inputs:
        topics: [dns-logs]
      outputs:
        topics: [odd-names]
      autoscaling:
        minReplicas: 1
        maxReplicas: 4
        targetDrain: 30s
      processor:
        container:
          image: registry.example/team/odd-names:1
          command: [python3, /app/detector.py]
          env: [{name: SECONDS_PER_RECORD, value: "0.01"}]
      onPoison:
        maxAttempts: 3
        deadLetterTopic: slow-lookup-dlt
      template:
        resources:
          requests: {cpu: 500m, memory: 512Mi}
          limits: {memory: 512Mi}

apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata:
  name: readings
spec:
  kafka:
    bootstrapServers: kafka-bootstrap:9092
  stages:
    - name: deduplicate
      type: custom
      inputs:
        topics: [readings]
      outputs:
        topics: [changes]
      processor:
        container:
          # The image is only used on a cluster. In a local run, /app is this directory.
          image: registry.example/team/deduplicate:1
          command: [node, /app/deduplicate.js]
          workingDir: /app
          # Stops the sidecar after the worker. Remove this line on Kubernetes 1.28.
          restartPolicy: Always
      config:
        sidecar:
          state: true
          values: base64
      onPoison:
        deadLetterTopic: invalid-readings

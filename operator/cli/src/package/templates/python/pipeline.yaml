# yaml-language-server: $schema=./pipeline.schema.json
# README.md shows how to run this pipeline. "hamstring validate pipeline.yaml" checks it.
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata:
  name: "@name@"
spec:
  kafka:
    # "hamstring run" starts a local broker. On a cluster, set this to your Kafka address.
    bootstrapServers: kafka-bootstrap:9092
    topics:
      # Separates intermediate topics from those of other pipelines. Explicitly named topics are not prefixed.
      prefix: "@name@."
  stages:
    - name: totals
      type: custom
      inputs:
        topics: [orders]
      outputs:
        topics: [customer-totals]
      processor:
        container:
          # The image is required only on a cluster; see Dockerfile. For "hamstring run", /app is this directory.
          image: registry.example/team/@name@:1
          command: [python3, /app/order_totals.py]
          workingDir: /app
          # Settings for your code. Quote numbers and booleans.
          env:
            - {name: MAX_ORDER_CENTS, value: "1000000"}
          # Keeps the sidecar running until the worker has exited. Remove this line on Kubernetes 1.28.
          restartPolicy: Always
          resources:
            requests: {cpu: 100m, memory: 64Mi}
            limits: {memory: 128Mi}
      config:
        sidecar:
          # The worker stores one value per key. Remove this line for a stateless stage.
          state: true
      onPoison:
        deadLetterTopic: invalid-orders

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
        className: org.example.OrderTotals
      onPoison:
        deadLetterTopic: invalid-orders
      # The image is required only on a cluster; see Dockerfile.
      template:
        image: registry.example/team/@name@:1

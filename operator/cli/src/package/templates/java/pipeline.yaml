# yaml-language-server: $schema=./pipeline.schema.json
# README.md shows how to run this pipeline. "hamstring validate pipeline.yaml" checks it.
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata:
  name: "@name@"
spec:
  kafka:
    # "hamstring run" starts a broker of its own. On a cluster, write the address of yours.
    bootstrapServers: kafka-bootstrap:9092
    topics:
      # Keeps the topics between your stages apart from those of other pipelines. Topics that you name stay as they are.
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
        # After this many dead letters in a row, a partition waits: then the stage is probably wrong, not the records.
        maxConsecutive: 100
        # A parse error, a null pointer or the like makes its record a dead letter at once.
        # So if your stage calls a service, check its status before you parse its response.
        rejectDataErrors: true
      # Only a cluster needs the image; see Dockerfile.
      template:
        image: registry.example/team/@name@:1

# Your own stage in Java. README.md in this folder shows how to build its image, and how to run it without a cluster.
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata:
  name: custom
spec:
  kafka:
    bootstrapServers: kafka-bootstrap:9092
  stages:
    - name: hide-clients
      type: custom
      inputs:
        topics: [dns-logs]
      outputs:
        topics: [anonymous-dns-logs]
      processor:
        className: org.example.HideClients
      # The stage gets these values in init().
      config:
        field: src_ip
      onPoison:
        deadLetterTopic: hide-clients-dlt
      template:
        image: registry.example/team/hide-clients:1

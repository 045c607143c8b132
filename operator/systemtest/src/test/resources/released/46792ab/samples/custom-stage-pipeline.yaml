# A stage of your own in Java: an image with your jar in /opt/hamstring/jars (worker-image/image/Dockerfile builds it), and
# the name of the class in it. The built-in stages read and write beside it as ever.
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata:
  name: custom
spec:
  kafka:
    bootstrapServers: kafka-bootstrap:9092
  stages:
    - name: enrich
      type: custom
      inputs:
        topics: [events]
      outputs:
        topics: [events-enriched]
      processor:
        className: org.example.Enrich
      concurrency: 4
      template:
        image: registry.example/team/hamstring-worker-enrich:1

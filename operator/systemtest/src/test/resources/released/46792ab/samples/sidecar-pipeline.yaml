# A stage of your own in any language: a container beside the worker that answers POST /process. sidecar/openapi.yaml is the
# protocol, sidecar/detector.py a detector in Python; an image of it needs nothing but Python.
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata:
  name: polyglot
spec:
  kafka:
    bootstrapServers: kafka-bootstrap:9092
  stages:
    - name: odd-names
      type: custom
      inputs:
        topics: [pipeline-inspector_to_detector-odd-names]
      outputs:
        topics: [odd-name-alerts]
      processor:
        container:
          image: registry.example/team/odd-names:1
          command: [python3, /app/detector.py]
          resources:
            requests: {cpu: 100m, memory: 64Mi}
            limits: {memory: 128Mi}
      config:
        sidecar:
          timeout: 10s
      onPoison:
        deadLetterTopic: odd-names-dlt

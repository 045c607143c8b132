# A stage of your own in any language: a container beside the worker that answers POST /process. sidecar/openapi.yaml describes
# the protocol, and sidecar/detector.py is an example in Python. Its image needs Python and this file in /app.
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
        topics: [dns-logs]
      outputs:
        topics: [odd-names]
      processor:
        container:
          image: registry.example/team/odd-names:1
          command: [python3, /app/detector.py]
          # The container stops only after the worker has finished. On Kubernetes 1.28, remove this line.
          restartPolicy: Always
          resources:
            requests: {cpu: 100m, memory: 64Mi}
            limits: {memory: 128Mi}
      config:
        sidecar:
          timeout: 10s
      onPoison:
        deadLetterTopic: odd-names-dlt

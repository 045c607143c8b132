# A custom stage in any language, running as a sidecar container that serves POST /process. See sidecar/openapi.yaml for
# the protocol and sidecar/detector.py for a Python example. The image must contain Python and /app/detector.py.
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
          # Keeps the sidecar running until the worker has exited. Remove this line on Kubernetes 1.28.
          restartPolicy: Always
          resources:
            requests: {cpu: 100m, memory: 64Mi}
            limits: {memory: 128Mi}
      config:
        sidecar:
          timeout: 10s
      onPoison:
        deadLetterTopic: odd-names-dlt

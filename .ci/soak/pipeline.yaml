# The pipeline of .ci/soak-test. The memory of its workers, the timeouts and the fencing have their defaults.
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata: {name: payments, namespace: default}
spec:
  kafka:
    bootstrapServers: kafka-bootstrap:9095
    authentication: {type: plain, username: test, passwordSecret: {name: password, key: right}}
    topics: {partitions: 4, replicationFactor: 1}
  template:
    volumes:
      - {name: stages, configMap: {name: stages}}
      - {name: usr, hostPath: {path: /usr}}
    volumeMounts: [{name: stages, mountPath: /opt/hamstring/jars}]
  stages:
    - name: python
      type: custom
      replicas: 1
      inputs: {topics: [payments]}
      processor:
        container:
          # The node's Python stands in for an image that has one.
          image: pause:1
          command: [/usr/bin/python3, /app/check.py]
          restartPolicy: Always
          volumeMounts: [{name: usr, mountPath: /usr, readOnly: true}, {name: stages, mountPath: /app}]
          resources:
            requests: {cpu: 100m, memory: 64Mi}
            limits: {memory: 128Mi}
      config: {sidecar: {state: true}}
      onPoison: {deadLetterTopic: dead-letters}
    - name: state
      type: custom
      replicas: 1
      processor: {className: io.hamstring.e2e.soak.ExpiringTotal}
      inputs: {stages: [python]}
      outputs: {topics: [totals]}
      onPoison: {deadLetterTopic: dead-letters}
    - name: sql
      type: sql
      replicas: 1
      inputs: {topics: [totals]}
      config:
        url: DATABASE_URL
        username: postgres
        password: {name: password, key: right}
        statement: INSERT INTO totals (account, total) VALUES (:key, :value)
      onPoison: {deadLetterTopic: dead-letters}

# The pipeline of .ci/nodes-test. All timeouts, the alerts and the fencing have their defaults.
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata: {name: payments}
spec:
  kafka:
    bootstrapServers: BROKERS
    groupProtocol: PROTOCOL
    topics: {partitions: 4, replicationFactor: 3}
  template:
    # The nodes share few cores.
    resources: {requests: {cpu: 100m}}
    volumes: [{name: stages, configMap: {name: stages}}]
    volumeMounts: [{name: stages, mountPath: /opt/hamstring/jars}]
  stages:
    - name: check
      type: custom
      replicas: 2
      parallelRecords: 16
      processor: {className: io.hamstring.e2e.nodes.PaymentStages$Check}
      inputs: {topics: [payments]}
      onPoison: {deadLetterTopic: dead-letters}
    - name: total
      type: custom
      replicas: 2
      processor: {className: io.hamstring.e2e.nodes.PaymentStages$Total}
      inputs: {stages: [check]}
      outputs: {topics: [totals]}
      onPoison: {deadLetterTopic: dead-letters}

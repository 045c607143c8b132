# One team's pipeline on a multi-tenant Kafka cluster, with a team topic prefix and OAuth authentication. The pod
# settings in spec.template apply to all stages.
#
# The operator requests its own token from the same endpoint, so allow the endpoint in the Helm values:
#   kafka: {allowedTokenUrls: [https://login.example.com/token]}
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata:
  name: team-b
spec:
  kafka:
    bootstrapServers: kafka.example.com:9093
    tls:
      trustedCertificates: [{kind: ConfigMap, name: company-ca, key: ca.crt}]
    authentication:
      type: oauthbearer
      tokenEndpointUrl: https://login.example.com/token
      clientId: team-b
      clientSecret: {name: team-b-oauth, key: client-secret}
    topics:
      prefix: team-b.
    producerConfig:
      compression.type: lz4
  # The cloud IAM identity of the workers.
  serviceAccount:
    annotations:
      eks.amazonaws.com/role-arn: arn:aws:iam::111122223333:role/team-b
  template:
    resources:
      requests: {cpu: 250m, memory: 512Mi}
      limits: {memory: 512Mi}
    priorityClassName: streaming
    topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: {app.kubernetes.io/instance: team-b}}
    dnsConfig:
      options: [{name: ndots, value: "2"}]
  stages:
    - name: logserver
      type: logserver
    - name: collector
      type: collector
      inputs:
        stages: [logserver]
      outputs:
        topics: [team-b.dns-batches]
      config:
        lookBackLines: 0
    - name: detector
      type: detector
      inputs:
        topics: [pipeline-inspector_to_detector-first]
      # This topic is consumed by a HAMSTRING detector outside this pipeline.
      outputs:
        topics: [pipeline-detector_to_detector-second]
        readBy: detector
      batch: {size: 100, timeout: 200ms}
      template:
        resources:
          limits: {memory: 1Gi}
        # Checks that the model is complete before the worker starts.
        initContainers:
          - name: check-model
            image: registry.example/team/model-check:1
        containers:
          - name: log-shipper
            image: registry.example/team/log-shipper:1

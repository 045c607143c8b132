# A pipeline on a Kafka cluster that Strimzi manages: the cluster "my-cluster" and the KafkaUser "dns" with the
# authentication scram-sha-512. The Secrets are those that Strimzi creates. They must be in the namespace of the pipeline,
# and the operator needs permission to read them (rbac.secrets in the chart's values).
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata:
  name: secure
spec:
  kafka:
    bootstrapServers: my-cluster-kafka-bootstrap.kafka:9093
    tls:
      trustedCertificates: [{name: my-cluster-cluster-ca-cert, key: ca.crt}]
    authentication:
      type: scram-sha-512
      username: dns
      passwordSecret: {name: dns, key: password}
  stages:
    - name: alerter
      type: alerter
      inputs:
        topics: [pipeline-detector_to_alerter-generic]

# The smallest pipeline on a Kafka that asks who you are: TLS with the cluster's own authority, SCRAM with a password.
# The two Secrets are those that Strimzi writes; any Secret with these keys will do:
#   kubectl create secret generic kafka-ca --from-file=ca.crt
#   kubectl create secret generic dns-user --from-literal=password=…
# The operator needs to read them: rbac.secrets in the chart's values.
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata:
  name: secure
spec:
  kafka:
    bootstrapServers: kafka-bootstrap:9093
    tls:
      trustedCertificates:
        - {secretName: kafka-ca, certificate: ca.crt}
    authentication:
      type: scram-sha-512
      username: dns
      passwordSecret: {secretName: dns-user, password: password}
  stages:
    - name: alerter
      type: alerter
      inputs:
        topics: [pipeline-detector_to_alerter-generic]

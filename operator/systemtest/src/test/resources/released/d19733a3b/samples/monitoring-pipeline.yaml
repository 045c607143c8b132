# A pipeline with monitoring enabled. The stages emit records about the log lines they process, and the operator adds a
# sink stage that stores these records in ClickHouse.
#
# Allow the operator to read the Secret with the database password (the rbac.secrets Helm value), and create the Secret:
#   kubectl create secret generic clickhouse --from-literal=password=…
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata:
  name: monitored
spec:
  kafka:
    bootstrapServers: kafka-bootstrap:9092
    producerConfig:
      compression.type: lz4
  stages:
    - name: logserver
      type: logserver
    - name: collector
      type: collector
      inputs:
        stages: [logserver]
      outputs:
        topics: [dns-batches]
      config:
        lookBackLines: 0
  monitoring:
    clickhouse:
      url: http://clickhouse:8123
      database: hamstring
      username: hamstring
      passwordSecret: {name: clickhouse, key: password}
      batchSize: 500

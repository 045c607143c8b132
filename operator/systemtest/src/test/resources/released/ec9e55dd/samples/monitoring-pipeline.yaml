# The stages report which log lines they processed, and the operator adds a stage that writes these reports to ClickHouse.
# Create the Secret with the password of the database, and allow the operator to read it (rbac.secrets in the chart's values):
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

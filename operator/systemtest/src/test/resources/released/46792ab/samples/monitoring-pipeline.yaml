# A pipeline whose work can be followed in ClickHouse, in HAMSTRING's tables: each stage writes what it did beside its
# outputs, and a sink that the operator adds writes that to the database. The Secret has the keys username and password:
#   kubectl create secret generic clickhouse --from-literal=username=hamstring --from-literal=password=…
# The operator needs to read it: rbac.secrets in the chart's values. The chart's dashboard Sink shows the tables.
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata:
  name: monitored
spec:
  kafka:
    bootstrapServers: kafka-bootstrap:9092
  stages:
    - name: logserver
      type: logserver
    - name: collector
      type: collector
      inputs:
        stages: [logserver]
      outputs:
        topics: [dns-batches]
  monitoring:
    clickhouse:
      url: http://clickhouse:8123
      database: hamstring
      credentialsSecret: clickhouse
      batchSize: 500

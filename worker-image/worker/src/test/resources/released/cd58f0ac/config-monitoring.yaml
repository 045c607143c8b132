environment:
  kafka_bootstrap_servers: "kafka-bootstrap:9092"
  kafka_consumer:
    group_protocol: "consumer"
    auto_offset_reset: "earliest"
    max_poll_interval_ms: 300000
    session_timeout_ms: 45000
    commit_retry_timeout_seconds: 30
    config: {}
  kafka_producer:
    transaction_timeout_ms: 30000
    transaction_api_timeout_seconds: 15
    message_timeout_ms: 20000
    config: {}
  kafka_transaction_batch:
    size: 50
    timeout_ms: 50
    stages: {}
    topics: {}
    group_commit:
      enabled: true
      max_records: 150000
      max_bytes: 16777216
      max_delay_ms: 100
pipeline:
  namespace: "default"
  name: "monitored"
  shutdown: "30s"
  audit:
    record_ids: false
  stage:
    name: "monitoring"
    type: "monitoring"
    topic_name: "monitoring"
    group: "hamstring_default_monitored_monitoring"
    inputs:
    - "clickhouse_alerts"
    - "clickhouse_batch_timestamps"
    - "clickhouse_batch_tree"
    - "clickhouse_failed_loglines"
    - "clickhouse_fill_levels"
    - "clickhouse_logline_timestamps"
    - "clickhouse_logline_to_batches"
    - "clickhouse_loglines"
    - "clickhouse_server_log_terminal_events"
    - "clickhouse_server_log_to_logline"
    - "clickhouse_server_logs"
    - "clickhouse_server_logs_timestamps"
    - "clickhouse_suspicious_batch_timestamps"
    - "clickhouse_suspicious_batches_to_batch"
    outputs: []
    concurrency: 2
    on_poison:
      max_attempts: 3
      dead_letter_topic: "monitoring-dlt"
      then: "stop"
    config:
      batchSize: 500
      connectTimeout: "5s"
      database: "hamstring"
      kafkaBatchSize: 500
      operationTimeout: "15s"
      passwordFile: "clickhouse-password"
      url: "http://clickhouse:8123"
      username: "hamstring"

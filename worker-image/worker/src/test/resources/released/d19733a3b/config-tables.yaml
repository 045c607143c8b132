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
  namespace: "security"
  name: "p"
  shutdown: "30s"
  audit:
    record_ids: false
  stage:
    name: "categorize"
    type: "custom with a schema registry and mapping v2 with lookup tables (requires a worker image of 0.7.0 or later)"
    topic_name: "categorize"
    group: "hamstring_security_p_categorize"
    inputs:
    - "payments"
    outputs:
    - topic: "categorized"
      to: "custom"
    class_name: "org.example.Categorize"
    concurrency: 1
    schema_registry:
      url: "https://schema-registry:8081"
      certificate_files: []
      mapping: "v2"
      reads_keys: false
      reads_values: true
      outputs: []
    lookup_tables:
    - name: "merchants"
      topic: "shop.merchants"
    - name: "denied-cards"
      topic: "denied-cards"
      optional: true
    - name: "rates"
      topic: "rates"
    on_poison:
      max_attempts: 3
      dead_letter_topic: "payments.rejected"
      then: "stop"
    config: {}

# What the operator of commit d19733a3b resolved for its samples, in the namespace security.
autoscaling-pipeline.yaml:
  - stage slow-lookup of type custom in group hamstring_security_elastic_slow-lookup reads [dns-logs] and writes [odd-names]
  - topic dns-logs with 4 partitions and 3 replicas
  - topic odd-names with 4 partitions and 3 replicas
  - topic slow-lookup-dlt with 4 partitions and 3 replicas
dns-pipeline.yaml:
  - stage logserver of type logserver in group hamstring_security_dns_logserver reads [hamstring_input-dns] and writes [pipeline-logserver_to_collector-dga_collector]
  - stage dga-collector of type collector in group hamstring_security_dns_dga-collector reads [pipeline-logserver_to_collector-dga_collector] and writes [pipeline-batch_sender_to_prefilter-dga_filter]
  - stage dga-filter of type prefilter in group hamstring_security_dns_dga-filter reads [pipeline-batch_sender_to_prefilter-dga_filter] and writes [pipeline-prefilter_to_inspector-dga_inspector]
  - stage dga-inspector of type inspector in group hamstring_security_dns_dga-inspector reads [pipeline-prefilter_to_inspector-dga_inspector] and writes [pipeline-inspector_to_detector-RF-dga_detector, pipeline-inspector_to_detector-domainator]
  - stage dga-detector of type detector in group hamstring_security_dns_dga-detector reads [pipeline-inspector_to_detector-RF-dga_detector] and writes [pipeline-detector_to_alerter-generic]
  - stage domainator of type detector in group hamstring_security_dns_domainator reads [pipeline-inspector_to_detector-domainator] and writes [pipeline-detector_to_alerter-generic]
  - stage alerter of type alerter in group hamstring_security_dns_alerter reads [pipeline-detector_to_alerter-generic] and writes [hamstring_alerts]
  - topic hamstring_alerts with 6 partitions and 1 replicas
  - topic hamstring_input-dns with 6 partitions and 1 replicas
  - topic pipeline-batch_sender_to_prefilter-dga_filter with 6 partitions and 1 replicas
  - topic pipeline-detector_to_alerter-generic with 6 partitions and 1 replicas
  - topic pipeline-inspector_to_detector-RF-dga_detector with 6 partitions and 1 replicas
  - topic pipeline-inspector_to_detector-domainator with 6 partitions and 1 replicas
  - topic pipeline-logserver_to_collector-dga_collector with 6 partitions and 1 replicas
  - topic pipeline-prefilter_to_inspector-dga_inspector with 6 partitions and 1 replicas
java-stage-pipeline.yaml:
  - stage check of type custom in group hamstring_security_orders_check reads [orders] and writes [accepted-orders, orders-to-review]
  - stage count of type custom in group hamstring_security_orders_count reads [accepted-orders] and writes [customer-totals]
  - topic accepted-orders with 6 partitions and 3 replicas
  - topic customer-totals with 6 partitions and 3 replicas
  - topic invalid-orders with 6 partitions and 3 replicas
  - topic orders with 6 partitions and 3 replicas
  - topic orders-to-review with 6 partitions and 3 replicas
minimal-pipeline.yaml:
  - stage alerter of type alerter in group hamstring_security_minimal_alerter reads [detections] and writes [alerts]
  - topic alerts with 6 partitions and 3 replicas
  - topic detections with 6 partitions and 3 replicas
monitoring-pipeline.yaml:
  - stage logserver of type logserver in group hamstring_security_monitored_logserver reads [hamstring_input-dns] and writes [pipeline-logserver_to_collector-collector]
  - stage collector of type collector in group hamstring_security_monitored_collector reads [pipeline-logserver_to_collector-collector] and writes [dns-batches]
  - stage monitoring of type monitoring in group hamstring_security_monitored_monitoring reads [clickhouse_alerts, clickhouse_batch_timestamps, clickhouse_batch_tree, clickhouse_failed_loglines, clickhouse_fill_levels, clickhouse_logline_timestamps, clickhouse_logline_to_batches, clickhouse_loglines, clickhouse_server_log_terminal_events, clickhouse_server_log_to_logline, clickhouse_server_logs, clickhouse_server_logs_timestamps, clickhouse_suspicious_batch_timestamps, clickhouse_suspicious_batches_to_batch] and writes []
  - topic clickhouse_alerts with 1 partitions and 3 replicas
  - topic clickhouse_batch_timestamps with 1 partitions and 3 replicas
  - topic clickhouse_batch_tree with 1 partitions and 3 replicas
  - topic clickhouse_failed_loglines with 1 partitions and 3 replicas
  - topic clickhouse_fill_levels with 1 partitions and 3 replicas
  - topic clickhouse_logline_timestamps with 1 partitions and 3 replicas
  - topic clickhouse_logline_to_batches with 1 partitions and 3 replicas
  - topic clickhouse_loglines with 1 partitions and 3 replicas
  - topic clickhouse_server_log_terminal_events with 1 partitions and 3 replicas
  - topic clickhouse_server_log_to_logline with 1 partitions and 3 replicas
  - topic clickhouse_server_logs with 1 partitions and 3 replicas
  - topic clickhouse_server_logs_timestamps with 1 partitions and 3 replicas
  - topic clickhouse_suspicious_batch_timestamps with 1 partitions and 3 replicas
  - topic clickhouse_suspicious_batches_to_batch with 1 partitions and 3 replicas
  - topic dns-batches with 6 partitions and 3 replicas
  - topic hamstring_input-dns with 6 partitions and 3 replicas
  - topic monitoring-dlt with 6 partitions and 3 replicas
  - topic pipeline-logserver_to_collector-collector with 6 partitions and 3 replicas
node-sidecar-pipeline.yaml:
  - stage deduplicate of type custom in group hamstring_security_readings_deduplicate reads [readings] and writes [changes]
  - topic changes with 6 partitions and 3 replicas
  - topic invalid-readings with 6 partitions and 3 replicas
  - topic readings with 6 partitions and 3 replicas
shared-kafka-pipeline.yaml:
  - stage logserver of type logserver in group hamstring_security_team-b_logserver reads [hamstring_input-dns] and writes [team-b.pipeline-logserver_to_collector-collector]
  - stage collector of type collector in group hamstring_security_team-b_collector reads [team-b.pipeline-logserver_to_collector-collector] and writes [team-b.dns-batches]
  - stage detector of type detector in group hamstring_security_team-b_detector reads [pipeline-inspector_to_detector-first] and writes [pipeline-detector_to_detector-second]
  - topic hamstring_input-dns with 6 partitions and 3 replicas
  - topic pipeline-detector_to_detector-second with 6 partitions and 3 replicas
  - topic pipeline-inspector_to_detector-first with 6 partitions and 3 replicas
  - topic team-b.dns-batches with 6 partitions and 3 replicas
  - topic team-b.pipeline-logserver_to_collector-collector with 6 partitions and 3 replicas
sidecar-pipeline.yaml:
  - stage odd-names of type custom in group hamstring_security_polyglot_odd-names reads [dns-logs] and writes [odd-names]
  - topic dns-logs with 6 partitions and 3 replicas
  - topic odd-names with 6 partitions and 3 replicas
  - topic odd-names-dlt with 6 partitions and 3 replicas
sql-pipeline.yaml:
  - stage check of type custom in group hamstring_security_orders_check reads [orders] and writes [accepted-orders, orders-to-review]
  - stage totals of type sql in group hamstring_security_orders_totals reads [accepted-orders] and writes []
  - topic accepted-orders with 6 partitions and 3 replicas
  - topic invalid-orders with 6 partitions and 3 replicas
  - topic orders with 6 partitions and 3 replicas
  - topic orders-to-review with 6 partitions and 3 replicas
  - topic unbooked-orders with 6 partitions and 3 replicas
standby-pipeline.yaml:
  - stage collector of type collector in group hamstring_security_warm_collector reads [pipeline-logserver_to_collector] and writes [pipeline-batch_sender_to_prefilter]
  - topic pipeline-batch_sender_to_prefilter with 6 partitions and 3 replicas
  - topic pipeline-logserver_to_collector with 6 partitions and 3 replicas
strimzi-pipeline.yaml:
  - stage alerter of type alerter in group hamstring_security_secure_alerter reads [pipeline-detector_to_alerter-generic] and writes [hamstring_alerts]
  - topic hamstring_alerts with 6 partitions and 3 replicas
  - topic pipeline-detector_to_alerter-generic with 6 partitions and 3 replicas

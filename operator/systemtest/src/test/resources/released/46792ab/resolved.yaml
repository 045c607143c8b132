# What the operator of commit 46792ab resolved for its samples, in the namespace security.
autoscaling-pipeline.yaml:
  - stage dga-detector of type detector in group hamstring_security_elastic_dga-detector reads [pipeline-inspector_to_detector-dga-detector] and writes [dga-alerts]
  - topic dga-alerts with 12 partitions and 3 replicas
  - topic dga-detector-dlt with 12 partitions and 3 replicas
  - topic pipeline-inspector_to_detector-dga-detector with 12 partitions and 3 replicas
custom-stage-pipeline.yaml:
  - stage enrich of type custom in group hamstring_security_custom_enrich reads [events] and writes [events-enriched]
  - topic events with 6 partitions and 3 replicas
  - topic events-enriched with 6 partitions and 3 replicas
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
minimal-pipeline.yaml:
  - stage alerter of type alerter in group hamstring_security_minimal_alerter reads [pipeline-detector_to_alerter-generic] and writes [hamstring_alerts]
  - topic hamstring_alerts with 6 partitions and 3 replicas
  - topic pipeline-detector_to_alerter-generic with 6 partitions and 3 replicas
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
sidecar-pipeline.yaml:
  - stage odd-names of type custom in group hamstring_security_polyglot_odd-names reads [pipeline-inspector_to_detector-odd-names] and writes [odd-name-alerts]
  - topic odd-name-alerts with 6 partitions and 3 replicas
  - topic odd-names-dlt with 6 partitions and 3 replicas
  - topic pipeline-inspector_to_detector-odd-names with 6 partitions and 3 replicas
standby-pipeline.yaml:
  - stage collector of type collector in group hamstring_security_warm_collector reads [pipeline-logserver_to_collector] and writes [pipeline-batch_sender_to_prefilter]
  - topic pipeline-batch_sender_to_prefilter with 6 partitions and 3 replicas
  - topic pipeline-logserver_to_collector with 6 partitions and 3 replicas
tls-scram-pipeline.yaml:
  - stage alerter of type alerter in group hamstring_security_secure_alerter reads [pipeline-detector_to_alerter-generic] and writes [hamstring_alerts]
  - topic hamstring_alerts with 6 partitions and 3 replicas
  - topic pipeline-detector_to_alerter-generic with 6 partitions and 3 replicas

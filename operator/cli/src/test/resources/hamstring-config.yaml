# A configuration for HAMSTRING in which one collector has its standard rules.
pipeline:
  log_collection:
    collectors:
      - name: campus
        required_log_information:
          - [src_ip, IpAddress]
          - [ts, Timestamp, "%Y-%m-%dT%H:%M:%S"]
          - [record_type, ListItem, [A, AAAA]]
          - [status_code, ListItem, [NOERROR, NXDOMAIN], [NXDOMAIN]]
          - [domain_name, RegEx, '^(?=.{1,253}$)((?!-)[A-Za-z0-9-]{1,63}(?<!-)\.)+[A-Za-z]{2,63}$']
          - [size, RegEx, '^\d+$']
          # more rules
  log_filtering:
    - {name: missing, collector_name: campus, relevance_method: check_dga_relevance}
    - {name: everything, collector_name: campus, relevance_method: no_relevance_check}
  data_inspection:
    - {name: missing_by_client, prefilter_name: missing, inspector_class_name: NoInspector}
    - {name: all_by_client, prefilter_name: everything}
  data_analysis:
    - {name: names, inspector_name: missing_by_client, detector_class_name: DGADetector}
    - {name: tunnels, inspector_name: all_by_client, detector_class_name: DomainatorDetector}
environment:
  kafka_brokers: [{hostname: kafka, internal_port: 9092}]

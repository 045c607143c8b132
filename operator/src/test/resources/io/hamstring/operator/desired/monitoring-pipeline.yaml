---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  annotations:
    hamstring.io/pipeline: "monitored"
  labels:
    app.kubernetes.io/instance: "monitored"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "monitored-workers"
  namespace: "default"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "monitored"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
automountServiceAccountToken: false
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    hamstring.io/pipeline: "monitored"
  labels:
    app.kubernetes.io/component: "logserver"
    app.kubernetes.io/instance: "monitored"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "monitored-logserver.39f37698a3"
  namespace: "default"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "monitored"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
data:
  config.yaml: |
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
        config:
          compression.type: "lz4"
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
      monitoring:
        rows: true
      stage:
        name: "logserver"
        type: "logserver"
        topic_name: "logserver"
        group: "hamstring_default_monitored_logserver"
        inputs:
        - "hamstring_input-dns"
        outputs:
        - topic: "pipeline-logserver_to_collector-collector"
          to: "collector"
        concurrency: 1
        on_poison:
          max_attempts: 3
          then: "stop"
        config: {}
immutable: true
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  annotations:
    hamstring.io/pipeline: "monitored"
  labels:
    app.kubernetes.io/component: "logserver"
    app.kubernetes.io/instance: "monitored"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "monitored-logserver"
  namespace: "default"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "monitored"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  minReadySeconds: 10
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: "logserver"
      app.kubernetes.io/instance: "monitored"
      app.kubernetes.io/name: "hamstring-worker"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "state,tmp"
        hamstring.io/config-hash: "39f37698a38a9c3c"
      labels:
        app.kubernetes.io/component: "logserver"
        app.kubernetes.io/instance: "monitored"
        app.kubernetes.io/managed-by: "hamstring-operator"
        app.kubernetes.io/name: "hamstring-worker"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "logserver"
                  app.kubernetes.io/instance: "monitored"
                  app.kubernetes.io/name: "hamstring-worker"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - env:
        - name: "HAMSTRING_CONFIG"
          value: "/etc/hamstring/config.yaml"
        - name: "HAMSTRING_STATE_DIR"
          value: "/var/lib/hamstring"
        - name: "HAMSTRING_TERMINATION_LOG"
          value: "/dev/termination-log"
        - name: "HAMSTRING_HTTP_PORT"
          value: "8080"
        - name: "HAMSTRING_POD_NAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "HAMSTRING_POD_NAMESPACE"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.namespace"
        - name: "HAMSTRING_POD_IP"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        - name: "HAMSTRING_TEMPLATE"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.annotations['hamstring.io/template']"
        - name: "HAMSTRING_ROLLOUT_DIR"
          value: "/etc/hamstring-rollout"
        image: "hamstring-worker:test"
        livenessProbe:
          failureThreshold: 5
          httpGet:
            path: "/livez"
            port: "http"
          periodSeconds: 5
          terminationGracePeriodSeconds: 2
          timeoutSeconds: 5
        name: "worker"
        ports:
        - containerPort: 8080
          name: "http"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: "/readyz"
            port: "http"
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: "384Mi"
          requests:
            cpu: "100m"
            memory: "384Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 60
          httpGet:
            path: "/livez"
            port: "http"
          periodSeconds: 2
          timeoutSeconds: 5
        terminationMessagePath: "/dev/termination-log"
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/etc/hamstring"
          name: "config"
          readOnly: true
        - mountPath: "/etc/hamstring-rollout"
          name: "hamstring-rollout"
          readOnly: true
        - mountPath: "/var/lib/hamstring"
          name: "state"
        - mountPath: "/tmp"
          name: "tmp"
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "monitored-workers"
      terminationGracePeriodSeconds: 65
      tolerations:
      - effect: "NoExecute"
        key: "node.kubernetes.io/not-ready"
        operator: "Exists"
        tolerationSeconds: 15
      - effect: "NoExecute"
        key: "node.kubernetes.io/unreachable"
        operator: "Exists"
        tolerationSeconds: 15
      volumes:
      - configMap:
          name: "monitored-logserver.39f37698a3"
        name: "config"
      - configMap:
          name: "monitored-logserver.rollout"
          optional: true
        name: "hamstring-rollout"
      - emptyDir: {}
        name: "state"
      - emptyDir: {}
        name: "tmp"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  annotations:
    hamstring.io/pipeline: "monitored"
  labels:
    app.kubernetes.io/component: "logserver"
    app.kubernetes.io/instance: "monitored"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "monitored-logserver"
  namespace: "default"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "monitored"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: "logserver"
      app.kubernetes.io/instance: "monitored"
      app.kubernetes.io/name: "hamstring-worker"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    hamstring.io/pipeline: "monitored"
  labels:
    app.kubernetes.io/component: "collector"
    app.kubernetes.io/instance: "monitored"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "monitored-collector.fa9951202a"
  namespace: "default"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "monitored"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
data:
  config.yaml: |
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
        config:
          compression.type: "lz4"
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
      monitoring:
        rows: true
      stage:
        name: "collector"
        type: "collector"
        topic_name: "collector"
        group: "hamstring_default_monitored_collector"
        inputs:
        - "pipeline-logserver_to_collector-collector"
        outputs:
        - topic: "dns-batches"
          to: "custom"
        concurrency: 1
        on_poison:
          max_attempts: 3
          then: "stop"
        config:
          lookBackLines: 0
immutable: true
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  annotations:
    hamstring.io/pipeline: "monitored"
  labels:
    app.kubernetes.io/component: "collector"
    app.kubernetes.io/instance: "monitored"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "monitored-collector"
  namespace: "default"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "monitored"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  minReadySeconds: 10
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: "collector"
      app.kubernetes.io/instance: "monitored"
      app.kubernetes.io/name: "hamstring-worker"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "state,tmp"
        hamstring.io/config-hash: "fa9951202a5be634"
      labels:
        app.kubernetes.io/component: "collector"
        app.kubernetes.io/instance: "monitored"
        app.kubernetes.io/managed-by: "hamstring-operator"
        app.kubernetes.io/name: "hamstring-worker"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "collector"
                  app.kubernetes.io/instance: "monitored"
                  app.kubernetes.io/name: "hamstring-worker"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - env:
        - name: "HAMSTRING_CONFIG"
          value: "/etc/hamstring/config.yaml"
        - name: "HAMSTRING_STATE_DIR"
          value: "/var/lib/hamstring"
        - name: "HAMSTRING_TERMINATION_LOG"
          value: "/dev/termination-log"
        - name: "HAMSTRING_HTTP_PORT"
          value: "8080"
        - name: "HAMSTRING_POD_NAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "HAMSTRING_POD_NAMESPACE"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.namespace"
        - name: "HAMSTRING_POD_IP"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        - name: "HAMSTRING_TEMPLATE"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.annotations['hamstring.io/template']"
        - name: "HAMSTRING_ROLLOUT_DIR"
          value: "/etc/hamstring-rollout"
        image: "hamstring-worker:test"
        livenessProbe:
          failureThreshold: 5
          httpGet:
            path: "/livez"
            port: "http"
          periodSeconds: 5
          terminationGracePeriodSeconds: 2
          timeoutSeconds: 5
        name: "worker"
        ports:
        - containerPort: 8080
          name: "http"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: "/readyz"
            port: "http"
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: "384Mi"
          requests:
            cpu: "100m"
            memory: "384Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 60
          httpGet:
            path: "/livez"
            port: "http"
          periodSeconds: 2
          timeoutSeconds: 5
        terminationMessagePath: "/dev/termination-log"
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/etc/hamstring"
          name: "config"
          readOnly: true
        - mountPath: "/etc/hamstring-rollout"
          name: "hamstring-rollout"
          readOnly: true
        - mountPath: "/var/lib/hamstring"
          name: "state"
        - mountPath: "/tmp"
          name: "tmp"
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "monitored-workers"
      terminationGracePeriodSeconds: 65
      tolerations:
      - effect: "NoExecute"
        key: "node.kubernetes.io/not-ready"
        operator: "Exists"
        tolerationSeconds: 15
      - effect: "NoExecute"
        key: "node.kubernetes.io/unreachable"
        operator: "Exists"
        tolerationSeconds: 15
      volumes:
      - configMap:
          name: "monitored-collector.fa9951202a"
        name: "config"
      - configMap:
          name: "monitored-collector.rollout"
          optional: true
        name: "hamstring-rollout"
      - emptyDir: {}
        name: "state"
      - emptyDir: {}
        name: "tmp"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  annotations:
    hamstring.io/pipeline: "monitored"
  labels:
    app.kubernetes.io/component: "collector"
    app.kubernetes.io/instance: "monitored"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "monitored-collector"
  namespace: "default"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "monitored"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: "collector"
      app.kubernetes.io/instance: "monitored"
      app.kubernetes.io/name: "hamstring-worker"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    hamstring.io/pipeline: "monitored"
  labels:
    app.kubernetes.io/component: "monitoring"
    app.kubernetes.io/instance: "monitored"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "monitored-monitoring.4e92ad1fcc"
  namespace: "default"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "monitored"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
data:
  config.yaml: |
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
        config:
          compression.type: "lz4"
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
immutable: true
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  annotations:
    hamstring.io/pipeline: "monitored"
  labels:
    app.kubernetes.io/component: "monitoring"
    app.kubernetes.io/instance: "monitored"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "monitored-monitoring"
  namespace: "default"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "monitored"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  minReadySeconds: 10
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: "monitoring"
      app.kubernetes.io/instance: "monitored"
      app.kubernetes.io/name: "hamstring-worker"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "state,tmp"
        hamstring.io/config-hash: "4e92ad1fcc13039d"
      labels:
        app.kubernetes.io/component: "monitoring"
        app.kubernetes.io/instance: "monitored"
        app.kubernetes.io/managed-by: "hamstring-operator"
        app.kubernetes.io/name: "hamstring-worker"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "monitoring"
                  app.kubernetes.io/instance: "monitored"
                  app.kubernetes.io/name: "hamstring-worker"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - env:
        - name: "HAMSTRING_CONFIG"
          value: "/etc/hamstring/config.yaml"
        - name: "HAMSTRING_STATE_DIR"
          value: "/var/lib/hamstring"
        - name: "HAMSTRING_TERMINATION_LOG"
          value: "/dev/termination-log"
        - name: "HAMSTRING_HTTP_PORT"
          value: "8080"
        - name: "HAMSTRING_POD_NAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "HAMSTRING_POD_NAMESPACE"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.namespace"
        - name: "HAMSTRING_POD_IP"
          valueFrom:
            fieldRef:
              fieldPath: "status.podIP"
        - name: "HAMSTRING_TEMPLATE"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.annotations['hamstring.io/template']"
        - name: "HAMSTRING_ROLLOUT_DIR"
          value: "/etc/hamstring-rollout"
        - name: "HAMSTRING_SECRETS_DIR"
          value: "/etc/hamstring-secrets"
        image: "hamstring-worker:test"
        livenessProbe:
          failureThreshold: 5
          httpGet:
            path: "/livez"
            port: "http"
          periodSeconds: 5
          terminationGracePeriodSeconds: 2
          timeoutSeconds: 5
        name: "worker"
        ports:
        - containerPort: 8080
          name: "http"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: "/readyz"
            port: "http"
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: "384Mi"
          requests:
            cpu: "100m"
            memory: "384Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 60
          httpGet:
            path: "/livez"
            port: "http"
          periodSeconds: 2
          timeoutSeconds: 5
        terminationMessagePath: "/dev/termination-log"
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/etc/hamstring"
          name: "config"
          readOnly: true
        - mountPath: "/etc/hamstring-rollout"
          name: "hamstring-rollout"
          readOnly: true
        - mountPath: "/etc/hamstring-secrets"
          name: "kafka-secrets"
          readOnly: true
        - mountPath: "/var/lib/hamstring"
          name: "state"
        - mountPath: "/tmp"
          name: "tmp"
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "monitored-workers"
      terminationGracePeriodSeconds: 65
      tolerations:
      - effect: "NoExecute"
        key: "node.kubernetes.io/not-ready"
        operator: "Exists"
        tolerationSeconds: 15
      - effect: "NoExecute"
        key: "node.kubernetes.io/unreachable"
        operator: "Exists"
        tolerationSeconds: 15
      volumes:
      - configMap:
          name: "monitored-monitoring.4e92ad1fcc"
        name: "config"
      - configMap:
          name: "monitored-monitoring.rollout"
          optional: true
        name: "hamstring-rollout"
      - name: "kafka-secrets"
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: "password"
                path: "clickhouse-password"
              name: "clickhouse"
      - emptyDir: {}
        name: "state"
      - emptyDir: {}
        name: "tmp"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  annotations:
    hamstring.io/pipeline: "monitored"
  labels:
    app.kubernetes.io/component: "monitoring"
    app.kubernetes.io/instance: "monitored"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "monitored-monitoring"
  namespace: "default"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "monitored"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: "monitoring"
      app.kubernetes.io/instance: "monitored"
      app.kubernetes.io/name: "hamstring-worker"
  unhealthyPodEvictionPolicy: "AlwaysAllow"

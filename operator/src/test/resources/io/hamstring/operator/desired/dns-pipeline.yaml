---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  annotations:
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-workers"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
automountServiceAccountToken: false
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "logserver"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-logserver.c514fb7458"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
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
      namespace: "security"
      name: "dns"
      shutdown: "30s"
      audit:
        record_ids: false
      stage:
        name: "logserver"
        type: "logserver"
        topic_name: "logserver"
        group: "hamstring_security_dns_logserver"
        inputs:
        - "hamstring_input-dns"
        outputs:
        - topic: "pipeline-logserver_to_collector-dga_collector"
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
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "logserver"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-logserver"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  minReadySeconds: 10
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: "logserver"
      app.kubernetes.io/instance: "dns"
      app.kubernetes.io/name: "hamstring-worker"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "state,tmp"
        hamstring.io/config-hash: "c514fb7458aa5867"
      labels:
        app.kubernetes.io/component: "logserver"
        app.kubernetes.io/instance: "dns"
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
                  app.kubernetes.io/instance: "dns"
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
      serviceAccountName: "dns-workers"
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
          name: "dns-logserver.c514fb7458"
        name: "config"
      - configMap:
          name: "dns-logserver.rollout"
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
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "logserver"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-logserver"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: "logserver"
      app.kubernetes.io/instance: "dns"
      app.kubernetes.io/name: "hamstring-worker"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "dga-collector"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-dga-collector.dddc41b442"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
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
      namespace: "security"
      name: "dns"
      shutdown: "30s"
      audit:
        record_ids: false
      stage:
        name: "dga-collector"
        type: "collector"
        topic_name: "dga_collector"
        group: "hamstring_security_dns_dga-collector"
        inputs:
        - "pipeline-logserver_to_collector-dga_collector"
        outputs:
        - topic: "pipeline-batch_sender_to_prefilter-dga_filter"
          to: "prefilter"
        concurrency: 1
        on_poison:
          max_attempts: 3
          then: "stop"
        config:
          batchSize: 2000
          batchTimeout: "2s"
          lookBackLines: 0
immutable: true
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  annotations:
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "dga-collector"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-dga-collector"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  minReadySeconds: 10
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: "dga-collector"
      app.kubernetes.io/instance: "dns"
      app.kubernetes.io/name: "hamstring-worker"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "state,tmp"
        hamstring.io/config-hash: "dddc41b4427a59cb"
      labels:
        app.kubernetes.io/component: "dga-collector"
        app.kubernetes.io/instance: "dns"
        app.kubernetes.io/managed-by: "hamstring-operator"
        app.kubernetes.io/name: "hamstring-worker"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "dga-collector"
                  app.kubernetes.io/instance: "dns"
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
      serviceAccountName: "dns-workers"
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
          name: "dns-dga-collector.dddc41b442"
        name: "config"
      - configMap:
          name: "dns-dga-collector.rollout"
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
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "dga-collector"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-dga-collector"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: "dga-collector"
      app.kubernetes.io/instance: "dns"
      app.kubernetes.io/name: "hamstring-worker"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "dga-filter"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-dga-filter.84d4d0df82"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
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
      namespace: "security"
      name: "dns"
      shutdown: "30s"
      audit:
        record_ids: false
      stage:
        name: "dga-filter"
        type: "prefilter"
        topic_name: "dga_filter"
        group: "hamstring_security_dns_dga-filter"
        inputs:
        - "pipeline-batch_sender_to_prefilter-dga_filter"
        outputs:
        - topic: "pipeline-prefilter_to_inspector-dga_inspector"
          to: "inspector"
        concurrency: 1
        on_poison:
          max_attempts: 3
          then: "stop"
        config:
          relevanceMethod: "no_relevance_check"
immutable: true
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  annotations:
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "dga-filter"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-dga-filter"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  minReadySeconds: 10
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: "dga-filter"
      app.kubernetes.io/instance: "dns"
      app.kubernetes.io/name: "hamstring-worker"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "state,tmp"
        hamstring.io/config-hash: "84d4d0df829c77b9"
      labels:
        app.kubernetes.io/component: "dga-filter"
        app.kubernetes.io/instance: "dns"
        app.kubernetes.io/managed-by: "hamstring-operator"
        app.kubernetes.io/name: "hamstring-worker"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "dga-filter"
                  app.kubernetes.io/instance: "dns"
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
      serviceAccountName: "dns-workers"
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
          name: "dns-dga-filter.84d4d0df82"
        name: "config"
      - configMap:
          name: "dns-dga-filter.rollout"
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
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "dga-filter"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-dga-filter"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: "dga-filter"
      app.kubernetes.io/instance: "dns"
      app.kubernetes.io/name: "hamstring-worker"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "dga-inspector"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-dga-inspector.125f8799aa"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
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
      namespace: "security"
      name: "dns"
      shutdown: "30s"
      audit:
        record_ids: false
      stage:
        name: "dga-inspector"
        type: "inspector"
        topic_name: "dga_inspector"
        group: "hamstring_security_dns_dga-inspector"
        inputs:
        - "pipeline-prefilter_to_inspector-dga_inspector"
        outputs:
        - topic: "pipeline-inspector_to_detector-RF-dga_detector"
          to: "detector"
        - topic: "pipeline-inspector_to_detector-domainator"
          to: "detector"
        concurrency: 1
        on_poison:
          max_attempts: 3
          then: "stop"
        config:
          inspectorClassName: "NoInspector"
immutable: true
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  annotations:
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "dga-inspector"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-dga-inspector"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  minReadySeconds: 10
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: "dga-inspector"
      app.kubernetes.io/instance: "dns"
      app.kubernetes.io/name: "hamstring-worker"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "state,tmp"
        hamstring.io/config-hash: "125f8799aa4aa14c"
      labels:
        app.kubernetes.io/component: "dga-inspector"
        app.kubernetes.io/instance: "dns"
        app.kubernetes.io/managed-by: "hamstring-operator"
        app.kubernetes.io/name: "hamstring-worker"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "dga-inspector"
                  app.kubernetes.io/instance: "dns"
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
      serviceAccountName: "dns-workers"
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
          name: "dns-dga-inspector.125f8799aa"
        name: "config"
      - configMap:
          name: "dns-dga-inspector.rollout"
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
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "dga-inspector"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-dga-inspector"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: "dga-inspector"
      app.kubernetes.io/instance: "dns"
      app.kubernetes.io/name: "hamstring-worker"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "dga-detector"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-dga-detector.3ca5b526d5"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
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
        stages:
          detector:
            size: 10
        topics: {}
        group_commit:
          enabled: true
          max_records: 150000
          max_bytes: 16777216
          max_delay_ms: 100
    pipeline:
      namespace: "security"
      name: "dns"
      shutdown: "30s"
      audit:
        record_ids: false
      stage:
        name: "dga-detector"
        type: "detector"
        topic_name: "RF-dga_detector"
        group: "hamstring_security_dns_dga-detector"
        inputs:
        - "pipeline-inspector_to_detector-RF-dga_detector"
        outputs:
        - topic: "pipeline-detector_to_alerter-generic"
          to: "alerter"
        concurrency: 1
        on_poison:
          max_attempts: 3
          then: "stop"
        config:
          detectorClassName: "DGADetector"
          threshold: 0.5
immutable: true
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  annotations:
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "dga-detector"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-dga-detector"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  minReadySeconds: 10
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: "dga-detector"
      app.kubernetes.io/instance: "dns"
      app.kubernetes.io/name: "hamstring-worker"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "state,tmp"
        hamstring.io/config-hash: "3ca5b526d562c27b"
      labels:
        app.kubernetes.io/component: "dga-detector"
        app.kubernetes.io/instance: "dns"
        app.kubernetes.io/managed-by: "hamstring-operator"
        app.kubernetes.io/name: "hamstring-worker"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "dga-detector"
                  app.kubernetes.io/instance: "dns"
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
      serviceAccountName: "dns-workers"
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
          name: "dns-dga-detector.3ca5b526d5"
        name: "config"
      - configMap:
          name: "dns-dga-detector.rollout"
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
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "dga-detector"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-dga-detector"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: "dga-detector"
      app.kubernetes.io/instance: "dns"
      app.kubernetes.io/name: "hamstring-worker"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "domainator"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-domainator.69d946863e"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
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
        stages:
          detector:
            size: 10
        topics: {}
        group_commit:
          enabled: true
          max_records: 150000
          max_bytes: 16777216
          max_delay_ms: 100
    pipeline:
      namespace: "security"
      name: "dns"
      shutdown: "30s"
      audit:
        record_ids: false
      stage:
        name: "domainator"
        type: "detector"
        topic_name: "domainator"
        group: "hamstring_security_dns_domainator"
        inputs:
        - "pipeline-inspector_to_detector-domainator"
        outputs:
        - topic: "pipeline-detector_to_alerter-generic"
          to: "alerter"
        concurrency: 1
        on_poison:
          max_attempts: 3
          then: "stop"
        config:
          detectorClassName: "DomainatorDetector"
          threshold: 0.5
immutable: true
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  annotations:
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "domainator"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-domainator"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  minReadySeconds: 10
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: "domainator"
      app.kubernetes.io/instance: "dns"
      app.kubernetes.io/name: "hamstring-worker"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "state,tmp"
        hamstring.io/config-hash: "69d946863e5f4679"
      labels:
        app.kubernetes.io/component: "domainator"
        app.kubernetes.io/instance: "dns"
        app.kubernetes.io/managed-by: "hamstring-operator"
        app.kubernetes.io/name: "hamstring-worker"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "domainator"
                  app.kubernetes.io/instance: "dns"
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
      serviceAccountName: "dns-workers"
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
          name: "dns-domainator.69d946863e"
        name: "config"
      - configMap:
          name: "dns-domainator.rollout"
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
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "domainator"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-domainator"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: "domainator"
      app.kubernetes.io/instance: "dns"
      app.kubernetes.io/name: "hamstring-worker"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "alerter"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-alerter.bb2c31dca3"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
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
        stages:
          alerter:
            size: 25
        topics: {}
        group_commit:
          enabled: true
          max_records: 150000
          max_bytes: 16777216
          max_delay_ms: 100
    pipeline:
      namespace: "security"
      name: "dns"
      shutdown: "30s"
      audit:
        record_ids: false
      stage:
        name: "alerter"
        type: "alerter"
        topic_name: "generic"
        group: "hamstring_security_dns_alerter"
        inputs:
        - "pipeline-detector_to_alerter-generic"
        outputs:
        - topic: "hamstring_alerts"
          to: "custom"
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
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "alerter"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-alerter"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  minReadySeconds: 10
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: "alerter"
      app.kubernetes.io/instance: "dns"
      app.kubernetes.io/name: "hamstring-worker"
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "state,tmp"
        hamstring.io/config-hash: "bb2c31dca30b1d9d"
      labels:
        app.kubernetes.io/component: "alerter"
        app.kubernetes.io/instance: "dns"
        app.kubernetes.io/managed-by: "hamstring-operator"
        app.kubernetes.io/name: "hamstring-worker"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "alerter"
                  app.kubernetes.io/instance: "dns"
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
      serviceAccountName: "dns-workers"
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
          name: "dns-alerter.bb2c31dca3"
        name: "config"
      - configMap:
          name: "dns-alerter.rollout"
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
    hamstring.io/pipeline: "dns"
  labels:
    app.kubernetes.io/component: "alerter"
    app.kubernetes.io/instance: "dns"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "dns-alerter"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "dns"
    uid: "0b5c4f7e-6d0e-4a53-9d57-5d2a4c3e8f10"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: "alerter"
      app.kubernetes.io/instance: "dns"
      app.kubernetes.io/name: "hamstring-worker"
  unhealthyPodEvictionPolicy: "AlwaysAllow"

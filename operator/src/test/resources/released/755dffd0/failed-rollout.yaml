# Written by the operator of 755dffd0 after a failed trial. The Secret and the pod come from its tests.
---
apiVersion: "hamstring.io/v1alpha1"
kind: "HamstringPipeline"
metadata:
  creationTimestamp: "2026-12-26T23:42:13Z"
  generation: 2
  name: "p"
  namespace: "security"
  resourceVersion: "27"
  uid: "00000000-0000-0000-0000-000000000053"
spec:
  kafka:
    bootstrapServers: "127.0.0.1:1"
  stages:
  - name: "a"
    type: "alerter"
    inputs:
      topics:
      - "in"
    replicas: 1
    concurrency: 2
  template:
    envFrom:
    - secretRef:
        name: "service"
status:
  observedGeneration: 2
  summary:
    workers: "1/1"
    problems: "RolloutFailed"
    stages: "1/1"
    symptoms: ""
  stages:
  - name: "a"
    replicas: 1
    readyReplicas: 1
    workers: "1/1"
    group: "hamstring_security_p_a"
    topics:
    - "in"
  conditions:
  - type: "Ready"
    status: "False"
    reason: "RolloutFailed"
    message: "not all workers have the current spec yet: a: 1/1 workers ready (the\
      \ change of the setting stage.concurrency has failed: the new worker p-a-new\
      \ fails: HTTP 500; the old workers continue, but some records wait briefly whenever\
      \ a new worker tries again; undo or correct the change, or set the annotation\
      \ hamstring.io/trust-version to a4adb77bef06134a if the version is not at fault)"
    lastTransitionTime: "2026-12-26T23:42:20Z"
    observedGeneration: 2
  - type: "Healthy"
    status: "False"
    reason: "RolloutFailed"
    message: "a: 1/1 workers ready (the change of the setting stage.concurrency has\
      \ failed: the new worker p-a-new fails: HTTP 500; the old workers continue,\
      \ but some records wait briefly whenever a new worker tries again; undo or correct\
      \ the change, or set the annotation hamstring.io/trust-version to a4adb77bef06134a\
      \ if the version is not at fault)"
    lastTransitionTime: "2026-12-26T23:42:28Z"
    observedGeneration: 2
  - type: "Progressing"
    status: "False"
    reason: "RolloutFailed"
    message: "a: 1/1 workers ready (the change of the setting stage.concurrency has\
      \ failed: the new worker p-a-new fails: HTTP 500; the old workers continue,\
      \ but some records wait briefly whenever a new worker tries again; undo or correct\
      \ the change, or set the annotation hamstring.io/trust-version to a4adb77bef06134a\
      \ if the version is not at fault)"
    lastTransitionTime: "2026-12-26T23:42:28Z"
    observedGeneration: 2
  - type: "Stalled"
    status: "True"
    reason: "RolloutFailed"
    message: "a: 1/1 workers ready (the change of the setting stage.concurrency has\
      \ failed: the new worker p-a-new fails: HTTP 500; the old workers continue,\
      \ but some records wait briefly whenever a new worker tries again; undo or correct\
      \ the change, or set the annotation hamstring.io/trust-version to a4adb77bef06134a\
      \ if the version is not at fault)"
    lastTransitionTime: "2026-12-26T23:42:28Z"
    observedGeneration: 2
  - type: "SpecValid"
    status: "True"
    reason: "SpecValid"
    message: "the spec is valid"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "KafkaUnreachable"
    status: "Unknown"
    reason: "NotObservedYet"
    message: "no stage has been polled yet"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "NotAuthorized"
    status: "Unknown"
    reason: "KafkaNotReachable"
    message: "stage a: the operator cannot reach Kafka: Timed out waiting for a node\
      \ assignment. Call: listNodes"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "Misconfigured"
    status: "Unknown"
    reason: "KafkaNotReachable"
    message: "stage a: the operator cannot reach Kafka: Timed out waiting for a node\
      \ assignment. Call: listNodes"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "TopicMissing"
    status: "Unknown"
    reason: "KafkaNotReachable"
    message: "stage a: the operator cannot reach Kafka: Timed out waiting for a node\
      \ assignment. Call: listNodes"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "IdentityConflict"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "DataLoss"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "SinkUnavailable"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "ProcessorUnavailable"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "WorkersNotReady"
    status: "False"
    reason: "AllWorkersReady"
    message: "all workers are ready"
    lastTransitionTime: "2026-12-26T23:42:18Z"
    observedGeneration: 2
  - type: "StateDegraded"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "WritesDelayed"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "InputWithoutOutput"
    status: "Unknown"
    reason: "LagUnknown"
    message: "stage a: lag is unknown: Timed out waiting for a node assignment. Call:\
      \ listNodes"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "RepeatedMembershipLoss"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "MaxPollExceeded"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "AbortsWhileLagGrows"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "PartitionStalled"
    status: "Unknown"
    reason: "LagUnknown"
    message: "stage a: lag is unknown: Timed out waiting for a node assignment. Call:\
      \ listNodes"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "GhostMember"
    status: "Unknown"
    reason: "KafkaNotReachable"
    message: "stage a: the operator cannot reach Kafka: Timed out waiting for a node\
      \ assignment. Call: listNodes"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "BlockedByTransaction"
    status: "Unknown"
    reason: "KafkaNotReachable"
    message: "stage a: the operator cannot reach Kafka: Timed out waiting for a node\
      \ assignment. Call: listNodes"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "DeadLetterUnavailable"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "RetentionRisk"
    status: "Unknown"
    reason: "KafkaNotReachable"
    message: "stage a: the operator cannot reach Kafka: Timed out waiting for a node\
      \ assignment. Call: listNodes"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "PoisonRecords"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "RecordsRejected"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  - type: "SlowBatches"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2026-12-26T23:42:17Z"
    observedGeneration: 2
  memory: "{\"applied\":{\"uid\":\"00000000-0000-0000-0000-000000000053\",\"generation\"\
    :2,\"spec\":\"H4sIAAAAAAAA/y2OQQrDMAwE/6JzKE0uBT+gD2iPJQfVbIpJYhtZKYTgv1cORRcxq93VQTNPM5M76J2SFhXOT8gXUshRP9wuV5ve9VQ7KsofGH8dFHmFHTB1pHs+1wWiEAMh5k1Li9SUg28GYzRagiAvwbOhviOfot9EEP1ObqijRWHNCyuaF/F7l7SebQVeoA9MTfhXF/syeFCtY60/70XFjscAAAA=\"\
    },\"pods\":{\"uid\":\"00000000-0000-0000-0000-000000000053\",\"stages\":{\"a\"\
    :[\"p-a-new\",\"p-a-old0\"]}}}"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  creationTimestamp: "2026-12-26T23:42:11Z"
  generation: 1
  name: "service"
  namespace: "security"
  resourceVersion: "2"
  uid: "00000000-0000-0000-0000-00000000000a"
data:
  ADDRESS: "ZXhhbXBsZS5vcmc="
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    hamstring.io/pipeline: "p"
    hamstring.io/applied: "9e3f00357e0475cf"
  creationTimestamp: "2026-12-26T23:42:17Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "a"
    app.kubernetes.io/instance: "p"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "p-a.bf3c66dd5c"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "p"
    uid: "00000000-0000-0000-0000-000000000053"
  resourceVersion: "5"
  uid: "00000000-0000-0000-0000-0000000000d7"
data:
  config.yaml: |
    environment:
      kafka_bootstrap_servers: "127.0.0.1:1"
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
      name: "p"
      shutdown: "30s"
      audit:
        record_ids: false
      stage:
        name: "a"
        type: "alerter"
        topic_name: "a"
        group: "hamstring_security_p_a"
        inputs:
        - "in"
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
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    hamstring.io/pipeline: "p"
    hamstring.io/applied: "9983f56216a51442"
  creationTimestamp: "2026-12-26T23:42:20Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "a"
    app.kubernetes.io/instance: "p"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "p-a.9f3baa3c84"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "p"
    uid: "00000000-0000-0000-0000-000000000053"
  resourceVersion: "19"
  uid: "00000000-0000-0000-0000-000000000187"
data:
  config.yaml: |
    environment:
      kafka_bootstrap_servers: "127.0.0.1:1"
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
      name: "p"
      shutdown: "30s"
      audit:
        record_ids: false
      stage:
        name: "a"
        type: "alerter"
        topic_name: "a"
        group: "hamstring_security_p_a"
        inputs:
        - "in"
        outputs:
        - topic: "hamstring_alerts"
          to: "custom"
        concurrency: 2
        on_poison:
          max_attempts: 3
          then: "stop"
        config: {}
immutable: true
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    hamstring.io/pipeline: "p"
    hamstring.io/applied: "c3db10f8502ad14a"
  creationTimestamp: "2026-12-26T23:42:17Z"
  generation: 4
  labels:
    app.kubernetes.io/component: "a"
    app.kubernetes.io/instance: "p"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "p-a.rollout"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "p"
    uid: "00000000-0000-0000-0000-000000000053"
  resourceVersion: "29"
  uid: "00000000-0000-0000-0000-0000000000e4"
data:
  accepted: "70076eaf0bab8a31"
  failed: "a4adb77bef06134a"
  fallback: "{\"metadata\":{\"annotations\":{\"hamstring.io/config-hash\":\"bf3c66dd5c70e173\"\
    ,\"hamstring.io/secrets-hash\":\"09f55a2d9f0cae9c\",\"hamstring.io/template\"\
    :\"70076eaf0bab8a31\"},\"labels\":{\"app.kubernetes.io/component\":\"a\",\"app.kubernetes.io/instance\"\
    :\"p\",\"app.kubernetes.io/managed-by\":\"hamstring-operator\",\"app.kubernetes.io/name\"\
    :\"hamstring-worker\"}},\"spec\":{\"affinity\":{\"podAntiAffinity\":{\"preferredDuringSchedulingIgnoredDuringExecution\"\
    :[{\"podAffinityTerm\":{\"labelSelector\":{\"matchLabels\":{\"app.kubernetes.io/component\"\
    :\"a\",\"app.kubernetes.io/instance\":\"p\",\"app.kubernetes.io/name\":\"hamstring-worker\"\
    }},\"topologyKey\":\"kubernetes.io/hostname\"},\"weight\":100}]}},\"automountServiceAccountToken\"\
    :false,\"containers\":[{\"env\":[{\"name\":\"HAMSTRING_CONFIG\",\"value\":\"/etc/hamstring/config.yaml\"\
    },{\"name\":\"HAMSTRING_STATE_DIR\",\"value\":\"/var/lib/hamstring\"},{\"name\"\
    :\"HAMSTRING_TERMINATION_LOG\",\"value\":\"/dev/termination-log\"},{\"name\":\"\
    HAMSTRING_HTTP_PORT\",\"value\":\"8080\"},{\"name\":\"HAMSTRING_POD_NAME\",\"\
    valueFrom\":{\"fieldRef\":{\"fieldPath\":\"metadata.name\"}}},{\"name\":\"HAMSTRING_POD_NAMESPACE\"\
    ,\"valueFrom\":{\"fieldRef\":{\"fieldPath\":\"metadata.namespace\"}}},{\"name\"\
    :\"HAMSTRING_POD_IP\",\"valueFrom\":{\"fieldRef\":{\"fieldPath\":\"status.podIP\"\
    }}},{\"name\":\"HAMSTRING_TEMPLATE\",\"valueFrom\":{\"fieldRef\":{\"fieldPath\"\
    :\"metadata.annotations['hamstring.io/template']\"}}},{\"name\":\"HAMSTRING_ROLLOUT_DIR\"\
    ,\"value\":\"/etc/hamstring-rollout\"}],\"envFrom\":[{\"secretRef\":{\"name\"\
    :\"service\"}}],\"image\":\"hamstring-worker:test\",\"livenessProbe\":{\"failureThreshold\"\
    :5,\"httpGet\":{\"path\":\"/livez\",\"port\":\"http\"},\"periodSeconds\":5,\"\
    terminationGracePeriodSeconds\":2,\"timeoutSeconds\":5},\"name\":\"worker\",\"\
    ports\":[{\"containerPort\":8080,\"name\":\"http\",\"protocol\":\"TCP\"}],\"readinessProbe\"\
    :{\"failureThreshold\":2,\"httpGet\":{\"path\":\"/readyz\",\"port\":\"http\"},\"\
    periodSeconds\":5,\"timeoutSeconds\":5},\"resources\":{\"limits\":{\"memory\"\
    :\"384Mi\"},\"requests\":{\"cpu\":\"100m\",\"memory\":\"384Mi\"}},\"securityContext\"\
    :{\"allowPrivilegeEscalation\":false,\"capabilities\":{\"drop\":[\"ALL\"]},\"\
    readOnlyRootFilesystem\":true},\"startupProbe\":{\"failureThreshold\":60,\"httpGet\"\
    :{\"path\":\"/livez\",\"port\":\"http\"},\"periodSeconds\":2,\"timeoutSeconds\"\
    :5},\"terminationMessagePath\":\"/dev/termination-log\",\"terminationMessagePolicy\"\
    :\"File\",\"volumeMounts\":[{\"mountPath\":\"/etc/hamstring\",\"name\":\"config\"\
    ,\"readOnly\":true},{\"mountPath\":\"/etc/hamstring-rollout\",\"name\":\"hamstring-rollout\"\
    ,\"readOnly\":true},{\"mountPath\":\"/var/lib/hamstring\",\"name\":\"state\"},{\"\
    mountPath\":\"/tmp\",\"name\":\"tmp\"}]}],\"enableServiceLinks\":false,\"securityContext\"\
    :{\"fsGroup\":10001,\"runAsGroup\":10001,\"runAsNonRoot\":true,\"runAsUser\":10001,\"\
    seccompProfile\":{\"type\":\"RuntimeDefault\"}},\"serviceAccountName\":\"p-workers\"\
    ,\"terminationGracePeriodSeconds\":65,\"tolerations\":[{\"effect\":\"NoExecute\"\
    ,\"key\":\"node.kubernetes.io/not-ready\",\"operator\":\"Exists\",\"tolerationSeconds\"\
    :15},{\"effect\":\"NoExecute\",\"key\":\"node.kubernetes.io/unreachable\",\"operator\"\
    :\"Exists\",\"tolerationSeconds\":15}],\"volumes\":[{\"configMap\":{\"name\":\"\
    p-a.bf3c66dd5c\"},\"name\":\"config\"},{\"configMap\":{\"name\":\"p-a.rollout\"\
    ,\"optional\":true},\"name\":\"hamstring-rollout\"},{\"emptyDir\":{},\"name\"\
    :\"state\"},{\"emptyDir\":{},\"name\":\"tmp\"}]}}"
  memory: "{\"state\":\"FAILED\",\"proven\":\"70076eaf0bab8a31\",\"trial\":{\"version\"\
    :\"a4adb77bef06134a\",\"hasStarted\":false,\"hasWrittenState\":false,\"baseline\"\
    :{\"blocked\":[],\"recordsPerFailure\":0,\"batchTime\":0.0}},\"failures\":[{\"\
    version\":\"a4adb77bef06134a\",\"kind\":\"RECORDS\",\"change\":\"the setting stage.concurrency\"\
    ,\"reason\":\"the new worker p-a-new fails: HTTP 500\"}]}"
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  annotations:
    hamstring.io/pipeline: "p"
    hamstring.io/applied: "598e601862a6c13f"
    hamstring.io/fallback-hash: "9969194299943d4e"
  creationTimestamp: "2026-12-26T23:42:17Z"
  generation: 2
  labels:
    app.kubernetes.io/component: "a"
    app.kubernetes.io/instance: "p"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "p-a"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "p"
    uid: "00000000-0000-0000-0000-000000000053"
  resourceVersion: "21"
  uid: "00000000-0000-0000-0000-0000000000f5"
spec:
  minReadySeconds: 10
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: "a"
      app.kubernetes.io/instance: "p"
      app.kubernetes.io/name: "hamstring-worker"
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: "RollingUpdate"
  template:
    metadata:
      annotations:
        hamstring.io/config-hash: "9f3baa3c8416c654"
        hamstring.io/secrets-hash: "09f55a2d9f0cae9c"
        hamstring.io/template: "a4adb77bef06134a"
      labels:
        app.kubernetes.io/component: "a"
        app.kubernetes.io/instance: "p"
        app.kubernetes.io/managed-by: "hamstring-operator"
        app.kubernetes.io/name: "hamstring-worker"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "a"
                  app.kubernetes.io/instance: "p"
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
        envFrom:
        - secretRef:
            name: "service"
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
        terminationMessagePolicy: "File"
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
      serviceAccountName: "p-workers"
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
          name: "p-a.9f3baa3c84"
        name: "config"
      - configMap:
          name: "p-a.rollout"
          optional: true
        name: "hamstring-rollout"
      - emptyDir: {}
        name: "state"
      - emptyDir: {}
        name: "tmp"
status:
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  updatedReplicas: 1
---
apiVersion: "v1"
kind: "Pod"
metadata:
  annotations:
    hamstring.io/config-hash: "bf3c66dd5c70e173"
    hamstring.io/secrets-hash: "09f55a2d9f0cae9c"
    hamstring.io/template: "70076eaf0bab8a31"
  creationTimestamp: "2026-12-26T23:42:17Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "a"
    app.kubernetes.io/instance: "p"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "p-a-old0"
  namespace: "security"
  resourceVersion: "10"
  uid: "00000000-0000-0000-0000-000000000107"
spec:
  containers:
  - name: "worker"
    ports:
    - containerPort: 1
      name: "http"
status:
  conditions:
  - status: "True"
    type: "Ready"
  containerStatuses:
  - name: "worker"
    ready: true
    state:
      running:
        startedAt: "2026-01-01T00:00:00Z"
  phase: "Running"
  podIP: "127.0.0.1"

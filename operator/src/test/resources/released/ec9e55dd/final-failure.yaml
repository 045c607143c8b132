# Written by the operator of ec9e55dd after a version failed its trial on two valid records.
---
apiVersion: "hamstring.io/v1alpha1"
kind: "HamstringPipeline"
metadata:
  creationTimestamp: "2027-01-03T10:55:31Z"
  generation: 2
  name: "p"
  namespace: "security"
  resourceVersion: "35"
  uid: "00000000-0000-0000-0000-000000000207"
spec:
  kafka:
    bootstrapServers: "127.0.0.1:1"
    tls: {}
    consumerConfig:
      ssl.protocol: "none"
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
  operatorVersion: "0.5.0"
  summary:
    workers: "1/1"
    problems: "RolloutFailed"
    rollout: "RolledBack"
    stages: "1/1"
    symptoms: ""
  stages:
  - name: "a"
    version: "ac120453069a2307"
    versionState: "RolledBack"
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
    message: "a: the new worker p-a-new fails at offset 12 of in-0: HTTP 500. The\
      \ rollout changed the setting stage.concurrency. For now, the operator has rolled\
      \ back to the last proven version. The version failed twice on valid records\
      \ and is not retried; revert or fix the change. To retry, annotate the pipeline\
      \ with hamstring.io/restart=a@ac120453069a2307, or with hamstring.io/trust-version=ac120453069a2307\
      \ to skip the trial and let onPoison discard failing records"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "Healthy"
    status: "False"
    reason: "RolloutFailed"
    message: "a: the new worker p-a-new fails at offset 12 of in-0: HTTP 500. The\
      \ rollout changed the setting stage.concurrency. For now, the operator has rolled\
      \ back to the last proven version. The version failed twice on valid records\
      \ and is not retried; revert or fix the change. To retry, annotate the pipeline\
      \ with hamstring.io/restart=a@ac120453069a2307, or with hamstring.io/trust-version=ac120453069a2307\
      \ to skip the trial and let onPoison discard failing records (see RolloutFailed\
      \ in the runbook)"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "Progressing"
    status: "False"
    reason: "RolloutFailed"
    message: "a: the new worker p-a-new fails at offset 12 of in-0: HTTP 500. The\
      \ rollout changed the setting stage.concurrency. For now, the operator has rolled\
      \ back to the last proven version. The version failed twice on valid records\
      \ and is not retried; revert or fix the change. To retry, annotate the pipeline\
      \ with hamstring.io/restart=a@ac120453069a2307, or with hamstring.io/trust-version=ac120453069a2307\
      \ to skip the trial and let onPoison discard failing records (see RolloutFailed\
      \ in the runbook)"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "Stalled"
    status: "True"
    reason: "RolloutFailed"
    message: "a: the new worker p-a-new fails at offset 12 of in-0: HTTP 500. The\
      \ rollout changed the setting stage.concurrency. For now, the operator has rolled\
      \ back to the last proven version. The version failed twice on valid records\
      \ and is not retried; revert or fix the change. To retry, annotate the pipeline\
      \ with hamstring.io/restart=a@ac120453069a2307, or with hamstring.io/trust-version=ac120453069a2307\
      \ to skip the trial and let onPoison discard failing records (see RolloutFailed\
      \ in the runbook)"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "SpecValid"
    status: "True"
    reason: "SpecValid"
    message: "the spec is valid"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "KafkaUnreachable"
    status: "Unknown"
    reason: "NotObservedYet"
    message: "no stage has been polled yet"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "NotAuthorized"
    status: "Unknown"
    reason: "KafkaNotReachable"
    message: "stage a: the operator cannot reach Kafka: none SSLContext not available"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "Misconfigured"
    status: "Unknown"
    reason: "KafkaNotReachable"
    message: "stage a: the operator cannot reach Kafka: none SSLContext not available"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "TopicMissing"
    status: "Unknown"
    reason: "KafkaNotReachable"
    message: "stage a: the operator cannot reach Kafka: none SSLContext not available"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "IdentityConflict"
    status: "False"
    reason: "NoIdentityConflict"
    message: "no other pipeline or process uses the same names, groups, topics or\
      \ member ids"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "DataLoss"
    status: "False"
    reason: "NoDataLoss"
    message: "no records were deleted before they were read"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "SinkUnavailable"
    status: "False"
    reason: "SinkAvailable"
    message: "no monitoring rows are waiting for ClickHouse"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "ProcessorUnavailable"
    status: "False"
    reason: "ProcessorAvailable"
    message: "no stage is waiting for a sidecar, service or file"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "WorkersNotReady"
    status: "False"
    reason: "AllWorkersReady"
    message: "all workers are ready"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "StateDegraded"
    status: "False"
    reason: "StateIntact"
    message: "no stage has a problem with state"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "WritesDelayed"
    status: "False"
    reason: "WritesAccepted"
    message: "no quota or missing replica is delaying writes"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "InputWithoutOutput"
    status: "Unknown"
    reason: "LagUnknown"
    message: "stage a: lag is unknown: none SSLContext not available"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "RepeatedMembershipLoss"
    status: "False"
    reason: "MembershipsStable"
    message: "no stage loses its group membership repeatedly"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "MaxPollExceeded"
    status: "False"
    reason: "PollsInTime"
    message: "every worker polls Kafka within maxPollInterval"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "AbortsWhileLagGrows"
    status: "False"
    reason: "TransactionsCommitted"
    message: "the lag does not grow while transactions are aborted"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "PartitionStalled"
    status: "Unknown"
    reason: "LagUnknown"
    message: "stage a: lag is unknown: none SSLContext not available"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "GhostMember"
    status: "Unknown"
    reason: "KafkaNotReachable"
    message: "stage a: the operator cannot reach Kafka: none SSLContext not available"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "BlockedByTransaction"
    status: "Unknown"
    reason: "KafkaNotReachable"
    message: "stage a: the operator cannot reach Kafka: none SSLContext not available"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "DeadLetterUnavailable"
    status: "False"
    reason: "DeadLetterTopicAvailable"
    message: "no partition is waiting for its dead-letter topic"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "RetentionRisk"
    status: "Unknown"
    reason: "KafkaNotReachable"
    message: "stage a: the operator cannot reach Kafka: none SSLContext not available"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "PoisonRecords"
    status: "False"
    reason: "NoPoisonRecords"
    message: "no record was skipped and no partition is blocked"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "FallingBehind"
    status: "Unknown"
    reason: "LagUnknown"
    message: "stage a: lag is unknown: none SSLContext not available"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "RecordsRejected"
    status: "False"
    reason: "RecordsValid"
    message: "the stages accept nearly all records as valid"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  - type: "SlowBatches"
    status: "False"
    reason: "BatchesInTime"
    message: "all batches complete well within maxPollInterval"
    lastTransitionTime: "2027-01-03T10:55:32Z"
    observedGeneration: 2
  memory: "{\"applied\":{\"uid\":\"00000000-0000-0000-0000-000000000207\",\"generation\"\
    :2,\"spec\":\"H4sIAAAAAAAA/y2PMQrDMAxF76I5hDpLIWuhB2jHksE1SjCxLSMrgRB898qhaBFfev9LJ6x2Xi2MJ3yJpAjb/EbekQuMYIZ7f9Myo4EOJKh21g4cpbJF5Ael2S+NLSX0mUnIUVAuUUKoulnELqjU54RkI+rINqMjX21AFmQVfMqbNHMQyt41QDWY1IExB++sSuYKdhszJnfAONRJrTDmYAUbi2l/MsUrraBjlBfObfCPLvqXd+2wqdYfnqif/PkAAAA=\"\
    },\"pods\":{\"uid\":\"00000000-0000-0000-0000-000000000207\",\"stages\":{\"a\"\
    :[\"p-a-new\",\"p-a-old0\"]}}}"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    hamstring.io/pipeline: "p"
    hamstring.io/applied: "2ac3efa36f4e62dd"
  creationTimestamp: "2027-01-03T10:55:32Z"
  generation: 7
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
    uid: "00000000-0000-0000-0000-000000000207"
  resourceVersion: "36"
  uid: "00000000-0000-0000-0000-000000000238"
data:
  accepted: "8a4c8d1e8bb1c0a4"
  failed: "ac120453069a2307"
  fallback: "{\"metadata\":{\"annotations\":{\"cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes\"\
    :\"state,tmp\",\"hamstring.io/config-hash\":\"8f336a25095071bc\",\"hamstring.io/secrets-hash\"\
    :\"09f55a2d9f0cae9c\",\"hamstring.io/template\":\"8a4c8d1e8bb1c0a4\"},\"labels\"\
    :{\"app.kubernetes.io/component\":\"a\",\"app.kubernetes.io/instance\":\"p\",\"\
    app.kubernetes.io/managed-by\":\"hamstring-operator\",\"app.kubernetes.io/name\"\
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
    p-a.8f336a2509\"},\"name\":\"config\"},{\"configMap\":{\"name\":\"p-a.rollout\"\
    ,\"optional\":true},\"name\":\"hamstring-rollout\"},{\"emptyDir\":{},\"name\"\
    :\"state\"},{\"emptyDir\":{},\"name\":\"tmp\"}]}}"
  memory: "{\"state\":\"ROLLED_BACK\",\"proven\":\"8a4c8d1e8bb1c0a4\",\"trial\":{\"\
    version\":\"ac120453069a2307\",\"hasStarted\":false,\"hasWrittenState\":false,\"\
    isOutdated\":false,\"baseline\":{\"blocked\":[],\"recordsPerFailure\":0,\"batchTime\"\
    :0.0},\"rolledBackAt\":\"2027-01-03T10:55:33.687817840Z\",\"isSpecUnchanged\"\
    :false,\"recordFailures\":{\"offsets\":{\"in-0\":12},\"pending\":[],\"discards\"\
    :{\"p-a-old0/2025-12-31T23:00:00Z\":0},\"confirmed\":2,\"isFinal\":true,\"isInherited\"\
    :false}},\"failures\":[{\"version\":\"ac120453069a2307\",\"kind\":\"RECORDS\"\
    ,\"change\":\"the setting stage.concurrency\",\"reason\":\"the new worker p-a-new\
    \ fails at offset 12 of in-0: HTTP 500\"}]}"
  retrial: "ac120453069a2307"
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  annotations:
    hamstring.io/pipeline: "p"
    hamstring.io/applied: "5eb12e05095cefaf"
    hamstring.io/fallback-hash: "9a8570b699774058"
  creationTimestamp: "2027-01-03T10:55:32Z"
  generation: 4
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
    uid: "00000000-0000-0000-0000-000000000207"
  resourceVersion: "39"
  uid: "00000000-0000-0000-0000-000000000245"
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
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "state,tmp"
        hamstring.io/config-hash: "8f336a25095071bc"
        hamstring.io/secrets-hash: "09f55a2d9f0cae9c"
        hamstring.io/template: "8a4c8d1e8bb1c0a4"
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
          name: "p-a.8f336a2509"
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
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  updatedReplicas: 1
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    hamstring.io/pipeline: "p"
    hamstring.io/applied: "fe6da829aa48ff52"
  creationTimestamp: "2027-01-03T10:55:32Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "a"
    app.kubernetes.io/instance: "p"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "p-a.8f336a2509"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "p"
    uid: "00000000-0000-0000-0000-000000000207"
  resourceVersion: "5"
  uid: "00000000-0000-0000-0000-00000000022f"
data:
  config.yaml: |
    environment:
      kafka_bootstrap_servers: "127.0.0.1:1"
      kafka_security:
        tls: true
      kafka_consumer:
        group_protocol: "consumer"
        auto_offset_reset: "earliest"
        max_poll_interval_ms: 300000
        session_timeout_ms: 45000
        commit_retry_timeout_seconds: 30
        config:
          ssl.protocol: "none"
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
    hamstring.io/applied: "c89a0501b3a74b56"
  creationTimestamp: "2027-01-03T10:55:32Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "a"
    app.kubernetes.io/instance: "p"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "p-a.623c4ff085"
  namespace: "security"
  ownerReferences:
  - apiVersion: "hamstring.io/v1alpha1"
    kind: "HamstringPipeline"
    blockOwnerDeletion: true
    controller: true
    name: "p"
    uid: "00000000-0000-0000-0000-000000000207"
  resourceVersion: "21"
  uid: "00000000-0000-0000-0000-0000000002b4"
data:
  config.yaml: |
    environment:
      kafka_bootstrap_servers: "127.0.0.1:1"
      kafka_security:
        tls: true
      kafka_consumer:
        group_protocol: "consumer"
        auto_offset_reset: "earliest"
        max_poll_interval_ms: 300000
        session_timeout_ms: 45000
        commit_retry_timeout_seconds: 30
        config:
          ssl.protocol: "none"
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
kind: "Secret"
metadata:
  creationTimestamp: "2027-01-03T10:55:31Z"
  generation: 1
  name: "service"
  namespace: "security"
  resourceVersion: "2"
  uid: "00000000-0000-0000-0000-0000000001fe"
data:
  ADDRESS: "ZXhhbXBsZS5vcmc="
---
apiVersion: "v1"
kind: "Pod"
metadata:
  annotations:
    cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "state,tmp"
    hamstring.io/config-hash: "8f336a25095071bc"
    hamstring.io/secrets-hash: "09f55a2d9f0cae9c"
    hamstring.io/template: "8a4c8d1e8bb1c0a4"
  creationTimestamp: "2027-01-03T10:55:32Z"
  generation: 1
  labels:
    app.kubernetes.io/component: "a"
    app.kubernetes.io/instance: "p"
    app.kubernetes.io/managed-by: "hamstring-operator"
    app.kubernetes.io/name: "hamstring-worker"
  name: "p-a-old0"
  namespace: "security"
  resourceVersion: "12"
  uid: "00000000-0000-0000-0000-000000000264"
spec:
  containers:
  - name: "worker"
    ports:
    - containerPort: 35279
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

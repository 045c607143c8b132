# Written by the operator of d19733a3b after a failed trial.
---
apiVersion: "hamstring.io/v1alpha1"
kind: "HamstringPipeline"
metadata:
  creationTimestamp: "2027-01-09T12:01:33Z"
  generation: 2
  name: "p"
  namespace: "security"
  resourceVersion: "30"
  uid: "00000000-0000-0000-0000-000000000053"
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
  operatorVersion: "0.8.0"
  summary:
    workers: "1/1"
    problems: "RolloutFailed"
    rollout: "Failed"
  stages:
  - name: "a"
    version: "ac120453069a2307"
    versionState: "Failed"
    replicas: 1
    readyReplicas: 1
    group: "hamstring_security_p_a"
    topics:
    - "in"
  conditions:
  - type: "Ready"
    status: "False"
    reason: "RolloutFailed"
    message: "a: the new worker p-a-new fails: HTTP 500. The rollout changed the setting\
      \ stage.concurrency. For now, the old workers continue, but some records are\
      \ delayed briefly whenever a new worker retries; revert or fix the change. The\
      \ runbook explains when to trust the version ac120453069a2307 instead"
    lastTransitionTime: "2027-01-09T12:01:38Z"
    observedGeneration: 2
  - type: "Healthy"
    status: "False"
    reason: "RolloutFailed"
    message: "a: the new worker p-a-new fails: HTTP 500. The rollout changed the setting\
      \ stage.concurrency. For now, the old workers continue, but some records are\
      \ delayed briefly whenever a new worker retries; revert or fix the change. The\
      \ runbook explains when to trust the version ac120453069a2307 instead (see RolloutFailed\
      \ in the runbook)"
    lastTransitionTime: "2027-01-09T12:01:39Z"
    observedGeneration: 2
  - type: "Progressing"
    status: "False"
    reason: "RolloutFailed"
    message: "a: the new worker p-a-new fails: HTTP 500. The rollout changed the setting\
      \ stage.concurrency. For now, the old workers continue, but some records are\
      \ delayed briefly whenever a new worker retries; revert or fix the change. The\
      \ runbook explains when to trust the version ac120453069a2307 instead (see RolloutFailed\
      \ in the runbook)"
    lastTransitionTime: "2027-01-09T12:01:39Z"
    observedGeneration: 2
  - type: "Stalled"
    status: "True"
    reason: "RolloutFailed"
    message: "a: the new worker p-a-new fails: HTTP 500. The rollout changed the setting\
      \ stage.concurrency. For now, the old workers continue, but some records are\
      \ delayed briefly whenever a new worker retries; revert or fix the change. The\
      \ runbook explains when to trust the version ac120453069a2307 instead (see RolloutFailed\
      \ in the runbook)"
    lastTransitionTime: "2027-01-09T12:01:39Z"
    observedGeneration: 2
  - type: "SpecValid"
    status: "True"
    reason: "SpecValidWithWarnings"
    message: "spec.kafka.consumerConfig[\"ssl.protocol\"]: is missing from spec.kafka.producerConfig,\
      \ although both clients connect to the same brokers; set it there too"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "KafkaUnreachable"
    status: "Unknown"
    reason: "NotObservedYet"
    message: "no stage has been polled yet"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "NotAuthorized"
    status: "Unknown"
    reason: "KafkaNotReachable"
    message: "stage a: the operator cannot reach Kafka: none SSLContext not available"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "Misconfigured"
    status: "Unknown"
    reason: "KafkaNotReachable"
    message: "stage a: the operator cannot reach Kafka: none SSLContext not available"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "TopicMissing"
    status: "Unknown"
    reason: "KafkaNotReachable"
    message: "stage a: the operator cannot reach Kafka: none SSLContext not available"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "IdentityConflict"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "DataLoss"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "SinkUnavailable"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "ProcessorUnavailable"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "WorkersNotReady"
    status: "False"
    reason: "AllWorkersReady"
    message: "all workers are ready"
    lastTransitionTime: "2027-01-09T12:01:37Z"
    observedGeneration: 2
  - type: "StateDegraded"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "WritesDelayed"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "InputWithoutOutput"
    status: "Unknown"
    reason: "LagUnknown"
    message: "stage a: lag is unknown: none SSLContext not available"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "RepeatedMembershipLoss"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "MaxPollExceeded"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "AbortsWhileLagGrows"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "PartitionStalled"
    status: "Unknown"
    reason: "LagUnknown"
    message: "stage a: lag is unknown: none SSLContext not available"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "GhostMember"
    status: "Unknown"
    reason: "KafkaNotReachable"
    message: "stage a: the operator cannot reach Kafka: none SSLContext not available"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "BlockedByTransaction"
    status: "Unknown"
    reason: "KafkaNotReachable"
    message: "stage a: the operator cannot reach Kafka: none SSLContext not available"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "DeadLetterUnavailable"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "RetentionRisk"
    status: "Unknown"
    reason: "KafkaNotReachable"
    message: "stage a: the operator cannot reach Kafka: none SSLContext not available"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "PoisonRecords"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "FallingBehind"
    status: "Unknown"
    reason: "LagUnknown"
    message: "stage a: lag is unknown: none SSLContext not available"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "RecordsRejected"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  - type: "SlowBatches"
    status: "Unknown"
    reason: "WorkersNotReporting"
    message: "stage a: no recent report from p-a-old0 (ConnectException)"
    lastTransitionTime: "2027-01-09T12:01:36Z"
    observedGeneration: 2
  memory: "{\"applied\":{\"uid\":\"00000000-0000-0000-0000-000000000053\",\"generation\"\
    :2,\"spec\":\"H4sIAAAAAAAA/y2PMQrDMAxF76I5hDpLIWuhB2jHksE1SjCxLSMrgRB898qhaBFfev9LJ6x2Xi2MJ3yJpAjb/EbekQuMYIZ7f9Myo4EOJKh21g4cpbJF5Ael2S+NLSX0mUnIUVAuUUKoulnELqjU54RkI+rINqMjX21AFmQVfMqbNHMQyt41QDWY1IExB++sSuYKdhszJnfAONRJrTDmYAUbi2l/MsUrraBjlBfObfCPLvqXd+2wqdYfnqif/PkAAAA=\"\
    },\"pods\":{\"uid\":\"00000000-0000-0000-0000-000000000053\",\"stages\":{\"a\"\
    :[\"p-a-old0\"]}}}"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    hamstring.io/pipeline: "p"
    hamstring.io/applied: "4951324db2122e16"
  creationTimestamp: "2027-01-09T12:01:36Z"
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
  resourceVersion: "32"
  uid: "00000000-0000-0000-0000-0000000000dc"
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
  feeders: ""
  judged: "ac120453069a2307"
  memory: "{\"state\":\"FAILED\",\"proven\":\"8a4c8d1e8bb1c0a4\",\"trial\":{\"version\"\
    :\"ac120453069a2307\",\"hasStarted\":false,\"hasWrittenState\":false,\"isOutdated\"\
    :false,\"baseline\":{\"blocked\":[],\"recordsPerFailure\":0,\"batchTime\":0.0},\"\
    isSpecUnchanged\":false,\"recordFailures\":{\"offsets\":{},\"pending\":[],\"verdict\"\
    :\"OPEN\",\"confirmed\":0,\"isFinal\":false,\"isInherited\":false}},\"failures\"\
    :[{\"version\":\"ac120453069a2307\",\"kind\":\"RECORDS\",\"change\":\"the setting\
    \ stage.concurrency\",\"reason\":\"the new worker p-a-new fails: HTTP 500\"}]}"
  report-token: "8b72c1b9b914cd821689e338eff170ac1822a0737105df983d6578d069174fb3"
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  annotations:
    hamstring.io/pipeline: "p"
    hamstring.io/applied: "6b7d0e98711ef319"
    hamstring.io/fallback-hash: "9a8570b699774058"
  creationTimestamp: "2027-01-09T12:01:36Z"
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
  resourceVersion: "29"
  uid: "00000000-0000-0000-0000-0000000000e5"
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
        hamstring.io/config-hash: "623c4ff08547f278"
        hamstring.io/secrets-hash: "09f55a2d9f0cae9c"
        hamstring.io/template: "ac120453069a2307"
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
          name: "p-a.623c4ff085"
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
  observedGeneration: 2
  readyReplicas: 1
  replicas: 2
  updatedReplicas: 1

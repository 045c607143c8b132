# Default values. Helm rejects unknown keys, except under `global`.

# Not used by this chart. Parent charts can set values here.
global: {}

# nameOverride replaces the chart name in object names. fullnameOverride replaces the entire name.
nameOverride: ""
fullnameOverride: ""

# Number of operator replicas. One replica is the leader, and another takes over if the leader fails.
replicaCount: 1

image:
  # Registry for all images, such as registry.example/team. Set this value to use a mirror.
  registry: ""
  repository: hamstring-operator
  # Default: the chart's appVersion.
  tag: ""
  # sha256:…; takes precedence over the tag.
  digest: ""
  pullPolicy: IfNotPresent

worker:
  # Default worker image. A stage can override it.
  image:
    repository: hamstring-worker
    tag: ""
    digest: ""
    # Default: the Kubernetes default for the image tag.
    pullPolicy: ""
  # Create a PodDisruptionBudget per stage. If disabled, a node drain can evict all of a stage's workers at once.
  disruptionBudgets: true
  # Without restrictions, any user who can create a pipeline can run any container with any ServiceAccount and volume in the
  # pipeline's namespace.
  restrictions:
    # Reject pipelines that use host volumes, host ports, weakened security settings, ServiceAccount annotations, or images
    # and ServiceAccounts that are not listed below.
    enabled: false
    # Images that pipelines are allowed to use. A trailing * matches by prefix: registry.example/team/*.
    allowedImages: []
    # ServiceAccounts that pipelines are allowed to use, as namespace/name. A name alone applies to all namespaces.
    allowedServiceAccounts: []

# Image pull Secrets for the operator and workers, as a list of {name}. For workers, the Secrets must exist in each
# pipeline's namespace.
imagePullSecrets: []

# Namespaces in which the operator manages pipelines. Default: all namespaces.
# If set, the operator is granted a Role in each listed namespace instead of cluster-wide permissions.
watchNamespaces: []

rbac:
  # Create the RBAC roles. See operator/docs/security.md for the permissions.
  create: true
  # Secrets that the operator is allowed to read for Kafka connections, by namespace: {security: [kafka-ca, dns-user]}.
  secrets: {}
  # Allow the operator to read all Secrets in the watched namespaces.
  allSecrets: false
  # Required for standby workers. Allows the operator to annotate pods and create Secrets for the tokens that authenticate
  # role assignments. If disabled, stages run without standby workers.
  standby: false
  # Aggregate pipeline permissions into the view, edit and admin ClusterRoles, so that users with these roles in a namespace
  # can view or edit its pipelines.
  aggregateClusterRoles: true

serviceAccount:
  create: true
  # Default: the full name of the release.
  name: ""
  annotations: {}

crds:
  # Install the CRD as part of the release, so that upgrades also update the CRD.
  install: true
  # Keep the CRD and all pipelines when the release is uninstalled.
  keep: true

# Admission webhook that rejects invalid pipelines when they are applied. Requires cluster-wide permissions.
webhook:
  enabled: false
  port: 9443
  # With Ignore, the API server accepts pipelines while the webhook is unavailable, and the operator validates them later.
  failurePolicy: Ignore
  timeoutSeconds: 10

# on, off or auto. auto enables leader election if there is more than one replica.
leaderElection: auto

# How often the operator polls Kafka and the workers.
pollInterval: 5s

log:
  # ERROR, WARN, INFO, DEBUG or TRACE.
  level: INFO
  # json or text.
  format: json

# Port that serves /livez, /readyz and /metrics.
httpPort: 8080

# Read-only web page that shows the health, lag and recoveries of all pipelines. The page is reachable only from inside the
# pod, so use kubectl port-forward to open it.
statusPage:
  enabled: false
  port: 8090

# Additional environment variables for the operator, as in a Pod: a list of {name, value} or {name, valueFrom}.
extraEnv: []

# Additional JVM options.
javaOptions: []

kafka:
  # OAuth token endpoints that the operator is allowed to use. List every spec.kafka.authentication.tokenEndpointUrl in your
  # pipelines. This list does not apply to workers. Use tokenFiles instead of file:// entries, because any pipeline can send
  # the token from a file:// entry to any address.
  allowedTokenUrls: []
  # Token files in the operator pod, each restricted to the listed pipeline namespaces and brokers:
  # [{path: /run/kafka/token, namespaces: [security], bootstrapServers: ["kafka.shared.svc:9093"]}]
  tokenFiles: []
  # Namespaces and brokers for which the operator is allowed to authenticate with its own IAM role. Other pipelines that use
  # aws-msk-iam are rejected:
  # [{namespaces: [security], bootstrapServers: ["boot-abc.c1.kafka-serverless.eu-west-1.amazonaws.com:9098"]}]
  awsMskIam: []

# Increase the requests and the limit as you add pipelines. See "Operator sizing" in operator/docs/performance.md.
resources:
  requests: {cpu: 100m, memory: 384Mi}
  limits: {memory: 1536Mi}

# Omit user and group IDs from the operator and worker pods, so that OpenShift can assign them.
openShift: false

# These defaults comply with the "restricted" Pod Security Standard. Any non-zero user ID is supported.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  seccompProfile: {type: RuntimeDefault}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}

# Labels and annotations for all objects (common*) and for the operator pods (pod*). The two selector labels cannot be
# overridden.
# Helm sets app.kubernetes.io/managed-by on the objects itself.
commonLabels: {}
commonAnnotations: {}
podLabels: {}
podAnnotations: {}

priorityClassName: ""
nodeSelector: {}
# With leader election, the pod is evicted from a not-ready or unreachable node after 15 seconds, unless you add your own
# tolerations for these taints.
tolerations: []
# Unless podAffinity, podAntiAffinity or topologySpreadConstraints is set, replicas are spread across nodes where possible.
affinity: {}
# The default labelSelector selects the operator's pods.
topologySpreadConstraints: []
terminationGracePeriodSeconds: 30
extraVolumes: []
extraVolumeMounts: []

podDisruptionBudget:
  # "on", "off" (both quoted) or auto. auto enables the budget if there is more than one replica.
  enabled: auto
  maxUnavailable: 1

networkPolicy:
  enabled: false
  # Peers allowed to scrape /metrics, in the format of an ingress rule's `from` field. Default: all sources.
  metricsFrom: []
  # Egress rules. If empty, this policy does not apply to egress, so a default-deny policy blocks the operator. The operator
  # requires access to DNS, the API server, Kafka and worker port 8080. OAuth and IAM authentication also require access to
  # the token endpoints and AWS STS, respectively.
  egress: []

metrics:
  service:
    annotations: {}
  # ServiceMonitor for operator metrics.
  serviceMonitor:
    enabled: false
    interval: 30s
    labels: {}
    # Metric relabeling rules, in Prometheus Operator format.
    metricRelabelings: []
  # PodMonitor for worker metrics in all watched namespaces.
  podMonitor:
    enabled: false
    interval: 30s
    labels: {}
    # Metric relabeling rules, in Prometheus Operator format.
    metricRelabelings: []

prometheusRule:
  enabled: false
  labels: {}
  # Runbook URL. Each alert links to the corresponding section.
  runbookUrl: operator/docs/runbook.md
  # Additional labels for all alerts. severity cannot be overridden. Do not set namespace or pipeline, because the rules
  # depend on these labels.
  alertLabels: {}
  # Alerts to disable, such as HamstringSlowBatches.
  disabled: []

dashboards:
  enabled: false
  # Labels that the Grafana sidecar uses to discover dashboards.
  labels: {grafana_dashboard: "1"}
  annotations: {}
  # Default: the release namespace.
  namespace: ""

# `helm test` checks the operator's health. If bootstrapServers is set, the test also runs a small pipeline.
test:
  bootstrapServers: ""
  timeout: 180s

# All values with their defaults. Helm rejects unknown keys, except under `global`.

# Not used by this chart. Parent charts can set values here.
global: {}

# nameOverride replaces the chart's name in the names of all objects, fullnameOverride the whole name.
nameOverride: ""
fullnameOverride: ""

# Number of operators. One is active, and the others take over if it fails.
replicaCount: 1

image:
  # Registry of all images, such as registry.example/team. Set it to use a mirror.
  registry: ""
  repository: hamstring-operator
  # Default: the chart's appVersion.
  tag: ""
  # sha256:…; takes precedence over the tag.
  digest: ""
  pullPolicy: IfNotPresent

worker:
  # The image of the workers, unless a stage has its own.
  image:
    repository: hamstring-worker
    tag: ""
    digest: ""
    # Default: Kubernetes decides.
    pullPolicy: ""
  # Whether each stage gets a PodDisruptionBudget. Without one, a drain may evict all workers of a stage at once.
  disruptionBudgets: true
  # Without restrictions, whoever may create a pipeline can run any container with any ServiceAccount and volume in its namespace.
  restrictions:
    # Refuses pipelines with host volumes or ports, weaker security settings, annotations of the ServiceAccount, or images and
    # ServiceAccounts that are not listed here.
    enabled: false
    # Images that a pipeline may name. An entry that ends with * is a prefix: registry.example/team/*.
    allowedImages: []
    # ServiceAccounts that a pipeline may name: namespace/name, or a name for all namespaces.
    allowedServiceAccounts: []

# Secrets for pulling the images of the operator and the workers, as a list of {name}.
# For the workers, they must exist in the namespace of each pipeline.
imagePullSecrets: []

# Namespaces whose pipelines the operator manages. Default: all namespaces.
# If you name some, the operator gets a Role in each of them, and no permissions for the whole cluster.
watchNamespaces: []

rbac:
  # Whether the chart creates the roles. operator/docs/security.md lists the permissions.
  create: true
  # Secrets that the operator may read, by namespace: {security: [kafka-ca, dns-user]}. Pipelines use them for Kafka.
  secrets: {}
  # Whether the operator may read all Secrets in the namespaces whose pipelines it manages.
  allSecrets: false
  # Needed for stages with standby workers. The operator may then create Secrets for the tokens with which it assigns
  # roles to workers, and annotate pods. Without it, these stages run without standby workers.
  standby: false
  # Adds pipelines to the cluster's roles view, edit and admin: people with such a role in a namespace can view or edit its
  # pipelines.
  aggregateClusterRoles: true

serviceAccount:
  create: true
  # Default: the full name of the release.
  name: ""
  annotations: {}

crds:
  # Whether the CRD is part of the release, so that an upgrade also updates it.
  install: true
  # Whether the CRD and all pipelines stay when the release is removed.
  keep: true

# Rejects invalid pipelines when they are applied. This needs permissions for the whole cluster.
webhook:
  enabled: false
  port: 9443
  # Ignore: if no operator answers, the API server stores the pipeline, and the operator checks it later.
  failurePolicy: Ignore
  timeoutSeconds: 10

# on, off, or auto: on with more than one replica.
leaderElection: auto

# How often the operator polls Kafka and the workers.
pollInterval: 5s

log:
  # ERROR, WARN, INFO, DEBUG or TRACE.
  level: INFO
  # json or text.
  format: json

# Port of /livez, /readyz and /metrics.
httpPort: 8080

# A read-only web page that shows the health, lag and recoveries of all pipelines. It listens only inside the pod; open it with
# kubectl port-forward.
statusPage:
  enabled: false
  port: 8090

# Additional environment variables of the operator, as in a Pod: a list of {name, value} or {name, valueFrom}.
extraEnv: []

# Additional arguments of the JVM.
javaOptions: []

kafka:
  # Addresses from which the operator may get access tokens: each spec.kafka.authentication.tokenEndpointUrl that pipelines
  # use. Workers need no entry here. Any pipeline can send a file:// entry to any address, so use tokenFiles for files.
  allowedTokenUrls: []
  # Token files in the operator's pod, with the namespaces whose pipelines may use each, and the brokers that may receive it:
  # [{path: /run/kafka/token, namespaces: [security], bootstrapServers: ["kafka.shared.svc:9093"]}]
  tokenFiles: []
  # The namespaces and brokers for which the operator may log in with its own IAM role. Other pipelines with aws-msk-iam are refused:
  # [{namespaces: [security], bootstrapServers: ["boot-abc.c1.kafka-serverless.eu-west-1.amazonaws.com:9098"]}]
  awsMskIam: []

# The limit holds 500 pipelines of six stages with a Kafka user for each. The operator uses about 600Mi for the first hundred
# and 150Mi for each further hundred, and 300m of CPU for each hundred. Raise the requests with your fleet, and keep the limit above.
# With TLS, give 500 pipelines a limit of 2Gi. More brokers need more memory. With several watchNamespaces, double the memory.
# One kafka.admin.authentication for all pipelines saves most threads and half of the CPU. Allow over 20 open files for each pipeline.
# See "Operator sizing" in operator/docs/performance.md.
resources:
  requests: {cpu: 100m, memory: 384Mi}
  limits: {memory: 1536Mi}

# Leaves the IDs of user and group out of the pods of operator and workers, so that OpenShift can assign them.
openShift: false

# These settings fulfil the pod security standard "restricted". The user can be any number except 0.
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

# Labels and annotations of all objects, and of the operator's pods. They cannot replace the two labels of the selector.
# Helm sets app.kubernetes.io/managed-by on the objects itself.
commonLabels: {}
commonAnnotations: {}
podLabels: {}
podAnnotations: {}

priorityClassName: ""
nodeSelector: {}
# With leader election, the pod also tolerates a lost node for only 15 seconds, unless you list these taints.
tolerations: []
# Without podAffinity, podAntiAffinity and topologySpreadConstraints, the replicas prefer different nodes.
affinity: {}
# The default labelSelector selects the operator's pods.
topologySpreadConstraints: []
terminationGracePeriodSeconds: 30
extraVolumes: []
extraVolumeMounts: []

podDisruptionBudget:
  # "on" or "off", with the quotes, or auto: on with more than one replica.
  enabled: auto
  maxUnavailable: 1

networkPolicy:
  enabled: false
  # Who may read /metrics, as in `from` of an ingress rule. Default: everyone.
  metricsFrom: []
  # Egress rules. Without any, this policy neither restricts nor allows egress, so a default deny blocks the operator. It needs
  # DNS, the API server, Kafka, and port 8080 of the workers; for logins with OAuth or IAM, also the token endpoints or AWS STS.
  egress: []

metrics:
  service:
    annotations: {}
  # For the metrics of the operator.
  serviceMonitor:
    enabled: false
    interval: 30s
    labels: {}
    # Rules that change or drop series, in the format of the Prometheus Operator.
    metricRelabelings: []
  # For the metrics of the workers in all watched namespaces.
  podMonitor:
    enabled: false
    interval: 30s
    labels: {}
    # Rules that change or drop series, in the format of the Prometheus Operator.
    metricRelabelings: []

prometheusRule:
  enabled: false
  labels: {}
  # Address where your team reads the runbook. Each alert links to its section.
  runbookUrl: operator/docs/runbook.md
  # Additional labels of all alerts. They cannot change severity. Do not set namespace or pipeline, which the rules need.
  alertLabels: {}
  # Names of alerts that you do not want, such as HamstringSlowBatches.
  disabled: []

dashboards:
  enabled: false
  # Labels by which the sidecar of Grafana's chart finds the dashboards.
  labels: {grafana_dashboard: "1"}
  annotations: {}
  # Default: the namespace of the release.
  namespace: ""

# `helm test` asks the operator for its health. With bootstrapServers, it also runs a small pipeline.
test:
  bootstrapServers: ""
  timeout: 180s

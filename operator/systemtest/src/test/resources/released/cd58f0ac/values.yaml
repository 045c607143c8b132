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

# Secrets for pulling the images of the operator and the workers, as a list of {name}.
# For the workers, they must exist in the namespace of each pipeline.
imagePullSecrets: []

# Namespaces whose pipelines the operator manages. Default: all namespaces.
# If you name some, the operator gets a Role in each of them, and no permissions for the whole cluster.
watchNamespaces: []

rbac:
  # Whether the chart creates the roles. README.md in this folder lists the permissions.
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
  # use, or file:// and the path of a token in the operator's pod. Workers need no entry here.
  allowedTokenUrls: []

resources:
  requests: {cpu: 100m, memory: 384Mi}
  limits: {memory: 640Mi}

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

# Labels and annotations of all objects, and of the operator's pods.
commonLabels: {}
commonAnnotations: {}
podLabels: {}
podAnnotations: {}

priorityClassName: ""
nodeSelector: {}
tolerations: []
affinity: {}
# The default labelSelector selects the operator's pods.
topologySpreadConstraints: []
terminationGracePeriodSeconds: 30
extraVolumes: []
extraVolumeMounts: []

podDisruptionBudget:
  # on, off, or auto: on with more than one replica.
  enabled: auto
  maxUnavailable: 1

networkPolicy:
  enabled: false
  # Who may read /metrics, as in `from` of an ingress rule. Default: everyone.
  metricsFrom: []
  # Egress rules. Default: none, so everything is allowed. The operator needs DNS, the API server, Kafka, and port 8080 of
  # the workers.
  egress: []

metrics:
  service:
    annotations: {}
  # For the metrics of the operator.
  serviceMonitor:
    enabled: false
    interval: 30s
    labels: {}
  # For the metrics of the workers in all watched namespaces.
  podMonitor:
    enabled: false
    interval: 30s
    labels: {}

prometheusRule:
  enabled: false
  labels: {}
  # Address where your team reads this page. Each alert links to its section.
  runbookUrl: operator/docs/runbook.md
  # Additional labels of all alerts.
  alertLabels: {}
  # Names of alerts that you do not want.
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

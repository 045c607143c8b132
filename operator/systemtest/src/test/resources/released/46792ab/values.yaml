# Every value with its default. A key that is not here is refused, except under `global`.

# Left alone: Helm and parent charts put what they want here.
global: {}

# Instead of the chart's name, and instead of release and chart name, in the names of objects.
nameOverride: ""
fullnameOverride: ""

# One works, the others wait for the lease.
replicaCount: 1

image:
  repository: hamstring-operator
  # The chart's appVersion when empty.
  tag: ""
  # sha256:…; stands above the tag.
  digest: ""
  pullPolicy: IfNotPresent

worker:
  # What workers run unless their stage names an image.
  image:
    repository: hamstring-worker
    tag: ""
    digest: ""
    # Kubernetes' own choice when empty.
    pullPolicy: ""

# Names of Secrets, for the operator's pod and the pods of workers alike.
# The workers' must exist in the namespace of each pipeline.
imagePullSecrets: []

# Whose pipelines are looked after; all namespaces when empty. With names, nothing is asked for at cluster scope,
# and each namespace gets one Role and one RoleBinding.
watchNamespaces: []

rbac:
  # Off when somebody else grants the rights; helm/hamstring-operator/README.md lists them.
  create: true
  # The Secrets that pipelines name (certificates, passwords), by namespace: {security: [kafka-ca, dns-user]}.
  secrets: {}
  # Every Secret where pipelines are looked after: this lets the operator list them, although it asks by name only.
  allSecrets: false
  # For stages with standby: the operator tells workers their roles with a token that it makes (it creates Secrets and
  # reads one of its own), and tells Kubernetes which pods are dear. Without it no standby workers are run.
  standby: false

serviceAccount:
  create: true
  # The full name when empty.
  name: ""
  annotations: {}

crds:
  # The definition is part of the release, so that an upgrade reaches it.
  install: true
  # It and all pipelines stay when the release is removed.
  keep: true

# Refuses invalid pipelines when they are applied. Its configuration, and the right to write its certificate's authority
# there, are of cluster scope.
webhook:
  enabled: false
  port: 9443
  # Ignore: while no operator answers, pipelines are stored all the same; the operator checks them again.
  failurePolicy: Ignore
  timeoutSeconds: 10

# auto: on with more than one replica. on, off.
leaderElection: auto

# Pause between two looks at a Kafka cluster.
sweepInterval: 5s

# Port of /livez, /readyz and /metrics.
httpPort: 8080

# More environment variables: NAME: value. Numbers are written as plain digits.
env: {}
# Those from a Secret, a ConfigMap or the pod, as in a container's env.
envValueFrom: {}

# Arguments of the JVM, after the image's own.
javaOptions: []

resources:
  requests: {cpu: 100m, memory: 384Mi}
  limits: {memory: 640Mi}

# "restricted", field by field. The user is any number but 0; the image does not know it.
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

# On all objects; on the operator's pods.
commonLabels: {}
commonAnnotations: {}
podLabels: {}
podAnnotations: {}

priorityClassName: ""
nodeSelector: {}
tolerations: []
affinity: {}
# labelSelector is filled in when it is absent.
topologySpreadConstraints: []
terminationGracePeriodSeconds: 30
extraVolumes: []
extraVolumeMounts: []

podDisruptionBudget:
  # auto: with more than one replica. on, off.
  enabled: auto
  maxUnavailable: 1

networkPolicy:
  enabled: false
  # Who may read /metrics; everyone when empty. As in an ingress rule's `from`.
  metricsFrom: []
  # Egress rules. Open when empty: the operator needs DNS, the API server, Kafka and port 8080 of the workers.
  egress: []

metrics:
  service:
    annotations: {}
  # Of the operator.
  serviceMonitor:
    enabled: false
    interval: 30s
    labels: {}
  # Of the workers, in all watched namespaces.
  podMonitor:
    enabled: false
    interval: 30s
    labels: {}

prometheusRule:
  enabled: false
  labels: {}
  # Where the people on call can read the chart's README; "#<alert>" is added.
  runbookUrl: helm/hamstring-operator/README.md
  # Labels on every alert.
  alertLabels: {}
  # Names of alerts that are not wanted.
  disabled: []

dashboards:
  enabled: false
  # By which Grafana's sidecar finds them.
  labels: {grafana_dashboard: "1"}
  annotations: {}
  # Another namespace than the release's.
  namespace: ""

# `helm test` asks the operator for its health. With brokers, it also applies a pipeline and waits until it is Ready.
test:
  bootstrapServers: ""
  timeout: 180s

# The HamstringPipeline API, made from the Java types in this module. Do not edit; after a
# change of the types renew it with:
#   ./mvnw -pl crds test -Dtest=CheckedInCrdTest -Dhamstring.renew=true
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: hamstringpipelines.hamstring.io
spec:
  group: hamstring.io
  names:
    kind: HamstringPipeline
    categories:
    - all
    plural: hamstringpipelines
    shortNames:
    - hpl
    singular: hamstringpipeline
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: Ready
      type: string
    - jsonPath: .status.summary.stages
      name: Stages
      type: string
    - jsonPath: .status.summary.workers
      name: Workers
      priority: 1
      type: string
    - jsonPath: .status.summary.standby
      name: Standby
      type: string
    - jsonPath: .status.summary.lag
      name: Lag
      type: integer
    - jsonPath: .status.summary.symptoms
      name: Symptoms
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              alerts:
                default: {}
                description: When a symptom becomes a condition.
                properties:
                  hangingTransaction:
                    default: 15m
                    description: Time for which an open transaction may hold readers up before BlockedByTransaction is raised.
                    maxLength: 24
                    minLength: 2
                    pattern: "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$"
                    type: string
                    x-kubernetes-validations:
                    - message: must be from 10s to 24h
                      rule: duration(self) >= duration('10s') && duration(self) <= duration('24h')
                  lagGrowthWindow:
                    default: 5m
                    description: Time over which lag must grow while transactions are aborted to raise AbortsWhileLagGrows.
                    maxLength: 24
                    minLength: 2
                    pattern: "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$"
                    type: string
                    x-kubernetes-validations:
                    - message: must be from 10s to 24h
                      rule: duration(self) >= duration('10s') && duration(self) <= duration('24h')
                  membershipLoss:
                    default: {}
                    description: How many lost memberships raise RepeatedMembershipLoss.
                    properties:
                      count:
                        default: 3
                        description: Lost memberships of a stage within the window that raise RepeatedMembershipLoss.
                        maximum: 1000
                        minimum: 1
                        type: integer
                      window:
                        default: 10m
                        description: The window.
                        maxLength: 24
                        minLength: 2
                        pattern: "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$"
                        type: string
                        x-kubernetes-validations:
                        - message: must be from 10s to 24h
                          rule: duration(self) >= duration('10s') && duration(self) <= duration('24h')
                    type: object
                  outputSilence:
                    default: 5m
                    description: "Time without a committed transaction, while input arrives, that raises InputWithoutOutput."
                    maxLength: 24
                    minLength: 2
                    pattern: "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$"
                    type: string
                    x-kubernetes-validations:
                    - message: must be from 10s to 24h
                      rule: duration(self) >= duration('10s') && duration(self) <= duration('24h')
                type: object
              audit:
                default: {}
                description: Traces that make an audit of every record possible; off by default.
                properties:
                  recordIds:
                    default: false
                    description: "Whether every output carries, in the header hamstring-record-id, the ids of the records it was made from."
                    type: boolean
                  topic:
                    description: "Topic that takes the ids of records that ended without an output, with the rule that decided. Left out, none are written."
                    maxLength: 249
                    minLength: 1
                    pattern: "^[A-Za-z0-9._-]+$"
                    type: string
                type: object
              batch:
                default: {}
                description: "Bounds of the batches in which records are worked on (HAMSTRING: kafka_transaction_batch)."
                properties:
                  groupCommit:
                    default: {}
                    description: How much finished work one transaction takes.
                    properties:
                      enabled:
                        default: true
                        description: "Whether a transaction may hold more than one batch. Off, every batch is a transaction of its own, as in HAMSTRING."
                        type: boolean
                      maxBytes:
                        default: 16Mi
                        description: "Output bytes in a transaction, at most, such as 16Mi."
                        maxLength: 17
                        minLength: 1
                        pattern: "^[0-9]{1,15}(Ki|Mi|Gi|k|M|G)?$"
                        type: string
                      maxDelay:
                        default: 100ms
                        description: "Cap on how long a transaction is filled. A commit starts as soon as nothing finished is waiting; fewer than 8 records wait for up to 50 ms after a commit, or this if it is shorter."
                        maxLength: 24
                        minLength: 2
                        pattern: "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$"
                        type: string
                        x-kubernetes-validations:
                        - message: must be from 0s to 1m
                          rule: duration(self) >= duration('0s') && duration(self) <= duration('1m')
                      maxRecords:
                        default: 150000
                        description: "Input records in a transaction, at most."
                        maximum: 10000000
                        minimum: 1
                        type: integer
                    type: object
                  size:
                    default: 50
                    description: "Kafka records in a batch, at most, where no other level says otherwise."
                    maximum: 100000
                    minimum: 1
                    type: integer
                  stages:
                    additionalProperties:
                      properties:
                        size:
                          description: "Kafka records in a batch, at most."
                          maximum: 100000
                          minimum: 1
                          type: integer
                        timeout:
                          description: "Time since the first record of a batch after which it is closed, full or not."
                          maxLength: 24
                          minLength: 2
                          pattern: "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$"
                          type: string
                          x-kubernetes-validations:
                          - message: must be from 0s to 1h
                            rule: duration(self) >= duration('0s') && duration(self) <= duration('1h')
                      type: object
                    default:
                      detector:
                        size: 10
                      alerter:
                        size: 25
                    description: "Bounds by stage: the key is a type (detector), HAMSTRING's full name (data_analysis.detector; wins over the type) or the name of a stage of this pipeline (wins over both). Replaces the default, detector 10 and alerter 25, as a whole."
                    maxProperties: 64
                    type: object
                  timeout:
                    default: 50ms
                    description: "Time since the first record of a batch after which it is closed, full or not, where no other level says otherwise."
                    maxLength: 24
                    minLength: 2
                    pattern: "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$"
                    type: string
                    x-kubernetes-validations:
                    - message: must be from 0s to 1h
                      rule: duration(self) >= duration('0s') && duration(self) <= duration('1h')
                  topics:
                    additionalProperties:
                      properties:
                        size:
                          description: "Kafka records in a batch, at most."
                          maximum: 100000
                          minimum: 1
                          type: integer
                        timeout:
                          description: "Time since the first record of a batch after which it is closed, full or not."
                          maxLength: 24
                          minLength: 2
                          pattern: "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$"
                          type: string
                          x-kubernetes-validations:
                          - message: must be from 0s to 1h
                            rule: duration(self) >= duration('0s') && duration(self) <= duration('1h')
                      type: object
                    description: Bounds by full name of an input topic; win over stages. Of several input topics the smallest size and the smallest timeout count.
                    maxProperties: 128
                    type: object
                type: object
              guard:
                default: {}
                description: How the operator treats dead and frozen workers.
                properties:
                  enabled:
                    default: true
                    description: "Whether the operator fences and evicts dead workers, so that their partitions are read again in seconds."
                    type: boolean
                  lostNodes:
                    default: false
                    description: Whether workers on a node that is lost are treated as dead.
                    type: boolean
                  unresponsiveAfter:
                    default: 10s
                    description: Silence after which a worker that is also unready and commits nothing counts as frozen.
                    maxLength: 24
                    minLength: 2
                    pattern: "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$"
                    type: string
                    x-kubernetes-validations:
                    - message: must be from 1s to 1h
                      rule: duration(self) >= duration('1s') && duration(self) <= duration('1h')
                type: object
              kafka:
                description: "How the pipeline reaches Kafka, and which topics it finds there."
                properties:
                  admin:
                    description: What only the operator uses.
                    properties:
                      authentication:
                        description: "The operator's own credentials, so that workers need no administrative rights. Left out, the operator uses those of the workers."
                        properties:
                          certificateAndKey:
                            description: "Where the client certificate and its key stand, such as the keys user.crt and user.key of the Secret that Strimzi writes for a KafkaUser; for tls only."
                            properties:
                              certificate:
                                description: "Key in the Secret under which the PEM certificate chain stands, such as tls.crt."
                                maxLength: 253
                                minLength: 1
                                pattern: "^[-._a-zA-Z0-9]+$"
                                type: string
                              key:
                                description: "Key in the Secret under which the private key stands, such as tls.key: PEM, PKCS#8, without a password. For cert-manager set privateKey.encoding to PKCS8."
                                maxLength: 253
                                minLength: 1
                                pattern: "^[-._a-zA-Z0-9]+$"
                                type: string
                              secretName:
                                description: "Name of the Secret, in the namespace of the pipeline."
                                maxLength: 253
                                minLength: 1
                                pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                                type: string
                            required:
                            - certificate
                            - key
                            - secretName
                            type: object
                          passwordSecret:
                            description: "Where the password stands, such as the key password of the Secret that Strimzi writes for a KafkaUser; for plain and scram only. A line break at its end is left off."
                            properties:
                              password:
                                description: Key in the Secret under which the password stands.
                                maxLength: 253
                                minLength: 1
                                pattern: "^[-._a-zA-Z0-9]+$"
                                type: string
                              secretName:
                                description: "Name of the Secret, in the namespace of the pipeline."
                                maxLength: 253
                                minLength: 1
                                pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                                type: string
                            required:
                            - password
                            - secretName
                            type: object
                          type:
                            description: "The mechanism: tls (client certificate), plain, scram-sha-256 or scram-sha-512."
                            enum:
                            - plain
                            - scram-sha-256
                            - scram-sha-512
                            - tls
                            type: string
                          username:
                            description: User name; for plain and scram only.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - type
                        type: object
                        x-kubernetes-validations:
                        - message: type tls needs certificateAndKey; plain and scram need username and passwordSecret
                          rule: "self.type == 'tls' ? has(self.certificateAndKey) : (has(self.username) && has(self.passwordSecret))"
                    type: object
                  authentication:
                    description: "Credentials of the workers, and of the operator unless admin gives it others. Left out, nobody asks who they are."
                    properties:
                      certificateAndKey:
                        description: "Where the client certificate and its key stand, such as the keys user.crt and user.key of the Secret that Strimzi writes for a KafkaUser; for tls only."
                        properties:
                          certificate:
                            description: "Key in the Secret under which the PEM certificate chain stands, such as tls.crt."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          key:
                            description: "Key in the Secret under which the private key stands, such as tls.key: PEM, PKCS#8, without a password. For cert-manager set privateKey.encoding to PKCS8."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          secretName:
                            description: "Name of the Secret, in the namespace of the pipeline."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: string
                        required:
                        - certificate
                        - key
                        - secretName
                        type: object
                      passwordSecret:
                        description: "Where the password stands, such as the key password of the Secret that Strimzi writes for a KafkaUser; for plain and scram only. A line break at its end is left off."
                        properties:
                          password:
                            description: Key in the Secret under which the password stands.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          secretName:
                            description: "Name of the Secret, in the namespace of the pipeline."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: string
                        required:
                        - password
                        - secretName
                        type: object
                      type:
                        description: "The mechanism: tls (client certificate), plain, scram-sha-256 or scram-sha-512."
                        enum:
                        - plain
                        - scram-sha-256
                        - scram-sha-512
                        - tls
                        type: string
                      username:
                        description: User name; for plain and scram only.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - type
                    type: object
                    x-kubernetes-validations:
                    - message: type tls needs certificateAndKey; plain and scram need username and passwordSecret
                      rule: "self.type == 'tls' ? has(self.certificateAndKey) : (has(self.username) && has(self.passwordSecret))"
                  autoOffsetReset:
                    default: earliest
                    description: "Where a stage that has committed nothing yet begins: at the earliest record, at the latest, or none, which makes the workers wait and report it. Partitions added later and records lost to retention are not affected."
                    enum:
                    - earliest
                    - latest
                    - none
                    type: string
                  bootstrapServers:
                    description: "Addresses by which the cluster is first reached: host:port, several separated by commas."
                    maxLength: 2048
                    minLength: 3
                    pattern: "^(\\[[0-9a-fA-F:.]+\\]|[A-Za-z0-9._-]+):[0-9]{1,5}(,\\s*(\\[[0-9a-fA-F:.]+\\]|[A-Za-z0-9._-]+):[0-9]{1,5})*$"
                    type: string
                  consumerConfig:
                    description: "Further consumer settings as Kafka names them, such as fetch.max.wait.ms. Settings that exactly-once delivery rests on, and those that tls and authentication make, are refused by name. Numbers and truth values need no quotes."
                    x-kubernetes-preserve-unknown-fields: true
                    type: object
                  groupProtocol:
                    default: consumer
                    description: "Group protocol of the workers: consumer (KIP-848, brokers 4.0 and newer) or classic (brokers 3.9 and newer)."
                    enum:
                    - classic
                    - consumer
                    type: string
                  producerConfig:
                    description: "Further producer settings as Kafka names them, such as compression.type. Settings that exactly-once delivery rests on, and those that tls and authentication make, are refused by name. Numbers and truth values need no quotes."
                    x-kubernetes-preserve-unknown-fields: true
                    type: object
                  rack:
                    description: "Lets workers read from brokers of their own zone. Left out, they read from the leaders."
                    properties:
                      topologyKey:
                        description: "Label of the pod whose value becomes the consumer's client.rack, so that it reads from a broker of its own zone where the brokers allow it; such as topology.kubernetes.io/zone, which Kubernetes 1.35 and newer copy from the node to each pod (1.33 and 1.34 with the feature gate PodTopologyLabelsAdmission). A pod without the label has no rack."
                        maxLength: 317
                        minLength: 1
                        pattern: "^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$"
                        type: string
                    required:
                    - topologyKey
                    type: object
                  tls:
                    description: "Encrypts the connection to the brokers. Left out, the connection is plain text; empty, as in tls: {}, the certificate authorities that Java trusts by default count."
                    properties:
                      trustedCertificates:
                        description: "Certificates that sign the brokers' certificates. Left out, the certificate authorities that Java trusts by default count."
                        items:
                          properties:
                            certificate:
                              description: "Key in the Secret under which one or more PEM certificates stand, such as ca.crt."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[-._a-zA-Z0-9]+$"
                              type: string
                            secretName:
                              description: "Name of the Secret, in the namespace of the pipeline."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                          required:
                          - certificate
                          - secretName
                          type: object
                        maxItems: 16
                        type: array
                    type: object
                  topics:
                    default: {}
                    description: How the topics of the pipeline are created.
                    properties:
                      config:
                        description: "Topic settings as Kafka names them, such as retention.ms, applied when a topic is created. Numbers and truth values need no quotes."
                        x-kubernetes-preserve-unknown-fields: true
                        type: object
                      create:
                        default: true
                        description: Whether the operator creates missing topics and adds missing partitions. Topics are never shrunk or deleted.
                        type: boolean
                      partitions:
                        default: 6
                        description: "Partitions per topic. More partitions than a topic has are added, with a warning, because keys then map to other partitions."
                        maximum: 10000
                        minimum: 1
                        type: integer
                      replicationFactor:
                        default: 3
                        description: "Copies of each partition, at most as many as there are brokers."
                        maximum: 15
                        minimum: 1
                        type: integer
                    type: object
                required:
                - bootstrapServers
                type: object
                x-kubernetes-validations:
                - message: "authentication of type tls needs tls; tls: {} trusts what Java trusts"
                  rule: has(self.tls) || ((!has(self.authentication) || self.authentication.type != 'tls') && (!has(self.admin) || !has(self.admin.authentication) || self.admin.authentication.type != 'tls'))
              monitoring:
                description: Where HAMSTRING's monitoring rows go.
                properties:
                  clickhouse:
                    description: "The ClickHouse server that takes them. Left out, none are written. With it the pipeline has a stage of type monitoring that writes them: the one you list, or one of the operator's own, named monitoring, with one worker and the dead-letter topic monitoring-dlt."
                    properties:
                      batchSize:
                        default: 50
                        description: "Rows per insert, at most. Every insert makes a part that ClickHouse has to merge: raise it for thousands of rows a second."
                        maximum: 100000
                        minimum: 1
                        type: integer
                      connectTimeout:
                        default: 5s
                        description: Bound on building a connection.
                        maxLength: 24
                        minLength: 2
                        pattern: "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$"
                        type: string
                        x-kubernetes-validations:
                        - message: must be from 100ms to 10m
                          rule: duration(self) >= duration('100ms') && duration(self) <= duration('10m')
                      credentialsSecret:
                        description: Name of a Secret with the keys username and password.
                        maxLength: 253
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                        type: string
                      database:
                        default: default
                        description: Database that holds the tables; made when it is not there. One with HAMSTRING's own tables is refused.
                        maxLength: 128
                        minLength: 1
                        pattern: "^[A-Za-z_][A-Za-z0-9_]*$"
                        type: string
                      kafkaBatchSize:
                        default: 500
                        description: "Kafka records per batch of the sink, at most."
                        maximum: 100000
                        minimum: 1
                        type: integer
                      operationTimeout:
                        default: 15s
                        description: Bound on one insert.
                        maxLength: 24
                        minLength: 2
                        pattern: "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$"
                        type: string
                        x-kubernetes-validations:
                        - message: must be from 100ms to 10m
                          rule: duration(self) >= duration('100ms') && duration(self) <= duration('10m')
                      trustedCertificates:
                        description: "Certificates that sign the server's, for an https url. Left out, the certificate authorities that Java trusts by default count."
                        items:
                          properties:
                            certificate:
                              description: "Key in the Secret under which one or more PEM certificates stand, such as ca.crt."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[-._a-zA-Z0-9]+$"
                              type: string
                            secretName:
                              description: "Name of the Secret, in the namespace of the pipeline."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                          required:
                          - certificate
                          - secretName
                          type: object
                        maxItems: 16
                        type: array
                      url:
                        description: "Address of its HTTP interface, such as http://clickhouse-server:8123; https for TLS. It holds no user and no password."
                        maxLength: 2048
                        minLength: 8
                        pattern: "^https?://[^\\s/@?#]+(/[^\\s?#]*)?$"
                        type: string
                    required:
                    - url
                    type: object
                type: object
              stages:
                description: The steps of the pipeline. Each is a fleet of workers of its own.
                items:
                  properties:
                    autoscaling:
                      description: "Workers by load, in place of replicas."
                      properties:
                        dryRun:
                          default: false
                          description: "Whether decisions are only shown in status.stages[].scaling; whoever else scales the Deployment decides meanwhile."
                          type: boolean
                        maxReplicas:
                          description: "Workers, at most; more than the partitions of the inputs are never started."
                          maximum: 1000
                          minimum: 1
                          type: integer
                        minReplicas:
                          default: 1
                          description: "Workers, at least."
                          maximum: 1000
                          minimum: 1
                          type: integer
                        targetDrain:
                          default: 60s
                          description: Time in which the present lag is to be worked off.
                          maxLength: 24
                          minLength: 2
                          pattern: "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$"
                          type: string
                          x-kubernetes-validations:
                          - message: must be from 1s to 24h
                            rule: duration(self) >= duration('1s') && duration(self) <= duration('24h')
                      required:
                      - maxReplicas
                      type: object
                      x-kubernetes-validations:
                      - message: minReplicas must not be above maxReplicas
                        rule: '!has(self.minReplicas) || self.minReplicas <= self.maxReplicas'
                    concurrency:
                      default: 1
                      description: "Batches that one worker works on at a time, each of another partition."
                      maximum: 1024
                      minimum: 1
                      type: integer
                    config:
                      description: "Settings of the type itself, checked by it."
                      x-kubernetes-preserve-unknown-fields: true
                      type: object
                    group:
                      description: "Consumer group in place of hamstring_<namespace>_<pipeline>_<stage>, to go on from the offsets of another system."
                      maxLength: 255
                      minLength: 1
                      pattern: ^\S(.*\S)?$
                      type: string
                    inputs:
                      description: What the stage reads. Every stage but a logserver and monitoring needs at least one.
                      properties:
                        stages:
                          description: Names of the stages of this pipeline whose outputs this stage reads. The topic between them gets its name from HAMSTRING's scheme.
                          items:
                            maxLength: 40
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                            type: string
                          maxItems: 32
                          type: array
                          x-kubernetes-list-type: set
                        topics:
                          description: Full names of further topics to read. A logserver without inputs reads hamstring_input-dns.
                          items:
                            maxLength: 249
                            minLength: 1
                            pattern: "^[A-Za-z0-9._-]+$"
                            type: string
                          maxItems: 32
                          type: array
                          x-kubernetes-list-type: set
                      type: object
                    name:
                      description: "Name of the stage, one of its kind in the pipeline; part of object names and ids."
                      maxLength: 40
                      minLength: 1
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                      type: string
                    onPoison:
                      default: {}
                      description: What becomes of a record that fails however often it is worked on.
                      properties:
                        deadLetterTopic:
                          description: "Topic that takes poison records, in the transaction that skips them. Created like the others."
                          maxLength: 249
                          minLength: 1
                          pattern: "^[A-Za-z0-9._-]+$"
                          type: string
                        maxAttempts:
                          default: 3
                          description: Tries before a record counts as poison.
                          maximum: 1000
                          minimum: 1
                          type: integer
                        then:
                          default: stop
                          description: "What happens when there is no dead-letter topic: stop holds the partition until a person decides; skip counts, logs and goes on."
                          enum:
                          - skip
                          - stop
                          type: string
                      type: object
                      x-kubernetes-validations:
                      - message: "then: skip is for stages without a dead-letter topic; leave out one of the two"
                        rule: '!has(self.deadLetterTopic) || !has(self.then) || self.then == ''stop'''
                    outputs:
                      description: What the stage writes beside the topics of the stages that read it.
                      properties:
                        topics:
                          description: Full names of further topics to write. An alerter without outputs writes hamstring_alerts.
                          items:
                            maxLength: 249
                            minLength: 1
                            pattern: "^[A-Za-z0-9._-]+$"
                            type: string
                          maxItems: 32
                          type: array
                          x-kubernetes-list-type: set
                      type: object
                    processor:
                      description: Your own code in place of the built-in of the type; type custom needs it.
                      properties:
                        className:
                          description: A class on the worker's class path that implements the processor interface.
                          maxLength: 512
                          minLength: 1
                          pattern: "^[A-Za-z_$][A-Za-z0-9_$]*(\\.[A-Za-z_$][A-Za-z0-9_$]*)*$"
                          type: string
                        container:
                          description: "A container beside the worker that answers its batches over localhost: image, command, args, env, resources and the other fields of a container."
                          x-kubernetes-preserve-unknown-fields: true
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: give either className or container
                        rule: has(self.className) != has(self.container)
                    replicas:
                      description: Workers. Leave it and autoscaling out to let a HorizontalPodAutoscaler or a person decide.
                      maximum: 1000
                      minimum: 0
                      type: integer
                    standby:
                      default: 0
                      description: "Warm workers beyond replicas, of which one takes over in tenths of a second after a death is reported. groupProtocol consumer only: on classic a join would refuse the commits of those that go on."
                      maximum: 100
                      minimum: 0
                      type: integer
                    template:
                      description: Overrides of the worker pods.
                      properties:
                        affinity:
                          description: "Rules of attraction and repulsion, as in the spec of a Pod."
                          x-kubernetes-preserve-unknown-fields: true
                          type: object
                        annotations:
                          additionalProperties:
                            type: string
                          description: Further annotations of the pods.
                          maxProperties: 64
                          type: object
                        env:
                          description: "Further environment variables of the worker container, as in a container: a list of {name, value} or {name, valueFrom}. An entry replaces the operator's of the same name, except those that name the pod and its paths."
                          type: array
                          maxItems: 64
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        envFrom:
                          description: "Further sources of environment variables of the worker container, as in a container."
                          type: array
                          maxItems: 64
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        image:
                          description: "Image of the worker in place of the operator's default, for instance one that holds your own classes."
                          maxLength: 1024
                          minLength: 1
                          type: string
                        imagePullPolicy:
                          description: When the image is pulled.
                          enum:
                          - Always
                          - IfNotPresent
                          - Never
                          type: string
                        imagePullSecrets:
                          description: "Secrets for pulling images, as in the spec of a Pod: a list of {name: …}."
                          type: array
                          maxItems: 64
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        labels:
                          additionalProperties:
                            type: string
                          description: Further labels of the pods. Those the operator sets stay as they are.
                          maxProperties: 64
                          type: object
                        nodeSelector:
                          additionalProperties:
                            type: string
                          description: "Labels that a node must have, as in the spec of a Pod."
                          maxProperties: 64
                          type: object
                        podSecurityContext:
                          description: Security context of the pods; its fields win over the operator's.
                          x-kubernetes-preserve-unknown-fields: true
                          type: object
                        priorityClassName:
                          description: Priority class of the pods.
                          maxLength: 253
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                        resources:
                          description: "Requests and limits of the worker container, as in a container: {requests: {cpu, memory}, limits: {…}}."
                          x-kubernetes-preserve-unknown-fields: true
                          type: object
                        runtimeClassName:
                          description: Runtime class of the pods.
                          maxLength: 253
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                        schedulerName:
                          description: Scheduler of the pods.
                          maxLength: 253
                          minLength: 1
                          type: string
                        securityContext:
                          description: Security context of the worker container; its fields win over the operator's.
                          x-kubernetes-preserve-unknown-fields: true
                          type: object
                        tolerations:
                          description: "Taints that the pods tolerate, as in the spec of a Pod: a list."
                          type: array
                          maxItems: 64
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        topologySpreadConstraints:
                          description: "How the pods spread over zones and nodes, as in the spec of a Pod: a list."
                          type: array
                          maxItems: 64
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        volumeMounts:
                          description: "Further mounts of the worker container, as in a container: a list."
                          type: array
                          maxItems: 64
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        volumes:
                          description: "Further volumes, as in the spec of a Pod: a list."
                          type: array
                          maxItems: 64
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                      type: object
                    topicName:
                      description: "Name of the stage inside topic names, when it is no legal Kubernetes name, such as RF-dga_detector. Left out, the name of the stage."
                      maxLength: 200
                      minLength: 1
                      pattern: "^[A-Za-z0-9._-]+$"
                      type: string
                    type:
                      description: "What the stage does: one of HAMSTRING's six built-ins; monitoring, which writes monitoring rows to spec.monitoring.clickhouse; or custom, which runs your own code."
                      enum:
                      - alerter
                      - collector
                      - custom
                      - detector
                      - inspector
                      - logserver
                      - monitoring
                      - prefilter
                      type: string
                  required:
                  - name
                  - type
                  type: object
                  x-kubernetes-validations:
                  - message: "give either replicas or autoscaling, not both"
                    rule: '!has(self.replicas) || !has(self.autoscaling)'
                  - message: type custom needs processor.className or processor.container
                    rule: self.type != 'custom' || has(self.processor)
                  - message: a stage needs inputs.stages or inputs.topics; only a logserver and monitoring have a default
                    rule: "self.type in ['logserver', 'monitoring'] || (has(self.inputs) && ((has(self.inputs.stages) && size(self.inputs.stages) > 0) || (has(self.inputs.topics) && size(self.inputs.topics) > 0)))"
                  - message: "onPoison.deadLetterTopic must not be one of inputs.topics: poison would come back for ever"
                    rule: '!has(self.onPoison) || !has(self.onPoison.deadLetterTopic) || !has(self.inputs) || !has(self.inputs.topics) || !(self.onPoison.deadLetterTopic in self.inputs.topics)'
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
              suspend:
                default: false
                description: "Stops all workers, leaves everything else as it is."
                type: boolean
              timeouts:
                default: {}
                description: "Bounds on time. All durations are written with units h, m, s, ms, in this order, such as 50ms, 30s, 5m or 1h30m."
                properties:
                  commitRetry:
                    default: 30s
                    description: "Bound on repeating a plain commit that failed for a passing reason (HAMSTRING: commit_retry_timeout_seconds)."
                    maxLength: 24
                    minLength: 2
                    pattern: "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$"
                    type: string
                    x-kubernetes-validations:
                    - message: must be from 0s to 1h
                      rule: duration(self) >= duration('0s') && duration(self) <= duration('1h')
                  maxPollInterval:
                    default: 5m
                    description: "A batch in work for longer is given up and its records are worked on again (HAMSTRING: max_poll_interval_ms)."
                    maxLength: 24
                    minLength: 2
                    pattern: "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$"
                    type: string
                    x-kubernetes-validations:
                    - message: must be from 1s to 24h
                      rule: duration(self) >= duration('1s') && duration(self) <= duration('24h')
                  message:
                    default: 20s
                    description: "Bound on the delivery of one record (HAMSTRING: message_timeout_ms; delivery.timeout.ms). Shorter than transaction."
                    maxLength: 24
                    minLength: 2
                    pattern: "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$"
                    type: string
                    x-kubernetes-validations:
                    - message: must be from 100ms to 15m
                      rule: duration(self) >= duration('100ms') && duration(self) <= duration('15m')
                  session:
                    default: 45s
                    description: Silence after which the group gives a worker up. Used by groupProtocol classic only; for consumer the brokers decide.
                    maxLength: 24
                    minLength: 2
                    pattern: "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$"
                    type: string
                    x-kubernetes-validations:
                    - message: must be from 1s to 30m
                      rule: duration(self) >= duration('1s') && duration(self) <= duration('30m')
                  shutdown:
                    default: 30s
                    description: Time a worker has after SIGTERM to finish and commit what it works on.
                    maxLength: 24
                    minLength: 2
                    pattern: "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$"
                    type: string
                    x-kubernetes-validations:
                    - message: must be from 1s to 1h
                      rule: duration(self) >= duration('1s') && duration(self) <= duration('1h')
                  transaction:
                    default: 30s
                    description: "The brokers abort a transaction that is open for longer (transaction.timeout.ms). At most what transaction.max.timeout.ms of the brokers allows, 15m by default."
                    maxLength: 24
                    minLength: 2
                    pattern: "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$"
                    type: string
                    x-kubernetes-validations:
                    - message: must be from 1s to 15m
                      rule: duration(self) >= duration('1s') && duration(self) <= duration('15m')
                  transactionApi:
                    default: 15s
                    description: "Bound on each transactional call (HAMSTRING: transaction_api_timeout_seconds; max.block.ms)."
                    maxLength: 24
                    minLength: 2
                    pattern: "^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$"
                    type: string
                    x-kubernetes-validations:
                    - message: must be from 100ms to 15m
                      rule: duration(self) >= duration('100ms') && duration(self) <= duration('15m')
                type: object
                x-kubernetes-validations:
                - message: "message must be shorter than transaction: a record that is still being sent when the brokers abort its transaction is sent in vain"
                  rule: '!has(self.message) || !has(self.transaction) || duration(self.message) < duration(self.transaction)'
                - message: "transactionApi must be shorter than maxPollInterval: a commit that waits for longer costs the membership"
                  rule: '!has(self.transactionApi) || !has(self.maxPollInterval) || duration(self.transactionApi) < duration(self.maxPollInterval)'
            required:
            - kafka
            - stages
            type: object
            x-kubernetes-validations:
            - message: every stage needs a name of its own
              rule: "self.stages.all(s, self.stages.exists_one(t, t.name == s.name))"
            - message: standby needs kafka.groupProtocol consumer
              rule: "!has(self.kafka.groupProtocol) || self.kafka.groupProtocol != 'classic' || self.stages.all(s, !has(s.standby) || s.standby == 0)"
            - message: type monitoring needs spec.monitoring.clickhouse
              rule: "has(self.monitoring) && has(self.monitoring.clickhouse) || self.stages.all(s, !has(s.type) || s.type != 'monitoring')"
            description: What the pipeline is to be.
          status:
            properties:
              conditions:
                description: "Ready, Progressing, SpecValid and one condition per symptom, which is True when it is on alert, False when all is well and Unknown without fresh evidence."
                items:
                  properties:
                    lastTransitionTime:
                      type: string
                      description: When status last changed.
                      format: date-time
                    message:
                      type: string
                      description: "Which stage, pod and topic-partition, with figures, and what to do about it."
                    observedGeneration:
                      type: integer
                      description: Generation of the spec that the condition speaks of.
                    reason:
                      type: string
                      description: "Why, in a stable CamelCase word."
                    status:
                      type: string
                      description: "True, False, or Unknown, which means that there is no fresh evidence."
                      enum:
                      - "False"
                      - "True"
                      - Unknown
                    type:
                      type: string
                      description: "What the condition speaks of, such as Ready or GhostMember."
                  type: object
                  required:
                  - status
                  - type
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
              memory:
                description: What a restarted operator must not forget; of no meaning to others.
                x-kubernetes-preserve-unknown-fields: true
              observedGeneration:
                description: Generation of the spec that this status speaks of.
                type: integer
              stages:
                description: What is known of each stage.
                items:
                  properties:
                    group:
                      description: Consumer group of the stage.
                      type: string
                    lag:
                      description: "Records that are still to be worked on: last stable offset less effective position, over all partitions; left out while unknown."
                      type: integer
                    lagAge:
                      description: How long the oldest of them has been waiting.
                      type: string
                    lastRecovery:
                      description: The latest recovery of a worker of the stage.
                      properties:
                        at:
                          description: "When it began, in RFC 3339."
                          type: string
                        cause:
                          description: "The kind of failure, such as MEMBERSHIP_LOST."
                          type: string
                        took:
                          description: How long it took.
                          type: string
                      type: object
                    name:
                      description: Name of the stage.
                      type: string
                    partitions:
                      description: Partitions of those topics.
                      type: integer
                    roles:
                      description: "What each worker of a stage with standbys is: active, joining (told to, and not yet in the group), standby, or waiting for a first word."
                      items:
                        properties:
                          pod:
                            description: The worker's pod.
                            type: string
                          role:
                            description: "What the worker is: active, joining, standby or waiting."
                            type: string
                        required:
                        - pod
                        type: object
                      type: array
                    scaling:
                      description: The latest decision of the scaler.
                      properties:
                        at:
                          description: "When it decided, in RFC 3339."
                          type: string
                        message:
                          description: "Why, with the figures."
                          type: string
                        reason:
                          description: "Why, in a stable CamelCase word."
                          type: string
                        replicas:
                          description: Workers it asked for.
                          type: integer
                      type: object
                    standby:
                      description: "Ready standbys of wanted standbys, such as 1/1; left out without any."
                      type: string
                    topics:
                      description: Topics that the stage reads.
                      items:
                        type: string
                      type: array
                    workers:
                      description: "Ready workers of wanted workers, such as 2/2; standbys are not among them."
                      type: string
                  required:
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
              summary:
                description: "The pipeline in one line, for kubectl get."
                properties:
                  lag:
                    description: "Records that are still to be worked on, over all stages; left out while unknown."
                    type: integer
                  stages:
                    description: "Stages whose workers are all ready, of all stages, such as 6/6."
                    type: string
                  standby:
                    description: Ready standbys of wanted standbys over all stages; left out without any.
                    type: string
                  symptoms:
                    description: "Conditions that are on alert, worst first, separated by commas; empty when there is none."
                    type: string
                  workers:
                    description: "Ready workers of wanted workers over all stages, standbys apart."
                    type: string
                type: object
            type: object
            description: What the operator sees of the pipeline.
        type: object
        description: "A chain of Kafka consumers, each a fleet of workers, that works on every record exactly once."
    served: true
    storage: true
    subresources:
      status: {}

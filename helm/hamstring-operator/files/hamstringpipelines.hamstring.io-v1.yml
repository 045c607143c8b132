# The HamstringPipeline API, made from the Java types in this module. Do not edit; after a
# change of the types renew it with:
#   ./mvnw -pl crds process-classes -Dhamstring.renew=true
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
    - jsonPath: ".status.conditions[?(@.type==\"Healthy\")].status"
      name: Healthy
      type: string
    - jsonPath: .status.summary.workers
      name: Workers
      type: string
    - jsonPath: .status.summary.standby
      name: Standby
      priority: 1
      type: string
    - jsonPath: .status.summary.lag
      name: Lag
      type: integer
    - jsonPath: .status.summary.lagAge
      name: Lag-Age
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.summary.problems
      name: Problems
      type: string
    - jsonPath: .status.summary.rollout
      name: Rollout
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              alerts:
                default: {}
                description: When conditions in the status become true.
                properties:
                  deadLetterPercent:
                    default: 0
                    description: "Percentage of a stage's records of the last ten minutes that may go to its dead-letter topic before the condition PoisonRecords becomes true. With 0, one dead letter is enough. Skipped records and blocked partitions always raise the condition."
                    maximum: 100
                    minimum: 0
                    type: integer
                  hangingTransaction:
                    default: 15m
                    description: How long an open transaction may keep readers waiting before the condition BlockedByTransaction becomes true.
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 10s to 24h, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('10s') && duration(self) <= duration('24h')"
                  lagGrowthWindow:
                    default: 5m
                    description: Period in which aborted transactions and the growth of the lag are counted for the condition AbortsWhileLagGrows. Also how long records may wait beyond the batch timeout before the condition FallingBehind becomes true.
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 10s to 24h, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('10s') && duration(self) <= duration('24h')"
                  membershipLoss:
                    default: {}
                    description: When the condition RepeatedMembershipLoss becomes true.
                    properties:
                      count:
                        default: 3
                        description: How often the workers of a stage must lose their group membership within window.
                        maximum: 1000
                        minimum: 1
                        type: integer
                      window:
                        default: 10m
                        description: Period in which the losses are counted.
                        maxLength: 24
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: "use a whole number and a unit from 10s to 24h, for example 30s"
                          rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('10s') && duration(self) <= duration('24h')"
                    type: object
                  outputSilence:
                    default: 45s
                    description: How long a stage may receive records without committing a transaction before the condition InputWithoutOutput becomes true.
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 10s to 24h, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('10s') && duration(self) <= duration('24h')"
                type: object
              audit:
                default: {}
                description: Additional data that make it possible to follow every record through the pipeline.
                properties:
                  recordIds:
                    default: false
                    description: "Whether each output record has the header hamstring-record-id, which names its input records."
                    type: boolean
                  topic:
                    description: "Topic for the IDs of input records without output, and the reason why they have none. By default, the workers do not write them."
                    maxLength: 249
                    minLength: 1
                    pattern: "^[A-Za-z0-9._-]+$"
                    type: string
                type: object
              batch:
                default: {}
                description: "How records are grouped into batches and transactions, with the structure of HAMSTRING's kafka_transaction_batch. For a single stage, stages[].batch is simpler."
                properties:
                  groupCommit:
                    default: {}
                    description: How many finished batches one Kafka transaction can contain.
                    properties:
                      enabled:
                        default: true
                        description: "Whether a transaction can contain several batches. If false, each batch has its own transaction, as in HAMSTRING."
                        type: boolean
                      interval:
                        description: "Under steady traffic, a worker commits one transaction in this time, so records wait about half of it in each stage. A shorter time loads the brokers more. It is 100ms if not set, and at most maxDelay."
                        maxLength: 24
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: "use a whole number and a unit from 0s to 1s, for example 1s"
                          rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('0s') && duration(self) <= duration('1s')"
                      maxBytes:
                        default: 16Mi
                        description: "Maximum size of the output records in a transaction, such as 16Mi."
                        maxLength: 11
                        minLength: 1
                        pattern: "^[1-9][0-9]{0,8}(Ki|Mi|Gi|k|M|G)?$"
                        type: string
                      maxDelay:
                        default: 100ms
                        description: How long a transaction may stay open for more batches. It also limits interval.
                        maxLength: 24
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: "use a whole number and a unit from 0s to 1m, for example 30s"
                          rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('0s') && duration(self) <= duration('1m')"
                      maxRecords:
                        default: 150000
                        description: Maximum number of input records in a transaction.
                        maximum: 10000000
                        minimum: 1
                        type: integer
                    type: object
                  size:
                    default: 50
                    description: Maximum number of Kafka records in a batch.
                    maximum: 100000
                    minimum: 1
                    type: integer
                  stages:
                    additionalProperties:
                      properties:
                        size:
                          description: Maximum number of Kafka records in a batch.
                          maximum: 100000
                          minimum: 1
                          type: integer
                        timeout:
                          description: "How long a batch that is not full waits for more records. With groupCommit, the value 50ms makes no batch wait; any other value does."
                          maxLength: 24
                          minLength: 2
                          type: string
                          x-kubernetes-validations:
                          - message: "use a whole number and a unit from 0s to 1h, for example 30s"
                            rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('0s') && duration(self) <= duration('1h')"
                      type: object
                    default:
                      detector:
                        size: 10
                      alerter:
                        size: 25
                    description: "Size and timeout for some of the stages. A key is a stage type such as detector, HAMSTRING's module name such as data_analysis.detector, or the name of a stage. If several keys match a stage, the stage name wins, then the module name."
                    maxProperties: 64
                    type: object
                  timeout:
                    default: 50ms
                    description: "How long a batch that is not full waits for more records. The default of 50ms means 'do not wait': a worker processes records as they arrive, and groupCommit commits several batches together. Any other value waits, and so does 50ms without groupCommit."
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 0s to 1h, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('0s') && duration(self) <= duration('1h')"
                  topics:
                    additionalProperties:
                      properties:
                        size:
                          description: Maximum number of Kafka records in a batch.
                          maximum: 100000
                          minimum: 1
                          type: integer
                        timeout:
                          description: "How long a batch that is not full waits for more records. With groupCommit, the value 50ms makes no batch wait; any other value does."
                          maxLength: 24
                          minLength: 2
                          type: string
                          x-kubernetes-validations:
                          - message: "use a whole number and a unit from 0s to 1h, for example 30s"
                            rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('0s') && duration(self) <= duration('1h')"
                      type: object
                    description: "Size and timeout for stages that read a topic. A key is the full name of the topic. Values here win over those in stages. If a stage reads several of these topics, the smallest values apply."
                    maxProperties: 128
                    type: object
                type: object
              fencing:
                default: {}
                description: How the operator handles dead and frozen workers.
                properties:
                  enabled:
                    default: true
                    description: "Whether the operator removes dead workers from their consumer group. Other workers then take over their partitions within seconds, instead of after the session timeout."
                    type: boolean
                  lostNodes:
                    default: true
                    description: "Whether the operator fences an unresponsive worker without waiting for its kubelet, which a lost node does not have. If false, the kubelet must also report the worker as not ready."
                    type: boolean
                  unresponsiveAfter:
                    default: 5s
                    description: "How long a worker may not respond before the operator fences it. It must also commit nothing although records wait, while another worker responds. A worker that has just started or was unresponsive before gets up to four times as long."
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 1s to 1h, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('1s') && duration(self) <= duration('1h')"
                type: object
              guard:
                description: "Deprecated: use fencing."
                properties:
                  enabled:
                    description: "Deprecated: use fencing.enabled."
                    type: boolean
                  lostNodes:
                    description: "Deprecated: use fencing.lostNodes."
                    type: boolean
                  unresponsiveAfter:
                    description: "Deprecated: use fencing.unresponsiveAfter."
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 1s to 1h, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('1s') && duration(self) <= duration('1h')"
                type: object
              kafka:
                description: "How the pipeline connects to Kafka, and how its topics are created."
                properties:
                  admin:
                    description: Settings for the operator's own connection to Kafka.
                    properties:
                      authentication:
                        description: "Credentials of the operator. With credentials of its own, the operator can have administrative permissions that the workers lack. By default, it uses the credentials of the workers."
                        properties:
                          certificateAndKey:
                            description: "Deprecated: use certificateSecret and keySecret."
                            properties:
                              certificate:
                                description: "Deprecated: use certificateSecret.key."
                                maxLength: 253
                                minLength: 1
                                pattern: "^[-._a-zA-Z0-9]+$"
                                type: string
                              key:
                                description: "Deprecated: use keySecret.key."
                                maxLength: 253
                                minLength: 1
                                pattern: "^[-._a-zA-Z0-9]+$"
                                type: string
                              secretName:
                                description: "Deprecated: use certificateSecret.name and keySecret.name."
                                maxLength: 253
                                minLength: 1
                                pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                                type: string
                            required:
                            - certificate
                            - key
                            - secretName
                            type: object
                          certificateSecret:
                            description: "Secret entry with the client certificate and its chain in PEM format, for tls. For a Strimzi KafkaUser, key is user.crt."
                            properties:
                              key:
                                description: Key of the entry in the Secret.
                                maxLength: 253
                                minLength: 1
                                pattern: "^[-._a-zA-Z0-9]+$"
                                type: string
                              name:
                                description: Name of the Secret. It must be in the namespace of the pipeline.
                                maxLength: 253
                                minLength: 1
                                pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                                type: string
                              password:
                                description: "Deprecated: use key."
                                maxLength: 253
                                minLength: 1
                                pattern: "^[-._a-zA-Z0-9]+$"
                                type: string
                              secretName:
                                description: "Deprecated: use name."
                                maxLength: 253
                                minLength: 1
                                pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                                type: string
                            type: object
                            x-kubernetes-validations:
                            - message: set name and key
                              rule: (has(self.name) || has(self.secretName)) && (has(self.key) || has(self.password))
                          clientId:
                            description: "Client ID for the token endpoint, for oauthbearer."
                            maxLength: 253
                            minLength: 1
                            type: string
                          clientSecret:
                            description: "Secret entry with the client secret for the token endpoint, for oauthbearer."
                            properties:
                              key:
                                description: Key of the entry in the Secret.
                                maxLength: 253
                                minLength: 1
                                pattern: "^[-._a-zA-Z0-9]+$"
                                type: string
                              name:
                                description: Name of the Secret. It must be in the namespace of the pipeline.
                                maxLength: 253
                                minLength: 1
                                pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                                type: string
                              password:
                                description: "Deprecated: use key."
                                maxLength: 253
                                minLength: 1
                                pattern: "^[-._a-zA-Z0-9]+$"
                                type: string
                              secretName:
                                description: "Deprecated: use name."
                                maxLength: 253
                                minLength: 1
                                pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                                type: string
                            type: object
                            x-kubernetes-validations:
                            - message: set name and key
                              rule: (has(self.name) || has(self.secretName)) && (has(self.key) || has(self.password))
                          extensions:
                            additionalProperties:
                              type: string
                            description: "SASL extensions that clients send with their token, for oauthbearer. Confluent Cloud needs logicalCluster and identityPoolId. Names have only letters."
                            maxProperties: 16
                            type: object
                          keySecret:
                            description: "Secret entry with the private key of the client certificate, for tls: PEM, PKCS#8, without a password. For a Strimzi KafkaUser, key is user.key. With cert-manager, set privateKey.encoding to PKCS8."
                            properties:
                              key:
                                description: Key of the entry in the Secret.
                                maxLength: 253
                                minLength: 1
                                pattern: "^[-._a-zA-Z0-9]+$"
                                type: string
                              name:
                                description: Name of the Secret. It must be in the namespace of the pipeline.
                                maxLength: 253
                                minLength: 1
                                pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                                type: string
                              password:
                                description: "Deprecated: use key."
                                maxLength: 253
                                minLength: 1
                                pattern: "^[-._a-zA-Z0-9]+$"
                                type: string
                              secretName:
                                description: "Deprecated: use name."
                                maxLength: 253
                                minLength: 1
                                pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                                type: string
                            type: object
                            x-kubernetes-validations:
                            - message: set name and key
                              rule: (has(self.name) || has(self.secretName)) && (has(self.key) || has(self.password))
                          passwordSecret:
                            description: "Secret entry with the password, for plain and scram. For a Strimzi KafkaUser, name is the name of the KafkaUser and key is password."
                            properties:
                              key:
                                description: Key of the entry in the Secret.
                                maxLength: 253
                                minLength: 1
                                pattern: "^[-._a-zA-Z0-9]+$"
                                type: string
                              name:
                                description: Name of the Secret. It must be in the namespace of the pipeline.
                                maxLength: 253
                                minLength: 1
                                pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                                type: string
                              password:
                                description: "Deprecated: use key."
                                maxLength: 253
                                minLength: 1
                                pattern: "^[-._a-zA-Z0-9]+$"
                                type: string
                              secretName:
                                description: "Deprecated: use name."
                                maxLength: 253
                                minLength: 1
                                pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                                type: string
                            type: object
                            x-kubernetes-validations:
                            - message: set name and key
                              rule: (has(self.name) || has(self.secretName)) && (has(self.key) || has(self.password))
                          scope:
                            description: "Scope of the access token, for oauthbearer. By default, the token endpoint decides."
                            maxLength: 1024
                            minLength: 1
                            type: string
                          tokenEndpointTrustedCertificates:
                            description: "Certificates of the authorities that signed the certificate of the token endpoint, for oauthbearer. By default, clients trust the public authorities that Java knows."
                            items:
                              properties:
                                certificate:
                                  description: "Deprecated: use key."
                                  maxLength: 253
                                  minLength: 1
                                  pattern: "^[-._a-zA-Z0-9]+$"
                                  type: string
                                key:
                                  description: "Key of the entry, such as ca.crt. The entry contains one or more certificates in PEM format."
                                  maxLength: 253
                                  minLength: 1
                                  pattern: "^[-._a-zA-Z0-9]+$"
                                  type: string
                                kind:
                                  default: Secret
                                  description: "Secret or ConfigMap, the kind of the object that contains the certificates."
                                  enum:
                                  - ConfigMap
                                  - Secret
                                  type: string
                                name:
                                  description: Name of the Secret or ConfigMap. It must be in the namespace of the pipeline.
                                  maxLength: 253
                                  minLength: 1
                                  pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                                  type: string
                                secretName:
                                  description: "Deprecated: use name."
                                  maxLength: 253
                                  minLength: 1
                                  pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                                  type: string
                              type: object
                              x-kubernetes-validations:
                              - message: set name and key
                                rule: (has(self.name) || has(self.secretName)) && (has(self.key) || has(self.certificate))
                            maxItems: 16
                            type: array
                          tokenEndpointUrl:
                            description: "Address from which clients get an access token with their client ID and secret, for oauthbearer. The operator uses it only if the chart's value kafka.allowedTokenUrls contains it."
                            maxLength: 2048
                            minLength: 8
                            pattern: "^https?://[^\\s/@?#,]+(/[^\\s?#,]*)?$"
                            type: string
                          tokenFile:
                            description: "Path of a file with an access token, for oauthbearer, instead of a token endpoint. Mount the file with template.volumes and template.volumeMounts, for example a projected service account token. Clients read it again when the token expires."
                            maxLength: 1024
                            minLength: 2
                            pattern: "^/[^\\s,]+$"
                            type: string
                          type:
                            description: "Mechanism: tls for a client certificate; plain, scram-sha-256 or scram-sha-512 for a user name and password; oauthbearer for an OAuth 2.0 access token; aws-msk-iam for Amazon MSK with the IAM role of the pod's ServiceAccount."
                            enum:
                            - aws-msk-iam
                            - oauthbearer
                            - plain
                            - scram-sha-256
                            - scram-sha-512
                            - tls
                            type: string
                          username:
                            description: "User name, for plain and scram."
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - type
                        type: object
                        x-kubernetes-validations:
                        - message: type tls needs certificateSecret and keySecret
                          rule: '!has(self.type) || self.type != ''tls'' || has(self.certificateSecret) && has(self.keySecret) || has(self.certificateAndKey)'
                        - message: types plain and scram need username and passwordSecret
                          rule: "!has(self.type) || !(self.type in ['plain', 'scram-sha-256', 'scram-sha-512']) || has(self.username) && has(self.passwordSecret)"
                        - message: "type oauthbearer needs either tokenFile, or tokenEndpointUrl with clientId and clientSecret"
                          rule: "!has(self.type) || self.type != 'oauthbearer' || (has(self.tokenFile) ? !has(self.tokenEndpointUrl) : has(self.tokenEndpointUrl) && has(self.clientId) && has(self.clientSecret))"
                    type: object
                  authentication:
                    description: "Credentials of the workers. By default, they connect without authentication."
                    properties:
                      certificateAndKey:
                        description: "Deprecated: use certificateSecret and keySecret."
                        properties:
                          certificate:
                            description: "Deprecated: use certificateSecret.key."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          key:
                            description: "Deprecated: use keySecret.key."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          secretName:
                            description: "Deprecated: use certificateSecret.name and keySecret.name."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: string
                        required:
                        - certificate
                        - key
                        - secretName
                        type: object
                      certificateSecret:
                        description: "Secret entry with the client certificate and its chain in PEM format, for tls. For a Strimzi KafkaUser, key is user.crt."
                        properties:
                          key:
                            description: Key of the entry in the Secret.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          name:
                            description: Name of the Secret. It must be in the namespace of the pipeline.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: string
                          password:
                            description: "Deprecated: use key."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          secretName:
                            description: "Deprecated: use name."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: string
                        type: object
                        x-kubernetes-validations:
                        - message: set name and key
                          rule: (has(self.name) || has(self.secretName)) && (has(self.key) || has(self.password))
                      clientId:
                        description: "Client ID for the token endpoint, for oauthbearer."
                        maxLength: 253
                        minLength: 1
                        type: string
                      clientSecret:
                        description: "Secret entry with the client secret for the token endpoint, for oauthbearer."
                        properties:
                          key:
                            description: Key of the entry in the Secret.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          name:
                            description: Name of the Secret. It must be in the namespace of the pipeline.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: string
                          password:
                            description: "Deprecated: use key."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          secretName:
                            description: "Deprecated: use name."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: string
                        type: object
                        x-kubernetes-validations:
                        - message: set name and key
                          rule: (has(self.name) || has(self.secretName)) && (has(self.key) || has(self.password))
                      extensions:
                        additionalProperties:
                          type: string
                        description: "SASL extensions that clients send with their token, for oauthbearer. Confluent Cloud needs logicalCluster and identityPoolId. Names have only letters."
                        maxProperties: 16
                        type: object
                      keySecret:
                        description: "Secret entry with the private key of the client certificate, for tls: PEM, PKCS#8, without a password. For a Strimzi KafkaUser, key is user.key. With cert-manager, set privateKey.encoding to PKCS8."
                        properties:
                          key:
                            description: Key of the entry in the Secret.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          name:
                            description: Name of the Secret. It must be in the namespace of the pipeline.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: string
                          password:
                            description: "Deprecated: use key."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          secretName:
                            description: "Deprecated: use name."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: string
                        type: object
                        x-kubernetes-validations:
                        - message: set name and key
                          rule: (has(self.name) || has(self.secretName)) && (has(self.key) || has(self.password))
                      passwordSecret:
                        description: "Secret entry with the password, for plain and scram. For a Strimzi KafkaUser, name is the name of the KafkaUser and key is password."
                        properties:
                          key:
                            description: Key of the entry in the Secret.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          name:
                            description: Name of the Secret. It must be in the namespace of the pipeline.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: string
                          password:
                            description: "Deprecated: use key."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          secretName:
                            description: "Deprecated: use name."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: string
                        type: object
                        x-kubernetes-validations:
                        - message: set name and key
                          rule: (has(self.name) || has(self.secretName)) && (has(self.key) || has(self.password))
                      scope:
                        description: "Scope of the access token, for oauthbearer. By default, the token endpoint decides."
                        maxLength: 1024
                        minLength: 1
                        type: string
                      tokenEndpointTrustedCertificates:
                        description: "Certificates of the authorities that signed the certificate of the token endpoint, for oauthbearer. By default, clients trust the public authorities that Java knows."
                        items:
                          properties:
                            certificate:
                              description: "Deprecated: use key."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[-._a-zA-Z0-9]+$"
                              type: string
                            key:
                              description: "Key of the entry, such as ca.crt. The entry contains one or more certificates in PEM format."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[-._a-zA-Z0-9]+$"
                              type: string
                            kind:
                              default: Secret
                              description: "Secret or ConfigMap, the kind of the object that contains the certificates."
                              enum:
                              - ConfigMap
                              - Secret
                              type: string
                            name:
                              description: Name of the Secret or ConfigMap. It must be in the namespace of the pipeline.
                              maxLength: 253
                              minLength: 1
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                            secretName:
                              description: "Deprecated: use name."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                          type: object
                          x-kubernetes-validations:
                          - message: set name and key
                            rule: (has(self.name) || has(self.secretName)) && (has(self.key) || has(self.certificate))
                        maxItems: 16
                        type: array
                      tokenEndpointUrl:
                        description: "Address from which clients get an access token with their client ID and secret, for oauthbearer. The operator uses it only if the chart's value kafka.allowedTokenUrls contains it."
                        maxLength: 2048
                        minLength: 8
                        pattern: "^https?://[^\\s/@?#,]+(/[^\\s?#,]*)?$"
                        type: string
                      tokenFile:
                        description: "Path of a file with an access token, for oauthbearer, instead of a token endpoint. Mount the file with template.volumes and template.volumeMounts, for example a projected service account token. Clients read it again when the token expires."
                        maxLength: 1024
                        minLength: 2
                        pattern: "^/[^\\s,]+$"
                        type: string
                      type:
                        description: "Mechanism: tls for a client certificate; plain, scram-sha-256 or scram-sha-512 for a user name and password; oauthbearer for an OAuth 2.0 access token; aws-msk-iam for Amazon MSK with the IAM role of the pod's ServiceAccount."
                        enum:
                        - aws-msk-iam
                        - oauthbearer
                        - plain
                        - scram-sha-256
                        - scram-sha-512
                        - tls
                        type: string
                      username:
                        description: "User name, for plain and scram."
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - type
                    type: object
                    x-kubernetes-validations:
                    - message: type tls needs certificateSecret and keySecret
                      rule: '!has(self.type) || self.type != ''tls'' || has(self.certificateSecret) && has(self.keySecret) || has(self.certificateAndKey)'
                    - message: types plain and scram need username and passwordSecret
                      rule: "!has(self.type) || !(self.type in ['plain', 'scram-sha-256', 'scram-sha-512']) || has(self.username) && has(self.passwordSecret)"
                    - message: "type oauthbearer needs either tokenFile, or tokenEndpointUrl with clientId and clientSecret"
                      rule: "!has(self.type) || self.type != 'oauthbearer' || (has(self.tokenFile) ? !has(self.tokenEndpointUrl) : has(self.tokenEndpointUrl) && has(self.clientId) && has(self.clientSecret))"
                  autoOffsetReset:
                    default: earliest
                    description: "Where a stage starts if its consumer group has no committed offset: earliest, latest, or none. With none, the workers report the missing offset and wait."
                    enum:
                    - earliest
                    - latest
                    - none
                    type: string
                  bootstrapServers:
                    description: "Addresses of one or more brokers, as host:port, separated by commas. A host without a domain, such as kafka, is a Service in the namespace of the pipeline."
                    maxLength: 2048
                    minLength: 3
                    pattern: "^(\\[[0-9a-fA-F:.]+\\]|[A-Za-z0-9._-]+):[0-9]{1,5}(,\\s*(\\[[0-9a-fA-F:.]+\\]|[A-Za-z0-9._-]+):[0-9]{1,5})*$"
                    type: string
                  consumerConfig:
                    description: "Additional settings of the Kafka consumers, such as fetch.max.wait.ms. Settings that have a field in this spec, or that exactly-once processing depends on, are rejected."
                    x-kubernetes-preserve-unknown-fields: true
                    type: object
                  groupProtocol:
                    default: consumer
                    description: "Protocol of the consumer groups: consumer (KIP-848) needs brokers 4.0 or newer, classic works with brokers 3.7 or newer."
                    enum:
                    - classic
                    - consumer
                    type: string
                  producerConfig:
                    description: "Additional settings of the Kafka producers, such as compression.type. Settings that have a field in this spec, or that exactly-once processing depends on, are rejected."
                    x-kubernetes-preserve-unknown-fields: true
                    type: object
                  rack:
                    description: Lets workers read from the nearest replica instead of the leader.
                    properties:
                      topologyKey:
                        description: "Pod label that contains the zone, usually topology.kubernetes.io/zone. Its value becomes client.rack. Kubernetes 1.35 and newer copy this label from the node to its pods; 1.33 and 1.34 do so with the feature gate PodTopologyLabelsAdmission. Pods without the label read from the leaders."
                        maxLength: 317
                        minLength: 1
                        pattern: "^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$"
                        type: string
                    required:
                    - topologyKey
                    type: object
                  tls:
                    description: "Encrypts connections to the brokers. Use an empty object, tls: {}, for brokers with certificates of a public authority. By default, connections are not encrypted."
                    properties:
                      trustedCertificates:
                        description: "Certificates of the authorities that signed the brokers' certificates. By default, the clients trust the public authorities that Java knows."
                        items:
                          properties:
                            certificate:
                              description: "Deprecated: use key."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[-._a-zA-Z0-9]+$"
                              type: string
                            key:
                              description: "Key of the entry, such as ca.crt. The entry contains one or more certificates in PEM format."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[-._a-zA-Z0-9]+$"
                              type: string
                            kind:
                              default: Secret
                              description: "Secret or ConfigMap, the kind of the object that contains the certificates."
                              enum:
                              - ConfigMap
                              - Secret
                              type: string
                            name:
                              description: Name of the Secret or ConfigMap. It must be in the namespace of the pipeline.
                              maxLength: 253
                              minLength: 1
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                            secretName:
                              description: "Deprecated: use name."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                          type: object
                          x-kubernetes-validations:
                          - message: set name and key
                            rule: (has(self.name) || has(self.secretName)) && (has(self.key) || has(self.certificate))
                        maxItems: 16
                        type: array
                    type: object
                  topics:
                    default: {}
                    description: How the operator creates the topics of the pipeline.
                    properties:
                      config:
                        description: "Kafka's topic settings, such as retention.ms, for topics that the operator creates. Without retention.ms, a new topic between stages keeps records at least as long as the topics that they come from."
                        x-kubernetes-preserve-unknown-fields: true
                        type: object
                      create:
                        default: true
                        description: Whether the operator creates missing topics and adds missing partitions. It never deletes topics or partitions.
                        type: boolean
                      growExisting:
                        description: "Whether the operator adds missing partitions to existing topics that others may use: inputs, outputs, dead-letter topics and the audit topic. The input of your own stage with state needs it too, because keys would lose their state. Kafka cannot undo this, and keys move to other partitions for all users of the topic. By default, these topics stay as they are."
                        type: boolean
                      partitions:
                        default: 6
                        description: "Partitions of each new topic. The operator also adds missing partitions to the topics between stages, and to other existing topics only with growExisting. Records with the same key can then be in different partitions."
                        maximum: 10000
                        minimum: 1
                        type: integer
                      prefix:
                        description: "Prefix for the names of topics that the pipeline writes and that the spec does not name: those between stages, hamstring_alerts and the monitoring topics. With different prefixes, several copies of a pipeline can use the same Kafka cluster. Changing the prefix of a running pipeline creates new topics, and records in the old ones are not processed."
                        maxLength: 100
                        minLength: 1
                        pattern: "^[A-Za-z0-9._-]+$"
                        type: string
                      replicationFactor:
                        default: 3
                        description: "Replicas of each partition of a new topic. If Kafka refuses this number because it has too few brokers, the topic gets as many replicas as Kafka accepts, and an Event says so."
                        maximum: 15
                        minimum: 1
                        type: integer
                    type: object
                required:
                - bootstrapServers
                type: object
                x-kubernetes-validations:
                - message: "authentication of type tls needs kafka.tls; use tls: {} to trust public authorities"
                  rule: has(self.tls) || (!has(self.authentication) || !has(self.authentication.type) || self.authentication.type != 'tls') && (!has(self.admin) || !has(self.admin.authentication) || !has(self.admin.authentication.type) || self.admin.authentication.type != 'tls')
              monitoring:
                description: Where the pipeline stores monitoring data.
                properties:
                  clickhouse:
                    description: "ClickHouse server for monitoring data, in HAMSTRING's tables. The operator then adds a stage with the name monitoring that writes the data, unless the spec has a stage of type monitoring."
                    properties:
                      batchSize:
                        default: 50
                        description: "Maximum number of rows in one insert. Use a higher value if the pipeline writes thousands of rows per second, because ClickHouse stores each insert separately at first."
                        maximum: 100000
                        minimum: 1
                        type: integer
                      connectTimeout:
                        default: 5s
                        description: How long connecting to the server may take.
                        maxLength: 24
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: "use a whole number and a unit from 100ms to 10m, for example 30s"
                          rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('100ms') && duration(self) <= duration('10m')"
                      credentialsSecret:
                        description: "Deprecated: use usernameSecret and passwordSecret."
                        maxLength: 253
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                        type: string
                      database:
                        default: default
                        description: Database for the tables. The workers create it if it does not exist. It must not contain tables that HAMSTRING itself created.
                        maxLength: 128
                        minLength: 1
                        pattern: "^[A-Za-z_][A-Za-z0-9_]*$"
                        type: string
                      kafkaBatchSize:
                        default: 500
                        description: Maximum number of Kafka records that a monitoring worker processes together.
                        maximum: 100000
                        minimum: 1
                        type: integer
                      operationTimeout:
                        default: 15s
                        description: How long one insert may take.
                        maxLength: 24
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: "use a whole number and a unit from 100ms to 10m, for example 30s"
                          rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('100ms') && duration(self) <= duration('10m')"
                      passwordSecret:
                        description: "Secret entry with the password. By default, the workers send no password."
                        properties:
                          key:
                            description: Key of the entry in the Secret.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          name:
                            description: Name of the Secret. It must be in the namespace of the pipeline.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: string
                          password:
                            description: "Deprecated: use key."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          secretName:
                            description: "Deprecated: use name."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: string
                        type: object
                        x-kubernetes-validations:
                        - message: set name and key
                          rule: (has(self.name) || has(self.secretName)) && (has(self.key) || has(self.password))
                      trustedCertificates:
                        description: "Certificates of the authorities that signed the server's certificate, for an https address. By default, the workers trust the public authorities that Java knows."
                        items:
                          properties:
                            certificate:
                              description: "Deprecated: use key."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[-._a-zA-Z0-9]+$"
                              type: string
                            key:
                              description: "Key of the entry, such as ca.crt. The entry contains one or more certificates in PEM format."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[-._a-zA-Z0-9]+$"
                              type: string
                            kind:
                              default: Secret
                              description: "Secret or ConfigMap, the kind of the object that contains the certificates."
                              enum:
                              - ConfigMap
                              - Secret
                              type: string
                            name:
                              description: Name of the Secret or ConfigMap. It must be in the namespace of the pipeline.
                              maxLength: 253
                              minLength: 1
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                            secretName:
                              description: "Deprecated: use name."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                          type: object
                          x-kubernetes-validations:
                          - message: set name and key
                            rule: (has(self.name) || has(self.secretName)) && (has(self.key) || has(self.certificate))
                        maxItems: 16
                        type: array
                      url:
                        description: "Address of the server's HTTP interface, such as http://clickhouse:8123 or https://clickhouse:8443."
                        maxLength: 2048
                        minLength: 8
                        pattern: "^https?://[^\\s/@?#]+(/[^\\s?#]*)?$"
                        type: string
                      username:
                        description: "User name. By default, ClickHouse's user default."
                        maxLength: 253
                        minLength: 1
                        type: string
                      usernameSecret:
                        description: Secret entry with the user name. It is used if username is missing.
                        properties:
                          key:
                            description: Key of the entry in the Secret.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          name:
                            description: Name of the Secret. It must be in the namespace of the pipeline.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: string
                          password:
                            description: "Deprecated: use key."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          secretName:
                            description: "Deprecated: use name."
                            maxLength: 253
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                            type: string
                        type: object
                        x-kubernetes-validations:
                        - message: set name and key
                          rule: (has(self.name) || has(self.secretName)) && (has(self.key) || has(self.password))
                    required:
                    - url
                    type: object
                type: object
              replays:
                description: Requests to process records again or to skip one; at most one for each stage. status.replays shows the results.
                items:
                  properties:
                    action:
                      description: "The actions fromBeginning, fromTime and fromOffsets move the stage's offsets; it then writes its outputs again, and its state starts empty. fromOffsets with a record that blocks its partition only tries that record again. skip passes such records. deadLetters processes the stage's dead letters again. keepState and discardState let partitions continue whose state does not match their offset, with the changelog's state or with none. fromDatabase lets a stage of type sql continue from where its restored database is, and applies no record twice."
                      enum:
                      - deadLetters
                      - discardState
                      - fromBeginning
                      - fromDatabase
                      - fromOffsets
                      - fromTime
                      - keepState
                      - skip
                      type: string
                    dryRun:
                      default: false
                      description: Whether status.replays only shows what the request would do.
                      type: boolean
                    id:
                      description: "Identifies the request, which runs once. For the next one, choose an ID that the stage has not had."
                      maxLength: 63
                      pattern: "^[A-Za-z0-9._-]+$"
                      type: string
                    offsets:
                      description: "For fromOffsets: the next record in each of these partitions. For skip: the records to skip."
                      items:
                        properties:
                          offset:
                            description: Offset of the record.
                            maximum: 1000000000000000
                            minimum: 0
                            type: integer
                          partition:
                            description: Number of the partition.
                            maximum: 1000000
                            minimum: 0
                            type: integer
                          topic:
                            description: An input topic of the stage.
                            maxLength: 249
                            pattern: "^[A-Za-z0-9._-]+$"
                            type: string
                        required:
                        - offset
                        - partition
                        - topic
                        type: object
                      maxItems: 1000
                      type: array
                    stage:
                      description: Name of the stage.
                      maxLength: 63
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                      type: string
                    time:
                      description: "For fromTime: the earliest timestamp, such as 2026-03-01T00:00:00Z."
                      maxLength: 40
                      type: string
                  required:
                  - action
                  - id
                  - stage
                  type: object
                maxItems: 64
                type: array
              schemaRegistry:
                description: "Schema registry for stages that read or write Avro, Protobuf or JSON Schema. A stage uses it with inputs.valueFormat, inputs.keyFormat or outputs.schemas."
                properties:
                  mapping:
                    description: "How records become JSON and keys. Use v2 for a new pipeline: it names the records of unions, and gives text keys without quotes. The default is v1, because a change can alter the keys and values that your tables and topics hold."
                    enum:
                    - v1
                    - v2
                    type: string
                  passwordSecret:
                    description: Secret entry with the user's password.
                    properties:
                      key:
                        description: Key of the entry in the Secret.
                        maxLength: 253
                        minLength: 1
                        pattern: "^[-._a-zA-Z0-9]+$"
                        type: string
                      name:
                        description: Name of the Secret. It must be in the namespace of the pipeline.
                        maxLength: 253
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                        type: string
                      password:
                        description: "Deprecated: use key."
                        maxLength: 253
                        minLength: 1
                        pattern: "^[-._a-zA-Z0-9]+$"
                        type: string
                      secretName:
                        description: "Deprecated: use name."
                        maxLength: 253
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: set name and key
                      rule: (has(self.name) || has(self.secretName)) && (has(self.key) || has(self.password))
                  trustedCertificates:
                    description: "Certificates of the authorities that signed the registry's certificate, for an https address. By default, the workers trust the public authorities that Java knows."
                    items:
                      properties:
                        certificate:
                          description: "Deprecated: use key."
                          maxLength: 253
                          minLength: 1
                          pattern: "^[-._a-zA-Z0-9]+$"
                          type: string
                        key:
                          description: "Key of the entry, such as ca.crt. The entry contains one or more certificates in PEM format."
                          maxLength: 253
                          minLength: 1
                          pattern: "^[-._a-zA-Z0-9]+$"
                          type: string
                        kind:
                          default: Secret
                          description: "Secret or ConfigMap, the kind of the object that contains the certificates."
                          enum:
                          - ConfigMap
                          - Secret
                          type: string
                        name:
                          description: Name of the Secret or ConfigMap. It must be in the namespace of the pipeline.
                          maxLength: 253
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                        secretName:
                          description: "Deprecated: use name."
                          maxLength: 253
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                      type: object
                      x-kubernetes-validations:
                      - message: set name and key
                        rule: (has(self.name) || has(self.secretName)) && (has(self.key) || has(self.certificate))
                    maxItems: 16
                    type: array
                  url:
                    description: "Address of the registry's API, such as https://schema-registry:8081. For Apicurio, include the path of its Confluent API, such as /apis/ccompat/v6."
                    maxLength: 2048
                    minLength: 8
                    pattern: "^https?://[^\\s/@?#]+(/[^\\s?#]*)?$"
                    type: string
                  username:
                    description: User name or API key for basic authentication.
                    maxLength: 253
                    minLength: 1
                    type: string
                  usernameSecret:
                    description: Secret entry with the user name. It is used if username is missing.
                    properties:
                      key:
                        description: Key of the entry in the Secret.
                        maxLength: 253
                        minLength: 1
                        pattern: "^[-._a-zA-Z0-9]+$"
                        type: string
                      name:
                        description: Name of the Secret. It must be in the namespace of the pipeline.
                        maxLength: 253
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                        type: string
                      password:
                        description: "Deprecated: use key."
                        maxLength: 253
                        minLength: 1
                        pattern: "^[-._a-zA-Z0-9]+$"
                        type: string
                      secretName:
                        description: "Deprecated: use name."
                        maxLength: 253
                        minLength: 1
                        pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: set name and key
                      rule: (has(self.name) || has(self.secretName)) && (has(self.key) || has(self.password))
                required:
                - url
                type: object
              serviceAccount:
                description: ServiceAccount that the operator creates for the workers.
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: "Annotations of the ServiceAccount. Cloud providers use them to give pods an identity, for example eks.amazonaws.com/role-arn or iam.gke.io/gcp-service-account."
                    maxProperties: 64
                    type: object
                type: object
              stages:
                description: Steps of the pipeline. Each stage has its own workers and its own consumer group.
                items:
                  properties:
                    autoscaling:
                      description: Lets the operator choose the number of workers by the lag of the stage.
                      properties:
                        dryRun:
                          default: false
                          description: "If true, the operator only shows its decisions in status.stages[].scaling and does not change the number of workers."
                          type: boolean
                        maxReplicas:
                          description: Maximum number of workers. The operator never starts more workers than the input topics have partitions.
                          maximum: 1000
                          minimum: 1
                          type: integer
                        minReplicas:
                          default: 1
                          description: "Minimum number of workers. With 0, the stage sleeps after five minutes without records, and the next record wakes it."
                          maximum: 1000
                          minimum: 0
                          type: integer
                        targetDrain:
                          default: 60s
                          description: Time in which the workers should process the current lag. The operator adds workers if they would need longer.
                          maxLength: 24
                          minLength: 2
                          type: string
                          x-kubernetes-validations:
                          - message: "use a whole number and a unit from 1s to 24h, for example 30s"
                            rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('1s') && duration(self) <= duration('24h')"
                      required:
                      - maxReplicas
                      type: object
                      x-kubernetes-validations:
                      - message: minReplicas must not be greater than maxReplicas
                        rule: '!has(self.minReplicas) || !has(self.maxReplicas) || self.minReplicas <= self.maxReplicas'
                    batch:
                      description: Size and timeout of this stage's batches. They win over all values in spec.batch.
                      properties:
                        size:
                          description: Maximum number of Kafka records in a batch.
                          maximum: 100000
                          minimum: 1
                          type: integer
                        timeout:
                          description: "How long a batch that is not full waits for more records. With groupCommit, the value 50ms makes no batch wait; any other value does."
                          maxLength: 24
                          minLength: 2
                          type: string
                          x-kubernetes-validations:
                          - message: "use a whole number and a unit from 0s to 1h, for example 30s"
                            rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('0s') && duration(self) <= duration('1h')"
                      type: object
                    concurrency:
                      default: 1
                      description: Number of batches that a worker processes at the same time. They are always from different partitions.
                      maximum: 1024
                      minimum: 1
                      type: integer
                    config:
                      description: "Settings of the stage type, such as threshold for a detector."
                      x-kubernetes-preserve-unknown-fields: true
                      type: object
                    group:
                      description: "Name of the consumer group. Set it to continue at the offsets of an existing group. By default, it is hamstring_<namespace>_<pipeline>_<stage>."
                      maxLength: 255
                      minLength: 1
                      pattern: ^\S(.*\S)?$
                      type: string
                    inputs:
                      description: Stages and topics that the stage reads.
                      properties:
                        keyFormat:
                          description: "Format of the keys in all inputs, as in valueFormat."
                          enum:
                          - raw
                          - registry
                          type: string
                        stages:
                          description: Names of stages in this pipeline whose output the stage reads. The operator names the topics between them.
                          items:
                            maxLength: 40
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                            type: string
                          maxItems: 32
                          type: array
                          x-kubernetes-list-type: set
                        topics:
                          description: Full names of other topics that the stage reads. A logserver without inputs reads hamstring_input-dns.
                          items:
                            maxLength: 249
                            minLength: 1
                            pattern: "^[A-Za-z0-9._-]+$"
                            type: string
                          maxItems: 32
                          type: array
                          x-kubernetes-list-type: set
                        valueFormat:
                          description: "Format of the values in all inputs. With registry, they are Avro, Protobuf or JSON Schema from spec.schemaRegistry, and the stage gets them as JSON. With raw, the default, it gets their bytes."
                          enum:
                          - raw
                          - registry
                          type: string
                      type: object
                    maxRecordsPerSecond:
                      description: "Limit for the records that each worker processes per second, including repeated attempts. It protects a service that the stage calls."
                      maximum: 10000000
                      minimum: 1
                      type: integer
                    maxWait:
                      description: "Freshness objective. The FallingBehind condition becomes true when records have waited longer than this plus the batch timeout, even if the backlog is shrinking."
                      maxLength: 24
                      minLength: 2
                      type: string
                      x-kubernetes-validations:
                      - message: "use a whole number and a unit from 1s to 24h, for example 30s"
                        rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('1s') && duration(self) <= duration('24h')"
                    name:
                      description: Name of the stage. It is part of the names of its Deployment and consumer group.
                      maxLength: 40
                      minLength: 1
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                      type: string
                    oldestFirst:
                      description: "Whether a worker reads a backlog roughly in the order of the records' timestamps, across its partitions. Set it before a stage whose state expires. A logserver always does."
                      type: boolean
                    onPoison:
                      default: {}
                      description: What happens to a record that cannot be processed.
                      properties:
                        deadLetterTopic:
                          description: "Topic for records that the stage rejects, or gives up after maxAttempts and outageTolerance. The stage then continues with the next record. The operator creates the topic."
                          maxLength: 249
                          minLength: 1
                          pattern: "^[A-Za-z0-9._-]+$"
                          type: string
                        maxAttempts:
                          default: 3
                          description: How often a worker tries to process a record.
                          maximum: 1000
                          minimum: 1
                          type: integer
                        maxConsecutive:
                          description: "How many records in a row a partition may give up, as dead letters or with then: skip. The next failing record blocks the partition, so that one mistake cannot drain a topic. Without it, there is no limit."
                          maximum: 1000000000
                          minimum: 1
                          type: integer
                        maxRetryDelay:
                          default: 5s
                          description: Delay at which retryDelay stops doubling.
                          maxLength: 24
                          minLength: 2
                          type: string
                          x-kubernetes-validations:
                          - message: "use a whole number and a unit from 1ms to 1h, for example 30s"
                            rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('1ms') && duration(self) <= duration('1h')"
                        outageTolerance:
                          default: 2m
                          description: "How long a worker keeps trying a failing record while no other record succeeds, or while a service times out or answers 429, 502, 503 or 504. With 0s, it gives up after maxAttempts."
                          maxLength: 24
                          minLength: 2
                          type: string
                          x-kubernetes-validations:
                          - message: "use a whole number and a unit from 0s to 24h, for example 30s"
                            rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('0s') && duration(self) <= duration('24h')"
                        rejectDataErrors:
                          default: false
                          description: "Rejects a record at once if the code throws a data error for it: of parsing, null, a cast, an index, an argument or arithmetic. Check the status of a service before you parse its answer, or its error page costs good records."
                          type: boolean
                        retryDelay:
                          default: 100ms
                          description: Delay after the first failed attempt. It doubles after each further one.
                          maxLength: 24
                          minLength: 2
                          type: string
                          x-kubernetes-validations:
                          - message: "use a whole number and a unit from 1ms to 1h, for example 30s"
                            rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('1ms') && duration(self) <= duration('1h')"
                        then:
                          default: stop
                          description: "What happens without a dead-letter topic: stop blocks the partition until you decide what to do with the record, skip logs and counts the record and continues."
                          enum:
                          - skip
                          - stop
                          type: string
                      type: object
                      x-kubernetes-validations:
                      - message: "remove deadLetterTopic or then: skip; only one of them can apply"
                        rule: '!has(self.deadLetterTopic) || !has(self.then) || self.then == ''stop'''
                    outputs:
                      description: "Topics that the stage writes, besides those for other stages of the pipeline."
                      properties:
                        readBy:
                          default: custom
                          description: "Type of the stage that reads these topics outside this pipeline, for example in HAMSTRING. It decides the format of the records: a detector writes alerts by default, and suspicious batches if another detector reads them."
                          enum:
                          - alerter
                          - collector
                          - custom
                          - detector
                          - inspector
                          - logserver
                          - monitoring
                          - prefilter
                          - sql
                          type: string
                        schemas:
                          description: "Outputs whose JSON the worker writes as Avro or JSON Schema, with a schema from spec.schemaRegistry. Other outputs are written as the stage sends them."
                          items:
                            properties:
                              key:
                                description: Schema of the keys.
                                properties:
                                  subject:
                                    description: "Subject of the schema. By default, <topic>-value or <topic>-key."
                                    maxLength: 512
                                    minLength: 1
                                    type: string
                                  version:
                                    description: "Version in that subject. It is fixed, so that a restart changes no result. You register the schema; the workers never do."
                                    maximum: 2147483647
                                    minimum: 1
                                    type: integer
                                required:
                                - version
                                type: object
                              topic:
                                description: "One of outputs.topics, or the name of a following stage."
                                maxLength: 249
                                minLength: 1
                                pattern: "^[A-Za-z0-9._-]+$"
                                type: string
                              value:
                                description: Schema of the values.
                                properties:
                                  subject:
                                    description: "Subject of the schema. By default, <topic>-value or <topic>-key."
                                    maxLength: 512
                                    minLength: 1
                                    type: string
                                  version:
                                    description: "Version in that subject. It is fixed, so that a restart changes no result. You register the schema; the workers never do."
                                    maximum: 2147483647
                                    minimum: 1
                                    type: integer
                                required:
                                - version
                                type: object
                            required:
                            - topic
                            type: object
                          maxItems: 32
                          type: array
                        topics:
                          description: Full names of topics that the stage writes. An alerter without outputs writes hamstring_alerts.
                          items:
                            maxLength: 249
                            minLength: 1
                            pattern: "^[A-Za-z0-9._-]+$"
                            type: string
                          maxItems: 32
                          type: array
                          x-kubernetes-list-type: set
                      type: object
                    parallelRecords:
                      description: "Number of records that a worker processes at the same time, also within a partition. Records with the same key stay in order. Only for your own processors without state."
                      maximum: 1024
                      minimum: 1
                      type: integer
                    processor:
                      description: Your own code for this stage. It replaces the built-in code of the type.
                      properties:
                        className:
                          description: "Full name of a Java class that implements RecordProcessor, StageProcessor, StatefulRecordProcessor or StatefulStageProcessor. With type sql, it implements JdbcRecordWriter or JdbcBatchWriter. The image in template.image must contain it."
                          maxLength: 512
                          minLength: 1
                          pattern: "^[A-Za-z_$][A-Za-z0-9_$]*(\\.[A-Za-z_$][A-Za-z0-9_$]*)*$"
                          type: string
                        container:
                          description: "Container that processes batches in any language. It runs beside the worker, which sends it each batch over HTTP. It has the format of a container in a Pod; only image is required. On Kubernetes 1.29 or newer, set restartPolicy to Always: the container then stops only after the worker has finished its last batch."
                          x-kubernetes-preserve-unknown-fields: true
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: set either className or container
                        rule: has(self.className) != has(self.container)
                    replicas:
                      description: "Number of workers. Without replicas and autoscaling, the operator leaves the number to kubectl scale or a HorizontalPodAutoscaler."
                      maximum: 1000
                      minimum: 0
                      type: integer
                    standby:
                      default: 0
                      description: "Number of additional workers that wait until another worker dies, and then take over at once. They need kafka.groupProtocol consumer."
                      maximum: 100
                      minimum: 0
                      type: integer
                    stateMemoryPercent:
                      description: Percentage of a worker's heap that its state stores can use. Defaults to 25. A higher value requires a memory limit of at least 1Gi and leaves less heap for the stage's own objects.
                      maximum: 50
                      minimum: 25
                      type: integer
                    suspend:
                      description: "If true, stops the workers of this stage while the other stages keep running. Offsets, state and scaling settings are retained."
                      type: boolean
                    template:
                      description: Settings for the pods of this stage. They are merged with spec.template and win over it.
                      properties:
                        affinity:
                          description: "Rules about nodes and other pods that decide where the pods run, as in a Pod."
                          x-kubernetes-preserve-unknown-fields: true
                          type: object
                        annotations:
                          additionalProperties:
                            type: string
                          description: Additional annotations of the pods.
                          maxProperties: 64
                          type: object
                        automountServiceAccountToken:
                          description: "Whether the pods get a token for the Kubernetes API. Workers do not need one, but additional containers may."
                          type: boolean
                        containers:
                          description: "Additional containers beside the worker, as in a Pod."
                          type: array
                          maxItems: 64
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        dnsConfig:
                          description: "DNS servers, search domains and options of the pods, as in a Pod."
                          x-kubernetes-preserve-unknown-fields: true
                          type: object
                        dnsPolicy:
                          description: "DNS policy of the pods: ClusterFirst, ClusterFirstWithHostNet, Default or None."
                          enum:
                          - ClusterFirst
                          - ClusterFirstWithHostNet
                          - Default
                          - None
                          type: string
                        env:
                          description: "Environment variables of the worker container, as in a Pod: a list of {name, value} or {name, valueFrom}."
                          type: array
                          maxItems: 64
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        envFrom:
                          description: "Secrets and ConfigMaps whose entries become environment variables of the worker container, as in a Pod."
                          type: array
                          maxItems: 64
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        hostAliases:
                          description: "Additional entries for /etc/hosts, as in a Pod."
                          type: array
                          maxItems: 64
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        image:
                          description: "Image of the worker container. By default, the operator's own worker image."
                          maxLength: 1024
                          minLength: 1
                          type: string
                        imagePullPolicy:
                          description: "When Kubernetes pulls the image: Always, IfNotPresent or Never."
                          enum:
                          - Always
                          - IfNotPresent
                          - Never
                          type: string
                        imagePullSecrets:
                          description: "Secrets for pulling images, as in a Pod: a list of {name}."
                          type: array
                          maxItems: 64
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        initContainers:
                          description: "Containers that run before the worker starts, as in a Pod."
                          type: array
                          maxItems: 64
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        labels:
                          additionalProperties:
                            type: string
                          description: Labels of the pods and of the generated objects.
                          maxProperties: 64
                          type: object
                        nodeSelector:
                          additionalProperties:
                            type: string
                          description: Labels that a node must have to run the pods.
                          maxProperties: 64
                          type: object
                        podSecurityContext:
                          description: "Security settings of the pods, as in a Pod. By default, they fulfil the pod security standard restricted."
                          x-kubernetes-preserve-unknown-fields: true
                          type: object
                        priorityClassName:
                          description: Priority class of the pods.
                          maxLength: 253
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                        resources:
                          description: "CPU and memory of the worker container, as in a Pod: {requests: {cpu, memory}, limits: {memory}}. If it does not name cpu, the request is 100m. If it does not name memory, request and limit are 384Mi. An empty object removes these defaults."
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
                          description: "Security settings of the worker container, as in a Pod. By default, they fulfil the pod security standard restricted."
                          x-kubernetes-preserve-unknown-fields: true
                          type: object
                        serviceAccountName:
                          description: "Name of an existing ServiceAccount for the pods. By default, the operator creates one for the pipeline. Use it, or spec.serviceAccount.annotations, to give workers a cloud identity."
                          maxLength: 253
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                        tolerations:
                          description: "Taints that the pods tolerate, as in a Pod."
                          type: array
                          maxItems: 64
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        topologySpreadConstraints:
                          description: "How Kubernetes distributes the pods over zones and nodes, as in a Pod."
                          type: array
                          maxItems: 64
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        volumeMounts:
                          description: "Additional volume mounts of the worker container, as in a Pod."
                          type: array
                          maxItems: 64
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        volumes:
                          description: "Additional volumes, as in a Pod."
                          type: array
                          maxItems: 64
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                      type: object
                    topicName:
                      description: "Name of the stage in the names of topics, if it differs from name. Use it for names with characters that Kubernetes does not allow, such as RF-dga_detector."
                      maxLength: 200
                      minLength: 1
                      pattern: "^[A-Za-z0-9._-]+$"
                      type: string
                    trial:
                      description: Canary trial that each new version of the stage must pass.
                      properties:
                        duration:
                          default: 10s
                          description: "How long a new version must run without failures after its first output. Increase it to catch rare failures, or if a record takes more than 30s. Tolerated bad records block their partitions until the trial ends. Changing it does not start a rollout."
                          maxLength: 24
                          minLength: 2
                          type: string
                          x-kubernetes-validations:
                          - message: "use a whole number and a unit from 10s to 5m, for example 30s"
                            rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('10s') && duration(self) <= duration('5m')"
                      type: object
                    type:
                      description: "What the stage does. logserver, collector, prefilter, inspector, detector and alerter are the steps of HAMSTRING. monitoring writes monitoring data to ClickHouse. sql writes records to a SQL database. custom runs your own code."
                      enum:
                      - alerter
                      - collector
                      - custom
                      - detector
                      - inspector
                      - logserver
                      - monitoring
                      - prefilter
                      - sql
                      type: string
                  required:
                  - name
                  - type
                  type: object
                  x-kubernetes-validations:
                  - message: set either replicas or autoscaling
                    rule: '!has(self.replicas) || !has(self.autoscaling)'
                  - message: type custom needs processor.className or processor.container
                    rule: '!has(self.type) || self.type != ''custom'' || has(self.processor)'
                  - message: set inputs.stages or inputs.topics; only types logserver and monitoring have default inputs
                    rule: "!has(self.type) || self.type in ['logserver', 'monitoring'] || (has(self.inputs) && ((has(self.inputs.stages) && size(self.inputs.stages) > 0) || (has(self.inputs.topics) && size(self.inputs.topics) > 0)))"
                  - message: onPoison.deadLetterTopic must not be one of inputs.topics
                    rule: '!has(self.onPoison) || !has(self.onPoison.deadLetterTopic) || !has(self.inputs) || !has(self.inputs.topics) || !(self.onPoison.deadLetterTopic in self.inputs.topics)'
                  - message: set either oldestFirst or parallelRecords
                    rule: '!has(self.oldestFirst) || !self.oldestFirst || !has(self.parallelRecords)'
                maxItems: 64
                type: array
                x-kubernetes-validations:
                - message: add at least one stage
                  rule: size(self) > 0
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
              suspend:
                default: false
                description: "Whether all workers are stopped. Topics, offsets and the settings of the pipeline stay as they are."
                type: boolean
              template:
                description: "Settings for the pods of all stages. A stage can change them in stages[].template. Maps and objects are merged field by field. Lists whose entries have a name are merged by name. Other lists are replaced."
                properties:
                  affinity:
                    description: "Rules about nodes and other pods that decide where the pods run, as in a Pod."
                    x-kubernetes-preserve-unknown-fields: true
                    type: object
                  annotations:
                    additionalProperties:
                      type: string
                    description: Additional annotations of the pods.
                    maxProperties: 64
                    type: object
                  automountServiceAccountToken:
                    description: "Whether the pods get a token for the Kubernetes API. Workers do not need one, but additional containers may."
                    type: boolean
                  containers:
                    description: "Additional containers beside the worker, as in a Pod."
                    type: array
                    maxItems: 64
                    items:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                  dnsConfig:
                    description: "DNS servers, search domains and options of the pods, as in a Pod."
                    x-kubernetes-preserve-unknown-fields: true
                    type: object
                  dnsPolicy:
                    description: "DNS policy of the pods: ClusterFirst, ClusterFirstWithHostNet, Default or None."
                    enum:
                    - ClusterFirst
                    - ClusterFirstWithHostNet
                    - Default
                    - None
                    type: string
                  env:
                    description: "Environment variables of the worker container, as in a Pod: a list of {name, value} or {name, valueFrom}."
                    type: array
                    maxItems: 64
                    items:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                  envFrom:
                    description: "Secrets and ConfigMaps whose entries become environment variables of the worker container, as in a Pod."
                    type: array
                    maxItems: 64
                    items:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                  hostAliases:
                    description: "Additional entries for /etc/hosts, as in a Pod."
                    type: array
                    maxItems: 64
                    items:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                  image:
                    description: "Image of the worker container. By default, the operator's own worker image."
                    maxLength: 1024
                    minLength: 1
                    type: string
                  imagePullPolicy:
                    description: "When Kubernetes pulls the image: Always, IfNotPresent or Never."
                    enum:
                    - Always
                    - IfNotPresent
                    - Never
                    type: string
                  imagePullSecrets:
                    description: "Secrets for pulling images, as in a Pod: a list of {name}."
                    type: array
                    maxItems: 64
                    items:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                  initContainers:
                    description: "Containers that run before the worker starts, as in a Pod."
                    type: array
                    maxItems: 64
                    items:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                  labels:
                    additionalProperties:
                      type: string
                    description: Labels of the pods and of the generated objects.
                    maxProperties: 64
                    type: object
                  nodeSelector:
                    additionalProperties:
                      type: string
                    description: Labels that a node must have to run the pods.
                    maxProperties: 64
                    type: object
                  podSecurityContext:
                    description: "Security settings of the pods, as in a Pod. By default, they fulfil the pod security standard restricted."
                    x-kubernetes-preserve-unknown-fields: true
                    type: object
                  priorityClassName:
                    description: Priority class of the pods.
                    maxLength: 253
                    minLength: 1
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: string
                  resources:
                    description: "CPU and memory of the worker container, as in a Pod: {requests: {cpu, memory}, limits: {memory}}. If it does not name cpu, the request is 100m. If it does not name memory, request and limit are 384Mi. An empty object removes these defaults."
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
                    description: "Security settings of the worker container, as in a Pod. By default, they fulfil the pod security standard restricted."
                    x-kubernetes-preserve-unknown-fields: true
                    type: object
                  serviceAccountName:
                    description: "Name of an existing ServiceAccount for the pods. By default, the operator creates one for the pipeline. Use it, or spec.serviceAccount.annotations, to give workers a cloud identity."
                    maxLength: 253
                    minLength: 1
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: string
                  tolerations:
                    description: "Taints that the pods tolerate, as in a Pod."
                    type: array
                    maxItems: 64
                    items:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                  topologySpreadConstraints:
                    description: "How Kubernetes distributes the pods over zones and nodes, as in a Pod."
                    type: array
                    maxItems: 64
                    items:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                  volumeMounts:
                    description: "Additional volume mounts of the worker container, as in a Pod."
                    type: array
                    maxItems: 64
                    items:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                  volumes:
                    description: "Additional volumes, as in a Pod."
                    type: array
                    maxItems: 64
                    items:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                type: object
              timeouts:
                default: {}
                description: Time limits of the workers.
                properties:
                  commitRetry:
                    default: 30s
                    description: "How long a monitoring stage retries its commit after transient errors of the coordinator, but at least for a second. HAMSTRING calls it commit_retry_timeout_seconds."
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 0s to 1h, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('0s') && duration(self) <= duration('1h')"
                  maxPollInterval:
                    default: 5m
                    description: How long a worker may process a batch. After this time it cancels the batch and processes its records again. HAMSTRING calls it max_poll_interval_ms.
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 1s to 24h, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('1s') && duration(self) <= duration('24h')"
                  message:
                    default: 20s
                    description: "How long the delivery of one record may take, including retries (delivery.timeout.ms). It must be shorter than transaction. HAMSTRING calls it message_timeout_ms."
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 100ms to 15m, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('100ms') && duration(self) <= duration('15m')"
                  session:
                    default: 45s
                    description: "How long a worker may be silent before the brokers remove it from its consumer group. Only for groupProtocol classic; with consumer, the brokers have their own setting."
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 1s to 30m, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('1s') && duration(self) <= duration('30m')"
                  shutdown:
                    default: 30s
                    description: How long a worker that is being stopped may take to finish its current batches.
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 1s to 1h, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('1s') && duration(self) <= duration('1h')"
                  transaction:
                    default: 30s
                    description: "How long a transaction may stay open before the brokers abort it (transaction.timeout.ms). The brokers' own limit, transaction.max.timeout.ms, is 15m by default."
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 1s to 15m, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('1s') && duration(self) <= duration('15m')"
                  transactionApi:
                    default: 15s
                    description: "How long one call to begin, commit or abort a transaction may take (max.block.ms). HAMSTRING calls it transaction_api_timeout_seconds."
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 100ms to 15m, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('100ms') && duration(self) <= duration('15m')"
                type: object
                x-kubernetes-validations:
                - message: timeouts.message (default 20s) must be shorter than timeouts.transaction (default 30s)
                  rule: "!has(self.message) || !has(self.transaction) || !self.message.matches('^([0-9]{1,5}[hm]|[0-9]{1,9}m?s){1,4}$') || !self.transaction.matches('^([0-9]{1,5}[hm]|[0-9]{1,9}m?s){1,4}$') || duration(self.message) < duration(self.transaction)"
                - message: timeouts.transactionApi (default 15s) must be shorter than timeouts.maxPollInterval (default 5m)
                  rule: "!has(self.transactionApi) || !has(self.maxPollInterval) || !self.transactionApi.matches('^([0-9]{1,5}[hm]|[0-9]{1,9}m?s){1,4}$') || !self.maxPollInterval.matches('^([0-9]{1,5}[hm]|[0-9]{1,9}m?s){1,4}$') || duration(self.transactionApi) < duration(self.maxPollInterval)"
            required:
            - kafka
            - stages
            type: object
            x-kubernetes-validations:
            - message: standby workers need kafka.groupProtocol consumer
              rule: "!has(self.kafka) || !has(self.kafka.groupProtocol) || self.kafka.groupProtocol != 'classic' || !has(self.stages) || self.stages.all(s, !has(s.standby) || s.standby == 0)"
            - message: a stage of type monitoring needs spec.monitoring.clickhouse
              rule: "has(self.monitoring) && has(self.monitoring.clickhouse) || !has(self.stages) || self.stages.all(s, !has(s.type) || s.type != 'monitoring')"
            - message: inputs.stages must contain names of stages in this pipeline
              rule: "!has(self.stages) || self.stages.all(s, !has(s.inputs) || !has(s.inputs.stages) || s.inputs.stages.all(i, self.stages.exists(t, has(t.name) && t.name == i)))"
            description: The pipeline that you want.
          status:
            properties:
              conditions:
                description: "Ready: the workers run and process what arrives. Healthy: there is no problem. Every kind of problem has a condition of its own, which is True while the problem exists."
                items:
                  properties:
                    lastTransitionTime:
                      description: "When the status last changed, in RFC 3339 format."
                      type: string
                      format: date-time
                    message:
                      description: "What is the matter, where, and what to do, for people."
                      type: string
                    observedGeneration:
                      description: Generation of the spec that the condition describes.
                      type: integer
                    reason:
                      description: "Reason for the status in one CamelCase word, for programs."
                      type: string
                    status:
                      description: "True, False or Unknown."
                      type: string
                      enum:
                      - "False"
                      - "True"
                      - Unknown
                    type:
                      description: "Name of the condition, such as Ready."
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
              memory:
                description: Data that the operator needs after a restart. Its format may change at any time.
                type: string
              observedGeneration:
                description: "Generation of the spec that the operator applied last, or -1 if it has applied none."
                type: integer
              operatorVersion:
                description: Version of the operator that wrote this status. Missing before 0.5.0.
                type: string
              replays:
                description: "The requests of spec.replays, and the latest earlier ones; the oldest first."
                items:
                  properties:
                    action:
                      description: What the request does.
                      type: string
                    fingerprint:
                      description: "A hash of the request's action, time and offsets."
                      type: string
                    id:
                      description: ID of the request.
                      type: string
                    idReused:
                      description: Whether the phase is Failed only because the ID of a completed request was used for another one. The other fields describe the completed request.
                      type: boolean
                    message:
                      description: "What happens or has happened, and what to do after a failure."
                      type: string
                    packedPartitions:
                      description: "Replaces partitions if there are more than 1000. Each entry has a topic, its ID, and partition:formerOffset:offset for each partition, separated by spaces."
                      items:
                        type: string
                      type: array
                    partitions:
                      description: "The partitions that the request concerns, if they are at most 1000. Earlier requests lose them when the status would get too large."
                      items:
                        properties:
                          formerOffset:
                            description: The stage's offset before the request.
                            type: integer
                          offset:
                            description: The stage's offset after the request.
                            type: integer
                          partition:
                            description: Number of the partition.
                            type: integer
                          topic:
                            description: Name of the topic.
                            type: string
                          topicId:
                            description: ID of the topic; a recreated topic has another one.
                            type: string
                        type: object
                      type: array
                    phase:
                      description: "DryRun, Pending, Stopping (the workers), Committing (the offsets), Running (dead letters only), Completed or Failed."
                      type: string
                    records:
                      description: "How many records the request concerns at most. It counts offsets, which the markers of transactions and compacted records have too."
                      type: integer
                    since:
                      description: When this phase began.
                      type: string
                    stage:
                      description: Name of the stage.
                      type: string
                    withoutBody:
                      description: "Dead letters that were not processed because they have no body, as topic-partition@offset; at most 100."
                      items:
                        type: string
                      type: array
                  type: object
                type: array
              stages:
                description: The state of each stage.
                items:
                  properties:
                    group:
                      description: Consumer group of the stage.
                      type: string
                    lag:
                      description: "Records that wait to be processed, in all partitions. Missing if it is unknown."
                      type: integer
                    lagAge:
                      description: "The age of the oldest of these records, counted from its timestamp."
                      type: string
                    lastRecovery:
                      description: The latest recovery of a worker.
                      properties:
                        at:
                          description: "When it began, in RFC 3339 format."
                          type: string
                        cause:
                          description: "Kind of failure, such as MEMBERSHIP_LOST."
                          type: string
                        took:
                          description: How long it took.
                          type: string
                      type: object
                    name:
                      description: Name of the stage.
                      type: string
                    partitions:
                      description: Number of partitions of these topics.
                      type: integer
                    problems:
                      description: "The problem conditions that are true for this stage, the worst first. Missing if none."
                      items:
                        properties:
                          lastTransitionTime:
                            description: "When the status last changed, in RFC 3339 format."
                            type: string
                          message:
                            description: "What is the matter, where, and what to do, for people."
                            type: string
                          observedGeneration:
                            description: Generation of the spec that the condition describes.
                            type: integer
                          reason:
                            description: "Reason for the status in one CamelCase word, for programs."
                            type: string
                          status:
                            description: "True, False or Unknown."
                            type: string
                          type:
                            description: "Name of the condition, such as Ready."
                            type: string
                        required:
                        - lastTransitionTime
                        - message
                        - reason
                        - status
                        - type
                        type: object
                      type: array
                    readyReplicas:
                      description: Active workers that are ready.
                      type: integer
                    readyStandbyReplicas:
                      description: Standby workers that are ready.
                      type: integer
                    replicas:
                      description: Active workers that the stage should have; standby workers are not included.
                      type: integer
                    roles:
                      description: "Role of each worker of a stage with standby workers: active, joining (active, but not in the group yet), standby, or waiting for its first role."
                      items:
                        properties:
                          pod:
                            description: Pod of the worker.
                            type: string
                          role:
                            description: "Role of the worker: active, joining, standby or waiting."
                            type: string
                        required:
                        - pod
                        type: object
                      type: array
                    scaling:
                      description: The latest decision of the autoscaler.
                      properties:
                        at:
                          description: "When it decided, in RFC 3339 format."
                          type: string
                        message:
                          description: "Reason with the figures, for people."
                          type: string
                        reason:
                          description: "Reason in one CamelCase word, for programs."
                          type: string
                        replicas:
                          description: Number of workers that it decided on.
                          type: integer
                      type: object
                    standby:
                      description: "Deprecated: use readyStandbyReplicas and standbyReplicas."
                      type: string
                    standbyReplicas:
                      description: Standby workers that the stage should have. Missing if none.
                      type: integer
                    state:
                      description: "State memory usage of the fullest worker. Missing for a stateless stage, and for workers older than 0.5.0."
                      properties:
                        limitBytes:
                          description: Memory available for state. Partitions are blocked at this limit.
                          type: integer
                        usedBytes:
                          description: Memory used by unexpired entries.
                          type: integer
                      type: object
                    topics:
                      description: Topics that the stage reads.
                      items:
                        type: string
                      type: array
                    unavailableFeatures:
                      description: "Optional checks that the operator leaves out, because Kafka lacks or forbids a request. The workers are not affected."
                      items:
                        type: string
                      type: array
                    version:
                      description: Hash of the version that the applied spec asks for. Missing for a removed stage.
                      type: string
                    versionState:
                      description: "How far that version has come: First (no worker has been ready yet), Queued, OnTrial, Proven, Failed or RolledBack. Without records, a new version stays OnTrial."
                      type: string
                    warnings:
                      description: "What can make the results of the stage wrong, although it works."
                      items:
                        type: string
                      type: array
                    workers:
                      description: "Deprecated: use readyReplicas and replicas."
                      type: string
                  required:
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
              summary:
                description: "The state of the pipeline in one line, for kubectl get."
                properties:
                  lag:
                    description: "Records that wait to be processed, in all stages. Missing if it is unknown."
                    type: integer
                  lagAge:
                    description: "The age of the oldest of these records, counted from its timestamp. Missing if none waits."
                    type: string
                  problems:
                    description: "The stages that have a problem, with the conditions that describe it, such as 'alerter: ProcessorUnavailable'."
                    type: string
                  rollout:
                    description: "Rollout state of all stages: Queued, RollingOut, Untested, Proven, Failed, RolledBack, Blocked or Paused."
                    type: string
                  stages:
                    description: "Deprecated: use status.stages."
                    type: string
                  standby:
                    description: "Ready and wanted standby workers of all stages, such as 1/1. Missing if there are none."
                    type: string
                  symptoms:
                    description: "Deprecated: use problems."
                    type: string
                  workers:
                    description: "Ready and wanted active workers of all stages, such as 11/12."
                    type: string
                type: object
            type: object
            description: "The state of the pipeline, written by the operator."
            default:
              observedGeneration: -1
              conditions: []
        type: object
        description: "A pipeline of Kafka consumers that processes each record exactly once. Each stage reads topics, processes the records and writes the results to other topics."
    served: true
    storage: true
    subresources:
      status: {}

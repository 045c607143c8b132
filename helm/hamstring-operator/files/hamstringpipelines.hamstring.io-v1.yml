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
                description: Thresholds for status conditions.
                properties:
                  deadLetterPercent:
                    default: 0
                    description: "Percentage of a stage's records over the last ten minutes that can be dead-lettered before the PoisonRecords condition becomes true. If 0, a single dead letter triggers the condition. Skipped records and blocked partitions always trigger it."
                    maximum: 100
                    minimum: 0
                    type: integer
                  hangingTransaction:
                    default: 15m
                    description: How long an open transaction can block consumers before the BlockedByTransaction condition becomes true.
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 10s to 24h, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('10s') && duration(self) <= duration('24h')"
                  lagGrowthWindow:
                    default: 5m
                    description: Window over which aborted transactions and lag growth are measured for the AbortsWhileLagGrows condition. Also sets how long records can remain unprocessed beyond the batch timeout before the FallingBehind condition becomes true.
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 10s to 24h, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('10s') && duration(self) <= duration('24h')"
                  membershipLoss:
                    default: {}
                    description: Threshold for the RepeatedMembershipLoss condition.
                    properties:
                      count:
                        default: 3
                        description: Number of group membership losses per stage within window that triggers the condition.
                        maximum: 1000
                        minimum: 1
                        type: integer
                      window:
                        default: 10m
                        description: Window over which membership losses are counted.
                        maxLength: 24
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: "use a whole number and a unit from 10s to 24h, for example 30s"
                          rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('10s') && duration(self) <= duration('24h')"
                    type: object
                  outputSilence:
                    default: 45s
                    description: How long a stage can receive records without committing a transaction before the InputWithoutOutput condition becomes true.
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 10s to 24h, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('10s') && duration(self) <= duration('24h')"
                type: object
              audit:
                default: {}
                description: Audit settings for tracing every record through the pipeline.
                properties:
                  recordIds:
                    default: false
                    description: "Whether to add the hamstring-record-id header, which identifies the source input records, to each output record."
                    type: boolean
                  topic:
                    description: "Topic that records the ID of each input record that produced no output, along with the reason. If unset, these IDs are not written."
                    maxLength: 249
                    minLength: 1
                    pattern: "^[A-Za-z0-9._-]+$"
                    type: string
                type: object
              batch:
                default: {}
                description: "Batch and transaction settings, structured like HAMSTRING's kafka_transaction_batch. To configure a single stage, use stages[].batch."
                properties:
                  groupCommit:
                    default: {}
                    description: Settings for committing several batches in one Kafka transaction.
                    properties:
                      enabled:
                        default: true
                        description: "Whether a transaction can contain several batches. If false, each batch has its own transaction, as in HAMSTRING."
                        type: boolean
                      interval:
                        description: "Commit interval per worker under steady traffic. Each stage adds about half of this interval to the latency, and a shorter interval increases broker load. Defaults to 100ms and is capped at maxDelay."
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
                        description: Maximum time that a transaction stays open for additional batches. Also caps interval.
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
                          description: "Maximum time to wait for a batch to fill. With groupCommit enabled, a value of exactly 50ms disables waiting."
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
                    description: "Per-stage overrides of the batch size and timeout. Each key is a stage type such as detector, a HAMSTRING module name such as data_analysis.detector, or a stage name. If several keys match, the stage name takes precedence, followed by the module name."
                    maxProperties: 64
                    type: object
                  timeout:
                    default: 50ms
                    description: "Maximum time to wait for a batch to fill. With groupCommit enabled, the default of 50ms disables waiting: records are processed as they arrive, and several batches are committed together. Any other value, or 50ms with groupCommit disabled, is applied as specified."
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
                          description: "Maximum time to wait for a batch to fill. With groupCommit enabled, a value of exactly 50ms disables waiting."
                          maxLength: 24
                          minLength: 2
                          type: string
                          x-kubernetes-validations:
                          - message: "use a whole number and a unit from 0s to 1h, for example 30s"
                            rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('0s') && duration(self) <= duration('1h')"
                      type: object
                    description: "Overrides of the batch size and timeout, keyed by the full name of an input topic. These take precedence over the overrides in stages. If a stage consumes several listed topics, the smallest values apply."
                    maxProperties: 128
                    type: object
                type: object
              fencing:
                default: {}
                description: Settings for fencing failed and unresponsive workers.
                properties:
                  enabled:
                    default: true
                    description: "Whether the operator removes failed workers from their consumer group, so that their partitions fail over within seconds instead of after the session timeout."
                    type: boolean
                  lostNodes:
                    default: true
                    description: "Whether the operator fences an unresponsive worker without confirmation from the kubelet, which is unavailable after a node failure. If false, the kubelet must also report the worker as not ready."
                    type: boolean
                  unresponsiveAfter:
                    default: 5s
                    description: "How long a worker can be unresponsive before the operator fences it. The worker is fenced only if it also has pending records, commits nothing, and another worker is responding. The timeout is up to four times longer for a worker that recently started or was previously unresponsive."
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
                description: Kafka connection and topic settings.
                properties:
                  admin:
                    description: Settings for the operator's own connection to Kafka.
                    properties:
                      authentication:
                        description: "Separate operator credentials, which let you grant administrative permissions to the operator only. Defaults to the worker credentials."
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
                            description: "Secret entry containing the client certificate chain in PEM format, for tls. For a Strimzi KafkaUser, set key to user.crt."
                            properties:
                              key:
                                description: Key of the entry in the Secret.
                                maxLength: 253
                                minLength: 1
                                pattern: "^[-._a-zA-Z0-9]+$"
                                type: string
                              name:
                                description: Name of a Secret in the pipeline's namespace.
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
                            description: "Secret entry containing the OAuth client secret, for oauthbearer."
                            properties:
                              key:
                                description: Key of the entry in the Secret.
                                maxLength: 253
                                minLength: 1
                                pattern: "^[-._a-zA-Z0-9]+$"
                                type: string
                              name:
                                description: Name of a Secret in the pipeline's namespace.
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
                            description: "SASL extensions sent with the token, for oauthbearer. Confluent Cloud requires logicalCluster and identityPoolId. Names can contain only letters."
                            maxProperties: 16
                            type: object
                          keySecret:
                            description: "Secret entry containing the client's private key in unencrypted PKCS#8 PEM format, for tls. For a Strimzi KafkaUser, set key to user.key. With cert-manager, set privateKey.encoding to PKCS8."
                            properties:
                              key:
                                description: Key of the entry in the Secret.
                                maxLength: 253
                                minLength: 1
                                pattern: "^[-._a-zA-Z0-9]+$"
                                type: string
                              name:
                                description: Name of a Secret in the pipeline's namespace.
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
                            description: "Secret entry containing the password, for plain and scram. For a Strimzi KafkaUser, set name to the KafkaUser's name and key to password."
                            properties:
                              key:
                                description: Key of the entry in the Secret.
                                maxLength: 253
                                minLength: 1
                                pattern: "^[-._a-zA-Z0-9]+$"
                                type: string
                              name:
                                description: Name of a Secret in the pipeline's namespace.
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
                            description: "Scope to request for the access token, for oauthbearer. If unset, the token endpoint's default applies."
                            maxLength: 1024
                            minLength: 1
                            type: string
                          tokenEndpointTrustedCertificates:
                            description: "CA certificates used to verify the token endpoint, for oauthbearer. Defaults to the JVM's truststore."
                            items:
                              properties:
                                certificate:
                                  description: "Deprecated: use key."
                                  maxLength: 253
                                  minLength: 1
                                  pattern: "^[-._a-zA-Z0-9]+$"
                                  type: string
                                key:
                                  description: "Key that contains one or more PEM certificates, such as ca.crt."
                                  maxLength: 253
                                  minLength: 1
                                  pattern: "^[-._a-zA-Z0-9]+$"
                                  type: string
                                kind:
                                  default: Secret
                                  description: "Kind of the object that contains the certificates: Secret or ConfigMap."
                                  enum:
                                  - ConfigMap
                                  - Secret
                                  type: string
                                name:
                                  description: Name of a Secret or ConfigMap in the pipeline's namespace.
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
                            description: "URL of the token endpoint for the client credentials flow, for oauthbearer. The operator uses this URL only if it is listed in the kafka.allowedTokenUrls chart value."
                            maxLength: 2048
                            minLength: 8
                            pattern: "^https?://[^\\s/@?#,]+(/[^\\s?#,]*)?$"
                            type: string
                          tokenFile:
                            description: "Path to an access token file, such as a projected service account token, for oauthbearer without a token endpoint. Mount the file with template.volumes and template.volumeMounts. Clients reload the file when the token expires."
                            maxLength: 1024
                            minLength: 2
                            pattern: "^/[^\\s,]+$"
                            type: string
                          type:
                            description: "Authentication mechanism: tls for a client certificate; plain, scram-sha-256 or scram-sha-512 for a username and password; oauthbearer for an OAuth 2.0 access token; aws-msk-iam for Amazon MSK with the IAM role of the pod's ServiceAccount."
                            enum:
                            - aws-msk-iam
                            - oauthbearer
                            - plain
                            - scram-sha-256
                            - scram-sha-512
                            - tls
                            type: string
                          username:
                            description: "Username, for plain and scram."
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
                    description: "Worker credentials. If unset, workers connect without authentication."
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
                        description: "Secret entry containing the client certificate chain in PEM format, for tls. For a Strimzi KafkaUser, set key to user.crt."
                        properties:
                          key:
                            description: Key of the entry in the Secret.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          name:
                            description: Name of a Secret in the pipeline's namespace.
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
                        description: "Secret entry containing the OAuth client secret, for oauthbearer."
                        properties:
                          key:
                            description: Key of the entry in the Secret.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          name:
                            description: Name of a Secret in the pipeline's namespace.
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
                        description: "SASL extensions sent with the token, for oauthbearer. Confluent Cloud requires logicalCluster and identityPoolId. Names can contain only letters."
                        maxProperties: 16
                        type: object
                      keySecret:
                        description: "Secret entry containing the client's private key in unencrypted PKCS#8 PEM format, for tls. For a Strimzi KafkaUser, set key to user.key. With cert-manager, set privateKey.encoding to PKCS8."
                        properties:
                          key:
                            description: Key of the entry in the Secret.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          name:
                            description: Name of a Secret in the pipeline's namespace.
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
                        description: "Secret entry containing the password, for plain and scram. For a Strimzi KafkaUser, set name to the KafkaUser's name and key to password."
                        properties:
                          key:
                            description: Key of the entry in the Secret.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          name:
                            description: Name of a Secret in the pipeline's namespace.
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
                        description: "Scope to request for the access token, for oauthbearer. If unset, the token endpoint's default applies."
                        maxLength: 1024
                        minLength: 1
                        type: string
                      tokenEndpointTrustedCertificates:
                        description: "CA certificates used to verify the token endpoint, for oauthbearer. Defaults to the JVM's truststore."
                        items:
                          properties:
                            certificate:
                              description: "Deprecated: use key."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[-._a-zA-Z0-9]+$"
                              type: string
                            key:
                              description: "Key that contains one or more PEM certificates, such as ca.crt."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[-._a-zA-Z0-9]+$"
                              type: string
                            kind:
                              default: Secret
                              description: "Kind of the object that contains the certificates: Secret or ConfigMap."
                              enum:
                              - ConfigMap
                              - Secret
                              type: string
                            name:
                              description: Name of a Secret or ConfigMap in the pipeline's namespace.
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
                        description: "URL of the token endpoint for the client credentials flow, for oauthbearer. The operator uses this URL only if it is listed in the kafka.allowedTokenUrls chart value."
                        maxLength: 2048
                        minLength: 8
                        pattern: "^https?://[^\\s/@?#,]+(/[^\\s?#,]*)?$"
                        type: string
                      tokenFile:
                        description: "Path to an access token file, such as a projected service account token, for oauthbearer without a token endpoint. Mount the file with template.volumes and template.volumeMounts. Clients reload the file when the token expires."
                        maxLength: 1024
                        minLength: 2
                        pattern: "^/[^\\s,]+$"
                        type: string
                      type:
                        description: "Authentication mechanism: tls for a client certificate; plain, scram-sha-256 or scram-sha-512 for a username and password; oauthbearer for an OAuth 2.0 access token; aws-msk-iam for Amazon MSK with the IAM role of the pod's ServiceAccount."
                        enum:
                        - aws-msk-iam
                        - oauthbearer
                        - plain
                        - scram-sha-256
                        - scram-sha-512
                        - tls
                        type: string
                      username:
                        description: "Username, for plain and scram."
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
                    description: "Comma-separated list of broker addresses in host:port format. An unqualified hostname, such as kafka, refers to a Service in the pipeline's namespace."
                    maxLength: 2048
                    minLength: 3
                    pattern: "^(\\[[0-9a-fA-F:.]+\\]|[A-Za-z0-9._-]+):[0-9]{1,5}(,\\s*(\\[[0-9a-fA-F:.]+\\]|[A-Za-z0-9._-]+):[0-9]{1,5})*$"
                    type: string
                  consumerConfig:
                    description: "Additional Kafka consumer properties, such as fetch.max.wait.ms. Properties that have a dedicated field in this spec or affect exactly-once processing are rejected."
                    x-kubernetes-preserve-unknown-fields: true
                    type: object
                  groupProtocol:
                    default: consumer
                    description: "Consumer group protocol. The consumer protocol (KIP-848) requires Kafka 4.0 or later, and classic requires Kafka 3.7 or later."
                    enum:
                    - classic
                    - consumer
                    type: string
                  producerConfig:
                    description: "Additional Kafka producer properties, such as compression.type. Properties that have a dedicated field in this spec or affect exactly-once processing are rejected."
                    x-kubernetes-preserve-unknown-fields: true
                    type: object
                  rack:
                    description: Enables fetching from the nearest replica instead of the leader.
                    properties:
                      topologyKey:
                        description: "Pod label whose value is used as client.rack, usually topology.kubernetes.io/zone. Kubernetes 1.35 and later copy this label from the node to its pods; 1.33 and 1.34 require the PodTopologyLabelsAdmission feature gate. Pods without the label fetch from the partition leaders."
                        maxLength: 317
                        minLength: 1
                        pattern: "^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$"
                        type: string
                    required:
                    - topologyKey
                    type: object
                  tls:
                    description: "Enables TLS for broker connections. Use an empty object, tls: {}, if the broker certificates are signed by a public CA. By default, connections are not encrypted."
                    properties:
                      trustedCertificates:
                        description: CA certificates used to verify the brokers. Defaults to the JVM's truststore.
                        items:
                          properties:
                            certificate:
                              description: "Deprecated: use key."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[-._a-zA-Z0-9]+$"
                              type: string
                            key:
                              description: "Key that contains one or more PEM certificates, such as ca.crt."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[-._a-zA-Z0-9]+$"
                              type: string
                            kind:
                              default: Secret
                              description: "Kind of the object that contains the certificates: Secret or ConfigMap."
                              enum:
                              - ConfigMap
                              - Secret
                              type: string
                            name:
                              description: Name of a Secret or ConfigMap in the pipeline's namespace.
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
                    description: Topic creation settings.
                    properties:
                      config:
                        description: "Topic configuration, such as retention.ms, for topics that the operator creates. If retention.ms is not set, a new output topic retains records at least as long as its upstream topics. With three or more replicas, min.insync.replicas defaults to 2, or to the brokers' default if that is higher."
                        x-kubernetes-preserve-unknown-fields: true
                        type: object
                      create:
                        default: true
                        description: Whether the operator creates missing topics and adds missing partitions. It never deletes topics or partitions.
                        type: boolean
                      growExisting:
                        description: "Whether the operator adds missing partitions to existing topics that may be shared: inputs, outputs, dead-letter topics and the audit topic. Also required to expand the input of a custom stateful stage, because remapped keys lose their state. Adding partitions is irreversible and remaps keys for all clients of the topic. By default, these topics are not modified."
                        type: boolean
                      partitions:
                        default: 6
                        description: "Partition count for new topics. The operator also adds missing partitions to the topics between stages and, if growExisting is true, to other existing topics. Adding partitions can split records with the same key across partitions."
                        maximum: 10000
                        minimum: 1
                        type: integer
                      prefix:
                        description: "Prefix for generated topic names: the topics between stages, hamstring_alerts and the monitoring topics. Give each pipeline on a Kafka cluster its own prefix, because otherwise the topics between stages can collide, even for unrelated pipelines. Changing the prefix of a running pipeline creates new topics, and records left in the old topics are not processed."
                        maxLength: 100
                        minLength: 1
                        pattern: "^[A-Za-z0-9._-]+$"
                        type: string
                      replicationFactor:
                        default: 3
                        description: "Replication factor for new topics. If the cluster has too few brokers, the operator uses the highest replication factor that Kafka accepts and emits an Event, but it never goes below that of the pipeline's existing inputs."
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
                description: Storage settings for monitoring data.
                properties:
                  clickhouse:
                    description: "ClickHouse server that stores monitoring data in HAMSTRING's table schema. If set, the operator adds a stage named monitoring to write the data, unless the spec already contains a stage of type monitoring."
                    properties:
                      batchSize:
                        default: 50
                        description: "Maximum number of rows per insert. Increase this value if the pipeline writes thousands of rows per second, because ClickHouse initially stores each insert as a separate part."
                        maximum: 100000
                        minimum: 1
                        type: integer
                      connectTimeout:
                        default: 5s
                        description: Connection timeout.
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
                        description: "Database for the monitoring tables, created automatically if it does not exist. Must not contain tables created by HAMSTRING itself."
                        maxLength: 128
                        minLength: 1
                        pattern: "^[A-Za-z_][A-Za-z0-9_]*$"
                        type: string
                      kafkaBatchSize:
                        default: 500
                        description: Maximum number of Kafka records per batch in a monitoring worker.
                        maximum: 100000
                        minimum: 1
                        type: integer
                      operationTimeout:
                        default: 15s
                        description: Timeout for each insert.
                        maxLength: 24
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: "use a whole number and a unit from 100ms to 10m, for example 30s"
                          rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('100ms') && duration(self) <= duration('10m')"
                      passwordSecret:
                        description: "Secret entry containing the password. If unset, no password is sent."
                        properties:
                          key:
                            description: Key of the entry in the Secret.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          name:
                            description: Name of a Secret in the pipeline's namespace.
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
                        description: "CA certificates used to verify the server, for an https URL. Defaults to the JVM's truststore."
                        items:
                          properties:
                            certificate:
                              description: "Deprecated: use key."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[-._a-zA-Z0-9]+$"
                              type: string
                            key:
                              description: "Key that contains one or more PEM certificates, such as ca.crt."
                              maxLength: 253
                              minLength: 1
                              pattern: "^[-._a-zA-Z0-9]+$"
                              type: string
                            kind:
                              default: Secret
                              description: "Kind of the object that contains the certificates: Secret or ConfigMap."
                              enum:
                              - ConfigMap
                              - Secret
                              type: string
                            name:
                              description: Name of a Secret or ConfigMap in the pipeline's namespace.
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
                        description: "URL of the ClickHouse HTTP interface, such as http://clickhouse:8123 or https://clickhouse:8443."
                        maxLength: 2048
                        minLength: 8
                        pattern: "^https?://[^\\s/@?#]+(/[^\\s?#]*)?$"
                        type: string
                      username:
                        description: Username. Defaults to the ClickHouse user named default.
                        maxLength: 253
                        minLength: 1
                        type: string
                      usernameSecret:
                        description: Secret entry containing the username. Used only if username is not set.
                        properties:
                          key:
                            description: Key of the entry in the Secret.
                            maxLength: 253
                            minLength: 1
                            pattern: "^[-._a-zA-Z0-9]+$"
                            type: string
                          name:
                            description: Name of a Secret in the pipeline's namespace.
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
                description: "Requests to reprocess or skip records, at most one per stage. Results are reported in status.replays."
                items:
                  properties:
                    action:
                      description: "Action to perform. fromBeginning, fromTime and fromOffsets reset the stage's offsets, which duplicates outputs and clears state and timers. If fromOffsets points to the offset at which a partition is blocked, its record or timer is only retried. skip skips blocking records, and skipTimer skips blocking timers. deadLetters reprocesses the stage's dead letters. keepState and discardState resume partitions whose state does not match their offset, using the changelog's state or an empty state, respectively. fromDatabase resumes a sql stage from the offsets in its restored database without applying any record twice."
                      enum:
                      - deadLetters
                      - discardState
                      - fromBeginning
                      - fromDatabase
                      - fromOffsets
                      - fromTime
                      - keepState
                      - skip
                      - skipTimer
                      type: string
                    dryRun:
                      default: false
                      description: "If true, previews the result in status.replays without running the request."
                      type: boolean
                    id:
                      description: "Request ID. Each ID runs only once per stage, so use a new ID for every request."
                      maxLength: 63
                      pattern: "^[A-Za-z0-9._-]+$"
                      type: string
                    offsets:
                      description: "For fromOffsets, the next record to process in each listed partition. For skip, the records to skip."
                      items:
                        properties:
                          offset:
                            description: Offset of the record.
                            maximum: 1000000000000000
                            minimum: 0
                            type: integer
                          partition:
                            description: Partition number.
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
                      description: "Timestamp to rewind to with fromTime, such as 2026-03-01T00:00:00Z."
                      maxLength: 40
                      type: string
                    timers:
                      description: "For skipTimer, the timers to skip, at most one per partition."
                      items:
                        properties:
                          id:
                            description: "ID of the timer, as shown in the PoisonRecords condition."
                            maxLength: 63
                            pattern: "^[A-Za-z0-9._-]+$"
                            type: string
                          partition:
                            description: Partition number.
                            maximum: 1000000
                            minimum: 0
                            type: integer
                          topic:
                            description: An input topic of the stage.
                            maxLength: 249
                            pattern: "^[A-Za-z0-9._-]+$"
                            type: string
                        required:
                        - id
                        - partition
                        - topic
                        type: object
                      maxItems: 1000
                      type: array
                  required:
                  - action
                  - id
                  - stage
                  type: object
                maxItems: 64
                type: array
              schemaRegistry:
                description: "Schema registry for stages that read or write Avro, Protobuf or JSON Schema. Enable it per stage with inputs.valueFormat, inputs.keyFormat or outputs.schemas."
                properties:
                  mapping:
                    description: "Version of the JSON mapping for keys and values. Required if a stage uses the registry. Use v2 for new pipelines: it labels records in unions with their names and leaves string keys unquoted. Use v1 for a pipeline that has run without this field, because switching can change the keys and values written to your tables and topics."
                    enum:
                    - v1
                    - v2
                    type: string
                  passwordSecret:
                    description: Secret entry containing the password.
                    properties:
                      key:
                        description: Key of the entry in the Secret.
                        maxLength: 253
                        minLength: 1
                        pattern: "^[-._a-zA-Z0-9]+$"
                        type: string
                      name:
                        description: Name of a Secret in the pipeline's namespace.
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
                    description: "CA certificates used to verify the registry, for an https URL. Defaults to the JVM's truststore."
                    items:
                      properties:
                        certificate:
                          description: "Deprecated: use key."
                          maxLength: 253
                          minLength: 1
                          pattern: "^[-._a-zA-Z0-9]+$"
                          type: string
                        key:
                          description: "Key that contains one or more PEM certificates, such as ca.crt."
                          maxLength: 253
                          minLength: 1
                          pattern: "^[-._a-zA-Z0-9]+$"
                          type: string
                        kind:
                          default: Secret
                          description: "Kind of the object that contains the certificates: Secret or ConfigMap."
                          enum:
                          - ConfigMap
                          - Secret
                          type: string
                        name:
                          description: Name of a Secret or ConfigMap in the pipeline's namespace.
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
                    description: "Schema registry URL, such as https://schema-registry:8081. For Apicurio, include the path of the Confluent-compatible API, such as /apis/ccompat/v6."
                    maxLength: 2048
                    minLength: 8
                    pattern: "^https?://[^\\s/@?#]+(/[^\\s?#]*)?$"
                    type: string
                  username:
                    description: Username or API key for basic authentication.
                    maxLength: 253
                    minLength: 1
                    type: string
                  usernameSecret:
                    description: Secret entry containing the username. Used only if username is not set.
                    properties:
                      key:
                        description: Key of the entry in the Secret.
                        maxLength: 253
                        minLength: 1
                        pattern: "^[-._a-zA-Z0-9]+$"
                        type: string
                      name:
                        description: Name of a Secret in the pipeline's namespace.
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
                    description: "ServiceAccount annotations, typically used to assign a cloud identity, such as eks.amazonaws.com/role-arn or iam.gke.io/gcp-service-account."
                    maxProperties: 64
                    type: object
                type: object
              stages:
                description: Processing stages of the pipeline. Each stage has its own workers and consumer group.
                items:
                  properties:
                    autoscaling:
                      description: Enables autoscaling based on the stage's consumer lag.
                      properties:
                        dryRun:
                          default: false
                          description: "If true, scaling decisions are reported in status.stages[].scaling but not applied."
                          type: boolean
                        maxReplicas:
                          description: Maximum number of workers. The worker count is also capped at the number of input partitions.
                          maximum: 1000
                          minimum: 1
                          type: integer
                        minReplicas:
                          default: 1
                          description: "Minimum number of workers. If 0, the stage scales to zero after five minutes without records, and scales up when the next record arrives."
                          maximum: 1000
                          minimum: 0
                          type: integer
                        targetDrain:
                          default: 60s
                          description: Target time for draining the current lag. The operator adds workers if draining would take longer.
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
                      description: Batch size and timeout for this stage. Takes precedence over all values in spec.batch.
                      properties:
                        size:
                          description: Maximum number of Kafka records in a batch.
                          maximum: 100000
                          minimum: 1
                          type: integer
                        timeout:
                          description: "Maximum time to wait for a batch to fill. With groupCommit enabled, a value of exactly 50ms disables waiting."
                          maxLength: 24
                          minLength: 2
                          type: string
                          x-kubernetes-validations:
                          - message: "use a whole number and a unit from 0s to 1h, for example 30s"
                            rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('0s') && duration(self) <= duration('1h')"
                      type: object
                    concurrency:
                      default: 1
                      description: "Number of batches that a worker processes concurrently, each from a different partition."
                      maximum: 1024
                      minimum: 1
                      type: integer
                    config:
                      description: "Settings of a built-in or Java stage, such as threshold for a detector. A sidecar does not receive them: only the sidecar key applies to it, so pass its own settings in processor.container.env."
                      x-kubernetes-preserve-unknown-fields: true
                      type: object
                    group:
                      description: Consumer group ID. Set this field to resume from the offsets of an existing group. Defaults to hamstring_<namespace>_<pipeline>_<stage>.
                      maxLength: 255
                      minLength: 1
                      pattern: ^\S(.*\S)?$
                      type: string
                    inputs:
                      description: Upstream stages and topics that the stage consumes.
                      properties:
                        keyFormat:
                          description: Key format for all inputs. Accepts the same values as valueFormat.
                          enum:
                          - raw
                          - registry
                          type: string
                        stages:
                          description: Names of upstream stages in this pipeline. The operator generates the names of the connecting topics.
                          items:
                            maxLength: 40
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                            type: string
                          maxItems: 32
                          type: array
                          x-kubernetes-list-type: set
                        topics:
                          description: Full names of additional input topics. A logserver with no inputs consumes hamstring_input-dns.
                          items:
                            maxLength: 249
                            minLength: 1
                            pattern: "^[A-Za-z0-9._-]+$"
                            type: string
                          maxItems: 32
                          type: array
                          x-kubernetes-list-type: set
                        valueFormat:
                          description: "Value format for all inputs. With registry, Avro, Protobuf or JSON Schema values are decoded using spec.schemaRegistry and passed to the stage as JSON. With raw, the default, the bytes are passed unchanged."
                          enum:
                          - raw
                          - registry
                          type: string
                      type: object
                    lookupTables:
                      description: "Topics that each worker loads into memory as read-only key-value tables, for example to enrich records. Supported for Java and sidecar stages, but not for built-in or sql stages."
                      items:
                        properties:
                          name:
                            description: Name by which the stage's code requests the table.
                            maxLength: 249
                            minLength: 1
                            pattern: "^[A-Za-z0-9._-]+$"
                            type: string
                          optional:
                            description: "Whether the table can be empty or lose rows to retention, as a deny list can. Defaults to false, with which the stage waits while the topic has never had a record with a key, or if it is not compacted and has lost records."
                            type: boolean
                          topic:
                            description: "Full name of the topic that contains the rows. Defaults to name. The operator creates the topic, with compaction, only if another stage of this pipeline writes it."
                            maxLength: 249
                            minLength: 1
                            pattern: "^[A-Za-z0-9._-]+$"
                            type: string
                          waitForFeeder:
                            description: "Whether a record waits until the stages of this pipeline that write the table have processed their earlier input. Defaults to true. With false, a record can miss rows while such a stage is behind."
                            type: boolean
                        required:
                        - name
                        type: object
                      maxItems: 16
                      type: array
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                      - name
                    maxRecordsPerSecond:
                      description: "Rate limit in records per second per worker, including retries. Use it to protect a service that the stage calls."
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
                      description: "Stage name, used in the names of the stage's Deployment and consumer group."
                      maxLength: 40
                      minLength: 1
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                      type: string
                    oldestFirst:
                      description: Whether a worker consumes a backlog in approximate timestamp order across its partitions. Enable it upstream of a stage whose state expires. Always enabled for a logserver.
                      type: boolean
                    onPoison:
                      default: {}
                      description: Retry and dead-letter policy for records that cannot be processed.
                      properties:
                        deadLetterTopic:
                          description: Topic for records that are rejected or still fail after maxAttempts and outageTolerance. Processing then continues with the next record. The operator creates the topic.
                          maxLength: 249
                          minLength: 1
                          pattern: "^[A-Za-z0-9._-]+$"
                          type: string
                        maxAttempts:
                          default: 3
                          description: Number of processing attempts per record. Retries can continue beyond this number during outageTolerance.
                          maximum: 1000
                          minimum: 1
                          type: integer
                        maxConsecutive:
                          description: "Maximum number of consecutive records per partition that can be dead-lettered or skipped. The next failing record blocks the partition, which prevents a bug from draining the topic. If it is not set, the limit is 100."
                          maximum: 1000000000
                          minimum: 1
                          type: integer
                        maxRetryDelay:
                          default: 5s
                          description: Maximum retry delay.
                          maxLength: 24
                          minLength: 2
                          type: string
                          x-kubernetes-validations:
                          - message: "use a whole number and a unit from 1ms to 1h, for example 30s"
                            rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('1ms') && duration(self) <= duration('1h')"
                        outageTolerance:
                          default: 2m
                          description: "How long a worker keeps retrying a record while no other record succeeds. If 0s, retries stop after maxAttempts. If a service times out or returns 5xx, 401, 403, 408 or 429, retries continue, and the partition is reported as blocked after this time."
                          maxLength: 24
                          minLength: 2
                          type: string
                          x-kubernetes-validations:
                          - message: "use a whole number and a unit from 0s to 24h, for example 30s"
                            rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('0s') && duration(self) <= duration('24h')"
                        rejectDataErrors:
                          default: false
                          description: "Rejects a record without retrying if the processor throws a data error: a parsing, null pointer, cast, index, argument or arithmetic exception. Check a service's status code before parsing its response; otherwise, an error page causes valid records to be rejected."
                          type: boolean
                        retryDelay:
                          default: 100ms
                          description: "Initial retry delay, which doubles after each further failed attempt."
                          maxLength: 24
                          minLength: 2
                          type: string
                          x-kubernetes-validations:
                          - message: "use a whole number and a unit from 1ms to 1h, for example 30s"
                            rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('1ms') && duration(self) <= duration('1h')"
                        then:
                          default: stop
                          description: "Action for a failed record if no dead-letter topic is configured. stop blocks the partition until you intervene. skip logs and counts the record, then continues."
                          enum:
                          - skip
                          - stop
                          type: string
                      type: object
                      x-kubernetes-validations:
                      - message: "remove deadLetterTopic or then: skip; only one of them can apply"
                        rule: '!has(self.deadLetterTopic) || !has(self.then) || self.then == ''stop'''
                    outputs:
                      description: "Output topics, in addition to the topics generated for downstream stages."
                      properties:
                        readBy:
                          default: custom
                          description: "Type of the external stage, for example in HAMSTRING, that consumes these topics. Determines the record format: a detector writes alerts by default, or suspicious batches if the consumer is another detector."
                          enum:
                          - alerter
                          - collector
                          - custom
                          - detector
                          - inspector
                          - logserver
                          - monitoring
                          - prefilter
                          - repartition
                          - sort
                          - sql
                          type: string
                        schemas:
                          description: "Outputs to serialize from JSON to Avro or JSON Schema, using a schema from spec.schemaRegistry. Other outputs are written unchanged."
                          items:
                            properties:
                              key:
                                description: Key schema.
                                properties:
                                  subject:
                                    description: Schema subject. Defaults to <topic>-value or <topic>-key.
                                    maxLength: 512
                                    minLength: 1
                                    type: string
                                  version:
                                    description: "Schema version within the subject, pinned so that results stay the same after a restart. You must register the schema, because workers never register schemas."
                                    maximum: 2147483647
                                    minimum: 1
                                    type: integer
                                required:
                                - version
                                type: object
                              topic:
                                description: "A topic in outputs.topics, or the name of a downstream stage."
                                maxLength: 249
                                minLength: 1
                                pattern: "^[A-Za-z0-9._-]+$"
                                type: string
                              value:
                                description: Value schema.
                                properties:
                                  subject:
                                    description: Schema subject. Defaults to <topic>-value or <topic>-key.
                                    maxLength: 512
                                    minLength: 1
                                    type: string
                                  version:
                                    description: "Schema version within the subject, pinned so that results stay the same after a restart. You must register the schema, because workers never register schemas."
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
                          description: Full names of the output topics. An alerter with no outputs writes to hamstring_alerts.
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
                      description: "Number of records that a worker processes concurrently, including within a partition. Per-key ordering is preserved. Supported only for stateless custom processors."
                      maximum: 1024
                      minimum: 1
                      type: integer
                    processor:
                      description: "Custom processor, which replaces the built-in implementation of the stage type."
                      properties:
                        className:
                          description: "Fully qualified name of a Java class that implements RecordProcessor, StageProcessor, StatefulRecordProcessor or StatefulStageProcessor. For a sql stage, the class implements JdbcRecordWriter or JdbcBatchWriter. The class must be included in template.image."
                          maxLength: 512
                          minLength: 1
                          pattern: "^[A-Za-z_$][A-Za-z0-9_$]*(\\.[A-Za-z_$][A-Za-z0-9_$]*)*$"
                          type: string
                        container:
                          description: "Sidecar container that runs stage code in any language and receives each batch from the worker over HTTP. Uses the Pod container format; only image is required. On Kubernetes 1.29 or later, set restartPolicy to Always so that the sidecar stops only after the worker has finished its last batch."
                          x-kubernetes-preserve-unknown-fields: true
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: set either className or container
                        rule: has(self.className) != has(self.container)
                    replicas:
                      description: "Number of workers. If neither replicas nor autoscaling is set, you can scale the Deployment with kubectl scale or a HorizontalPodAutoscaler."
                      maximum: 1000
                      minimum: 0
                      type: integer
                    standby:
                      default: 0
                      description: "Number of standby workers, which take over immediately when an active worker fails. Requires kafka.groupProtocol to be consumer."
                      maximum: 100
                      minimum: 0
                      type: integer
                    stateMemoryPercent:
                      description: Percentage of a worker's heap that its state stores and lookup tables can use. Defaults to 25. A higher value requires a memory limit of at least 1Gi and leaves less heap for the stage's own objects.
                      maximum: 50
                      minimum: 25
                      type: integer
                    statePerInput:
                      description: "Whether a stateful custom stage is allowed to read several topics. Each topic then has its own state, also for the same key. By default, such a stage refuses to start. To share state, merge the topics in a repartition stage upstream."
                      type: boolean
                    suspend:
                      description: "If true, stops the workers of this stage while the other stages keep running. Offsets, state and scaling settings are retained."
                      type: boolean
                    template:
                      description: "Pod settings for this stage, which are merged with spec.template and take precedence."
                      properties:
                        affinity:
                          description: "Node and pod affinity rules, as in a Pod."
                          x-kubernetes-preserve-unknown-fields: true
                          type: object
                        annotations:
                          additionalProperties:
                            type: string
                          description: Additional pod annotations.
                          maxProperties: 64
                          type: object
                        automountServiceAccountToken:
                          description: "Whether to mount a Kubernetes API token in the pods. Workers do not require a token, but additional containers might."
                          type: boolean
                        containers:
                          description: "Additional containers in the worker pod, as in a Pod."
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
                          description: Worker container image. Defaults to the worker image configured in the operator.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        imagePullPolicy:
                          description: "Image pull policy: Always, IfNotPresent or Never."
                          enum:
                          - Always
                          - IfNotPresent
                          - Never
                          type: string
                        imagePullSecrets:
                          description: "Image pull Secrets, as in a Pod: a list of {name}."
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
                          description: Labels added to the pods and generated objects.
                          maxProperties: 64
                          type: object
                        nodeSelector:
                          additionalProperties:
                            type: string
                          description: Labels that a node must have to run the pods.
                          maxProperties: 64
                          type: object
                        podSecurityContext:
                          description: Pod security context. The default complies with the restricted Pod Security Standard.
                          x-kubernetes-preserve-unknown-fields: true
                          type: object
                        priorityClassName:
                          description: Priority class of the pods.
                          maxLength: 253
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                        resources:
                          description: "Worker container resources, as in a Pod: {requests: {cpu, memory}, limits: {memory}}. If cpu is not specified, the request defaults to 100m. If memory is not specified, the request and limit default to 384Mi. An empty object removes these defaults."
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
                          description: Security context of the worker container. The default complies with the restricted Pod Security Standard.
                          x-kubernetes-preserve-unknown-fields: true
                          type: object
                        serviceAccountName:
                          description: "Name of an existing ServiceAccount for the pods. By default, the operator creates one per pipeline. Use this field or spec.serviceAccount.annotations to assign a cloud identity to the workers."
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
                          description: "Constraints for spreading the pods across zones and nodes, as in a Pod."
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
                      description: "Overrides the stage name in generated topic names. Use it for names with characters that Kubernetes does not allow, such as RF-dga_detector."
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
                      description: "Stage type. logserver, collector, prefilter, inspector, detector and alerter are the built-in HAMSTRING stages. monitoring writes monitoring data to ClickHouse. sql writes records to a SQL database. repartition merges its inputs and forwards each record by key. sort puts records in timestamp order. custom runs your own code."
                      enum:
                      - alerter
                      - collector
                      - custom
                      - detector
                      - inspector
                      - logserver
                      - monitoring
                      - prefilter
                      - repartition
                      - sort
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
                description: "If true, stops all workers. Topics, offsets and pipeline settings are retained."
                type: boolean
              template:
                description: "Pod settings for all stages, which stages[].template can override. Maps and objects are merged field by field, lists of named entries are merged by name, and other lists are replaced."
                properties:
                  affinity:
                    description: "Node and pod affinity rules, as in a Pod."
                    x-kubernetes-preserve-unknown-fields: true
                    type: object
                  annotations:
                    additionalProperties:
                      type: string
                    description: Additional pod annotations.
                    maxProperties: 64
                    type: object
                  automountServiceAccountToken:
                    description: "Whether to mount a Kubernetes API token in the pods. Workers do not require a token, but additional containers might."
                    type: boolean
                  containers:
                    description: "Additional containers in the worker pod, as in a Pod."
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
                    description: Worker container image. Defaults to the worker image configured in the operator.
                    maxLength: 1024
                    minLength: 1
                    type: string
                  imagePullPolicy:
                    description: "Image pull policy: Always, IfNotPresent or Never."
                    enum:
                    - Always
                    - IfNotPresent
                    - Never
                    type: string
                  imagePullSecrets:
                    description: "Image pull Secrets, as in a Pod: a list of {name}."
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
                    description: Labels added to the pods and generated objects.
                    maxProperties: 64
                    type: object
                  nodeSelector:
                    additionalProperties:
                      type: string
                    description: Labels that a node must have to run the pods.
                    maxProperties: 64
                    type: object
                  podSecurityContext:
                    description: Pod security context. The default complies with the restricted Pod Security Standard.
                    x-kubernetes-preserve-unknown-fields: true
                    type: object
                  priorityClassName:
                    description: Priority class of the pods.
                    maxLength: 253
                    minLength: 1
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: string
                  resources:
                    description: "Worker container resources, as in a Pod: {requests: {cpu, memory}, limits: {memory}}. If cpu is not specified, the request defaults to 100m. If memory is not specified, the request and limit default to 384Mi. An empty object removes these defaults."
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
                    description: Security context of the worker container. The default complies with the restricted Pod Security Standard.
                    x-kubernetes-preserve-unknown-fields: true
                    type: object
                  serviceAccountName:
                    description: "Name of an existing ServiceAccount for the pods. By default, the operator creates one per pipeline. Use this field or spec.serviceAccount.annotations to assign a cloud identity to the workers."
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
                    description: "Constraints for spreading the pods across zones and nodes, as in a Pod."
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
                description: Worker timeouts.
                properties:
                  commitRetry:
                    default: 30s
                    description: "How long a monitoring stage retries a commit after transient coordinator errors, with a minimum of one second. Corresponds to commit_retry_timeout_seconds in HAMSTRING."
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 0s to 1h, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('0s') && duration(self) <= duration('1h')"
                  maxPollInterval:
                    default: 5m
                    description: "Maximum processing time per batch, after which the worker cancels the batch and retries its records. Corresponds to max_poll_interval_ms in HAMSTRING."
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 1s to 24h, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('1s') && duration(self) <= duration('24h')"
                  message:
                    default: 20s
                    description: "Timeout for delivering a record, including retries (delivery.timeout.ms). Must be shorter than the transaction timeout. Corresponds to message_timeout_ms in HAMSTRING."
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 100ms to 15m, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('100ms') && duration(self) <= duration('15m')"
                  session:
                    default: 45s
                    description: Time without a heartbeat after which the brokers remove a worker from its consumer group. Applies only to the classic group protocol; the consumer protocol uses a broker setting.
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 1s to 30m, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('1s') && duration(self) <= duration('30m')"
                  shutdown:
                    default: 30s
                    description: Maximum time for a worker to finish its in-flight batches during shutdown.
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 1s to 1h, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('1s') && duration(self) <= duration('1h')"
                  transaction:
                    default: 30s
                    description: "Maximum time that a transaction can stay open before the brokers abort it (transaction.timeout.ms). The broker-side limit, transaction.max.timeout.ms, defaults to 15m."
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 1s to 15m, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('1s') && duration(self) <= duration('15m')"
                  transactionApi:
                    default: 15s
                    description: "Timeout for each call to begin, commit or abort a transaction (max.block.ms). Corresponds to transaction_api_timeout_seconds in HAMSTRING."
                    maxLength: 24
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "use a whole number and a unit from 100ms to 15m, for example 30s"
                      rule: "self.matches('^([0-9]{1,5}h([0-9]{1,5}m)?([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,5}m([0-9]{1,6}s)?([0-9]{1,9}ms)?|[0-9]{1,6}s([0-9]{1,9}ms)?|[0-9]{1,9}ms)$') && duration(self) >= duration('100ms') && duration(self) <= duration('15m')"
                type: object
                x-kubernetes-validations:
                - message: timeouts.message must be shorter than timeouts.transaction
                  messageExpression: "'timeouts.message is ' + self.message + ', but must be shorter than timeouts.transaction, which is ' + self.transaction + '; decrease message or increase transaction'"
                  rule: "!has(self.message) || !has(self.transaction) || !self.message.matches('^([0-9]{1,5}[hm]|[0-9]{1,9}m?s){1,4}$') || !self.transaction.matches('^([0-9]{1,5}[hm]|[0-9]{1,9}m?s){1,4}$') || duration(self.message) < duration(self.transaction)"
                - message: timeouts.transactionApi must be shorter than timeouts.maxPollInterval
                  messageExpression: "'timeouts.transactionApi is ' + self.transactionApi + ', but must be shorter than timeouts.maxPollInterval, which is ' + self.maxPollInterval + '; decrease transactionApi or increase maxPollInterval'"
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
            description: Desired state of the pipeline.
          status:
            properties:
              conditions:
                description: "Pipeline conditions. Ready means that the workers are running and processing incoming records. Healthy means that no problem is detected. Each type of problem has its own condition, which is True while the problem persists."
                items:
                  properties:
                    lastTransitionTime:
                      description: "When the status last changed, in RFC 3339 format."
                      type: string
                      format: date-time
                    message:
                      description: "Human-readable details, including the cause and the recommended action."
                      type: string
                    observedGeneration:
                      description: Generation of the spec that the condition describes.
                      type: integer
                    reason:
                      description: "Machine-readable reason for the status, in CamelCase."
                      type: string
                    status:
                      description: "True, False or Unknown."
                      type: string
                      enum:
                      - "False"
                      - "True"
                      - Unknown
                    type:
                      description: "Condition type, such as Ready."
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
                description: Internal data that the operator persists across restarts. The format may change at any time.
                type: string
              observedGeneration:
                description: "Most recent spec generation applied by the operator, or -1 if none has been applied."
                type: integer
              operatorVersion:
                description: Version of the operator that wrote this status.
                type: string
              replays:
                description: "Status of current and recent spec.replays requests, oldest first."
                items:
                  properties:
                    action:
                      description: Requested action.
                      type: string
                    fingerprint:
                      description: "A hash of the request's action, time, offsets and timers."
                      type: string
                    id:
                      description: ID of the request.
                      type: string
                    idReused:
                      description: True if the phase is Failed only because a different request reused the ID of a completed request. The other fields describe the completed request.
                      type: boolean
                    losesState:
                      description: Whether a rewind can lose state that the stage does not rebuild. Set only for a dry run.
                      type: boolean
                    message:
                      description: "Progress or result of the request, including the recommended action after a failure."
                      type: string
                    packedPartitions:
                      description: "Compact form of partitions, used if there are more than 1000. Each entry is a space-separated list of the topic name, the topic ID, and partition:formerOffset:offset for each partition."
                      items:
                        type: string
                      type: array
                    partitions:
                      description: "Affected partitions, if there are at most 1000. Removed from older requests when necessary to limit the status size."
                      items:
                        properties:
                          formerOffset:
                            description: The stage's offset before the request.
                            type: integer
                          offset:
                            description: The stage's offset after the request.
                            type: integer
                          partition:
                            description: Partition number.
                            type: integer
                          timer:
                            description: "For skipTimer, the ID of the skipped timer."
                            type: string
                          topic:
                            description: Name of the topic.
                            type: string
                          topicId:
                            description: "Topic ID, which changes if the topic is recreated."
                            type: string
                        type: object
                      type: array
                    phase:
                      description: "Current phase: DryRun, Pending, Stopping (workers are shutting down), Committing (offsets are being committed), Running (dead letters only), Completed or Failed."
                      type: string
                    records:
                      description: "Upper bound on the number of affected records. The count is based on offsets, so it includes transaction markers and records removed by compaction."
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
                description: Status of each stage.
                items:
                  properties:
                    eventTime:
                      description: Event time of the stage. Omitted outside a sorted chain.
                      properties:
                        delay:
                          description: How far the time is behind the wall clock. Omitted if unknown.
                          type: string
                        lateRecords:
                          description: Late records of a sort stage in the last ten minutes.
                          type: integer
                        overdueTimers:
                          description: "Pending timers that are due in event time. At most 100,000 are counted per partition."
                          type: integer
                        pendingTimers:
                          description: "Timers that are set and have not fired. Omitted if unknown, or if the stage has no timers."
                          type: integer
                      type: object
                    group:
                      description: Consumer group of the stage.
                      type: string
                    lag:
                      description: Number of unprocessed records across all partitions. Omitted if unknown.
                      type: integer
                    lagAge:
                      description: "Age of the oldest unprocessed record, based on its timestamp."
                      type: string
                    lastRecovery:
                      description: Most recent worker recovery.
                      properties:
                        at:
                          description: "Start time of the recovery, in RFC 3339 format."
                          type: string
                        cause:
                          description: "Kind of failure, such as MEMBERSHIP_LOST."
                          type: string
                        took:
                          description: Duration of the recovery.
                          type: string
                      type: object
                    lookupTables:
                      description: Size of each lookup table that a worker has loaded. Omitted if there are none.
                      items:
                        properties:
                          bytes:
                            description: Memory that the table uses in each worker.
                            type: integer
                          name:
                            description: Name of the table.
                            type: string
                          rows:
                            description: Number of keys.
                            type: integer
                        required:
                        - name
                        type: object
                      type: array
                    name:
                      description: Name of the stage.
                      type: string
                    partitions:
                      description: Number of input partitions.
                      type: integer
                    problems:
                      description: "Active problem conditions for this stage, most severe first. Omitted if there are none."
                      items:
                        properties:
                          lastTransitionTime:
                            description: "When the status last changed, in RFC 3339 format."
                            type: string
                          message:
                            description: "Human-readable details, including the cause and the recommended action."
                            type: string
                          observedGeneration:
                            description: Generation of the spec that the condition describes.
                            type: integer
                          reason:
                            description: "Machine-readable reason for the status, in CamelCase."
                            type: string
                          remedyIndex:
                            description: "Index in the message, in UTF-16 code units, at which the operator's recommended action begins. Omitted if the operator adds none to the errors that it quotes."
                            type: integer
                          status:
                            description: "True, False or Unknown."
                            type: string
                          type:
                            description: "Condition type, such as Ready."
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
                      description: Number of ready active workers.
                      type: integer
                    readyStandbyReplicas:
                      description: Number of ready standby workers.
                      type: integer
                    replicas:
                      description: "Desired number of active workers, excluding standby workers."
                      type: integer
                    roles:
                      description: "Worker roles, for a stage with standby workers: active, joining (active but not yet in the group), standby, or waiting (no role assigned yet)."
                      items:
                        properties:
                          pod:
                            description: Name of the worker pod.
                            type: string
                          role:
                            description: "Role of the worker: active, joining, standby or waiting."
                            type: string
                        required:
                        - pod
                        type: object
                      type: array
                    scaling:
                      description: Most recent autoscaler decision.
                      properties:
                        at:
                          description: "Time of the decision, in RFC 3339 format."
                          type: string
                        message:
                          description: "Human-readable explanation, including the underlying measurements."
                          type: string
                        reason:
                          description: "Machine-readable reason for the decision, in CamelCase."
                          type: string
                        replicas:
                          description: Number of workers chosen by the autoscaler.
                          type: integer
                      type: object
                    standbyReplicas:
                      description: Desired number of standby workers. Omitted if there are none.
                      type: integer
                    state:
                      description: State memory usage of the fullest worker. Omitted for a stateless stage.
                      properties:
                        limitBytes:
                          description: Memory available for state. Partitions are blocked at this limit.
                          type: integer
                        usedBytes:
                          description: Memory used by unexpired entries.
                          type: integer
                      type: object
                    topics:
                      description: Input topics of the stage.
                      items:
                        type: string
                      type: array
                    unavailableFeatures:
                      description: Optional checks that the operator skips because Kafka does not support or authorize a required request. Workers are not affected.
                      items:
                        type: string
                      type: array
                    version:
                      description: Hash of the desired version in the applied spec. Omitted for a removed stage.
                      type: string
                    versionState:
                      description: "Rollout state of the desired version: First (no worker has been ready yet), Queued, OnTrial (canary trial), Proven, Failed or RolledBack. A new version remains OnTrial while there is no traffic."
                      type: string
                    warnings:
                      description: Warnings about issues that can cause incorrect results without stopping the stage.
                      items:
                        type: string
                      type: array
                  required:
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
              summary:
                description: "One-line pipeline summary, shown by kubectl get."
                properties:
                  lag:
                    description: Number of unprocessed records across all stages. Omitted if unknown.
                    type: integer
                  lagAge:
                    description: "Age of the oldest unprocessed record, based on its timestamp. Omitted if there is no lag."
                    type: string
                  problems:
                    description: "Unhealthy stages and their conditions, such as 'alerter: ProcessorUnavailable'."
                    type: string
                  rollout:
                    description: "Rollout state of all stages: Queued, RollingOut, Untested, Proven, Failed, RolledBack, Blocked or Paused."
                    type: string
                  standby:
                    description: "Ready and desired standby workers across all stages, such as 1/1. Omitted if there are none."
                    type: string
                  workers:
                    description: "Ready and desired active workers across all stages, such as 11/12."
                    type: string
                type: object
            type: object
            description: "Observed state of the pipeline, written by the operator."
            default:
              observedGeneration: -1
              conditions: []
        type: object
        description: "A pipeline of Kafka consumers that processes each record exactly once. Each stage reads topics, processes the records and writes the results to other topics."
    served: true
    storage: true
    subresources:
      status: {}

package io.hamstring.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every kind of problem with its complete message. */
class ProblemTableTest {

  @ParameterizedTest(name = "{0} = {1}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          # what an older CRD may have allowed
          /batch/size                       | fifty            | spec.batch.size: has a value that the CRD of this operator does not allow; correct it; kubectl explain describes the field
          /stages/4/type                    | oracle           | spec.stages[4].type: has a value that the CRD of this operator does not allow; correct it; kubectl explain describes the field
          /batch/groupCommit/maxBytes       | 16MB             | spec: violates a rule of the CRD that this operator was released with; apply that CRD, then apply the pipeline again
          /kafka/topics/config              | {a: [1]}         | spec.kafka.topics.config.a: is not a single value; set a string or a number
          # rules between fields
          /kafka                            | {bootstrapServers: 'k:1', rack: {topologyKey: zone}, consumerConfig: {client.rack: a}} | spec.kafka.consumerConfig["client.rack"]: cannot be set here; remove it: use spec.kafka.rack
          /kafka                            | {bootstrapServers: 'k:1', tls: {}, producerConfig: {security.protocol: SSL}} | spec.kafka.producerConfig["security.protocol"]: cannot be set here; remove it: spec.kafka.tls and spec.kafka.authentication set it
          /stages/4/processor               | {container: {command: [a]}} | spec.stages[4].processor.container.image: is missing; set the image of your processor
          /stages/4/processor               | {container: {image: a, name: worker}} | spec.stages[4].processor.container.name: is 'worker', which the operator uses; use another name
          /stages/4/processor               | {container: {image: a, imag: b}} | spec.stages[4].processor.container.imag: is unknown or has the wrong format; use the format of a Pod's spec
          /stages/4/processor               | {container: {image: a, env: [{name: HAMSTRING_SIDECAR_PORT, value: "1"}]}} | spec.stages[4].processor.container.env: contains 'HAMSTRING_SIDECAR_PORT', which the operator sets; remove it and set config.sidecar.port
          /stages/4/processor               | {container: {image: a, env: [{name: A, value: "1"}, {name: A, value: "2"}]}} | spec.stages[4].processor.container.env: contains 'A' twice; remove one
          /kafka/authentication             | {type: plain}    | spec: violates a rule of the CRD that this operator was released with; apply that CRD, then apply the pipeline again
          /stages/4/parallelRecords         | 8                | spec.stages[4].parallelRecords: is only for custom processors, because built-in stages require per-partition ordering; remove it, and increase replicas or concurrency
          /kafka/authentication             | {type: oauthbearer, tokenFile: /a, extensions: {extension_logicalCluster: a}} | spec.kafka.authentication.extensions.extension_logicalCluster: is not a valid SASL extension name; use only letters, without the prefix extension_, and not the name auth
          /stages                           | [{name: a, type: custom, inputs: {topics: [in]}, processor: {container: {image: a}}, config: {sidecar: {state: true}}, parallelRecords: 8}] | spec.stages[0].parallelRecords: cannot be used with a stateful sidecar, which requires per-partition ordering; remove it, and increase replicas or concurrency
          /stages                           | [{name: a, type: logserver, inputs: {topics: [in]}, outputs: {topics: [out]}, standby: 1, autoscaling: {minReplicas: 0, maxReplicas: 1}}] | spec.stages[0].autoscaling.minReplicas: is 0, but a stage with standby workers cannot sleep; set it to 1, or remove standby
          # the graph
          /stages/5/inputs/stages           | [detekt]         | spec.stages[5].inputs.stages[0]: is 'detekt', but there is no stage with this name; use one of in, collect, filter, inspect, detect, alert
          /stages/5/inputs/stages           | [filter]         | spec.stages[5].inputs.stages[0]: is 'filter' with type prefilter, whose records a stage of type alerter cannot read; use a stage of type detector or alerter or custom
          /stages/4/inputs/stages           | [detect]         | spec.stages[4].inputs: creates the cycle detect -> detect; remove one of these inputs, because records would circulate forever
          /stages/4/outputs/topics          | [hamstring_input-dns] | spec.stages[0].inputs: creates the cycle in -> collect -> filter -> inspect -> detect -> in; remove one of these inputs, because records would circulate forever
          /stages/4/outputs/topics          | [pipeline-batch_sender_to_prefilter-filter] | spec.stages[4].outputs.topics[0]: uses topic 'pipeline-batch_sender_to_prefilter-filter', which is written by 'detect' and is the default input topic of 'filter'; add the writing stage to the reader's inputs.stages, or write to another topic
          /stages/2/inputs/topics           | [pipeline-batch_sender_to_prefilter-filter] | spec.stages[2].inputs.topics[0]: uses topic 'pipeline-batch_sender_to_prefilter-filter', which is read by 'filter' and is the default input topic of 'filter'; remove it: inputs.stages already reads it
          /stages/4/onPoison/deadLetterTopic | hamstring_alerts | spec.stages[5].outputs.topics: uses topic 'hamstring_alerts', which is written by 'alert' and is the dead-letter topic of 'detect'; add the writing stage to the reader's inputs.stages, or write to another topic
          /audit/topic                      | hamstring_alerts | spec.audit.topic: uses topic 'hamstring_alerts', which is the audit topic and is written by 'alert'; add the writing stage to the reader's inputs.stages, or write to another topic
          /audit/topic                      | hamstring.alerts | spec.audit.topic: results in the topic name 'hamstring.alerts', which Kafka cannot distinguish from 'hamstring_alerts'; use names that differ in more than '.' and '_'
          /stages/4/outputs/topics          | [..]             | spec.stages[4].outputs.topics[0]: results in the topic name '..', which Kafka rejects; use a shorter name with letters, digits, '.', '_' and '-'
          # client settings
          /kafka/consumerConfig             | {group.id: a}    | spec.kafka.consumerConfig["group.id"]: cannot be set here; remove it: use stages[].group
          /kafka/consumerConfig             | {session.timeout.ms: 6000} | spec.kafka.consumerConfig["session.timeout.ms"]: cannot be set here; remove it: with groupProtocol consumer, the brokers control it
          /kafka/consumerConfig             | {heartbeat.interval.ms: 500} | spec.kafka.consumerConfig["heartbeat.interval.ms"]: cannot be set here; remove it: with groupProtocol consumer, the brokers control it
          /kafka/consumerConfig             | {fetch.max.wait.ms: soon} | spec.kafka.consumerConfig["fetch.max.wait.ms"]: has a value that the Kafka client rejects; set a value of type int, [0,...], without a unit
          /kafka/consumerConfig             | {fetch.max.wait.ms: {a: 1}} | spec.kafka.consumerConfig["fetch.max.wait.ms"]: is not a single value; set a string or a number
          /kafka/producerConfig             | {acks: 1}        | spec.kafka.producerConfig.acks: cannot be set here; remove it: the worker sets it
          /kafka/producerConfig             | {sasl.jaas.config: secret} | spec.kafka.producerConfig["sasl.jaas.config"]: cannot be set here; remove it: it contains a password; use spec.kafka.authentication
          /kafka/producerConfig             | {linger.ms: 15000} | spec.kafka.producerConfig["linger.ms"]: is 15000; set at most 10000, half of spec.timeouts.message
          # templates
          /stages/4/template/resources      | {limit: {cpu: 1}} | spec.stages[4].template.resources.limit: is unknown or has the wrong format; use the format of a Pod's spec
          /stages/4/template/resources      | {limits: {memory: 512 Mi}} | spec.stages[4].template.resources.limits.memory: is '512 Mi'; use a quantity such as 500m, 2, 512Mi or 1Gi
          /stages/4/template/resources      | {limits: {memory: 16g}} | spec.stages[4].template.resources.limits.memory: is '16g'; use a quantity such as 500m, 2, 512Mi or 1Gi
          /stages/4/template/resources      | {requests: {memory: -1Gi}} | spec.stages[4].template.resources.requests.memory: is '-1Gi'; use a quantity such as 500m, 2, 512Mi or 1Gi
          /stages/4/template/env            | [{name: A, valu: b}] | spec.stages[4].template.env[0].valu: is unknown or has the wrong format; use the format of a Pod's spec
          /stages/4/template/env            | [{name: HAMSTRING_POD_NAME, value: b}] | spec.stages[4].template.env: contains 'HAMSTRING_POD_NAME', which the operator sets; remove it
          /stages/4/template/labels         | {app.kubernetes.io/name: mine} | spec.stages[4].template.labels: contains 'app.kubernetes.io/name', which the operator sets; remove it
          /stages/4/template/volumes        | [{name: state}]  | spec.stages[4].template.volumes: contains 'state', which the operator sets; remove it
          /stages/4/template/volumes        | [{name: a}, {name: a}] | spec.stages[4].template.volumes: contains 'a' twice; remove one
          /stages/4/template/volumeMounts   | [{name: a, mountPath: /a}, {name: b, mountPath: /a}] | spec.stages[4].template.volumeMounts: contains '/a' twice; remove one
          """)
  void eachProblemNamesFieldValueAndRemedy(String pointer, String value, String problem) {
    var specResolution = TestSpecs.with(pointer, value);

    assertThat(specResolution.problems()).contains(problem);
    assertThat(specResolution.pipeline()).isEmpty();
  }

  @ParameterizedTest(name = "{0} = {1}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          /batch/stages/detektor         | {size: 2}        | spec.batch.stages.detektor: is neither a stage of this pipeline nor a stage type, and has no effect
          /batch/topics/nobody           | {size: 2}        | spec.batch.topics.nobody: is not an input topic of this pipeline, and has no effect
          /kafka/consumerConfig          | {fetch.max.wait: 100} | spec.kafka.consumerConfig["fetch.max.wait"]: is not a Kafka client setting
          /stages/5/inputs/stages        | [inspect]        | spec.stages[4]: no stage or topic receives the output of 'detect', so it is discarded
          /kafka/authentication          | {type: plain, username: a, passwordSecret: {name: b, key: c}} | spec.kafka.authentication: sends the password unencrypted, because spec.kafka.tls is missing
          /kafka/authentication          | {type: scram-sha-512, username: jürgen, passwordSecret: {name: b, key: c}} | spec.kafka.authentication.username: contains non-ASCII characters, which Apache Kafka refuses with SCRAM; use an ASCII user name
          /monitoring                    | {}               | spec.monitoring.clickhouse: is missing, so no monitoring rows are written
          """)
  void whatHasNoEffectIsAWarning(String pointer, String value, String warning) {
    assertThat(TestSpecs.with(pointer, value).warnings()).contains(warning);
  }
}

package io.hamstring.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.hamstring.api.v1alpha1.BatchSpec.BatchBounds;
import java.util.List;

/** One step of the pipeline. */
@ValidationRule(
    value = "!has(self.replicas) || !has(self.autoscaling)",
    message = "set either replicas or autoscaling")
@ValidationRule(
    value = "!has(self.type) || self.type != 'custom' || has(self.processor)",
    message = "type custom needs processor.className or processor.container")
@ValidationRule(
    value =
        "!has(self.type) || self.type in ['logserver', 'monitoring'] || (has(self.inputs) && "
            + "((has(self.inputs.stages) && size(self.inputs.stages) > 0) "
            + "|| (has(self.inputs.topics) && size(self.inputs.topics) > "
            + "0)))",
    message =
        "set inputs.stages or inputs.topics; only types logserver and monitoring have default"
            + " inputs")
@ValidationRule(
    value =
        "!has(self.onPoison) || !has(self.onPoison.deadLetterTopic) "
            + "|| !has(self.inputs) || !has(self.inputs.topics) || "
            + "!(self.onPoison.deadLetterTopic in self.inputs.topics)",
    message = "onPoison.deadLetterTopic must not be one of inputs.topics")
@ValidationRule(
    value = "!has(self.oldestFirst) || !self.oldestFirst || !has(self.parallelRecords)",
    message = "set either oldestFirst or parallelRecords")
public class StageSpec extends ApiObject {

  @JsonPropertyDescription(
      "Name of the stage. It is part of the names of its Deployment and consumer group.")
  @Required
  @Pattern(FieldFormats.STAGE_NAME)
  @Size(min = 1, max = 40)
  public String name;

  @JsonPropertyDescription(
      "What the stage does. logserver, collector, prefilter, inspector, detector and "
          + "alerter are the steps of HAMSTRING. monitoring writes monitoring data to ClickHouse. "
          + "sql writes records to a SQL database. custom runs your own code.")
  @Required
  public StageType type;

  @JsonPropertyDescription(
      "Name of the stage in the names of topics, if it differs from name. Use it for names "
          + "with characters that Kubernetes does not allow, such as RF-dga_detector.")
  @Pattern(FieldFormats.TOPIC)
  @Size(min = 1, max = 200)
  public String topicName;

  @JsonPropertyDescription(
      "Name of the consumer group. Set it to continue at the offsets of an existing group. "
          + "By default, it is hamstring_<namespace>_<pipeline>_<stage>.")
  @Pattern(FieldFormats.GROUP)
  @Size(min = 1, max = 255)
  public String group;

  @JsonPropertyDescription("Stages and topics that the stage reads.")
  public InputsSpec inputs;

  @JsonPropertyDescription(
      "Topics that the stage writes, besides those for other stages of the pipeline.")
  public OutputsSpec outputs;

  @JsonPropertyDescription(
      "Your own code for this stage. It replaces the built-in code of the type.")
  public ProcessorSpec processor;

  @JsonPropertyDescription("Settings of the stage type, such as threshold for a detector.")
  public JsonNode config;

  @JsonPropertyDescription(
      "Size and timeout of this stage's batches. They win over all values in spec.batch.")
  public BatchBounds batch;

  @JsonPropertyDescription(
      "Number of workers. Without replicas and autoscaling, the operator leaves the number "
          + "to kubectl scale or a HorizontalPodAutoscaler.")
  @Min(0)
  @Max(1000)
  public Integer replicas;

  @JsonPropertyDescription(
      "Lets the operator choose the number of workers by the lag of the stage.")
  public AutoscalingSpec autoscaling;

  @JsonPropertyDescription(
      "If true, stops the workers of this stage while the other stages keep running. Offsets, "
          + "state and scaling settings are retained.")
  public Boolean suspend;

  @JsonPropertyDescription(
      "Freshness objective. The FallingBehind condition becomes true when records have waited "
          + "longer than this plus the batch timeout, even if the backlog is shrinking.")
  @ValidationRule("duration from 1s to 24h")
  public String maxWait;

  @JsonPropertyDescription(
      "Number of additional workers that wait until another worker dies, and then take over "
          + "at once. They need kafka.groupProtocol consumer.")
  @Default("0")
  @Min(0)
  @Max(100)
  public Integer standby;

  @JsonPropertyDescription(
      "Number of batches that a worker processes at the same time. They are always from "
          + "different partitions.")
  @Default("1")
  @Min(1)
  @Max(1024)
  public Integer concurrency;

  @JsonPropertyDescription(
      "Number of records that a worker processes at the same time, also within a partition. "
          + "Records with the same key stay in order. Only for your own processors without state.")
  @Min(1)
  @Max(1024)
  public Integer parallelRecords;

  @JsonPropertyDescription(
      "Limit for the records that each worker processes per second, including repeated "
          + "attempts. It protects a service that the stage calls.")
  @Min(1)
  @Max(10_000_000)
  public Integer maxRecordsPerSecond;

  @JsonPropertyDescription(
      "Whether a worker reads a backlog roughly in the order of the records' timestamps, across its "
          + "partitions. Set it before a stage whose state expires. A logserver always does.")
  public Boolean oldestFirst;

  @JsonPropertyDescription(
      "Percentage of a worker's heap that its state stores can use. Defaults to 25. A higher value "
          + "requires a memory limit of at least 1Gi and leaves less heap for the stage's own objects.")
  @Min(25)
  @Max(50)
  public Integer stateMemoryPercent;

  @JsonPropertyDescription("What happens to a record that cannot be processed.")
  @Default("{}")
  public PoisonSpec onPoison;

  @JsonPropertyDescription("Canary trial that each new version of the stage must pass.")
  public TrialSpec trial;

  @JsonPropertyDescription(
      "Settings for the pods of this stage. They are merged with spec.template and win over "
          + "it.")
  public WorkerTemplate template;

  public enum StageType {
    @JsonProperty("logserver")
    LOGSERVER,
    @JsonProperty("collector")
    COLLECTOR,
    @JsonProperty("prefilter")
    PREFILTER,
    @JsonProperty("inspector")
    INSPECTOR,
    @JsonProperty("detector")
    DETECTOR,
    @JsonProperty("alerter")
    ALERTER,
    @JsonProperty("monitoring")
    MONITORING,
    @JsonProperty("sql")
    SQL,
    @JsonProperty("custom")
    CUSTOM
  }

  public static class InputsSpec extends ApiObject {

    @JsonPropertyDescription(
        "Names of stages in this pipeline whose output the stage reads. The operator names "
            + "the topics between them.")
    @Size(max = 32)
    public List<@Pattern(FieldFormats.STAGE_NAME) @Size(min = 1, max = 40) String> stages;

    @JsonPropertyDescription(
        "Full names of other topics that the stage reads. A logserver without inputs reads "
            + "hamstring_input-dns.")
    @Size(max = 32)
    public List<@Pattern(FieldFormats.TOPIC) @Size(min = 1, max = 249) String> topics;

    @JsonPropertyDescription(
        "Format of the values in all inputs. With registry, they are Avro, Protobuf or JSON "
            + "Schema from spec.schemaRegistry, and the stage gets them as JSON. With raw, the "
            + "default, it gets their bytes.")
    public InputFormat valueFormat;

    @JsonPropertyDescription("Format of the keys in all inputs, as in valueFormat.")
    public InputFormat keyFormat;
  }

  /** How the keys or values of a stage's inputs are encoded. */
  public enum InputFormat {
    @JsonProperty("raw")
    RAW,
    @JsonProperty("registry")
    REGISTRY
  }

  public static class OutputsSpec extends ApiObject {

    @JsonPropertyDescription(
        "Full names of topics that the stage writes. An alerter without outputs writes "
            + "hamstring_alerts.")
    @Size(max = 32)
    public List<@Pattern(FieldFormats.TOPIC) @Size(min = 1, max = 249) String> topics;

    @JsonPropertyDescription(
        "Type of the stage that reads these topics outside this pipeline, for example in "
            + "HAMSTRING. It decides the format of the records: a detector writes alerts by "
            + "default, and suspicious batches if another detector reads them.")
    @Default("custom")
    public StageType readBy;

    @JsonPropertyDescription(
        "Outputs whose JSON the worker writes as Avro or JSON Schema, with a schema from "
            + "spec.schemaRegistry. Other outputs are written as the stage sends them.")
    @Size(max = 32)
    public List<OutputSchemasSpec> schemas;
  }

  /** The schemas of one output. */
  public static class OutputSchemasSpec extends ApiObject {

    @JsonPropertyDescription("One of outputs.topics, or the name of a following stage.")
    @Required
    @Pattern(FieldFormats.TOPIC)
    @Size(min = 1, max = 249)
    public String topic;

    @JsonPropertyDescription("Schema of the values.")
    public SchemaVersionSpec value;

    @JsonPropertyDescription("Schema of the keys.")
    public SchemaVersionSpec key;
  }

  /** A schema that is already in the registry. */
  public static class SchemaVersionSpec extends ApiObject {

    @JsonPropertyDescription("Subject of the schema. By default, <topic>-value or <topic>-key.")
    @Size(min = 1, max = 512)
    public String subject;

    @JsonPropertyDescription(
        "Version in that subject. It is fixed, so that a restart changes no result. You "
            + "register the schema; the workers never do.")
    @Required
    @Min(1)
    @Max(Integer.MAX_VALUE)
    public Integer version;
  }

  @ValidationRule(
      value = "has(self.className) != has(self.container)",
      message = "set either className or container")
  public static class ProcessorSpec extends ApiObject {

    @JsonPropertyDescription(
        "Full name of a Java class that implements RecordProcessor, StageProcessor, "
            + "StatefulRecordProcessor or StatefulStageProcessor. With type sql, it "
            + "implements JdbcRecordWriter or JdbcBatchWriter. The image in "
            + "template.image must contain it.")
    @Pattern(FieldFormats.JAVA_CLASS)
    @Size(min = 1, max = 512)
    public String className;

    @JsonPropertyDescription(
        "Container that processes batches in any language. It runs beside the worker, which "
            + "sends it each batch over HTTP. It has the format of a container in a Pod; only "
            + "image is required. On Kubernetes 1.29 or newer, set restartPolicy to Always: the "
            + "container then stops only after the worker has finished its last batch.")
    public JsonNode container;
  }

  @ValidationRule(
      value = "!has(self.deadLetterTopic) || !has(self.then) || self.then == 'stop'",
      message = "remove deadLetterTopic or then: skip; only one of them can apply")
  public static class PoisonSpec extends ApiObject {

    @JsonPropertyDescription("How often a worker tries to process a record.")
    @Default("3")
    @Min(1)
    @Max(1000)
    public Integer maxAttempts;

    @JsonPropertyDescription(
        "Delay after the first failed attempt. It doubles after each further one.")
    @ValidationRule("duration from 1ms to 1h")
    @Default("100ms")
    public String retryDelay;

    @JsonPropertyDescription("Delay at which retryDelay stops doubling.")
    @ValidationRule("duration from 1ms to 1h")
    @Default("5s")
    public String maxRetryDelay;

    @JsonPropertyDescription(
        "How long a worker keeps trying a failing record while no other record succeeds, or while "
            + "a service times out or answers 429, 502, 503 or 504. With 0s, it gives up after "
            + "maxAttempts.")
    @ValidationRule("duration from 0s to 24h")
    @Default("2m")
    public String outageTolerance;

    @JsonPropertyDescription(
        "Rejects a record at once if the code throws a data error for it: of parsing, null, a cast, "
            + "an index, an argument or arithmetic. Check the status of a service before you parse "
            + "its answer, or its error page costs good records.")
    @Default("false")
    public Boolean rejectDataErrors;

    @JsonPropertyDescription(
        "How many records in a row a partition may give up, as dead letters or with then: skip. "
            + "The next failing record blocks the partition, so that one mistake cannot drain a "
            + "topic. Without it, there is no limit.")
    @Min(1)
    @Max(1_000_000_000)
    public Integer maxConsecutive;

    @JsonPropertyDescription(
        "Topic for records that the stage rejects, or gives up after maxAttempts and "
            + "outageTolerance. The stage then continues with the "
            + "next record. The operator creates the topic.")
    @Pattern(FieldFormats.TOPIC)
    @Size(min = 1, max = 249)
    public String deadLetterTopic;

    @JsonPropertyDescription(
        "What happens without a dead-letter topic: stop blocks the partition until you decide "
            + "what to do with the record, skip logs and counts the record and continues.")
    @Default("stop")
    public PoisonPolicy then;
  }

  /** Settings of the canary trial. */
  public static class TrialSpec extends ApiObject {

    @JsonPropertyDescription(
        "How long a new version must run without failures after its first output. Increase it to "
            + "catch rare failures, or if a record takes more than 30s. Tolerated bad records block "
            + "their partitions until the trial ends. Changing it does not start a rollout.")
    @ValidationRule("duration from 10s to 5m")
    @Default("10s")
    public String duration;
  }

  public enum PoisonPolicy {
    @JsonProperty("stop")
    STOP,
    @JsonProperty("skip")
    SKIP
  }

  @ValidationRule(
      value =
          "!has(self.minReplicas) || !has(self.maxReplicas) || self.minReplicas <= self.maxReplicas",
      message = "minReplicas must not be greater than maxReplicas")
  public static class AutoscalingSpec extends ApiObject {

    @JsonPropertyDescription(
        "Minimum number of workers. With 0, the stage sleeps after five minutes without "
            + "records, and the next record wakes it.")
    @Default("1")
    @Min(0)
    @Max(1000)
    public Integer minReplicas;

    @JsonPropertyDescription(
        "Maximum number of workers. The operator never starts more workers than the input "
            + "topics have partitions.")
    @Required
    @Min(1)
    @Max(1000)
    public Integer maxReplicas;

    @JsonPropertyDescription(
        "Time in which the workers should process the current lag. The operator adds workers "
            + "if they would need longer.")
    @ValidationRule("duration from 1s to 24h")
    @Default("60s")
    public String targetDrain;

    @JsonPropertyDescription(
        "If true, the operator only shows its decisions in status.stages[].scaling and does "
            + "not change the number of workers.")
    @Default("false")
    public Boolean dryRun;
  }
}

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
      "Stage name, used in the names of the stage's Deployment and consumer group.")
  @Required
  @Pattern(FieldFormats.STAGE_NAME)
  @Size(min = 1, max = 40)
  public String name;

  @JsonPropertyDescription(
      "Stage type. logserver, collector, prefilter, inspector, detector and alerter are the"
          + " built-in HAMSTRING stages. monitoring writes monitoring data to ClickHouse. sql"
          + " writes records to a SQL database. repartition merges its inputs and forwards each"
          + " record by key. sort puts records in timestamp order. custom runs your own code.")
  @Required
  public StageType type;

  @JsonPropertyDescription(
      "Overrides the stage name in generated topic names. Use it for names with characters that"
          + " Kubernetes does not allow, such as RF-dga_detector.")
  @Pattern(FieldFormats.TOPIC)
  @Size(min = 1, max = 200)
  public String topicName;

  @JsonPropertyDescription(
      "Consumer group ID. Set this field to resume from the offsets of an existing group."
          + " Defaults to hamstring_<namespace>_<pipeline>_<stage>.")
  @Pattern(FieldFormats.GROUP)
  @Size(min = 1, max = 255)
  public String group;

  @JsonPropertyDescription("Upstream stages and topics that the stage consumes.")
  public InputsSpec inputs;

  @JsonPropertyDescription(
      "Output topics, in addition to the topics generated for downstream stages.")
  public OutputsSpec outputs;

  @JsonPropertyDescription(
      "Topics that each worker loads into memory as read-only key-value tables, for example to"
          + " enrich records. Supported for Java and sidecar stages, but not for built-in or sql stages.")
  @Size(max = 16)
  public List<LookupTableSpec> lookupTables;

  @JsonPropertyDescription(
      "Custom processor, which replaces the built-in implementation of the stage type.")
  public ProcessorSpec processor;

  @JsonPropertyDescription(
      "Settings of a built-in or Java stage, such as threshold for a detector. A sidecar does not"
          + " receive them: only the sidecar key applies to it, so pass its own settings in"
          + " processor.container.env.")
  public JsonNode config;

  @JsonPropertyDescription(
      "Batch size and timeout for this stage. Takes precedence over all values in spec.batch.")
  public BatchBounds batch;

  @JsonPropertyDescription(
      "Number of workers. If neither replicas nor autoscaling is set, you can scale the"
          + " Deployment with kubectl scale or a HorizontalPodAutoscaler.")
  @Min(0)
  @Max(1000)
  public Integer replicas;

  @JsonPropertyDescription("Enables autoscaling based on the stage's consumer lag.")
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
      "Number of standby workers, which take over immediately when an active worker fails."
          + " Requires kafka.groupProtocol to be consumer.")
  @Default("0")
  @Min(0)
  @Max(100)
  public Integer standby;

  @JsonPropertyDescription(
      "Number of batches that a worker processes concurrently, each from a different partition.")
  @Default("1")
  @Min(1)
  @Max(1024)
  public Integer concurrency;

  @JsonPropertyDescription(
      "Number of records that a worker processes concurrently, including within a partition."
          + " Per-key ordering is preserved. Supported only for stateless custom processors.")
  @Min(1)
  @Max(1024)
  public Integer parallelRecords;

  @JsonPropertyDescription(
      "Rate limit in records per second per worker, including retries. Use it to protect a"
          + " service that the stage calls.")
  @Min(1)
  @Max(10_000_000)
  public Integer maxRecordsPerSecond;

  @JsonPropertyDescription(
      "Whether a worker consumes a backlog in approximate timestamp order across its partitions."
          + " Enable it upstream of a stage whose state expires. Always enabled for a logserver.")
  public Boolean oldestFirst;

  @JsonPropertyDescription(
      "Percentage of a worker's heap that its state stores and lookup tables can use. Defaults to 25. A higher value "
          + "requires a memory limit of at least 1Gi and leaves less heap for the stage's own objects.")
  @Min(25)
  @Max(50)
  public Integer stateMemoryPercent;

  @JsonPropertyDescription(
      "Whether a stateful custom stage is allowed to read several topics. Each topic then has its"
          + " own state, also for the same key. By default, such a stage refuses to start. To share"
          + " state, merge the topics in a repartition stage upstream.")
  public Boolean statePerInput;

  @JsonPropertyDescription("Retry and dead-letter policy for records that cannot be processed.")
  @Default("{}")
  public PoisonSpec onPoison;

  @JsonPropertyDescription("Canary trial that each new version of the stage must pass.")
  public TrialSpec trial;

  @JsonPropertyDescription(
      "Pod settings for this stage, which are merged with spec.template and take precedence.")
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
    @JsonProperty("repartition")
    REPARTITION,
    @JsonProperty("sort")
    SORT,
    @JsonProperty("custom")
    CUSTOM
  }

  public static class InputsSpec extends ApiObject {

    @JsonPropertyDescription(
        "Names of upstream stages in this pipeline. The operator generates the names of the"
            + " connecting topics.")
    @Size(max = 32)
    public List<@Pattern(FieldFormats.STAGE_NAME) @Size(min = 1, max = 40) String> stages;

    @JsonPropertyDescription(
        "Full names of additional input topics. A logserver with no inputs consumes"
            + " hamstring_input-dns.")
    @Size(max = 32)
    public List<@Pattern(FieldFormats.TOPIC) @Size(min = 1, max = 249) String> topics;

    @JsonPropertyDescription(
        "Value format for all inputs. With registry, Avro, Protobuf or JSON Schema values are"
            + " decoded using spec.schemaRegistry and passed to the stage as JSON. With raw, the"
            + " default, the bytes are passed unchanged.")
    public InputFormat valueFormat;

    @JsonPropertyDescription("Key format for all inputs. Accepts the same values as valueFormat.")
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
        "Full names of the output topics. An alerter with no outputs writes to hamstring_alerts.")
    @Size(max = 32)
    public List<@Pattern(FieldFormats.TOPIC) @Size(min = 1, max = 249) String> topics;

    @JsonPropertyDescription(
        "Type of the external stage, for example in HAMSTRING, that consumes these topics."
            + " Determines the record format: a detector writes alerts by default, or suspicious"
            + " batches if the consumer is another detector.")
    @Default("custom")
    public StageType readBy;

    @JsonPropertyDescription(
        "Outputs to serialize from JSON to Avro or JSON Schema, using a schema from"
            + " spec.schemaRegistry. Other outputs are written unchanged.")
    @Size(max = 32)
    public List<OutputSchemasSpec> schemas;
  }

  /** A topic that each worker holds in memory, with the latest value per key. */
  public static class LookupTableSpec extends ApiObject {

    @JsonPropertyDescription("Name by which the stage's code requests the table.")
    @Required
    @Pattern(FieldFormats.TOPIC)
    @Size(min = 1, max = 249)
    public String name;

    @JsonPropertyDescription(
        "Full name of the topic that contains the rows. Defaults to name. The operator creates the"
            + " topic, with compaction, only if another stage of this pipeline writes it.")
    @Pattern(FieldFormats.TOPIC)
    @Size(min = 1, max = 249)
    public String topic;

    @JsonPropertyDescription(
        "Whether a record waits until the stages of this pipeline that write the table have"
            + " processed their earlier input. Defaults to true. With false, a record can miss rows"
            + " while such a stage is behind.")
    public Boolean waitForFeeder;

    @JsonPropertyDescription(
        "Whether the table can be empty or lose rows to retention, as a deny list can. Defaults to"
            + " false, with which the stage waits while the topic has never had a record with a key,"
            + " or if it is not compacted and has lost records.")
    public Boolean optional;
  }

  /** The schemas of one output. */
  public static class OutputSchemasSpec extends ApiObject {

    @JsonPropertyDescription("A topic in outputs.topics, or the name of a downstream stage.")
    @Required
    @Pattern(FieldFormats.TOPIC)
    @Size(min = 1, max = 249)
    public String topic;

    @JsonPropertyDescription("Value schema.")
    public SchemaVersionSpec value;

    @JsonPropertyDescription("Key schema.")
    public SchemaVersionSpec key;
  }

  /** A schema that is already in the registry. */
  public static class SchemaVersionSpec extends ApiObject {

    @JsonPropertyDescription("Schema subject. Defaults to <topic>-value or <topic>-key.")
    @Size(min = 1, max = 512)
    public String subject;

    @JsonPropertyDescription(
        "Schema version within the subject, pinned so that results stay the same after a"
            + " restart. You must register the schema, because workers never register schemas.")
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
        "Fully qualified name of a Java class that implements RecordProcessor, StageProcessor,"
            + " StatefulRecordProcessor or StatefulStageProcessor. For a sql stage, the class"
            + " implements JdbcRecordWriter or JdbcBatchWriter. The class must be included in"
            + " template.image.")
    @Pattern(FieldFormats.JAVA_CLASS)
    @Size(min = 1, max = 512)
    public String className;

    @JsonPropertyDescription(
        "Sidecar container that runs stage code in any language and receives each batch from the"
            + " worker over HTTP. Uses the Pod container format; only image is required. On"
            + " Kubernetes 1.29 or later, set restartPolicy to Always so that the sidecar stops"
            + " only after the worker has finished its last batch.")
    public JsonNode container;
  }

  @ValidationRule(
      value = "!has(self.deadLetterTopic) || !has(self.then) || self.then == 'stop'",
      message = "remove deadLetterTopic or then: skip; only one of them can apply")
  public static class PoisonSpec extends ApiObject {

    @JsonPropertyDescription(
        "Number of processing attempts per record. Retries can continue beyond this number"
            + " during outageTolerance.")
    @Default("3")
    @Min(1)
    @Max(1000)
    public Integer maxAttempts;

    @JsonPropertyDescription(
        "Initial retry delay, which doubles after each further failed attempt.")
    @ValidationRule("duration from 1ms to 1h")
    @Default("100ms")
    public String retryDelay;

    @JsonPropertyDescription("Maximum retry delay.")
    @ValidationRule("duration from 1ms to 1h")
    @Default("5s")
    public String maxRetryDelay;

    @JsonPropertyDescription(
        "How long a worker keeps retrying a record while no other record succeeds. If 0s,"
            + " retries stop after maxAttempts. If a service times out or returns 5xx, 401, 403,"
            + " 408 or 429, retries continue, and the partition is reported as blocked after"
            + " this time.")
    @ValidationRule("duration from 0s to 24h")
    @Default("2m")
    public String outageTolerance;

    @JsonPropertyDescription(
        "Rejects a record without retrying if the processor throws a data error: a parsing, null"
            + " pointer, cast, index, argument or arithmetic exception. Check a service's status"
            + " code before parsing its response; otherwise, an error page causes valid records"
            + " to be rejected.")
    @Default("false")
    public Boolean rejectDataErrors;

    @JsonPropertyDescription(
        "Maximum number of consecutive records per partition that can be dead-lettered or"
            + " skipped. The next failing record blocks the partition, which prevents a bug from"
            + " draining the topic. If it is not set, the limit is 100.")
    @Min(1)
    @Max(1_000_000_000)
    public Integer maxConsecutive;

    @JsonPropertyDescription(
        "Topic for records that are rejected or still fail after maxAttempts and"
            + " outageTolerance. Processing then continues with the next record. The operator"
            + " creates the topic.")
    @Pattern(FieldFormats.TOPIC)
    @Size(min = 1, max = 249)
    public String deadLetterTopic;

    @JsonPropertyDescription(
        "Action for a failed record if no dead-letter topic is configured. stop blocks the"
            + " partition until you intervene. skip logs and counts the record, then continues.")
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
        "Minimum number of workers. If 0, the stage scales to zero after five minutes without"
            + " records, and scales up when the next record arrives.")
    @Default("1")
    @Min(0)
    @Max(1000)
    public Integer minReplicas;

    @JsonPropertyDescription(
        "Maximum number of workers. The worker count is also capped at the number of input"
            + " partitions.")
    @Required
    @Min(1)
    @Max(1000)
    public Integer maxReplicas;

    @JsonPropertyDescription(
        "Target time for draining the current lag. The operator adds workers if draining would"
            + " take longer.")
    @ValidationRule("duration from 1s to 24h")
    @Default("60s")
    public String targetDrain;

    @JsonPropertyDescription(
        "If true, scaling decisions are reported in status.stages[].scaling but not applied.")
    @Default("false")
    public Boolean dryRun;
  }
}

package io.hamstring.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;

/** The desired state of a pipeline. */
@JsonDeserialize(using = LenientSpecJson.Reader.class)
@JsonSerialize(using = LenientSpecJson.Writer.class)
@ValidationRule(
    value =
        "!has(self.kafka) || !has(self.kafka.groupProtocol) || "
            + "self.kafka.groupProtocol != 'classic' || !has(self.stages) || "
            + "self.stages.all(s, !has(s.standby) || s.standby == 0)",
    message = "standby workers need kafka.groupProtocol consumer")
@ValidationRule(
    value =
        "has(self.monitoring) && has(self.monitoring.clickhouse) || "
            + "!has(self.stages) || self.stages.all(s, !has(s.type) || s.type != 'monitoring')",
    message = "a stage of type monitoring needs spec.monitoring.clickhouse")
@ValidationRule(
    value =
        "!has(self.stages) || self.stages.all(s, !has(s.inputs) || !has(s.inputs.stages) || "
            + "s.inputs.stages.all(i, self.stages.exists(t, has(t.name) && t.name == i)))",
    message = "inputs.stages must contain names of stages in this pipeline")
public class HamstringPipelineSpec extends ApiObject {

  @JsonPropertyDescription(
      "If true, stops all workers. Topics, offsets and pipeline settings are retained.")
  @Default("false")
  public Boolean suspend;

  @JsonPropertyDescription("Kafka connection and topic settings.")
  @Required
  public KafkaSpec kafka;

  @JsonPropertyDescription(
      "Schema registry for stages that read or write Avro, Protobuf or JSON Schema. Enable it"
          + " per stage with inputs.valueFormat, inputs.keyFormat or outputs.schemas.")
  public SchemaRegistrySpec schemaRegistry;

  @JsonPropertyDescription(
      "Processing stages of the pipeline. Each stage has its own workers and consumer group.")
  @Required
  @ValidationRule(value = "size(self) > 0", message = "add at least one stage")
  @Size(max = 64)
  public List<StageSpec> stages;

  @JsonPropertyDescription(
      "Pod settings for all stages, which stages[].template can override. Maps and objects are"
          + " merged field by field, lists of named entries are merged by name, and other lists"
          + " are replaced.")
  public WorkerTemplate template;

  @JsonPropertyDescription("ServiceAccount that the operator creates for the workers.")
  public ServiceAccountSpec serviceAccount;

  @JsonPropertyDescription(
      "Batch and transaction settings, structured like HAMSTRING's kafka_transaction_batch. To"
          + " configure a single stage, use stages[].batch.")
  @Default("{}")
  public BatchSpec batch;

  @JsonPropertyDescription("Worker timeouts.")
  @Default("{}")
  public TimeoutsSpec timeouts;

  @JsonPropertyDescription("Settings for fencing failed and unresponsive workers.")
  @Default("{}")
  public FencingSpec fencing;

  @Deprecated
  @JsonPropertyDescription("Deprecated: use fencing.")
  public GuardSpec guard;

  @JsonPropertyDescription("Thresholds for status conditions.")
  @Default("{}")
  public AlertsSpec alerts;

  @JsonPropertyDescription("Storage settings for monitoring data.")
  public MonitoringSpec monitoring;

  @JsonPropertyDescription("Audit settings for tracing every record through the pipeline.")
  @Default("{}")
  public AuditSpec audit;

  @JsonPropertyDescription(
      "Requests to reprocess or skip records, at most one per stage. Results are reported in"
          + " status.replays.")
  @Size(max = 64)
  public List<ReplaySpec> replays;

  @JsonIgnore private transient JsonNode written;
  @JsonIgnore private transient JsonNode parsed;

  /**
   * The spec as JSON: as it was written, with the fields that these types do not know or could not
   * parse, as long as nobody has changed the object since; else what the object says.
   */
  public JsonNode toJson() {
    var now = LenientSpecJson.parsed(this);
    return written != null && now.equals(parsed) ? written.deepCopy() : now;
  }

  /**
   * Reads a spec that must fit these types.
   *
   * @throws JsonProcessingException with the path of the first field that does not
   */
  public static HamstringPipelineSpec parse(JsonNode spec) throws JsonProcessingException {
    return LenientSpecJson.parse(spec);
  }

  void keepWritten(JsonNode asWritten, JsonNode asUnderstood) {
    if (!asWritten.equals(asUnderstood)) {
      written = asWritten;
      parsed = asUnderstood;
    }
  }

  public static class ServiceAccountSpec extends ApiObject {

    @JsonPropertyDescription(
        "ServiceAccount annotations, typically used to assign a cloud identity, such as"
            + " eks.amazonaws.com/role-arn or iam.gke.io/gcp-service-account.")
    @Size(max = 64)
    public Map<String, String> annotations;
  }

  public static class AlertsSpec extends ApiObject {

    @JsonPropertyDescription("Threshold for the RepeatedMembershipLoss condition.")
    @Default("{}")
    public MembershipLossAlert membershipLoss;

    @JsonPropertyDescription(
        "How long a stage can receive records without committing a transaction before the"
            + " InputWithoutOutput condition becomes true.")
    @ValidationRule("duration from 10s to 24h")
    @Default("45s")
    public String outputSilence;

    @JsonPropertyDescription(
        "Window over which aborted transactions and lag growth are measured for the"
            + " AbortsWhileLagGrows condition. Also sets how long records can remain unprocessed"
            + " beyond the batch timeout before the FallingBehind condition becomes true.")
    @ValidationRule("duration from 10s to 24h")
    @Default("5m")
    public String lagGrowthWindow;

    @JsonPropertyDescription(
        "How long an open transaction can block consumers before the BlockedByTransaction"
            + " condition becomes true.")
    @ValidationRule("duration from 10s to 24h")
    @Default("15m")
    public String hangingTransaction;

    @JsonPropertyDescription(
        "Percentage of a stage's records over the last ten minutes that can be dead-lettered"
            + " before the PoisonRecords condition becomes true. If 0, a single dead letter"
            + " triggers the condition. Skipped records and blocked partitions always trigger it.")
    @Default("0")
    @Min(0)
    @Max(100)
    public Integer deadLetterPercent;

    public static class MembershipLossAlert extends ApiObject {

      @JsonPropertyDescription(
          "Number of group membership losses per stage within window that triggers the"
              + " condition.")
      @Default("3")
      @Min(1)
      @Max(1000)
      public Integer count;

      @JsonPropertyDescription("Window over which membership losses are counted.")
      @ValidationRule("duration from 10s to 24h")
      @Default("10m")
      public String window;
    }
  }

  @ValidationRule("message must be shorter than transaction")
  @ValidationRule("transactionApi must be shorter than maxPollInterval")
  public static class TimeoutsSpec extends ApiObject {

    @JsonPropertyDescription(
        "Maximum processing time per batch, after which the worker cancels the batch and retries"
            + " its records. Corresponds to max_poll_interval_ms in HAMSTRING.")
    @ValidationRule("duration from 1s to 24h")
    @Default("5m")
    public String maxPollInterval;

    @JsonPropertyDescription(
        "Time without a heartbeat after which the brokers remove a worker from its consumer"
            + " group. Applies only to the classic group protocol; the consumer protocol uses a"
            + " broker setting.")
    @ValidationRule("duration from 1s to 30m")
    @Default("45s")
    public String session;

    @JsonPropertyDescription(
        "Maximum time that a transaction can stay open before the brokers abort it"
            + " (transaction.timeout.ms). The broker-side limit, transaction.max.timeout.ms,"
            + " defaults to 15m.")
    @ValidationRule("duration from 1s to 15m")
    @Default("30s")
    public String transaction;

    @JsonPropertyDescription(
        "Timeout for each call to begin, commit or abort a transaction (max.block.ms)."
            + " Corresponds to transaction_api_timeout_seconds in HAMSTRING.")
    @ValidationRule("duration from 100ms to 15m")
    @Default("15s")
    public String transactionApi;

    @JsonPropertyDescription(
        "Timeout for delivering a record, including retries (delivery.timeout.ms). Must be"
            + " shorter than the transaction timeout. Corresponds to message_timeout_ms in"
            + " HAMSTRING.")
    @ValidationRule("duration from 100ms to 15m")
    @Default("20s")
    public String message;

    @JsonPropertyDescription(
        "How long a monitoring stage retries a commit after transient coordinator errors, with a"
            + " minimum of one second. Corresponds to commit_retry_timeout_seconds in HAMSTRING.")
    @ValidationRule("duration from 0s to 1h")
    @Default("30s")
    public String commitRetry;

    @JsonPropertyDescription(
        "Maximum time for a worker to finish its in-flight batches during shutdown.")
    @ValidationRule("duration from 1s to 1h")
    @Default("30s")
    public String shutdown;
  }

  public static class FencingSpec extends ApiObject {

    @JsonPropertyDescription(
        "Whether the operator removes failed workers from their consumer group, so that their"
            + " partitions fail over within seconds instead of after the session timeout.")
    @Default("true")
    public Boolean enabled;

    @JsonPropertyDescription(
        "How long a worker can be unresponsive before the operator fences it. The worker is"
            + " fenced only if it also has pending records, commits nothing, and another worker"
            + " is responding. The timeout is up to four times longer for a worker that recently"
            + " started or was previously unresponsive.")
    @ValidationRule("duration from 1s to 1h")
    @Default("5s")
    public String unresponsiveAfter;

    @JsonPropertyDescription(
        "Whether the operator fences an unresponsive worker without confirmation from the"
            + " kubelet, which is unavailable after a node failure. If false, the kubelet must"
            + " also report the worker as not ready.")
    @Default("true")
    public Boolean lostNodes;
  }

  /** The former name of {@link FencingSpec}, without defaults. */
  @Deprecated
  public static class GuardSpec extends ApiObject {

    @JsonPropertyDescription("Deprecated: use fencing.enabled.")
    public Boolean enabled;

    @JsonPropertyDescription("Deprecated: use fencing.unresponsiveAfter.")
    @ValidationRule("duration from 1s to 1h")
    public String unresponsiveAfter;

    @JsonPropertyDescription("Deprecated: use fencing.lostNodes.")
    public Boolean lostNodes;
  }

  public static class MonitoringSpec extends ApiObject {

    @JsonPropertyDescription(
        "ClickHouse server that stores monitoring data in HAMSTRING's table schema. If set, the"
            + " operator adds a stage named monitoring to write the data, unless the spec already"
            + " contains a stage of type monitoring.")
    public ClickHouseSpec clickhouse;
  }

  public static class AuditSpec extends ApiObject {

    @JsonPropertyDescription(
        "Whether to add the hamstring-record-id header, which identifies the source input"
            + " records, to each output record.")
    @Default("false")
    public Boolean recordIds;

    @JsonPropertyDescription(
        "Topic that records the ID of each input record that produced no output, along with the"
            + " reason. If unset, these IDs are not written.")
    @Pattern(FieldFormats.TOPIC)
    @Size(min = 1, max = 249)
    public String topic;
  }
}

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
      "Whether all workers are stopped. Topics, offsets and the settings of the pipeline "
          + "stay as they are.")
  @Default("false")
  public Boolean suspend;

  @JsonPropertyDescription("How the pipeline connects to Kafka, and how its topics are created.")
  @Required
  public KafkaSpec kafka;

  @JsonPropertyDescription(
      "Schema registry for stages that read or write Avro, Protobuf or JSON Schema. A stage "
          + "uses it with inputs.valueFormat, inputs.keyFormat or outputs.schemas.")
  public SchemaRegistrySpec schemaRegistry;

  @JsonPropertyDescription(
      "Steps of the pipeline. Each stage has its own workers and its own consumer group.")
  @Required
  @ValidationRule(value = "size(self) > 0", message = "add at least one stage")
  @Size(max = 64)
  public List<StageSpec> stages;

  @JsonPropertyDescription(
      "Settings for the pods of all stages. A stage can change them in stages[].template. "
          + "Maps and objects are merged field by field. Lists whose entries have a name are "
          + "merged by name. Other lists are replaced.")
  public WorkerTemplate template;

  @JsonPropertyDescription("ServiceAccount that the operator creates for the workers.")
  public ServiceAccountSpec serviceAccount;

  @JsonPropertyDescription(
      "How records are grouped into batches and transactions, with the structure of "
          + "HAMSTRING's kafka_transaction_batch. For a single stage, stages[].batch is simpler.")
  @Default("{}")
  public BatchSpec batch;

  @JsonPropertyDescription("Time limits of the workers.")
  @Default("{}")
  public TimeoutsSpec timeouts;

  @JsonPropertyDescription("How the operator handles dead and frozen workers.")
  @Default("{}")
  public FencingSpec fencing;

  @Deprecated
  @JsonPropertyDescription("Deprecated: use fencing.")
  public GuardSpec guard;

  @JsonPropertyDescription("When conditions in the status become true.")
  @Default("{}")
  public AlertsSpec alerts;

  @JsonPropertyDescription("Where the pipeline stores monitoring data.")
  public MonitoringSpec monitoring;

  @JsonPropertyDescription(
      "Additional data that make it possible to follow every record through the pipeline.")
  @Default("{}")
  public AuditSpec audit;

  @JsonPropertyDescription(
      "Requests to process records again or to skip one; at most one for each stage. status.replays shows the results.")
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
        "Annotations of the ServiceAccount. Cloud providers use them to give pods an "
            + "identity, for example eks.amazonaws.com/role-arn or iam.gke.io/gcp-service-account.")
    @Size(max = 64)
    public Map<String, String> annotations;
  }

  public static class AlertsSpec extends ApiObject {

    @JsonPropertyDescription("When the condition RepeatedMembershipLoss becomes true.")
    @Default("{}")
    public MembershipLossAlert membershipLoss;

    @JsonPropertyDescription(
        "How long a stage may receive records without committing a transaction before the "
            + "condition InputWithoutOutput becomes true.")
    @ValidationRule("duration from 10s to 24h")
    @Default("45s")
    public String outputSilence;

    @JsonPropertyDescription(
        "Period in which aborted transactions and the growth of the lag are counted for the "
            + "condition AbortsWhileLagGrows. Also how long records may wait beyond the batch "
            + "timeout before the condition FallingBehind becomes true.")
    @ValidationRule("duration from 10s to 24h")
    @Default("5m")
    public String lagGrowthWindow;

    @JsonPropertyDescription(
        "How long an open transaction may keep readers waiting before the condition "
            + "BlockedByTransaction becomes true.")
    @ValidationRule("duration from 10s to 24h")
    @Default("15m")
    public String hangingTransaction;

    @JsonPropertyDescription(
        "Percentage of a stage's records of the last ten minutes that may go to its dead-letter "
            + "topic before the condition PoisonRecords becomes true. With 0, one dead letter is "
            + "enough. Skipped records and blocked partitions always raise the condition.")
    @Default("0")
    @Min(0)
    @Max(100)
    public Integer deadLetterPercent;

    public static class MembershipLossAlert extends ApiObject {

      @JsonPropertyDescription(
          "How often the workers of a stage must lose their group membership within window.")
      @Default("3")
      @Min(1)
      @Max(1000)
      public Integer count;

      @JsonPropertyDescription("Period in which the losses are counted.")
      @ValidationRule("duration from 10s to 24h")
      @Default("10m")
      public String window;
    }
  }

  @ValidationRule("message must be shorter than transaction")
  @ValidationRule("transactionApi must be shorter than maxPollInterval")
  public static class TimeoutsSpec extends ApiObject {

    @JsonPropertyDescription(
        "How long a worker may process a batch. After this time it cancels the batch and "
            + "processes its records again. HAMSTRING calls it max_poll_interval_ms.")
    @ValidationRule("duration from 1s to 24h")
    @Default("5m")
    public String maxPollInterval;

    @JsonPropertyDescription(
        "How long a worker may be silent before the brokers remove it from its consumer "
            + "group. Only for groupProtocol classic; with consumer, the brokers have their own "
            + "setting.")
    @ValidationRule("duration from 1s to 30m")
    @Default("45s")
    public String session;

    @JsonPropertyDescription(
        "How long a transaction may stay open before the brokers abort it "
            + "(transaction.timeout.ms). The brokers' own limit, transaction.max.timeout.ms, is 15m "
            + "by default.")
    @ValidationRule("duration from 1s to 15m")
    @Default("30s")
    public String transaction;

    @JsonPropertyDescription(
        "How long one call to begin, commit or abort a transaction may take (max.block.ms). "
            + "HAMSTRING calls it transaction_api_timeout_seconds.")
    @ValidationRule("duration from 100ms to 15m")
    @Default("15s")
    public String transactionApi;

    @JsonPropertyDescription(
        "How long the delivery of one record may take, including retries "
            + "(delivery.timeout.ms). It must be shorter than transaction. HAMSTRING calls it "
            + "message_timeout_ms.")
    @ValidationRule("duration from 100ms to 15m")
    @Default("20s")
    public String message;

    @JsonPropertyDescription(
        "How long a monitoring stage retries its commit after transient errors of the "
            + "coordinator, but at least for a second. HAMSTRING calls it "
            + "commit_retry_timeout_seconds.")
    @ValidationRule("duration from 0s to 1h")
    @Default("30s")
    public String commitRetry;

    @JsonPropertyDescription(
        "How long a worker that is being stopped may take to finish its current batches.")
    @ValidationRule("duration from 1s to 1h")
    @Default("30s")
    public String shutdown;
  }

  public static class FencingSpec extends ApiObject {

    @JsonPropertyDescription(
        "Whether the operator removes dead workers from their consumer group. Other workers "
            + "then take over their partitions within seconds, instead of after the session "
            + "timeout.")
    @Default("true")
    public Boolean enabled;

    @JsonPropertyDescription(
        "How long a worker may not respond before the operator fences it. It must also commit "
            + "nothing although records wait, while another worker responds. A worker that has "
            + "just started or was unresponsive before gets up to four times as long.")
    @ValidationRule("duration from 1s to 1h")
    @Default("5s")
    public String unresponsiveAfter;

    @JsonPropertyDescription(
        "Whether the operator fences an unresponsive worker without waiting for its kubelet, "
            + "which a lost node does not have. If false, the kubelet must also report the worker "
            + "as not ready.")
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
        "ClickHouse server for monitoring data, in HAMSTRING's tables. The operator then adds "
            + "a stage with the name monitoring that writes the data, unless the spec has a stage "
            + "of type monitoring.")
    public ClickHouseSpec clickhouse;
  }

  public static class AuditSpec extends ApiObject {

    @JsonPropertyDescription(
        "Whether each output record has the header hamstring-record-id, which names its input "
            + "records.")
    @Default("false")
    public Boolean recordIds;

    @JsonPropertyDescription(
        "Topic for the IDs of input records without output, and the reason why they have "
            + "none. By default, the workers do not write them.")
    @Pattern(FieldFormats.TOPIC)
    @Size(min = 1, max = 249)
    public String topic;
  }
}

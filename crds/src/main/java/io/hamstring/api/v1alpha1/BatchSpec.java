package io.hamstring.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;

/** How records are grouped into batches and transactions. */
public class BatchSpec extends ApiObject {

  @JsonPropertyDescription("Maximum number of Kafka records in a batch.")
  @Default("50")
  @Min(1)
  @Max(100000)
  public Integer size;

  @JsonPropertyDescription(
      "Maximum time to wait for a batch to fill. With groupCommit enabled, the default of 50ms"
          + " disables waiting: records are processed as they arrive, and several batches are"
          + " committed together. Any other value, or 50ms with groupCommit disabled, is applied"
          + " as specified.")
  @Default("50ms")
  @ValidationRule("duration from 0s to 1h")
  public String timeout;

  @JsonPropertyDescription(
      "Per-stage overrides of the batch size and timeout. Each key is a stage type such as"
          + " detector, a HAMSTRING module name such as data_analysis.detector, or a stage name."
          + " If several keys match, the stage name takes precedence, followed by the module"
          + " name.")
  @Size(max = 64)
  @Default("{\"detector\":{\"size\":10},\"alerter\":{\"size\":25}}")
  public Map<String, BatchBounds> stages;

  @JsonPropertyDescription(
      "Overrides of the batch size and timeout, keyed by the full name of an input topic. These"
          + " take precedence over the overrides in stages. If a stage consumes several listed"
          + " topics, the smallest values apply.")
  @Size(max = 128)
  public Map<String, BatchBounds> topics;

  @JsonPropertyDescription("Settings for committing several batches in one Kafka transaction.")
  @Default("{}")
  public GroupCommitSpec groupCommit;

  public static class BatchBounds extends ApiObject {

    @JsonPropertyDescription("Maximum number of Kafka records in a batch.")
    @Min(1)
    @Max(100000)
    public Integer size;

    @JsonPropertyDescription(
        "Maximum time to wait for a batch to fill. With groupCommit enabled, a value of exactly"
            + " 50ms disables waiting.")
    @ValidationRule("duration from 0s to 1h")
    public String timeout;
  }

  public static class GroupCommitSpec extends ApiObject {

    @JsonPropertyDescription(
        "Whether a transaction can contain several batches. If false, each batch has its own "
            + "transaction, as in HAMSTRING.")
    @Default("true")
    public Boolean enabled;

    @JsonPropertyDescription("Maximum number of input records in a transaction.")
    @Default("150000")
    @Min(1)
    @Max(10000000)
    public Integer maxRecords;

    @JsonPropertyDescription("Maximum size of the output records in a transaction, such as 16Mi.")
    @Default("16Mi")
    @Pattern(FieldFormats.BYTES)
    @Size(min = 1, max = 11)
    public String maxBytes;

    @JsonPropertyDescription(
        "Commit interval per worker under steady traffic. Each stage adds about half of this"
            + " interval to the latency, and a shorter interval increases broker load. Defaults"
            + " to 100ms and is capped at maxDelay.")
    @ValidationRule("duration from 0s to 1s")
    public String interval;

    @JsonPropertyDescription(
        "Maximum time that a transaction stays open for additional batches. Also caps interval.")
    @ValidationRule("duration from 0s to 1m")
    @Default("100ms")
    public String maxDelay;
  }
}

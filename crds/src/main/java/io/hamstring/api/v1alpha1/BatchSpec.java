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
      "How long a batch that is not full waits for more records. The default of 50ms means "
          + "'do not wait': a worker processes records as they arrive, and groupCommit commits "
          + "several batches together. Any other value waits, and so does 50ms without "
          + "groupCommit.")
  @Default("50ms")
  @ValidationRule("duration from 0s to 1h")
  public String timeout;

  @JsonPropertyDescription(
      "Size and timeout for some of the stages. A key is a stage type such as detector, "
          + "HAMSTRING's module name such as data_analysis.detector, or the name of a stage. If "
          + "several keys match a stage, the stage name wins, then the module name.")
  @Size(max = 64)
  @Default("{\"detector\":{\"size\":10},\"alerter\":{\"size\":25}}")
  public Map<String, BatchBounds> stages;

  @JsonPropertyDescription(
      "Size and timeout for stages that read a topic. A key is the full name of the topic. "
          + "Values here win over those in stages. If a stage reads several of these topics, the "
          + "smallest values apply.")
  @Size(max = 128)
  public Map<String, BatchBounds> topics;

  @JsonPropertyDescription("How many finished batches one Kafka transaction can contain.")
  @Default("{}")
  public GroupCommitSpec groupCommit;

  public static class BatchBounds extends ApiObject {

    @JsonPropertyDescription("Maximum number of Kafka records in a batch.")
    @Min(1)
    @Max(100000)
    public Integer size;

    @JsonPropertyDescription(
        "How long a batch that is not full waits for more records. With groupCommit, the "
            + "value 50ms makes no batch wait; any other value does.")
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
        "Under steady traffic, a worker commits one transaction in this time, so records wait about "
            + "half of it in each stage. A shorter time loads the brokers more. It is 100ms if "
            + "not set, and at most maxDelay.")
    @ValidationRule("duration from 0s to 1s")
    public String interval;

    @JsonPropertyDescription(
        "How long a transaction may stay open for more batches. It also limits interval.")
    @ValidationRule("duration from 0s to 1m")
    @Default("100ms")
    public String maxDelay;
  }
}

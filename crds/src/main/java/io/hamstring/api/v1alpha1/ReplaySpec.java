package io.hamstring.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** A request to process records of one stage again, to skip one, or to decide about its state. */
public class ReplaySpec extends ApiObject {

  @JsonPropertyDescription("Name of the stage.")
  @Required
  @Pattern(FieldFormats.STAGE_NAME)
  @Size(max = 63)
  public String stage;

  @JsonPropertyDescription(
      "Identifies the request, which runs once. For the next one, choose an ID that the stage has not had.")
  @Required
  @Pattern(FieldFormats.TOPIC)
  @Size(max = 63)
  public String id;

  @JsonPropertyDescription(
      "The actions fromBeginning, fromTime and fromOffsets move the stage's offsets; it then writes its outputs again, and its state starts empty. fromOffsets with a record that blocks its partition only tries that record again. skip passes such records. deadLetters processes the stage's dead letters again. keepState and discardState let partitions continue whose state does not match their offset, with the changelog's state or with none. fromDatabase lets a stage of type sql continue from where its restored database is, and applies no record twice.")
  @Required
  public ReplayAction action;

  @JsonPropertyDescription("For fromTime: the earliest timestamp, such as 2026-03-01T00:00:00Z.")
  @Size(max = 40)
  public String time;

  @JsonPropertyDescription(
      "For fromOffsets: the next record in each of these partitions. For skip: the records to skip.")
  @Size(max = 1000)
  public List<RecordPosition> offsets;

  @JsonPropertyDescription("Whether status.replays only shows what the request would do.")
  @Default("false")
  public Boolean dryRun;

  /** What a request does. */
  public enum ReplayAction {
    @JsonProperty("fromBeginning")
    FROM_BEGINNING,
    @JsonProperty("fromTime")
    FROM_TIME,
    @JsonProperty("fromOffsets")
    FROM_OFFSETS,
    @JsonProperty("skip")
    SKIP,
    @JsonProperty("deadLetters")
    DEAD_LETTERS,
    @JsonProperty("keepState")
    KEEP_STATE,
    @JsonProperty("discardState")
    DISCARD_STATE,
    @JsonProperty("fromDatabase")
    FROM_DATABASE
  }

  /** The place of a record in Kafka. */
  public static class RecordPosition extends ApiObject {

    @JsonPropertyDescription("An input topic of the stage.")
    @Required
    @Pattern(FieldFormats.TOPIC)
    @Size(max = 249)
    public String topic;

    @JsonPropertyDescription("Number of the partition.")
    @Required
    @Min(0)
    @Max(1_000_000)
    public Integer partition;

    @JsonPropertyDescription("Offset of the record.")
    @Required
    @Min(0)
    @Max(1_000_000_000_000_000L)
    public Long offset;
  }
}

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

/** A request to reprocess records of one stage, skip a record or timer, or decide about state. */
public class ReplaySpec extends ApiObject {

  @JsonPropertyDescription("Name of the stage.")
  @Required
  @Pattern(FieldFormats.STAGE_NAME)
  @Size(max = 63)
  public String stage;

  @JsonPropertyDescription(
      "Request ID. Each ID runs only once per stage, so use a new ID for every request.")
  @Required
  @Pattern(FieldFormats.TOPIC)
  @Size(max = 63)
  public String id;

  @JsonPropertyDescription(
      "Action to perform. fromBeginning, fromTime and fromOffsets reset the stage's offsets,"
          + " which duplicates outputs and clears state and timers. If fromOffsets points to the"
          + " offset at which a partition is blocked, its record or timer is only retried. skip skips blocking"
          + " records, and skipTimer skips blocking timers. deadLetters reprocesses the stage's dead letters. keepState and"
          + " discardState resume partitions whose state does not match their offset, using the"
          + " changelog's state or an empty state, respectively. fromDatabase resumes a sql stage"
          + " from the offsets in its restored database without applying any record twice.")
  @Required
  public ReplayAction action;

  @JsonPropertyDescription("Timestamp to rewind to with fromTime, such as 2026-03-01T00:00:00Z.")
  @Size(max = 40)
  public String time;

  @JsonPropertyDescription(
      "For fromOffsets, the next record to process in each listed partition. For skip, the"
          + " records to skip.")
  @Size(max = 1000)
  public List<RecordPosition> offsets;

  @JsonPropertyDescription("For skipTimer, the timers to skip, at most one per partition.")
  @Size(max = 1000)
  public List<TimerRef> timers;

  @JsonPropertyDescription(
      "If true, previews the result in status.replays without running the request.")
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
    @JsonProperty("skipTimer")
    SKIP_TIMER,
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

    @JsonPropertyDescription("Partition number.")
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

  /** A timer that blocks its partition. */
  public static class TimerRef extends ApiObject {

    @JsonPropertyDescription("An input topic of the stage.")
    @Required
    @Pattern(FieldFormats.TOPIC)
    @Size(max = 249)
    public String topic;

    @JsonPropertyDescription("Partition number.")
    @Required
    @Min(0)
    @Max(1_000_000)
    public Integer partition;

    @JsonPropertyDescription("ID of the timer, as shown in the PoisonRecords condition.")
    @Required
    @Pattern(FieldFormats.TOPIC)
    @Size(max = 63)
    public String id;
  }
}

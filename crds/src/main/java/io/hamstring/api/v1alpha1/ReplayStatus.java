package io.hamstring.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** The progress or the result of a request in spec.replays. */
public class ReplayStatus extends ApiObject {

  @JsonPropertyDescription("Name of the stage.")
  public String stage;

  @JsonPropertyDescription("ID of the request.")
  public String id;

  @JsonPropertyDescription("Requested action.")
  public String action;

  @JsonPropertyDescription("A hash of the request's action, time, offsets and timers.")
  public String fingerprint;

  @JsonPropertyDescription(
      "True if the phase is Failed only because a different request reused the ID of a completed"
          + " request. The other fields describe the completed request.")
  public Boolean idReused;

  @JsonPropertyDescription(
      "Current phase: DryRun, Pending, Stopping (workers are shutting down), Committing (offsets"
          + " are being committed), Running (dead letters only), Completed or Failed.")
  public String phase;

  @JsonPropertyDescription("When this phase began.")
  public String since;

  @JsonPropertyDescription(
      "Progress or result of the request, including the recommended action after a failure.")
  public String message;

  @JsonPropertyDescription(
      "Upper bound on the number of affected records. The count is based on offsets, so it"
          + " includes transaction markers and records removed by compaction.")
  public Long records;

  @JsonPropertyDescription(
      "Whether a rewind can lose state that the stage does not rebuild. Set only for a dry run.")
  public Boolean losesState;

  @JsonPropertyDescription(
      "Affected partitions, if there are at most 1000. Removed from older requests when"
          + " necessary to limit the status size.")
  public List<ReplayPartitionStatus> partitions;

  @JsonPropertyDescription(
      "Compact form of partitions, used if there are more than 1000. Each entry is a"
          + " space-separated list of the topic name, the topic ID, and"
          + " partition:formerOffset:offset for each partition.")
  public List<String> packedPartitions;

  @JsonPropertyDescription(
      "Dead letters that were not processed because they have no body, as topic-partition@offset; at most 100.")
  public List<String> withoutBody;

  /** The offsets of one partition. */
  public static class ReplayPartitionStatus extends ApiObject {

    @JsonPropertyDescription("Name of the topic.")
    public String topic;

    @JsonPropertyDescription("Topic ID, which changes if the topic is recreated.")
    public String topicId;

    @JsonPropertyDescription("Partition number.")
    public Integer partition;

    @JsonPropertyDescription("The stage's offset before the request.")
    public Long formerOffset;

    @JsonPropertyDescription("The stage's offset after the request.")
    public Long offset;

    @JsonPropertyDescription("For skipTimer, the ID of the skipped timer.")
    public String timer;
  }
}

package io.hamstring.operator.statuspage;

import io.hamstring.operator.telemetry.TimerCounts;
import java.time.Instant;
import java.util.List;

/**
 * What the status page shows of one pipeline: health and figures, but no settings, Secrets or
 * records.
 *
 * @param lag null if it is unknown
 * @param problems the worst first
 * @param progress null unless a rollout, a replay or a drain is running
 * @param stages empty in the list of all pipelines
 */
public record PipelineView(
    String namespace,
    String name,
    Health health,
    Long lag,
    int readyWorkers,
    int wantedWorkers,
    List<Problem> problems,
    Progress progress,
    List<Stage> stages,
    List<Takeover> takeovers) {

  /** The state of a pipeline in one word, the worst first. */
  public enum Health {
    /** At least one stage does not process its records. */
    FAILING,
    /** All stages process their records, but there is a problem. */
    DEGRADED,
    UNKNOWN,
    STARTING,
    HEALTHY,
    SUSPENDED
  }

  /** The reason and the message of the {@code Progressing} condition. */
  public record Progress(String reason, String message) {}

  /**
   * @param stage null if the whole pipeline has it
   * @param type such as {@code TopicMissing}
   * @param message where the problem is, how large it is, and what to do
   * @param remedyIndex where the remedy begins in the message, or null
   * @param consequences the types of the stage's other problems that follow from this one
   */
  public record Problem(
      String stage,
      String type,
      String message,
      Integer remedyIndex,
      Instant since,
      boolean stopsStage,
      List<String> consequences) {}

  /**
   * @param deadLetterTopic null if the stage has none
   * @param missingTopics input and output topics that are missing or not usable
   * @param history from the oldest sample to the latest poll
   * @param eventTime null outside a sorted chain
   */
  public record Stage(
      String name,
      String type,
      List<String> inputs,
      List<String> outputs,
      String deadLetterTopic,
      List<String> missingTopics,
      int wanted,
      int ready,
      Long lag,
      List<Sample> history,
      List<Worker> workers,
      List<Partition> partitions,
      List<Recovery> recoveries,
      EventTime eventTime) {}

  /**
   * @param delayMillis how far the stage's time is behind; null if it is unknown
   * @param lateRecords the recent late records of a sort; null if they are unknown
   * @param timers null if the stage has no timers, or they are unknown
   */
  public record EventTime(Long delayMillis, Long lateRecords, TimerCounts timers) {}

  /**
   * @param lag null if it is unknown
   * @param processed records that the workers have committed since the operator first polled the
   *     stage; null if it is unknown
   */
  public record Sample(Instant at, Long lag, Long processed) {}

  public record Worker(String pod, WorkerState state, int restarts) {}

  public enum WorkerState {
    ACTIVE,
    STANDBY,
    RECOVERING,
    /** Its container starts or restarts, or it joins its group. */
    STARTING,
    /** It does not answer the operator. */
    SILENT
  }

  /**
   * @param owner the pod that reads the partition, or null
   * @param ownedSince since when it has read it, or null
   * @param stalledSince since when records have waited there without a commit, or null
   * @param waitsFor why its worker cannot continue there, or null
   */
  public record Partition(
      String topic,
      int number,
      Long lag,
      String owner,
      Instant ownedSince,
      Instant stalledSince,
      String waitsFor) {}

  /**
   * A recovery of a worker that stayed alive.
   *
   * @param tookMillis null while it continues
   */
  public record Recovery(String pod, String cause, Instant at, Long tookMillis) {}

  /**
   * A worker that died or was stopped, and who took over its partitions.
   *
   * @param planned whether the worker shut down cleanly because its pod was deleted
   */
  public record Takeover(
      String stage,
      String pod,
      String cause,
      boolean planned,
      Instant at,
      List<MovedPartition> partitions) {}

  /**
   * @param heldSince since when the dead worker had it
   * @param successor the pod that had it next, or null
   * @param takenOverAt when the successor got it, or null
   */
  public record MovedPartition(
      String partition, Instant heldSince, String successor, Instant takenOverAt) {}
}

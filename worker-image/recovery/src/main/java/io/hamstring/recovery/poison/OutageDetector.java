package io.hamstring.recovery.poison;

import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.Result;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tells a bad record from an outage of something that the stage calls. A record is bad if it fails
 * both before and after the success of another one, or for longer than the tolerance. Used by the
 * loop thread only.
 */
public final class OutageDetector {

  /** Keeps the report steady from one failing record to the next. */
  private static final Duration PROBLEM_LINGERS = Duration.ofSeconds(10);

  private final Duration tolerance;
  private final LoopContext context;
  private final AssignedPartitions partitions;
  private final Map<PartitionState, FailingRecord> failing = new HashMap<>();
  private boolean stageHasOutputs;
  private WorkerProblem problem;
  private long lastFailureAt;

  /** Times are monotonic; {@code otherSucceededAt} is null until that has happened. */
  private record FailingRecord(long offset, long since, Long otherSucceededAt) {}

  /** A stage that never blocks calls nothing, and so has no outages. */
  public OutageDetector(
      WorkerSettings.Stage stage,
      boolean isNonBlocking,
      LoopContext context,
      AssignedPartitions partitions) {
    this.tolerance = isNonBlocking ? Duration.ZERO : stage.onPoison().retry().outageTolerance();
    this.stageHasOutputs = !stage.outputs().isEmpty();
    this.context = context;
    this.partitions = partitions;
  }

  /**
   * Whether the result of this many records shows that the service works. Records that the stage
   * drops prove nothing, unless it never has outputs, because they may not have needed the service.
   * Neither do tombstones.
   */
  boolean disprovesOutage(Result<?> result, int records) {
    stageHasOutputs |= !result.outputs().isEmpty();
    return stageHasOutputs
        ? result.outputs().stream().anyMatch(output -> output.value() != null)
        : result.rejectedRecords().size() < records;
  }

  /** The running batch has a result. */
  void succeeded(PartitionState partitionState, Result<?> result) {
    stageHasOutputs |= !result.outputs().isEmpty();
    if (failing.isEmpty() && problem == null) {
      return;
    }
    var batch = partitionState.runningBatch();
    failing.remove(partitionState);
    if (disprovesOutage(result, batch.batch().size())) {
      problem = null;
      failing.replaceAll(
          (other, record) ->
              record.otherSucceededAt() == null && batch.createdAt() - record.since() > 0
                  ? new FailingRecord(record.offset(), record.since(), context.nanos())
                  : record);
    }
  }

  /**
   * The only record of the running batch has failed. Returns whether it has to be given up.
   *
   * @param followsSuccess whether the caller knows of a success between two of its failures
   */
  boolean failed(
      PartitionState partitionState,
      RecordFailure failure,
      boolean hasAttemptsLeft,
      boolean followsSuccess) {
    long offset = failure.record().offset();
    lastFailureAt = context.nanos();
    var record =
        failing.merge(
            partitionState,
            new FailingRecord(offset, lastFailureAt, null),
            (known, first) -> known.offset() == offset ? known : first);
    if (hasAttemptsLeft) {
      return false;
    }
    boolean failedAfterOther =
        record.otherSucceededAt() != null
            && partitionState.runningBatch().createdAt() - record.otherSucceededAt() >= 0;
    if (followsSuccess
        || failedAfterOther
        || lastFailureAt - record.since() >= tolerance.toNanos()) {
      failing.remove(partitionState);
      return true;
    }
    var detail =
        "the record at offset %d of %s fails while no other succeeds, so it is tried for %s: %.300s"
            .formatted(
                offset,
                partitionState.partition,
                DurationFormat.format(tolerance),
                failure.reason());
    problem =
        new WorkerProblem(
            WorkerProblem.Kind.NO_RECORD_SUCCEEDS,
            detail,
            problem == null ? context.now() : problem.since());
    return false;
  }

  /** What to report while records are tried beyond their attempts. */
  public Optional<WorkerProblem> problem() {
    failing.keySet().removeIf(state -> partitions.find(state.partition, state.epoch).isEmpty());
    if (failing.isEmpty() && context.nanos() - lastFailureAt > PROBLEM_LINGERS.toNanos()) {
      problem = null;
    }
    return Optional.ofNullable(problem);
  }
}

package io.hamstring.recovery.failure;

import io.hamstring.contract.report.Details;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.recovery.partition.Call;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.partition.RecordFailure;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Rate-limits the logging of record failures to a few per minute, plus the first of each kind of
 * exception. Used by the loop thread only.
 */
public final class FailureLog {

  private static final int MAX_PER_PERIOD = 10;
  private static final int MAX_KINDS = 100;
  private static final int MAX_CAUSES = 20;
  private static final Duration PERIOD = Duration.ofMinutes(1);

  private final LoopContext context;
  private final Consumer<WorkerEvent> events;
  private final Set<String> kinds = new HashSet<>();
  private long periodEndsAt;
  private int logged;
  private long omitted;

  public FailureLog(LoopContext context, Consumer<WorkerEvent> events) {
    this.context = context;
    this.events = events;
    this.periodEndsAt = context.nanos();
  }

  /**
   * Logs that a record blocks its partition. The first message for each blocking record bypasses
   * the rate limit, because the preceding failures have often used up the limit.
   */
  void logBlock(PartitionState partition, RecordFailure failure) {
    log(failure, "blocks its partition", !partition.waits.isBlockedAt(failure.record()));
  }

  /**
   * Logs a block that {@code onPoison} cannot end. The library has no status message, so this
   * message includes the way to skip.
   */
  void logBlockWithSkip(PartitionState partition, RecordFailure failure, long nextOffset) {
    logBlock(
        partition,
        failure.withReason(
            "%s. To continue without a result or dead letter, request a skip replay, or in the library, stop all instances and reset the group's offset to %d"
                .formatted(failure.reason(), nextOffset)));
  }

  /**
   * Logs a cancelled call. No rate limit is required, because each thread has at most one
   * cancellation per deadline.
   */
  void logCancellation(Call call, Duration deadline) {
    var first = call.firstRecord();
    events.accept(
        new WorkerEvent.CallCancelled(
            first.partition(), first.offset(), call.records.size(), deadline));
  }

  /** Logs that due work blocks its partition. The delay of its retries limits the rate. */
  void logDueWork(Partition partition, String detail) {
    events.accept(new WorkerEvent.StateProblem(partition, detail));
  }

  /** Logs a timer's failure. If the timer blocks, the delay of its retries limits the rate. */
  void logTimer(Partition partition, String detail, boolean blocks, Throwable thrown) {
    if (admits(thrown, blocks)) {
      events.accept(new WorkerEvent.TimerFailed(partition, detail, blocks, shortened(thrown)));
    }
  }

  void logSkippedTimer(Partition partition, String timer) {
    events.accept(new WorkerEvent.TimerSkipped(partition, timer));
  }

  public void log(RecordFailure failure, String reaction) {
    log(failure, reaction, false);
  }

  /** Counts a failure, and returns whether it is logged. */
  private boolean admits(Throwable thrown, boolean isImportant) {
    if (context.nanos() - periodEndsAt >= 0) {
      periodEndsAt = context.nanos() + PERIOD.toNanos();
      logged = 0;
    }
    boolean isNew =
        thrown != null && kinds.size() < MAX_KINDS && kinds.add(FailureCause.signature(thrown));
    if (logged >= MAX_PER_PERIOD && !isNew && !isImportant) {
      omitted++;
      return false;
    }
    logged++;
    return true;
  }

  private void log(RecordFailure failure, String reaction, boolean isImportant) {
    if (!admits(failure.thrown(), isImportant)) {
      return;
    }
    var record = failure.record();
    events.accept(
        new WorkerEvent.RecordFailed(
            record.partition(),
            record.offset(),
            reaction,
            Details.bounded(failure.reason()),
            shortened(failure.thrown()),
            omitted));
    omitted = 0;
  }

  /** The exception, or a copy with shorter messages if one of them quotes a large record. */
  private static Throwable shortened(Throwable thrown) {
    var chain =
        Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES).toList();
    if (chain.stream().allMatch(cause -> cause.toString().length() <= Details.MAX_LENGTH)) {
      return thrown;
    }
    Throwable copy = null;
    for (var cause : chain.reversed()) {
      copy = new Shortened(Details.bounded(cause.toString()), copy);
      copy.setStackTrace(cause.getStackTrace());
    }
    return copy;
  }

  /** Stands in for an exception in the log. Its message begins with that exception's class. */
  private static final class Shortened extends Exception {

    private static final long serialVersionUID = 1L;

    Shortened(String text, Throwable cause) {
      super(text, cause);
    }

    @Override
    public String toString() {
      return getMessage();
    }
  }
}

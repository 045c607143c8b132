package io.hamstring.recovery.failure;

import io.hamstring.contract.report.Details;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.recovery.partition.Call;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.partition.RecordFailure;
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

  public void log(RecordFailure failure, String reaction) {
    log(failure, reaction, false);
  }

  private void log(RecordFailure failure, String reaction, boolean isImportant) {
    if (context.nanos() - periodEndsAt >= 0) {
      periodEndsAt = context.nanos() + PERIOD.toNanos();
      logged = 0;
    }
    boolean isNew =
        failure.thrown() != null
            && kinds.size() < MAX_KINDS
            && kinds.add(FailureCause.signature(failure.thrown()));
    if (logged >= MAX_PER_PERIOD && !isNew && !isImportant) {
      omitted++;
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
    logged++;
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
    for (int i = chain.size() - 1; i >= 0; i--) {
      copy = new Shortened(Details.bounded(chain.get(i).toString()), copy);
      copy.setStackTrace(chain.get(i).getStackTrace());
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

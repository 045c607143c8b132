package io.hamstring.recovery.partition;

import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.recovery.client.AdaptiveTimeout;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.ReadLimits;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Blocks the partitions of a stateful stage whose input topic has grown, and reads the group's
 * offsets until {@link PartitionCount} accepts the growth. Used by the loop thread only.
 */
public final class AddedPartitionsCheck {

  private static final Duration MIN_TIMEOUT = Duration.ofSeconds(5);

  /** The delay after a read that had no result, for example because an offset was unstable. */
  private static final Duration RETRY_DELAY = Duration.ofMillis(250);

  /** How often blocked partitions look for a decision that another worker has committed. */
  private static final Duration DECISION_INTERVAL = Duration.ofSeconds(5);

  private static final String CHECKING =
      "the worker reads the group's offsets to find out whether partitions were added to the topic";

  private static final String GROWN =
      "the topic %s has grown from %d to %d partitions, so keys have moved to partitions that do"
          + " not have their state. For exact results, add a stage of type repartition"
          + " that reads the topic from the beginning, and"
          + " read only that stage. This rebuilds the state from the retained records and repeats"
          + " their outputs; a rewind alone is not exact. With keepState in spec.replays or"
          + " onStateMismatch(KEEP) in the library, the moved keys continue with empty state";

  private final LoopContext context;
  private final AssignedPartitions partitions;
  private final Consumer<WorkerEvent> events;

  /** Whether a library user has configured the decision to keep the state. */
  private final boolean keepsState;

  private final Map<PartitionState, Blocked> blocked = new HashMap<>();

  private boolean isReading;
  private long lastReadAt;

  /** A partition's wait, and what it describes. */
  private record Blocked(PartitionWait reason, int current, boolean needsDecision) {}

  public AddedPartitionsCheck(
      StateDecision onStateMismatch,
      LoopContext context,
      AssignedPartitions partitions,
      Consumer<WorkerEvent> events) {
    this.keepsState = onStateMismatch == StateDecision.KEEP;
    this.context = context;
    this.partitions = partitions;
    this.events = events;
    this.lastReadAt = context.nanos() - DECISION_INTERVAL.toNanos();
  }

  /** Blocks and unblocks partitions. Must be called before batches start. */
  public void advance(ConsumerClient consumer) {
    if (!partitions.settings.checksPartitionCount()) {
      return;
    }
    blocked.keySet().retainAll(partitions.all());
    for (var state : partitions.all()) {
      if (keepsState && state.partitionCount.needsDecision()) {
        keep(state);
      }
      if (state.partitionCount.isInDoubt() && !state.isNew()) {
        block(state);
      } else if (blocked.remove(state) != null) {
        state.waits.setPartitionCountWait(null);
      }
      if (state.partitionCount.takeAcceptance()) {
        state.requestCommit();
      }
    }
    if (!blocked.isEmpty() && isReadDue()) {
      readOffsets(consumer);
    }
  }

  private void keep(PartitionState state) {
    var count = state.partitionCount;
    events.accept(
        new WorkerEvent.StateWarning(
            "%s continues with its state because of onStateMismatch(KEEP), although the topic has grown from %d to %d partitions; moved keys start with empty state"
                .formatted(state.partition, count.accepted(), count.current())));
    count.accept();
  }

  private void block(PartitionState state) {
    var count = state.partitionCount;
    long offset = state.offset.stateOffset();
    var before = blocked.get(state);
    boolean isSame =
        before != null
            && before.current() == count.current()
            && before.needsDecision() == count.needsDecision();
    if (isSame && before.reason().offset() == offset) {
      return;
    }
    var since = before == null ? context.now() : before.reason().since();
    var wait =
        count.needsDecision()
            ? PartitionWait.of(
                    ProblemCode.STATE_MISMATCH,
                    offset,
                    GROWN.formatted(state.partition.topic(), count.accepted(), count.current()),
                    since)
                .withCode(ProblemCode.PARTITIONS_ADDED)
            : new PartitionWait(WaitReason.UNSTABLE_OFFSET, offset, CHECKING, since);
    blocked.put(state, new Blocked(wait, count.current(), count.needsDecision()));
    state.waits.setPartitionCountWait(wait);
    if (!isSame && count.needsDecision()) {
      events.accept(new WorkerEvent.StateProblem(state.partition, wait.detail()));
    }
  }

  private boolean isReadDue() {
    var delay =
        blocked.values().stream().allMatch(Blocked::needsDecision)
            ? DECISION_INTERVAL
            : RETRY_DELAY;
    return !isReading && context.nanos() - lastReadAt >= delay.toNanos();
  }

  private void readOffsets(ConsumerClient consumer) {
    var reads = new HashMap<PartitionState, Read>();
    var requested = new HashSet<Partition>();
    for (var state : blocked.keySet()) {
      int count = state.partitionCount.current();
      var committed = state.offset.committed();
      reads.put(state, new Read(count, committed == null ? -1 : committed.offset()));
      for (int number = 0; number < count; number++) {
        requested.add(new Partition(state.partition.topic(), number));
      }
    }
    var limits =
        new ReadLimits(AdaptiveTimeout.after(consumer.lastReadTime(), MIN_TIMEOUT), Duration.ZERO);
    isReading = true;
    context.request(
        () -> consumer.readOffsets(requested, limits),
        (snapshot, failure) -> {
          isReading = false;
          lastReadAt = context.nanos();
          if (failure == null) {
            reads.forEach((state, read) -> read.apply(state, snapshot));
          }
        });
  }

  /**
   * What was known about a partition when the offsets were requested.
   *
   * @param committed its committed offset, or -1
   */
  private record Read(int count, long committed) {

    /**
     * Ignores a snapshot that lacks this worker's commits, as that of a former coordinator does.
     */
    void apply(PartitionState state, OffsetSnapshot snapshot) {
      var inKafka = snapshot.committed().get(state.partition);
      if ((inKafka == null ? -1 : inKafka.position().offset()) >= committed) {
        state.partitionCount.compare(snapshot, count);
      }
    }
  }
}

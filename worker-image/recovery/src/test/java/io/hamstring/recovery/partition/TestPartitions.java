package io.hamstring.recovery.partition;

import io.hamstring.contract.offsets.FoundState;
import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.contract.records.WorkerVersion;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.stage.InputRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Drives partitions without a loop, and shows the simulation what their reports lack. */
public final class TestPartitions {

  private TestPartitions() {}

  public static AssignedPartitions create(int batchSize, boolean oldestFirst) {

    var settings =
        new PartitionSettings(
            "group",
            batchSize,
            Duration.ZERO,
            Duration.ZERO,
            true,
            false,
            false,
            oldestFirst,
            false,
            false,
            false,
            1,
            OnPoison.DEFAULT,
            Optional::empty);
    return new AssignedPartitions(
        settings,
        new OutputKeyFormats(new WorkerSettingsBuilder().build().stage()),
        () -> null,
        () -> new CallSize(settings, batchSize),
        () -> new CrashTracker("pod_1", () -> "v1", 3),
        () -> WorkerVersion.NONE);
  }

  /** Lets a partition continue at an offset, with more records to fetch. */
  public static void locate(PartitionState partition, long offset) {
    partition.continueFrom(Position.at(offset), OffsetMetadata.NONE, Long.MAX_VALUE);
    partition.stateRestored(null);
  }

  /** Also commits the start, so that calls can begin. */
  public static void run(PartitionState partition, long offset) {
    locate(partition, offset);
    partition.offsetCommitted(partition.commits.offsetToCommit().orElseThrow());
  }

  /** Replaces the committed state. */
  public static void setState(PartitionState partition, Object state) {
    partition.checkpoint.reset(state);
  }

  /** Adds records as a poll does. */
  public static void fetch(PartitionState partition, List<InputRecord> records, long nextOffset) {
    if (!records.isEmpty()) {
      partition.input.enqueue(records, 0);
    }
    partition.input.moveTo(Position.at(nextOffset));
  }

  /** The first records of the queue, as if a call had returned them. */
  public static InFlightBatch firstBatch(PartitionState partition, int size) {
    return partition.firstBatch(
        new Call(partition.partition, List.of(partition.load().queuedRecord(0)), 0, null), size, 0);
  }

  public static Call startedCall(InputRecord record, long now) {
    var call = new Call(record.partition(), List.of(record), record.offset(), null);
    call.startedAt = now;
    return call;
  }

  /** Starts the next call, or returns null. */
  static CallScheduler.Turn startCall(AssignedPartitions partitions, long now) {
    partitions.scheduler.beginRound();
    var turn = partitions.scheduler.next(1, Integer.MAX_VALUE, partition -> 1, now);
    if (turn != null) {
      turn.partition().calls.startCall(turn.call(), true, now);
    }
    return turn;
  }

  /** Lets a call return, and accepts its records. */
  static InFlightBatch finish(AssignedPartitions partitions, CallScheduler.Turn turn) {
    var partition = partitions.callReturned(turn.partition().partition, turn.call()).orElseThrow();
    var batch = partition.firstBatch(turn.call(), turn.call().records.size(), 0);
    partition.batchFinished(batch, null, List.of());
    partition.calls.dropCalls();
    return batch;
  }

  public static PartitionPhase phase(PartitionState partition) {
    return partition.phase();
  }

  public static boolean waitsForService(PartitionState partition) {
    return partition.waits.waitsForService();
  }

  public static boolean hasFailedAlone(PartitionState partition, InputRecord record) {
    return partition.failures().of(record).isPresent();
  }

  /** What a new owner finds in this offset. */
  public static FoundState foundIn(CommittedOffset offset) {
    return FoundState.of(offset.position().offset(), offset.metadata());
  }

  /** Whether a part of its store is copied, and another part is not. */
  public static boolean isCopying(PartitionState partition) {
    return partition.checkpoint.tail().map(ChangelogTail::copy).isPresent();
  }
}

package io.hamstring.recovery.partition;

import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.recovery.context.LoopContext;
import java.time.Duration;
import java.time.Instant;

/**
 * Reports which broker request the newly assigned partitions are waiting for, and for how long.
 * Used by the loop thread only.
 */
final class UnansweredRequest {

  /**
   * Waits shorter than this are not reported, because a start can take this long with a healthy but
   * distant Kafka cluster.
   */
  private static final Duration MIN_REPORTED_WAIT = Duration.ofSeconds(3);

  private static final String OFFSETS =
      "the brokers have not answered the request for the offsets of %s for %d s; check their load and the network";
  private static final String CONFIRMATION =
      "the group coordinator has not answered the request to confirm the committed offset of %s for %d s; check its load and the network";

  private final LoopContext context;
  private final AssignedPartitions partitions;

  /** The message for the awaited request, or null. */
  private String message;

  private Instant since;
  private long sinceNanos;

  UnansweredRequest(LoopContext context, AssignedPartitions partitions) {
    this.context = context;
    this.partitions = partitions;
  }

  void awaitOffsets() {
    await(OFFSETS);
  }

  void awaitConfirmation() {
    await(CONFIRMATION);
  }

  /**
   * Records the request that is awaited. A repeated request keeps the start time of the first one.
   */
  private void await(String request) {
    if (!request.equals(message)) {
      clear();
      message = request;
      since = context.now();
      sinceNanos = context.nanos();
    }
  }

  void clear() {
    message = null;
    partitions.all().forEach(state -> state.waits.setUnansweredRequest(null));
  }

  void report() {
    if (message == null || context.nanos() - sinceNanos < MIN_REPORTED_WAIT.toNanos()) {
      return;
    }
    long seconds = Duration.ofNanos(context.nanos() - sinceNanos).toSeconds();
    for (var state : partitions.all()) {
      if (state.isNew()) {
        var detail = message.formatted(state.partition, seconds);
        state.waits.setUnansweredRequest(new PartitionWait(WaitReason.LEADER, -1, detail, since));
      }
    }
  }
}

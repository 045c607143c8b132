package io.hamstring.recovery.time;

import static io.hamstring.stage.internal.DueQueue.NO_TIME;

import io.hamstring.contract.settings.TimeChain;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.partition.InFlightBatch;
import io.hamstring.recovery.partition.PartitionProgress;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.OutputRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Handles the outputs of a stage upstream of a {@code sort}. It stamps them with the stage's time,
 * derives the progress of a source's backlog from them, and pauses partitions that have written too
 * much ahead of the others. Used by the loop thread only.
 *
 * <p>Each partition's share of the stage's allowance has three equal parts. One is the partition's
 * own. One goes into a pool, from which the worker's partitions with a backlog borrow, so that a
 * few busy partitions among many idle ones are not throttled. One limits a {@link MedianBlock},
 * whose records are ahead of the partition's own progress.
 */
final class Pacer {

  private static final int PARTS = 3;

  /** Roughly what the buffer needs for a record besides its key, value and headers. */
  private static final int RECORD_OVERHEAD = 32;

  private final LoopContext context;
  private final OwnStageTime stage;
  private final InputTimes inputs;
  private final Map<PartitionState, PacedPartition> partitions = new HashMap<>();
  private TimeChain chain = TimeChain.NONE;
  private TimeHeaders headers;

  Pacer(LoopContext context, OwnStageTime stage, InputTimes inputs) {
    this.context = context;
    this.stage = stage;
    this.inputs = inputs;
  }

  /** Handles the outputs of these partitions from now on. */
  void configure(TimeChain next, TimeHeaders timed, Collection<PartitionState> assigned) {
    chain = next;
    headers = timed;
    partitions.keySet().retainAll(assigned);
    for (var state : assigned) {
      var partition = partitions.computeIfAbsent(state, PacedPartition::new);
      state.progress.writeThrough((batch, outputs) -> accept(partition, batch, outputs));
    }
  }

  /** The bytes of one part of a partition's share; 0 until the stage's partitions are known. */
  private long part() {
    int count = stage.partitionCount();
    return count == 0 ? 0 : Math.max(1, chain.allowance() / count / PARTS);
  }

  /** Divides the allowance again, after the stage's time or the backlogs have changed. */
  void update() {
    long part = part();
    long pool = part * partitions.size();
    long unlent = pool;
    int borrowers = 0;
    for (var partition : partitions.values()) {
      if (part > 0) {
        partition.inherit(2 * part);
      }
      unlent -= Math.max(0, bytesAhead(partition) - part);
      borrowers += inputs.isBehind(partition.state) ? 1 : 0;
    }
    var now = context.now();
    for (var partition : partitions.values()) {
      long ahead = bytesAhead(partition);
      long available = Math.max(0, ahead - part) + Math.max(0, unlent) / Math.max(1, borrowers);
      long limit = part + Math.min(available, pool / Math.max(1, borrowers));
      partition.limitTo(chain.allowance() == 0 ? PartitionProgress.UNLIMITED : limit, ahead, now);
      if (partition.pacedSince() != null) {
        stage.used();
      }
    }
  }

  private long bytesAhead(PacedPartition partition) {
    return partition.bytesAhead(
        partition.state.progress.outputTime(), stage.lowestBesides(partition.state.partition));
  }

  private List<OutputRecord> accept(
      PacedPartition partition, InFlightBatch batch, List<OutputRecord> outputs) {
    var progress = partition.state.progress;
    var topic = batch.partition().topic();
    // The partition's own progress need not be committed, because its earlier outputs are sent
    // first and are aborted together with these.
    long time = Math.min(progress.outputTime(), stage.lowestBesides(batch.partition()));
    var trusted = inputs.trustedHeader(topic);
    long blockBytes = chain.allowance() == 0 ? Long.MAX_VALUE : part();
    long now = context.now().toEpochMilli();
    long median = NO_TIME;
    long bytes = 0;
    var stamped = new ArrayList<OutputRecord>(outputs.size());
    for (var output : outputs) {
      if (!headers.isTimed(output)) {
        stamped.add(output);
        continue;
      }
      stamped.add(headers.stamp(output, time, trusted));
      long size = stamped.getLast().size() + RECORD_OVERHEAD;
      bytes += size;
      if (trusted == null) {
        long timestamp =
            output.timestamp() == OutputRecord.TIME_OF_WRITING ? now : output.timestamp();
        long offset = output.source().offset();
        median = Math.max(median, partition.block.add(offset, timestamp, size, blockBytes));
      }
    }
    long next = batch.nextPosition().offset();
    progress.mark(next, Math.min(median, inputs.latestMedian()));
    count(
        partition,
        batch.isDueWork() ? progress.outputTime() : progress.at(next),
        bytes,
        batch.bytes());
    return stamped;
  }

  /** The partition's next call can start before the next {@link #update}. */
  private void count(PacedPartition partition, long time, long outputBytes, long inputBytes) {
    partition.written(time, outputBytes, inputBytes);
    stage.used();
    long others = stage.lowestBesides(partition.state.partition);
    partition.limitTo(partition.limit(), partition.bytesAhead(time, others), context.now());
    if (partition.state.progress.isPaced()) {
      stage.exhausted();
    }
  }

  /** Since when the partition's records have been waiting for the other partitions, or null. */
  Instant pacedSince(PartitionState state) {
    var partition = partitions.get(state);
    return partition == null ? null : partition.pacedSince();
  }
}

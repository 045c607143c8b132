package io.hamstring.recovery.partition;

import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.Position;
import java.util.ArrayDeque;

/**
 * Finds the last records before the committed offset, and starts replaying them to rebuild the
 * state. Transaction markers, aborted records and compaction leave gaps in the offsets, so the
 * search reads a range and widens it if it contains too few records. Used by the loop thread only.
 */
public final class LookBackSearch {

  /**
   * The search first reads this many offsets per wanted record, which suffices even if each record
   * is followed by a transaction marker.
   */
  private static final int FIRST_OFFSETS_PER_RECORD = 2;

  private static final int GROWTH = 4;

  private final PartitionState partition;
  private final int wanted;
  private final long floor;
  private final long end;

  /** The offsets of the last records that were read, in ascending order. */
  private final ArrayDeque<Long> latest = new ArrayDeque<>();

  private long from;

  /** Moves the consumer to the first range. */
  public LookBackSearch(PartitionState partition, int wanted, ConsumerClient consumer) {
    this.partition = partition;
    this.wanted = wanted;
    this.floor = partition.checkpoint.replayLimits().floor();
    this.end = partition.offset.committed().offset();
    readFrom(end - (long) FIRST_OFFSETS_PER_RECORD * wanted, consumer);
  }

  /**
   * Continues the search with the records fetched so far. Returns true once the first record of the
   * look-back is found and the replay has started.
   */
  public boolean advance(ConsumerClient consumer) {
    if (from == floor && end - floor <= wanted) {
      partition.startReplay();
      return true;
    }
    var queue = partition.queue();
    queue.forEach(record -> note(record.offset()));
    long first = latest.isEmpty() ? end : latest.getFirst();
    queue.dropBefore(first);
    if (partition.input.position().offset() < end) {
      if (partition.input.isPaused()) {
        // The records do not fit in memory, so the replay fetches them again.
        queue.clear();
      }
      return false;
    }
    if (latest.size() < wanted && from > floor) {
      readFrom(end - GROWTH * (end - from), consumer);
      return false;
    }
    if (queue.isEmpty() || queue.peek().offset() != first) {
      readFrom(first, consumer);
    }
    partition.startReplay();
    return true;
  }

  private void note(long offset) {
    if (offset < end && (latest.isEmpty() || offset > latest.getLast())) {
      latest.addLast(offset);
      if (latest.size() > wanted) {
        latest.removeFirst();
      }
    }
  }

  private void readFrom(long offset, ConsumerClient consumer) {
    from = Math.max(floor, offset);
    latest.clear();
    consumer.seek(partition.partition, Position.at(from));
    partition.input.dropFetched();
    partition.input.moveTo(Position.at(from));
  }
}

package io.hamstring.recovery.time;

import io.hamstring.recovery.client.HeapSize;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.InputRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Derives the progress of a {@code sort} stage that reads a source directly. It needs no pacing,
 * because each partition is sorted on its own. Used by the loop thread only.
 */
final class SortedSource {

  /** The buffer holds up to one and a half blocks per partition, besides the lateness. */
  private static final int BLOCKS_IN_MEMORY = 4;

  private final long stateMemory;
  private final Map<PartitionState, MedianBlock> blocks = new HashMap<>();

  SortedSource(long stateMemory) {
    this.stateMemory = stateMemory;
  }

  void configure(Collection<PartitionState> assigned) {
    blocks.keySet().retainAll(assigned);
    assigned.forEach(partition -> blocks.computeIfAbsent(partition, _ -> new MedianBlock()));
  }

  /**
   * Notes the timestamps of fetched records, and returns the records without time headers.
   *
   * @param latest the limit of the progress
   */
  List<InputRecord> fetched(PartitionState partition, List<InputRecord> records, long latest) {
    var block = blocks.computeIfAbsent(partition, _ -> new MedianBlock());
    long blockBytes = stateMemory / blocks.size() / BLOCKS_IN_MEMORY;
    var untimed = new ArrayList<InputRecord>(records.size());
    for (var record : records) {
      long median = block.add(record.offset(), record.timestamp(), HeapSize.of(record), blockBytes);
      if (median > 0) {
        partition.progress.mark(record.offset() + 1, Math.min(median, latest));
      }
      untimed.add(SourceRecord.of(record));
    }
    return untimed;
  }
}

package io.hamstring.bench.sql;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Collects the values of a backlog into full batches of one partition each. A poll often returns
 * only a part of a batch. Not thread-safe.
 */
final class FullBatches {

  private final int batchSize;
  private final Map<Integer, List<byte[]>> incomplete = new HashMap<>();
  private int remainingRecords;

  FullBatches(int batchSize, int totalRecords) {
    this.batchSize = batchSize;
    this.remainingRecords = totalRecords;
  }

  /** Returns the batches that are now full, and all others too at the end of the backlog. */
  List<List<byte[]>> add(Iterable<ConsumerRecord<byte[], byte[]>> polled) {
    var ready = new ArrayList<List<byte[]>>();
    for (var record : polled) {
      var batch = incomplete.computeIfAbsent(record.partition(), _ -> new ArrayList<>());
      batch.add(record.value());
      remainingRecords--;
      if (batch.size() == batchSize) {
        ready.add(incomplete.remove(record.partition()));
      }
    }
    if (remainingRecords == 0) {
      ready.addAll(incomplete.values());
      incomplete.clear();
    }
    return ready;
  }
}

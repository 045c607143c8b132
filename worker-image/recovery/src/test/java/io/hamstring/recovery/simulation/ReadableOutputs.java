package io.hamstring.recovery.simulation;

import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Appends the outputs of transactions to the logs of topics that another stage reads. */
final class ReadableOutputs {

  final Set<String> topics = new HashSet<>();
  private final SimulatedTopics logs;

  /** The offsets of each producer's open transaction. */
  private final Map<String, Map<Partition, List<Long>>> open = new HashMap<>();

  ReadableOutputs(SimulatedTopics logs) {
    this.logs = logs;
  }

  /** The partition of a key in a topic with this number of partitions. */
  static int partitionOf(byte[] key, int partitions) {
    return Math.floorMod(Arrays.hashCode(key), partitions);
  }

  void send(String producer, OutputRecord record) {
    if (!topics.contains(record.topic())) {
      return;
    }
    int number =
        record.partition() == OutputRecord.ANY_PARTITION
            ? partitionOf(record.key(), logs.partitions(Set.of(record.topic())).size())
            : record.partition();
    var partition = new Partition(record.topic(), number);
    long offset =
        logs.log(partition)
            .appendUncommitted(record.timestamp(), record.key(), record.value(), record.headers());
    open.computeIfAbsent(producer, _ -> new TreeMap<>())
        .computeIfAbsent(partition, _ -> new ArrayList<>())
        .add(offset);
  }

  void endTransaction(String producer, boolean commits) {
    var written = open.remove(producer);
    if (written != null) {
      written.forEach((partition, offsets) -> logs.log(partition).end(offsets, commits));
    }
  }
}

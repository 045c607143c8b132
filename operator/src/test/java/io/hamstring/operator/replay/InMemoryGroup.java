package io.hamstring.operator.replay;

import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.TopicRetention;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A consumer group in memory, with topics whose timestamps are their offsets. */
final class InMemoryGroup implements StageGroup {

  final Map<Partition, Offset> offsets = new HashMap<>();
  final Map<String, Log> logs =
      new HashMap<>(Map.of("in", new Log("id", 10, 100), "dead", new Log("dead-id", 0, 8)));
  List<TopicRetention> retentions = List.of();
  int partitions = 2;
  int commits;
  boolean hasMembers = true;
  boolean hasForeignMember;

  /** What each call throws, or null. */
  ReplayException failure;

  @Override
  public SortedMap<Partition, Log> logs(List<String> topics) {
    var all = new TreeMap<Partition, Log>();
    for (var topic : topics) {
      IntStream.range(0, partitions)
          .forEach(number -> all.put(new Partition(topic, number), logs.get(topic)));
    }
    return all;
  }

  @Override
  public Map<String, TopicRetention> retentions(Collection<String> topics) {
    return retentions.stream()
        .filter(retention -> topics.contains(retention.topic()))
        .collect(Collectors.toMap(TopicRetention::topic, retention -> retention));
  }

  @Override
  public Map<Partition, Long> offsetsAt(Set<Partition> partitions, Instant time) {
    return partitions.stream()
        .filter(partition -> time.getEpochSecond() < logs.get(partition.topic()).end())
        .collect(Collectors.toMap(partition -> partition, partition -> time.getEpochSecond()));
  }

  @Override
  public Map<Partition, Offset> committed() {
    if (failure != null) {
      throw failure;
    }
    return Map.copyOf(offsets);
  }

  @Override
  public Map<Partition, Offset> stableOffsets() {
    return committed();
  }

  @Override
  public void requireOnlyOwnMembers() {
    if (hasForeignMember) {
      throw ReplayException.permanent("another client is a member");
    }
  }

  @Override
  public void fenceWorkers() {
    requireOnlyOwnMembers();
    hasMembers = false;
  }

  @Override
  public void commit(Map<Partition, Offset> next) {
    if (hasMembers) {
      throw ReplayException.temporary("the group has members");
    }
    commits++;
    offsets.putAll(next);
  }

  @Override
  public void close() {}
}

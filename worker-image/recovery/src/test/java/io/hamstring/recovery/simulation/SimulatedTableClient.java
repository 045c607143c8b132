package io.hamstring.recovery.simulation;

import io.hamstring.recovery.client.LogEnd;
import io.hamstring.recovery.client.TableClient;
import io.hamstring.stage.Partition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A worker's client for several {@link SimulatedTable}s. */
public final class SimulatedTableClient implements TableClient {

  /** The topics of each request for metadata or high watermarks. */
  public final List<Set<String>> requests = new ArrayList<>();

  private final Map<String, SimulatedTable> tables = new HashMap<>();

  public SimulatedTableClient(List<SimulatedTable> topics) {
    topics.forEach(table -> tables.put(table.name(), table));
  }

  @Override
  public ByTopic<Topic> describe(Set<String> topics) {
    requests.add(topics);
    return topic -> tables.get(topic).describe();
  }

  @Override
  public ByTopic<Map<Partition, Long>> highWatermarks(Set<Partition> partitions) {
    requests.add(partitions.stream().map(Partition::topic).collect(Collectors.toSet()));
    return topic -> tables.get(topic).highWatermarks(partitions);
  }

  @Override
  public ByTopic<Map<Partition, Long>> logStartOffsets(Set<Partition> partitions) {
    return topic -> tables.get(topic).logStartOffsets(partitions);
  }

  @Override
  public ByTopic<Optional<Cleanup>> cleanup(Set<String> topics) {
    return topic -> Optional.ofNullable(tables.get(topic).cleanup);
  }

  @Override
  public ByTopic<Map<Partition, Long>> lastStableOffsets(Set<Partition> partitions) {
    return topic -> tables.get(topic).lastStableOffsets(partitions);
  }

  @Override
  public Map<Partition, LogEnd> verifiedLogEnds(Set<Partition> partitions) {
    var ends = new HashMap<Partition, LogEnd>();
    tables.values().forEach(table -> ends.putAll(table.verifiedLogEnds(partitions)));
    return ends;
  }

  @Override
  public Map<Cursor, Read> read(Set<Cursor> cursors) {
    var reads = new HashMap<Cursor, Read>();
    cursors.forEach(cursor -> reads.put(cursor, tables.get(cursor.topic()).read(cursor)));
    return reads;
  }

  @Override
  public void wakeUp() {
    // Nothing waits.
  }

  @Override
  public void close() {
    // There are no connections.
  }
}

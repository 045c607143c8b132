package io.hamstring.recovery.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.contract.settings.LookupTableSettings;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.recovery.client.TableClient;
import io.hamstring.recovery.client.TableClient.Cleanup;
import io.hamstring.recovery.client.TableClient.Cursor;
import io.hamstring.recovery.client.TableClient.Position;
import io.hamstring.recovery.client.TableClient.PositionLost;
import io.hamstring.recovery.client.TableClient.Read;
import io.hamstring.recovery.client.TableClient.ReadFailed;
import io.hamstring.recovery.client.TableClient.Row;
import io.hamstring.recovery.client.TableClient.Rows;
import io.hamstring.recovery.client.TableClient.Topic;
import io.hamstring.recovery.client.TableUnavailableException;
import io.hamstring.recovery.lookup.TableSource;
import io.hamstring.stage.Partition;
import io.hamstring.stage.internal.storage.LookupTableStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;

/** The topic of a lookup table. Each partition can have one open transaction. */
public final class SimulatedTable {

  public static final String TOPIC = "table";

  /** What every request fails with; null while the topic is available. */
  public TableUnavailableException failure;

  /** What only reads fail with, as when an ACL allows Describe but not Read; or null. */
  public TableUnavailableException readFailure;

  /** What only checks fail with, as when a partition has no leader; or null. */
  public TableUnavailableException checkFailure;

  /** Reads return no records from this offset on, as if they were throttled. */
  public long readableEnd = Long.MAX_VALUE;

  /** The high watermarks that a stale leader reports, by partition. */
  public final Map<Integer, Long> staleEnds = new HashMap<>();

  public boolean canVerifyEnds = true;

  /** Simulates a defective client that requests last stable offsets instead of high watermarks. */
  public boolean hidesOpenTransactions;

  public int highWatermarkRequests;

  /** How often a reader has started from the beginning. */
  public int loads;

  /** The timestamp of the next records. */
  public long timestamp = 1_700_000_000_000L;

  /** Null if the topic's settings cannot be read. */
  public Cleanup cleanup = new Cleanup(true, Duration.ofDays(1));

  /** The log start offsets by partition, if retention has deleted records. */
  public final Map<Integer, Long> logStarts = new HashMap<>();

  private final Random random;

  /** An entry is null for a marker, or for an aborted or compacted record. */
  private final List<List<Row>> logs = new ArrayList<>();

  /** The offsets of each partition's open transaction. */
  private final Map<Integer, List<Integer>> open = new HashMap<>();

  private final String name;
  private int id;

  public SimulatedTable(int partitions, long seed) {
    this(TOPIC, partitions, seed);
  }

  public SimulatedTable(String name, int partitions, long seed) {
    this.name = name;
    random = new Random(seed);
    recreate(partitions);
  }

  public void recreate(int partitions) {
    id++;
    logs.clear();
    open.clear();
    logStarts.clear();
    addPartitions(partitions);
  }

  /** Increases the number of partitions to {@code partitions}. */
  public void addPartitions(int partitions) {
    while (logs.size() < partitions) {
      logs.add(new ArrayList<>());
    }
  }

  /** Key and value may be null. */
  public void write(int partition, String key, String value) {
    var log = logs.get(partition);
    log.add(new Row(partition, log.size(), timestamp, bytes(key), bytes(value)));
  }

  public void writeInTransaction(int partition, String key, String value) {
    open.computeIfAbsent(partition, first -> new ArrayList<>()).add(logs.get(partition).size());
    write(partition, key, value);
  }

  /** Ends the partition's transaction, if it has one. */
  public void writeMarker(int partition, boolean commits) {
    var offsets = open.remove(partition);
    if (offsets != null) {
      offsets.stream()
          .filter(any -> !commits)
          .forEach(offset -> logs.get(partition).set(offset, null));
      logs.get(partition).add(null);
    }
  }

  public void truncate(int partition, int end) {
    logs.get(partition).subList(end, logs.get(partition).size()).clear();
  }

  /** Removes a record, as compaction does if a later record has the same key. */
  public void compact(int partition, int offset) {
    logs.get(partition).set(offset, null);
  }

  private long stableEnd(int partition) {
    return open.containsKey(partition) ? open.get(partition).get(0) : logs.get(partition).size();
  }

  private static byte[] bytes(String text) {
    return text == null ? null : text.getBytes(UTF_8);
  }

  public TableClient newClient() {
    return new SimulatedTableClient(List.of(this));
  }

  String name() {
    return name;
  }

  private List<Partition> ownOf(Set<Partition> partitions) {
    return partitions.stream().filter(partition -> partition.topic().equals(name)).toList();
  }

  private void requireAvailable(Set<Partition> partitions) {
    if (failure != null) {
      throw failure;
    }
    if (ownOf(partitions).size() > logs.size()) {
      throw TableUnavailableException.unreachable("a partition is unknown");
    }
  }

  private void requireLeaders() {
    if (checkFailure != null) {
      throw checkFailure;
    }
  }

  private Map<Partition, Long> offsets(Set<Partition> partitions, IntToLongFunction offset) {
    requireAvailable(partitions);
    requireLeaders();
    return ownOf(partitions).stream()
        .collect(Collectors.toMap(one -> one, one -> offset.applyAsLong(one.number())));
  }

  Topic describe() {
    requireAvailable(Set.of());
    requireLeaders();
    return new Topic("id-" + id, logs.size());
  }

  Map<Partition, Long> highWatermarks(Set<Partition> partitions) {
    highWatermarkRequests++;
    return hidesOpenTransactions
        ? lastStableOffsets(partitions)
        : offsets(
            partitions, number -> staleEnds.getOrDefault(number, (long) logs.get(number).size()));
  }

  Map<Partition, Long> logStartOffsets(Set<Partition> partitions) {
    return offsets(partitions, number -> logStarts.getOrDefault(number, 0L));
  }

  Map<Partition, Long> lastStableOffsets(Set<Partition> partitions) {
    return offsets(partitions, this::stableEnd);
  }

  Map<Partition, LogEnd> verifiedLogEnds(Set<Partition> partitions) {
    return ownOf(partitions).stream()
        .filter(any -> canVerifyEnds)
        .collect(
            Collectors.toMap(one -> one, one -> new LogEnd(logs.get(one.number()).size(), -1)));
  }

  /** Reads a random number of records from one partition, so that the reader often lags. */
  Read read(Cursor cursor) {
    try {
      requireAvailable(cursor.partitions());
    } catch (TableUnavailableException unavailable) {
      return new ReadFailed(unavailable);
    }
    if (readFailure != null) {
      // Another table's records can end a read before this topic's error arrives.
      return random.nextBoolean()
          ? new ReadFailed(readFailure)
          : new Rows(List.of(), cursor.positions(), false);
    }
    loads += cursor.positions().isEmpty() ? 1 : 0;
    var partition = new Partition(name, random.nextInt(cursor.partitions().size()));
    var log = logs.get(partition.number());
    var start = new Position(logStarts.getOrDefault(partition.number(), 0L), -1);
    long from = cursor.positions().getOrDefault(partition, start).offset();
    long to = Math.min(stableEnd(partition.number()), from + random.nextInt(200));
    boolean isRecreated = !cursor.topicId().equals("id-" + id);
    if (to > from && isRecreated) {
      return new PositionLost();
    }
    // The fetch of a shorter log can still be waiting when a check finds the log's end.
    to = Math.max(from, Math.min(to, readableEnd));
    var positions = new HashMap<>(cursor.positions());
    positions.put(partition, new Position(to, -1));
    var records = to == from ? List.<Row>of() : log.subList((int) from, (int) to);
    return new Rows(
        records.stream().filter(record -> record != null).toList(),
        positions,
        logs.size() > cursor.partitions().size());
  }

  /** A required table whose store belongs to a single loop. */
  public static TableSource source(LookupTableStore store, String topic, TableClient client) {
    return new TableSource(
        store, new AtomicBoolean(), new LookupTableSettings(store.name(), topic), client);
  }
}

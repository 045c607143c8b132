package io.hamstring.recovery.loop;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.recovery.client.TableUnavailableException;
import io.hamstring.recovery.lookup.TableSource;
import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.recovery.simulation.SimulatedTable;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTable;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.Partition;
import io.hamstring.stage.internal.storage.LookupTableStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * The lookup table of a {@link StageSimulation}, with its faults. It has a row per input partition,
 * whose version increases before each record. The stage must see that version or a later one.
 */
final class TableWrites {

  private static final int PARTITIONS = 2;

  final SimulatedTable topic;
  int checkedRecords;

  /** Null unless the rows pass through two feeding stages. */
  SimulatedFeeders feeders;

  private final Random random;

  /** The latest version of each input partition's row. */
  private final Map<Integer, Long> versions = new TreeMap<>();

  private final Map<Place, Long> required = new HashMap<>();

  private boolean wasMissing;
  private int steps;

  private record Place(Partition partition, long offset) {}

  TableWrites(long seed) {
    random = new Random(seed);
    topic = new SimulatedTable(PARTITIONS, seed);
  }

  /** A commit returns before its marker is written, which {@link #disturb} does later. */
  void writeRowFor(Partition input, long offset) {
    int number = input.number();
    long version = versions.merge(number, 1L, Long::sum);
    required.put(new Place(input, offset), version);
    if (feeders == null) {
      writeRow(number, version);
    } else {
      feeders.write(() -> writeRow(number, version));
    }
  }

  private void writeRow(int number, long version) {
    if (random.nextInt(3) == 0) {
      topic.writeInTransaction(number % PARTITIONS, "row" + number, Long.toString(version));
    } else {
      topic.write(number % PARTITIONS, "row" + number, Long.toString(version));
    }
  }

  void disturb(SimulatedKafka kafka) {
    // Workers usually have a backlog, so only a long transaction is still open at a record's turn.
    boolean delaysMarkers = ++steps % 2_000 >= 1_000;
    if (!delaysMarkers && random.nextInt(15) == 0) {
      topic.writeMarker(random.nextInt(PARTITIONS), true);
    }
    if (feeders != null && steps % 3_000 < 2_000 && random.nextInt(10) == 0) {
      feeders.commit(random.nextInt(2), random.nextInt(20));
    }
    if (topic.failure == null && random.nextInt(1_000) == 0) {
      topic.failure = TableUnavailableException.missing();
      wasMissing = true;
    } else if (random.nextInt(100) == 0) {
      topic.failure = null;
    }
    if (random.nextInt(1_000) == 0) {
      recreate();
      kafka.advanceTime(Duration.ofSeconds(1));
    }
  }

  /** The new log is shorter or longer than the old one. */
  private void recreate() {
    topic.recreate(PARTITIONS);
    versions.forEach(
        (number, version) -> topic.write(number % PARTITIONS, "row" + number, version.toString()));
    for (int i = random.nextInt(2) * 1_000; i > 0; i--) {
      topic.write(i % PARTITIONS, null, "padding");
    }
  }

  /** Simulated time jumps, so the brokers can seem unavailable at any time. */
  boolean mayCause(ProblemCode cause) {
    return cause != ProblemCode.TABLE_FORBIDDEN
        && cause != ProblemCode.TABLE_TOO_LARGE
        && (cause != ProblemCode.TABLE_MISSING || wasMissing);
  }

  void mend() {
    if (feeders != null) {
      feeders.commitAll();
    }
    topic.failure = null;
    for (int partition = 0; partition < PARTITIONS; partition++) {
      topic.writeMarker(partition, true);
    }
  }

  /** Gives a program its own copy of the table, and checks each record that reaches it. */
  TableSource sourceFor(SimulatedProgram<?> program) {
    var store = new LookupTableStore("table");
    var table = LookupTables.of(List.of(store)).get("table");
    program.beforeCall = record -> check(table, record);
    return SimulatedTable.source(store, SimulatedTable.TOPIC, topic.newClient());
  }

  private void check(LookupTable table, InputRecord record) {
    checkedRecords++;
    String seen;
    try {
      seen = table.getText("row" + record.partition().number());
    } catch (IllegalStateException notLoaded) {
      throw new SimulationError(record.id() + " is processed while its table is not loaded");
    }
    long needed = required.get(new Place(record.partition(), record.offset()));
    if (seen == null || Long.parseLong(seen) < needed) {
      throw new SimulationError(
          "%s misses a row: it sees version %s instead of %d".formatted(record.id(), seen, needed));
    }
  }
}

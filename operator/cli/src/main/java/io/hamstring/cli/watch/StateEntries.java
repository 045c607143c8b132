package io.hamstring.cli.watch;

import io.hamstring.broker.RecordJson;
import io.hamstring.contract.StageType;
import io.hamstring.contract.records.TimerId;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.UndecidedFailureException;
import io.hamstring.stage.internal.PendingTimer;
import io.hamstring.stage.internal.StateLoader;
import io.hamstring.stage.internal.TimerStore;
import io.hamstring.time.SortBuffer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * A stage's state, materialized from its changelog records. The state of a {@code sort} stage is
 * shown as its buffered records, and timers follow the entries. Not thread-safe.
 */
public final class StateEntries {

  // The first byte of the changelog key of each entry that the stage's code has stored. The
  // recovery module's README describes the key under "Changelog format".
  private static final byte KEY_OF_STAGE = 'k';
  private static final byte FORMAT_VERSION = 1;
  private static final int VALUE_HEADER = 1 + Long.BYTES;
  private static final long NEVER_EXPIRES = Long.MAX_VALUE;

  private static final Comparator<EntryKey> ORDER =
      Comparator.comparing(EntryKey::key, Arrays::compareUnsigned)
          .thenComparing(EntryKey::input)
          .thenComparingInt(EntryKey::partition);

  private final Stage stage;
  private final Predicate<byte[]> isWanted;
  private final SortedMap<EntryKey, byte[]> entries = new TreeMap<>(ORDER);

  /** The entries that the worker manages for the stage: a sort's buffer, or timers. */
  private final SortedMap<Partition, StateLoader> internalEntries = new TreeMap<>();

  /**
   * Identifies a state entry. The same key can occur several times, because each input partition
   * has its own store.
   */
  private record EntryKey(byte[] key, String input, int partition) {}

  /** Receives JSON lines. */
  @FunctionalInterface
  public interface LineWriter {
    void write(String line) throws IOException;
  }

  /** Creates an empty state that retains only the keys that {@code isWanted} accepts. */
  public StateEntries(Stage stage, Predicate<byte[]> isWanted) {
    this.stage = stage;
    this.isWanted = isWanted;
  }

  /** Applies the next record of the changelog of this input topic. */
  public void apply(String input, ConsumerRecord<byte[], byte[]> record) {
    var stored = record.key();
    if (stored == null || stored.length == 0) {
      return;
    }
    if (stage.type() == StageType.SORT || stored[0] != KEY_OF_STAGE) {
      internalEntries
          .computeIfAbsent(new Partition(input, record.partition()), _ -> new StateLoader())
          .add(new StateSnapshot.Change(stored, record.value()));
      return;
    }
    var key = Arrays.copyOfRange(stored, 1, stored.length);
    if (isWanted.test(key)) {
      entries.compute(new EntryKey(key, input, record.partition()), (_, _) -> record.value());
    }
  }

  /** Writes a line for each entry, in key order, and then for each buffered record or timer. */
  public void write(LineWriter lines) throws IOException {
    for (var entry : entries.entrySet()) {
      lines.write(line(entry.getKey(), entry.getValue()));
    }
    for (var store : internalEntries.entrySet()) {
      if (stage.type() == StageType.SORT) {
        writeBuffer(store.getKey(), store.getValue(), lines);
      } else {
        writeTimers(store.getKey(), store.getValue(), lines);
      }
    }
  }

  private void writeBuffer(Partition partition, StateLoader store, LineWriter lines)
      throws IOException {
    for (var record : buffered(partition, store)) {
      if (isWanted.test(Objects.requireNonNullElse(record.key(), new byte[0]))) {
        lines.write(
            RecordJson.keyAndValue(record.key(), record.value())
                .put("timestamp", record.timestamp())
                .put("topic", record.partition().topic())
                .put("partition", record.partition().number())
                .put("offset", record.offset())
                .toString());
      }
    }
  }

  private void writeTimers(Partition partition, StateLoader store, LineWriter lines)
      throws IOException {
    var timers = new ArrayList<PendingTimer>();
    TimerStore.visit(store.snapshot(), timer -> !isWanted.test(timer.key()) || timers.add(timer));
    for (var timer : timers) {
      var json = RecordJson.keyAndValue(timer.key(), null);
      json.remove("value");
      lines.write(
          json.put("timer", timer.name())
              .put("time", timer.time())
              .put("id", TimerId.of(timer.key(), timer.name(), timer.time()))
              .put("topic", partition.topic())
              .put("partition", partition.number())
              .toString());
    }
  }

  private static List<InputRecord> buffered(Partition partition, StateLoader store)
      throws IOException {
    try {
      return SortBuffer.records(partition, store.snapshot());
    } catch (UndecidedFailureException unknownFormat) {
      throw new IOException(unknownFormat.getMessage(), unknownFormat);
    }
  }

  private String line(EntryKey key, byte[] stored) throws IOException {
    if (stored.length < VALUE_HEADER || stored[0] != FORMAT_VERSION) {
      throw new IOException(
          "the changelog of stage %s has a value in an unknown format; use the release that wrote it"
              .formatted(stage.name()));
    }
    var json =
        RecordJson.keyAndValue(key.key(), Arrays.copyOfRange(stored, VALUE_HEADER, stored.length));
    long expiresAt = ByteBuffer.wrap(stored).getLong(1);
    if (expiresAt != NEVER_EXPIRES) {
      json.put("expiresAt", expiresAt);
    }
    return json.put("topic", key.input()).put("partition", key.partition()).toString();
  }
}

package io.hamstring.cli.watch;

import io.hamstring.broker.RecordJson;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** A stage's state, materialized from its changelog records. Not thread-safe. */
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

  private final String stage;
  private final Predicate<byte[]> isWanted;
  private final SortedMap<EntryKey, byte[]> entries = new TreeMap<>(ORDER);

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
  public StateEntries(String stage, Predicate<byte[]> isWanted) {
    this.stage = stage;
    this.isWanted = isWanted;
  }

  /** Applies the next record of the changelog of this input topic. */
  public void apply(String input, ConsumerRecord<byte[], byte[]> record) {
    var stored = record.key();
    if (stored == null || stored.length == 0 || stored[0] != KEY_OF_STAGE) {
      return;
    }
    var key = Arrays.copyOfRange(stored, 1, stored.length);
    if (isWanted.test(key)) {
      entries.compute(new EntryKey(key, input, record.partition()), (_, _) -> record.value());
    }
  }

  /** Writes a line for each entry, in the order of the keys. */
  public void write(LineWriter lines) throws IOException {
    for (var entry : entries.entrySet()) {
      lines.write(line(entry.getKey(), entry.getValue()));
    }
  }

  private String line(EntryKey key, byte[] stored) throws IOException {
    if (stored.length < VALUE_HEADER || stored[0] != FORMAT_VERSION) {
      throw new IOException(
          "the changelog of stage %s has a value in an unknown format; use the release that wrote it"
              .formatted(stage));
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

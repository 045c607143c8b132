package io.hamstring.stage;

import io.hamstring.stage.internal.Utf8;
import io.hamstring.stage.internal.storage.LookupTableStore;
import io.hamstring.stage.internal.storage.StampedRows;
import io.hamstring.stage.internal.storage.TableView;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.BiConsumer;

/**
 * The latest value per key of a whole topic, held in each worker's memory. A record sees every row
 * that was acknowledged or committed before the record was written. It can also see newer rows, so
 * a retry or a replay can give another result.
 *
 * <p>Arrays are copied, and strings are encoded as UTF-8. A table is read-only and thread-safe.
 * Keep it in a field, and read it while processing records. It is loaded after {@code init}, and
 * reading it earlier throws an {@link IllegalStateException}.
 */
public final class LookupTable extends TableView {

  LookupTable(LookupTableStore store) {
    super(store);
  }

  public String name() {
    return store.name();
  }

  /** Returns the value for a key, or null if the key is absent or null. */
  public byte[] get(byte[] key) {
    return store.find(key);
  }

  public byte[] get(String key) {
    return get(utf8(key));
  }

  /**
   * Returns the value for a key as a string, or null if the key is absent or null.
   *
   * @throws UndecidedFailureException if the value is not valid UTF-8
   */
  public String getText(byte[] key) {
    return Utf8.decode(
        store.find(key),
        () ->
            new UndecidedFailureException(
                "a row of the lookup table %s is not valid UTF-8; correct the row, or replace getText(key) with get(key), which returns the bytes"
                    .formatted(name()),
                null));
  }

  public String getText(String key) {
    return getText(utf8(key));
  }

  /**
   * Visits the rows whose keys start with {@code prefix}, in byte order. Rows that change during
   * the iteration are visited as they were when it began.
   */
  public void forEach(byte[] prefix, BiConsumer<byte[], byte[]> visitor) {
    var first = Objects.requireNonNull(prefix, "prefix").clone();
    store.visitFrom(
        first,
        row -> {
          boolean matches = row.startsWith(first);
          if (matches) {
            visitor.accept(row.key(), StampedRows.valueOf(row));
          }
          return matches;
        });
  }

  private static byte[] utf8(String text) {
    return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
  }
}

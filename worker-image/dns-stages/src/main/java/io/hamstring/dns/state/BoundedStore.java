package io.hamstring.dns.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.stage.StateStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The state store of a DNS stage for one partition, with a size limit. When the limit is exceeded,
 * values are evicted. Which values are evicted depends only on the store's content, so the result
 * is the same after a restart.
 *
 * <p>Each value begins with the format version and a {@link ValueHeader}.
 */
public record BoundedStore(StateStore store, StateLimit limit) {

  /** The latest version of a value that this release can read. */
  static final byte VERSION = 2;

  private static final int MAX_KEY_BYTES = 512;

  /**
   * Reads a value. A value in the format of a later release is evicted, so that a pipeline keeps
   * running after a rollback.
   */
  public <V> Optional<V> get(String key, Function<ValueReader, V> reader) {
    var value = store.get(bytes(key));
    if (value == null) {
      return Optional.empty();
    }
    var in = new ValueReader(value);
    if (readHeader(in).isEmpty()) {
      store.evict(bytes(key));
      return Optional.empty();
    }
    return Optional.of(reader.apply(in));
  }

  /**
   * Passes each value whose key begins with {@code prefix} to the visitor. Changes that the visitor
   * makes to the store do not affect the iteration.
   */
  <V> void forEach(String prefix, Function<ValueReader, V> reader, Consumer<V> visitor) {
    store.forEach(
        bytes(prefix),
        (_, value) -> {
          var in = new ValueReader(value);
          readHeader(in).ifPresent(_ -> visitor.accept(reader.apply(in)));
        });
  }

  /** Counts lines that came later than the stage allows. */
  public void countLate(int lines) {
    store.countLate(lines);
  }

  /** Writes a value, and evicts others if the store is full. */
  public void put(String key, StateValue value) {
    var out = new ValueWriter().putByte(value.version());
    ValueHeader.of(value).writeTo(out);
    value.writeTo(out);
    store.put(bytes(key), out.toBytes());
    if (limit.isExceededBy(store)) {
      evict(value.latest());
    }
  }

  public void delete(String key) {
    store.delete(bytes(key));
  }

  /**
   * Evicts values until the store is within its target size, in this order:
   *
   * <ol>
   *   <li>Values past their retention. Deleting them loses nothing, and is not counted as an
   *       eviction.
   *   <li>The older half of the other values, lowest priority first.
   *   <li>The newer half. These values go last, so that they have time to accumulate evidence.
   * </ol>
   */
  private void evict(long now) {
    var oldestFirst = new ArrayList<Candidate>(store.size());
    store.forEach(
        new byte[0],
        (key, value) ->
            readHeader(new ValueReader(value))
                .ifPresentOrElse(
                    header -> oldestFirst.add(new Candidate(key, header)), () -> store.evict(key)));
    oldestFirst.sort(Comparator.comparingLong(candidate -> candidate.header.latest()));
    // "now" comes from a single log line, whose clock could be wrong. A value therefore counts as
    // expired only if it has also expired at "recent", the 90th percentile of the stored times.
    long recent = oldestFirst.get((oldestFirst.size() - 1) * 9 / 10).header.latest();
    var target = limit.afterEviction();
    var useful = new ArrayList<Candidate>();
    for (var candidate : oldestFirst) {
      if (candidate.header.mattersAt(now) || candidate.header.mattersAt(recent)) {
        useful.add(candidate);
      } else if (target.isExceededBy(store)) {
        store.delete(candidate.key);
      }
    }
    useful
        .subList(0, useful.size() / 2)
        .sort(Comparator.comparingDouble(candidate -> candidate.header.priority()));
    for (var candidate : useful) {
      if (target.isExceededBy(store)) {
        store.evict(candidate.key);
      }
    }
  }

  private static Optional<ValueHeader> readHeader(ValueReader in) {
    byte version = in.getByte();
    return version >= 1 && version <= VERSION
        ? Optional.of(ValueHeader.read(in))
        : Optional.empty();
  }

  /**
   * Encodes a key, hashing it if it is long. Keys contain text from records, which must not make a
   * changelog record too large.
   */
  private static byte[] bytes(String key) {
    var bytes = key.getBytes(UTF_8);
    return bytes.length <= MAX_KEY_BYTES
        ? bytes
        : UUID.nameUUIDFromBytes(bytes).toString().getBytes(UTF_8);
  }

  private record Candidate(byte[] key, ValueHeader header) {}
}

package io.hamstring.dns.state;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Finds the stored values whose deadline has passed, measured in log timestamps. The earliest
 * deadline is stored under a separate key, so that most records need only one lookup instead of a
 * scan.
 *
 * @param prefix the common prefix of the values' keys
 * @param deadline returns a value's deadline in microseconds since 1970, or {@link #NEVER}
 */
public record Deadlines<V extends StateValue>(
    BoundedStore store,
    String prefix,
    Function<ValueReader, V> reader,
    ToLongFunction<V> deadline) {

  public static final long NEVER = Long.MAX_VALUE;

  private static final String EARLIEST = "deadline";

  public Optional<V> get(String key) {
    return store.get(key, reader);
  }

  /** Writes a value, and remembers its deadline. */
  public void put(String key, V value) {
    store.put(key, value);
    long time = deadline.applyAsLong(value);
    if (time < earliest()) {
      store.put(EARLIEST, new Earliest(time));
    }
  }

  /**
   * Passes each value that is overdue at {@code now} to an action, which must clear the value's
   * deadline.
   */
  public void forEachOverdue(long now, Consumer<V> action) {
    if (now <= earliest()) {
      return;
    }
    var next = new long[] {NEVER};
    store.forEach(
        prefix,
        reader,
        value -> {
          long time = deadline.applyAsLong(value);
          if (now > time) {
            action.accept(value);
          } else {
            next[0] = Math.min(next[0], time);
          }
        });
    if (next[0] == NEVER) {
      store.delete(EARLIEST);
    } else {
      store.put(EARLIEST, new Earliest(next[0]));
    }
  }

  private long earliest() {
    return store.get(EARLIEST, ValueReader::getLong).orElse(NEVER);
  }

  /**
   * The stored earliest deadline. It counts as the newest value and never expires, so a full store
   * evicts it last.
   */
  private record Earliest(long time) implements StateValue {

    @Override
    public long latest() {
      return Long.MAX_VALUE / 2;
    }

    @Override
    public Duration retention() {
      return Duration.ofSeconds(Long.MAX_VALUE);
    }

    @Override
    public void writeTo(ValueWriter out) {
      out.putLong(time);
    }
  }
}

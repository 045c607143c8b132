package io.hamstring.stage;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.BiConsumer;

/**
 * The keys and values that a stage keeps for one input partition. Changes are committed together
 * with the outputs and offsets, and are undone if the batch fails. So the results are the same with
 * and without a crash.
 *
 * <p>Arrays are copied, and texts are UTF-8. A store is valid only during the call that received
 * it. Not thread-safe.
 */
public final class StateStore {

  private StateSnapshot content;
  private InputRecord current;
  private boolean full;

  StateStore(StateSnapshot content) {
    this.content = content;
  }

  /** The value of a key, or null if it has none or has expired at the current record's time. */
  public byte[] get(byte[] key) {
    var entry = content.find(StateEntry.keyOfStage(key));
    return entry == null || hasExpired(entry) ? null : entry.content();
  }

  public byte[] get(String key) {
    return get(utf8(key));
  }

  /** The value of a key as a text, or null. */
  public String getText(String key) {
    var value = get(key);
    return value == null ? null : new String(value, StandardCharsets.UTF_8);
  }

  /** Sets the value of a key. A null value deletes the key. */
  public void put(byte[] key, byte[] value) {
    write(key, value, StateEntry.NEVER);
  }

  public void put(String key, byte[] value) {
    put(utf8(key), value);
  }

  /** Sets a value that expires {@code timeToLive} after the timestamp of the current record. */
  public void put(byte[] key, byte[] value, Duration timeToLive) {
    if (timeToLive.isNegative() || timeToLive.isZero()) {
      throw new IllegalArgumentException("timeToLive must be positive, but is " + timeToLive);
    }
    if (current == null) {
      throw new IllegalStateException(
          "a value expires by the time of its record; call advanceTo(record) for each record");
    }
    long now = current.timestamp();
    boolean isEndless =
        now < 0 || timeToLive.compareTo(Duration.ofMillis(StateEntry.NEVER - now)) >= 0;
    write(key, value, isEndless ? StateEntry.NEVER : now + timeToLive.toMillis());
  }

  public void put(String key, byte[] value, Duration timeToLive) {
    put(utf8(key), value, timeToLive);
  }

  public void putText(String key, String value) {
    put(key, utf8(value));
  }

  public void putText(String key, String value, Duration timeToLive) {
    put(key, utf8(value), timeToLive);
  }

  public void delete(byte[] key) {
    content = content.without(StateEntry.keyOfStage(key));
  }

  public void delete(String key) {
    delete(utf8(key));
  }

  /** Deletes a key that is still of use, to stay below a size. A metric counts these keys. */
  public void evict(byte[] key) {
    var rest = content.without(StateEntry.keyOfStage(key));
    content = rest == content ? rest : rest.withEviction();
  }

  /** Counts events that arrived later than the stage allows. A metric shows their number. */
  public void countLate(int events) {
    content = events == 0 ? content : content.withLate(events);
  }

  /**
   * Visits the keys that begin with {@code prefix} and their values, in the order of the keys'
   * bytes. The visitor may change the store; the visit does not see these changes.
   */
  public void forEach(byte[] prefix, BiConsumer<byte[], byte[]> visitor) {
    var first = StateEntry.keyOfStage(prefix);
    content
        .byKey()
        .visitFrom(
            StateEntry.probe(first),
            entry -> {
              boolean matches = entry.startsWith(first);
              if (matches && !hasExpired(entry)) {
                visitor.accept(entry.stageKey(), entry.content());
              }
              return matches;
            });
  }

  /** The number of keys, including expired ones that are not removed yet. */
  public int size() {
    return content.totals().entries();
  }

  /** The memory that the store needs. It depends only on the content. */
  public long bytes() {
    return content.totals().bytes();
  }

  /**
   * Makes {@code record} the current record, whose timestamp decides about expiry. A {@link
   * StatefulStageProcessor} with expiring values calls it before each record. For a {@link
   * StatefulRecordProcessor}, the worker does.
   */
  public void advanceTo(InputRecord record) {
    if (record != current) {
      current = record;
      content = StateExpiry.advance(content, record.timestamp());
    }
  }

  /** The present content. */
  public StateSnapshot snapshot() {
    requireRoom();
    return content;
  }

  /** Undoes all changes since {@code earlier} was taken, for example those of a rejected record. */
  public void rollBackTo(StateSnapshot earlier) {
    content = earlier;
  }

  void requireRoom() {
    if (full) {
      throw new StateLimitException();
    }
  }

  private void write(byte[] key, byte[] value, long expiresAt) {
    if (value == null) {
      delete(key);
      return;
    }
    var changed = content.with(StateEntry.of(StateEntry.keyOfStage(key), value, expiresAt));
    full |= changed.exceedsLimit() && changed.totals().bytes() > bytes();
    requireRoom();
    content = changed;
  }

  private boolean hasExpired(StateEntry entry) {
    return current != null && entry.expires() && entry.expiresAt() <= current.timestamp();
  }

  private static byte[] utf8(String text) {
    return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
  }
}

package io.hamstring.stage;

import io.hamstring.stage.internal.StageCall;
import io.hamstring.stage.internal.Utf8;
import io.hamstring.stage.internal.WritableState;
import io.hamstring.stage.internal.storage.StateEntry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.BiConsumer;

/**
 * A stage's key-value store for one input partition. Changes are committed atomically with the
 * outputs and offsets, and are rolled back if the batch fails. A crash therefore does not affect
 * the results. The exception is a record whose timestamp is before the expiry time of an entry that
 * has already been removed. Such a record is reported as too late.
 *
 * <p>Arrays are copied, and strings are encoded as UTF-8. A store is valid only during the call
 * that received it. Modifying it later is an error, like a late send to a {@link RecordOutput}. Not
 * thread-safe.
 */
public final class StateStore extends WritableState {

  private final StageCall call;
  private StateSnapshot content;
  private InputRecord current;
  private boolean currentIsTooLate;
  private boolean full;

  StateStore(StateSnapshot content, StageCall call) {
    this.call = call;
    this.content = content;
  }

  /**
   * Returns the value for a key, or null if the key is absent or has expired as of the current
   * record's timestamp.
   */
  public byte[] get(byte[] key) {
    return getFor(current, key);
  }

  /**
   * Returns the value for a key as of a later record's timestamp, without advancing to that record.
   * Use this method to read the values for several records before updating them.
   */
  public byte[] getFor(InputRecord record, byte[] key) {
    var stored = StateEntry.keyOfStage(key);
    var entry = content.find(stored);
    return entry != null && isVisible(entry, record) ? entry.content() : null;
  }

  public byte[] get(String key) {
    return get(utf8(key));
  }

  public String getText(String key) {
    return getText(utf8(key));
  }

  /**
   * Returns the value for a key as a string, or null if the key is absent or has expired.
   *
   * @throws UndecidedFailureException if the value is not valid UTF-8
   */
  public String getText(byte[] key) {
    return Utf8.decode(
        get(key),
        () ->
            new UndecidedFailureException(
                "a value in the state store is not valid UTF-8; replace getText(key) with get(key),"
                    + " which returns the bytes",
                null));
  }

  /**
   * Sets the value for a key. A null value deletes the key.
   *
   * @throws StateValueTooLargeException if the key and value do not fit in one Kafka record
   */
  public void put(byte[] key, byte[] value) {
    if (value == null) {
      delete(key);
    } else {
      write(StateEntry.lasting(checkedKey(key, value), value));
    }
  }

  public void put(String key, byte[] value) {
    put(utf8(key), value);
  }

  /**
   * Sets a value that expires {@code timeToLive} after the current record's timestamp. If a newer
   * record has already set the key's expiry time, an older record cannot move that time earlier.
   *
   * @throws StateValueTooLargeException if the key and value do not fit in one Kafka record
   */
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
    if (value == null || isEndless) {
      put(key, value);
    } else {
      putExpiring(checkedKey(key, value), value, Math.max(1, timeToLive.toMillis()));
    }
  }

  private void putExpiring(byte[] key, byte[] value, long timeToLive) {
    long writtenAt = current.timestamp();
    long expiresAt = writtenAt + timeToLive;
    var old = content.find(key);
    if (old != null && old.expires()) {
      // Earlier releases did not store the write time. Derive it from the TTL, which is constant in
      // most stages.
      long oldWrittenAt = old.written() == null ? old.expiresAt() - timeToLive : old.written().at();
      if (writtenAt < oldWrittenAt) {
        writtenAt = oldWrittenAt;
        expiresAt = Math.max(expiresAt, old.expiresAt());
      }
    }
    var clock = content.expiry().clock();
    write(
        StateEntry.expiring(key, value, expiresAt, new StateEntry.Written(writtenAt, clock.now())));
    var next = clock.afterWriting(timeToLive);
    content = next == clock ? content : content.with(content.expiry().with(next));
  }

  public void put(String key, byte[] value, Duration timeToLive) {
    put(utf8(key), value, timeToLive);
  }

  /** Sets a string value; see {@link #put(byte[], byte[])}. */
  public void putText(byte[] key, String value) {
    put(key, utf8(value));
  }

  /** Sets a string value with a TTL; see {@link #put(byte[], byte[], Duration)}. */
  public void putText(byte[] key, String value, Duration timeToLive) {
    put(key, utf8(value), timeToLive);
  }

  public void putText(String key, String value) {
    put(key, utf8(value));
  }

  public void putText(String key, String value, Duration timeToLive) {
    put(key, utf8(value), timeToLive);
  }

  public void delete(byte[] key) {
    remove(StateEntry.keyOfStage(key));
  }

  public void delete(String key) {
    delete(utf8(key));
  }

  /** Deletes a live key to limit the store's size, and counts the eviction in a metric. */
  public void evict(byte[] key) {
    var rest = content.without(StateEntry.keyOfStage(key));
    if (call.accepts(StageCall.CHANGE_STATE)) {
      content = rest == content ? rest : rest.withEviction();
    }
  }

  /** Adds to the metric for events that arrived later than the stage allows. */
  public void countLate(int events) {
    content = events == 0 ? content : content.withLate(events);
  }

  /**
   * Visits the entries whose keys start with {@code prefix}, in byte order. The visitor can modify
   * the store, but the modifications are not visible to the iteration.
   */
  public void forEach(byte[] prefix, BiConsumer<byte[], byte[]> visitor) {
    var first = StateEntry.keyOfStage(prefix);
    content
        .tree()
        .visitFrom(
            first,
            entry -> {
              boolean matches = entry.startsWith(first);
              if (matches && isVisible(entry, current)) {
                visitor.accept(entry.stageKey(), entry.content());
              }
              return matches;
            });
  }

  /**
   * Returns the number of keys, including expired keys that have not been removed yet. Removal
   * timing varies between workers, so results must not depend on this number if values expire.
   */
  public int size() {
    return content.totals().entries() - content.totals().timers();
  }

  /**
   * Returns the size of the keys and values, plus 138 bytes per entry, covering the same keys as
   * {@link #size} and two entries per timer. The number is the same in every release, so a stage
   * can use it to limit its state. The store uses less memory than that.
   */
  public long bytes() {
    return content.totals().bytes();
  }

  /**
   * Makes {@code record} the current record, whose timestamp determines expiry. A {@link
   * StatefulStageProcessor} that uses TTLs must call this method before each record. For a {@link
   * StatefulRecordProcessor}, the worker calls it automatically.
   */
  public void advanceTo(InputRecord record) {
    if (record != current) {
      current = record;
      content = StateExpiry.advance(content, record.timestamp());
      currentIsTooLate = false;
      countIfTooLate();
    }
  }

  private void countIfTooLate() {
    if (!currentIsTooLate && current != null && content.expiry().isTooLate(current.timestamp())) {
      currentIsTooLate = true;
      content = content.with(content.expiry().plusTooLateRecord());
    }
  }

  /** Returns an immutable snapshot of the current contents. */
  public StateSnapshot snapshot() {
    requireRoom();
    return content;
  }

  /** Rolls back all changes made since {@code earlier}, for example after rejecting a record. */
  public void rollBackTo(StateSnapshot earlier) {
    content = earlier;
  }

  void requireRoom() {
    if (full) {
      throw new StateLimitException();
    }
  }

  private byte[] checkedKey(byte[] key, byte[] value) {
    var stored = StateEntry.keyOfStage(key);
    content.requireFits((long) key.length + value.length);
    return stored;
  }

  /**
   * @hidden used by the worker
   */
  @Override
  protected StateSnapshot content() {
    return content;
  }

  /**
   * @hidden used by the worker
   */
  @Override
  protected InputRecord current() {
    return current;
  }

  /**
   * @hidden used by the worker
   */
  @Override
  protected void remove(byte[] key) {
    if (call.accepts(StageCall.CHANGE_STATE)) {
      content = content.without(key);
    }
  }

  /**
   * @hidden used by the worker
   */
  @Override
  protected void write(StateEntry entry) {
    if (!call.accepts(StageCall.CHANGE_STATE)) {
      return;
    }
    var changed = content.with(entry);
    long lacking = lackingBytes(changed);
    if (lacking > 0) {
      long timestamp = current == null ? -1 : current.timestamp();
      changed = changed.expiry().freeForRecord(changed, lacking, timestamp);
      full |= lackingBytes(changed) > 0;
    }
    requireRoom();
    content = changed;
    if (lacking > 0) {
      countIfTooLate();
    }
  }

  /**
   * The number of bytes that must be freed before the {@code changed} snapshot fits; zero or
   * negative if it fits. A store that already exceeds the limit is allowed to keep its current
   * size.
   */
  private long lackingBytes(StateSnapshot changed) {
    return Math.min(changed.excess(), changed.totals().memory() - content.totals().memory());
  }

  /**
   * Whether the entry is unexpired for the record and has a known format. A changelog that a user
   * chose to keep can contain entries written by another application.
   */
  private static boolean isVisible(StateEntry entry, InputRecord record) {
    return entry.hasKnownFormat()
        && (record == null || !entry.expires() || entry.expiresAt() > record.timestamp());
  }

  private static byte[] utf8(String text) {
    return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
  }
}

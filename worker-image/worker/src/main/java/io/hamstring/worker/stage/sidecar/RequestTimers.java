package io.hamstring.worker.stage.sidecar;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.internal.TimerRecord;
import io.hamstring.stage.internal.TimerStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Applies the timer changes of one response to the store, and verifies that the sidecar has kept
 * each key's records and timers in time order. A source is a record or a timer of the request.
 */
final class RequestTimers {

  private final TimerStore timers;
  private final Map<InputRecord, List<Answer.TimerChange>> changes = new IdentityHashMap<>();

  /** The earliest timestamp that the response has set so far, per key. */
  private final Map<ByteBuffer, Long> earliestSet = new HashMap<>();

  RequestTimers(StateStore store) {
    timers = new TimerStore(store);
  }

  /** Whether the source is a record that has to wait for a stored timer. */
  boolean isDueBefore(InputRecord source) {
    return !(source instanceof TimerRecord) && timers.isDueBefore(source);
  }

  /** Keeps a change until {@link #applyChangesOf} is called for its source. */
  void add(InputRecord source, Answer.TimerChange change) {
    changes.computeIfAbsent(source, _ -> new ArrayList<>()).add(change);
  }

  /** Verifies that the next source was processed in order, and deletes it if it is a timer. */
  void begin(InputRecord source) throws InvalidResponseException {
    var key = earliestSet.isEmpty() ? null : source.key();
    var earliest = key == null ? null : earliestSet.get(ByteBuffer.wrap(key));
    boolean isAfterNewTimer = earliest != null && earliest <= source.timestamp();
    if (isAfterNewTimer || (source instanceof TimerRecord timer && !timers.take(timer))) {
      throw new InvalidResponseException(
          "it does not stop before %s, although it has changed a timer of that key which is due by then; use stop, or do not announce repeated-keys"
              .formatted(source.id()));
    }
  }

  /** Sets and cancels the timers of the store's current source. */
  void applyChangesOf(InputRecord source) throws InvalidResponseException {
    for (var change : changes.getOrDefault(source, List.of())) {
      var key = source.key();
      if (key == null) {
        throw new InvalidResponseException(
            "record %s has no key, so it can have no timer; reject it, or give it a key in an earlier stage"
                .formatted(change.id()));
      }
      if (change.timestamp() == null) {
        timers.cancel(key, change.name());
      } else {
        timers.set(key, change.name(), change.timestamp());
        earliestSet.merge(ByteBuffer.wrap(key), change.timestamp(), Math::min);
      }
    }
  }
}

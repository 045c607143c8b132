package io.hamstring.stage.internal;

import io.hamstring.stage.Partition;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * A call of a {@link DueProcessor} that consumes no record.
 *
 * @param before entries with a lower time are due. This is the clock, or {@code Long.MAX_VALUE} if
 *     the stage is being removed.
 * @param maxEntries the maximum number of entries to process, at least 1. If an entry contains
 *     several records, this limits the records.
 * @param maxBytes the call takes no further entry once their values have reached this size
 * @param shouldStop whether the call should return after its current entry
 * @param topicId the ID of the input topic, or empty if it is not known
 * @param keyDecoder returns the {@linkplain TimerRecord#decodedKey decoded key} of a timer
 */
public record DueCall(
    Partition partition,
    long before,
    int maxEntries,
    long maxBytes,
    BooleanSupplier shouldStop,
    String topicId,
    Function<TimerRecord, byte[]> keyDecoder) {

  /** A call in which keys are not decoded. */
  public DueCall(
      Partition partition,
      long before,
      int maxEntries,
      long maxBytes,
      BooleanSupplier shouldStop,
      String topicId) {
    this(partition, before, maxEntries, maxBytes, shouldStop, topicId, TimerRecord::key);
  }

  /** A call for a topic whose ID is not known. */
  public DueCall(
      Partition partition, long before, int maxEntries, long maxBytes, BooleanSupplier shouldStop) {
    this(partition, before, maxEntries, maxBytes, shouldStop, "");
  }

  public DueCall withKeyDecoder(Function<TimerRecord, byte[]> decoder) {
    return new DueCall(partition, before, maxEntries, maxBytes, shouldStop, topicId, decoder);
  }

  /** The record with which a timer fires in this call. */
  public TimerRecord recordOf(PendingTimer timer) {
    return new TimerRecord(partition, topicId, timer, keyDecoder);
  }
}

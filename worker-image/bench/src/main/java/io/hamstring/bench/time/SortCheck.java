package io.hamstring.bench.time;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.hamstring.bench.time.Events.Event;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Checks the output of a {@code sort} stage with {@code late: forward} record by record, and throws
 * {@link IllegalStateException} at the first fault.
 */
final class SortCheck {

  /** Events with equal times are ordered by their source partition and offset. */
  private static final Comparator<Event> ORDER =
      Comparator.comparingLong(Event::time)
          .thenComparingInt(Event::partition)
          .thenComparingInt(Event::number);

  private final Events events;
  private final BitSet seen = new BitSet();
  private final Map<Integer, Event> lastByPartition = new HashMap<>();
  private final Map<Integer, CRC32C> checksums = new HashMap<>();
  private int count;

  SortCheck(Events events) {
    this.events = events;
  }

  void accept(ConsumerRecord<byte[], byte[]> record) {
    var event = events.get(Events.numberIn(record.value()));
    if (!Arrays.equals(record.value(), events.value(event))
        || !Arrays.equals(record.key(), event.key().getBytes(US_ASCII))) {
      throw fault(record, event, "has a changed key or value");
    }
    if (seen.get(event.number())) {
      throw fault(record, event, "is a duplicate");
    }
    if (record.timestamp() != event.time()) {
      throw fault(record, event, "was late by " + (record.timestamp() - event.time()) + " ms");
    }
    var previous = lastByPartition.put(record.partition(), event);
    if (previous != null && ORDER.compare(previous, event) > 0) {
      throw fault(record, event, "is out of order after " + previous);
    }
    seen.set(event.number());
    count++;
    var checksum = checksums.computeIfAbsent(record.partition(), _ -> new CRC32C());
    checksum.update(record.key());
    checksum.update(record.value());
    checksum.update(ByteBuffer.allocate(Long.BYTES).putLong(0, record.timestamp()));
  }

  private static IllegalStateException fault(
      ConsumerRecord<?, ?> record, Event event, String problem) {
    return new IllegalStateException(
        "%s at offset %d of %s-%d %s"
            .formatted(event, record.offset(), record.topic(), record.partition(), problem));
  }

  int count() {
    return count;
  }

  boolean isComplete() {
    return count == events.count();
  }

  /** Says how many events have no output yet, and which is the first. */
  String describeMissing() {
    return "%d of %d events are missing, the first of which is %s"
        .formatted(events.count() - count, events.count(), events.get(seen.nextClearBit(0)));
  }

  /** A checksum of the keys, values and timestamps in each partition, in their order. */
  Map<Integer, Long> checksums() {
    var values = new TreeMap<Integer, Long>();
    checksums.forEach((partition, checksum) -> values.put(partition, checksum.getValue()));
    return values;
  }
}

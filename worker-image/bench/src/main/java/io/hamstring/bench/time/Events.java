package io.hamstring.bench.time;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.time.Duration;
import java.time.Instant;
import java.util.SplittableRandom;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The input of a sorted chain: JSON events that depend only on their number, so that a check can
 * compute each one again. An event's key and time are fields of its value.
 *
 * @param size the size of a value in bytes
 * @param start when the first event is sent; the others follow evenly during {@code span}
 * @param disorder an event's time is less than this much before the time at which it is sent
 */
record Events(int count, int size, Instant start, Duration span, Duration disorder, Spread spread) {

  static final String KEY_POINTER = "/key";
  static final String TIME_POINTER = "/at";
  static final int MIN_SIZE = 80;

  private static final int KEYS = 100_000;
  private static final String PREFIX = "{\"number\":";

  /** How the events are distributed over the source partitions. */
  enum Spread {
    /**
     * Partition 0 has 60% of the events and partition 1 has 31%. Partition 2 ends after a third of
     * the time, partition 3 begins after two thirds, partition 4 has 1%, and partition 5 is empty.
     */
    UNEVEN(6),
    /** Partition 0 has 99% of the events. */
    HOT(48);

    final int partitions;

    Spread(int partitions) {
      this.partitions = partitions;
    }

    private int partition(SplittableRandom random, double elapsedShare) {
      int percent = random.nextInt(100);
      if (this == HOT) {
        return percent < 99 ? 0 : random.nextInt(1, partitions);
      } else if (percent < 15) {
        return elapsedShare < 1.0 / 3 ? 2 : 0;
      } else if (percent < 24) {
        return elapsedShare > 2.0 / 3 ? 3 : 1;
      } else if (percent < 25) {
        return 4;
      }
      return percent < 50 ? 1 : 0;
    }
  }

  /** One event. Within a source partition, events are in the order of their numbers. */
  record Event(int number, int partition, long time, String key) {}

  Event get(int number) {
    var random = new SplittableRandom(number);
    return new Event(
        number,
        spread.partition(random, (double) number / count),
        sentAt(number) - random.nextLong(Math.max(1, disorder.toMillis())),
        "key-" + random.nextInt(KEYS));
  }

  /** When an event is due at the source topic, in epoch milliseconds. */
  long sentAt(int number) {
    return start.toEpochMilli() + span.toMillis() * number / count;
  }

  byte[] value(Event event) {
    var fields =
        PREFIX
            + event.number
            + ",\"key\":\""
            + event.key
            + "\",\"at\":"
            + event.time
            + ",\"text\":\"";
    var text = Character.toString('a' + event.number % 26).repeat(size - fields.length() - 2);
    return (fields + text + "\"}").getBytes(US_ASCII);
  }

  /** The number of the event with this value. */
  static int numberIn(byte[] value) {
    var beginning = new String(value, 0, MIN_SIZE, US_ASCII);
    return Integer.parseInt(beginning, PREFIX.length(), beginning.indexOf(','), 10);
  }

  /** The source record of an event. It has no key, and its timestamp is not the event's time. */
  ProducerRecord<byte[], byte[]> record(String topic, int number) {
    var event = get(number);
    return new ProducerRecord<>(topic, event.partition, null, value(event));
  }
}

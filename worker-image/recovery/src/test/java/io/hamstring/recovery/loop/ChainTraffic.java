package io.hamstring.recovery.loop;

import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.ToIntFunction;

/** Generates the source records of a {@link ChainSimulation}. */
final class ChainTraffic {

  static final String ORDERS = "orders";
  static final String PAYMENTS = "payments";

  private final Random random;
  private final List<Event> events = new ArrayList<>();

  /**
   * A source record. Times are epoch milliseconds.
   *
   * @param arrival when the record reaches its partition
   */
  record Event(long arrival, Partition partition, long timestamp, int id, int shop, int bytes) {

    String json() {
      return "{\"id\":\"%d\",\"shop\":\"s%d\",\"at\":%d,\"pad\":\"%s\"}"
          .formatted(id, shop, timestamp, "x".repeat(bytes));
    }

    Event movedBy(Duration error) {
      return new Event(arrival, partition, timestamp + error.toMillis(), id, shop, bytes);
    }
  }

  ChainTraffic(long seed) {
    random = new Random(seed);
  }

  /**
   * Uneven traffic in two topics of three partitions: one is empty, and one falls silent halfway.
   * Each record arrives within the lateness, and timestamps are multiples of 100 ms, so many tie.
   */
  ChainTraffic uneven(
      long from, Duration span, int records, int shops, ToIntFunction<Random> size) {
    for (int i = 0; i < records; i++) {
      long age = random.nextLong(span.toMillis());
      int draw = random.nextInt(age < span.toMillis() / 2 ? 20 : 19);
      var partition =
          draw < 10
              ? new Partition(ORDERS, 0)
              : draw < 19
                  ? new Partition(draw < 13 ? ORDERS : PAYMENTS, draw < 15 ? 1 : 0)
                  : new Partition(ORDERS, 2);
      add(partition, from + age, random.nextInt(shops), size.applyAsInt(random));
    }
    return this;
  }

  /** Steady traffic in one partition. */
  ChainTraffic steady(Partition partition, long from, Duration span, int records) {
    for (int i = 0; i < records; i++) {
      add(partition, from + span.toMillis() * i / records, random.nextInt(12), 100);
    }
    return this;
  }

  private void add(Partition partition, long time, int shop, int bytes) {
    long timestamp = time - time % 100;
    long arrival = timestamp + random.nextLong(ChainSimulation.LATENESS.toMillis());
    events.add(new Event(arrival, partition, timestamp, events.size(), shop, bytes));
  }

  /** Gives one of so many records a timestamp from a clock that is ahead. */
  ChainTraffic withStrays(int oneIn, Duration error) {
    events.replaceAll(event -> random.nextInt(oneIn) == 0 ? event.movedBy(error) : event);
    return this;
  }

  /** The records in the order of their arrival, which is that of their offsets. */
  List<Event> events() {
    return events.stream().sorted(Comparator.comparingLong(Event::arrival)).toList();
  }
}

package io.hamstring.bench.time;

import static io.hamstring.bench.time.TimeScale.TIMEOUT_SECONDS;
import static io.hamstring.bench.time.TimeScale.WINDOW_SECONDS;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Three hours of orders with their payments, and the batch model of {@link OrderJob}. All times are
 * whole seconds before they are compressed, so the results do not depend on the speed-up.
 */
final class ShopOrders {

  static final int PARTITIONS = 6;

  private static final int SHOPS = 50;
  private static final int SPAN_SECONDS = 3 * 60 * 60;
  private static final int DISORDER_SECONDS = 10;
  private static final int UNPAID_PERCENT = 8;
  private static final int OVERDUE_PERCENT = 2;

  private final TimeScale scale;
  private final long start;
  private final List<Event> events = new ArrayList<>();

  /**
   * An order or its payment. Times are in epoch milliseconds.
   *
   * @param sentAt when the producer sends the event, which is up to ten seconds after its time
   * @param partition the source partition, unless the topic has keys
   */
  record Event(int order, String shop, boolean isPayment, long time, long sentAt, int partition) {

    byte[] value() {
      return "{\"key\":\"%s\",\"at\":%s,\"order\":%s,\"payment\":%s}"
          .formatted(shop, time, order, isPayment)
          .getBytes(US_ASCII);
    }
  }

  /** The orders begin with the first window that starts at or after {@code earliest}. */
  ShopOrders(int count, TimeScale scale, Instant earliest) {
    this.scale = scale;
    start = Math.ceilDiv(earliest.toEpochMilli(), scale.windowMillis()) * scale.windowMillis();
    var random = new SplittableRandom(1);
    for (int order = 0; order < count; order++) {
      var shop = shop(random.nextInt(SHOPS));
      long second = (long) SPAN_SECONDS * order / count;
      add(order, shop, false, second, random);
      int percent = random.nextInt(100);
      if (percent >= UNPAID_PERCENT + OVERDUE_PERCENT) {
        long delay = 1 + (long) ((TIMEOUT_SECONDS - 1) * Math.pow(random.nextDouble(), 3));
        add(order, shop, true, second + delay, random);
      } else if (percent >= UNPAID_PERCENT) {
        add(order, shop, true, second + TIMEOUT_SECONDS + random.nextInt(WINDOW_SECONDS), random);
      }
    }
    events.sort(Comparator.comparingLong(Event::sentAt));
  }

  private void add(
      int order, String shop, boolean isPayment, long second, SplittableRandom random) {
    long time = start + scale.millis(second);
    long sentAt = time + scale.millis(random.nextInt(DISORDER_SECONDS + 1));
    events.add(new Event(order, shop, isPayment, time, sentAt, random.nextInt(PARTITIONS)));
  }

  private static String shop(int number) {
    return "shop-" + number;
  }

  /** A time after all events, timeouts and windows, in epoch milliseconds. */
  long end() {
    return start + scale.millis(SPAN_SECONDS + TIMEOUT_SECONDS + WINDOW_SECONDS);
  }

  /** The events in the order in which they are sent. */
  List<Event> events() {
    return events;
  }

  /** One more order per shop, whose time is past all timeouts and windows of the other orders. */
  List<Event> laterOrders() {
    long time = end() + scale.millis(SPAN_SECONDS);
    return IntStream.range(0, SHOPS)
        .mapToObj(n -> new Event(-1 - n, shop(n), false, time, 0, n % PARTITIONS))
        .toList();
  }

  /** Computes the results from the whole input, without timers. */
  OrderResults expected() {
    var paidAt = new HashMap<Integer, Long>();
    events.stream().filter(Event::isPayment).forEach(paid -> paidAt.put(paid.order, paid.time));
    var results = new OrderResults();
    long window = scale.windowMillis();
    for (var order : events) {
      if (!order.isPayment) {
        if (paidAt.getOrDefault(order.order, Long.MAX_VALUE)
            >= order.time + scale.timeoutMillis()) {
          results.alert(order.order);
        }
        results.count(order.shop, start + ((order.time - start) / window + 1) * window);
      }
    }
    return results;
  }
}

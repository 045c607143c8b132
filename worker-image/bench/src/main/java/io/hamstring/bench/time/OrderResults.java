package io.hamstring.bench.time;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.hamstring.bench.support.BenchBroker;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The alerts and window counts of {@link OrderJob}, from an output topic or the batch model. */
final class OrderResults {

  private final Set<Integer> alerts = new HashSet<>();
  private final Map<Window, Long> counts = new HashMap<>();
  private int duplicates;

  private record Window(String shop, long end) {}

  /**
   * The differences from the batch model.
   *
   * @param wrongWindows windows with another count, including those that have no orders
   */
  record Errors(
      long falseAlerts,
      long missingAlerts,
      long wrongWindows,
      long missingWindows,
      int duplicates) {

    static final Errors NONE = new Errors(0, 0, 0, 0, 0);

    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "%,d false and %,d missing alerts, %,d wrong and %,d missing windows, %,d duplicates",
          falseAlerts,
          missingAlerts,
          wrongWindows,
          missingWindows,
          duplicates);
    }
  }

  /** Reads the committed records of an output topic. */
  static OrderResults read(BenchBroker kafka, String topic) {
    var results = new OrderResults();
    kafka.read(
        topic,
        record ->
            results.output(
                new String(record.key(), US_ASCII), new String(record.value(), US_ASCII)));
    return results;
  }

  /** Adds an output, which is {@code unpaid ORDER} or {@code count WINDOW_END COUNT}. */
  void output(String key, String value) {
    var words = value.split(" ");
    boolean isNew =
        words[0].equals(OrderJob.UNPAID)
            ? alerts.add(Integer.valueOf(words[1]))
            : counts.put(new Window(key, Long.parseLong(words[1])), Long.valueOf(words[2])) == null;
    duplicates += isNew ? 0 : 1;
  }

  void alert(int order) {
    alerts.add(order);
  }

  /** Adds one order to a window. */
  void count(String shop, long windowEnd) {
    counts.merge(new Window(shop, windowEnd), 1L, Long::sum);
  }

  Errors compareWith(OrderResults expected) {
    return new Errors(
        alerts.stream().filter(order -> !expected.alerts.contains(order)).count(),
        expected.alerts.stream().filter(order -> !alerts.contains(order)).count(),
        counts.entrySet().stream()
            .filter(count -> !count.getValue().equals(expected.counts.get(count.getKey())))
            .count(),
        expected.counts.keySet().stream().filter(window -> !counts.containsKey(window)).count(),
        duplicates);
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%,d alerts and %,d windows", alerts.size(), counts.size());
  }
}

package io.hamstring.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.StageTestDriver;
import io.hamstring.stage.TimerProcessor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the manual's timer recipes on sorted events, and compares their outputs with models that see
 * all events at once. Times are whole minutes, so that events on a timer's edge are frequent.
 */
class TimerRecipesTest {

  private static final Instant START = Instant.parse("2026-03-01T00:00:00Z");
  private static final int MAX_LINES = 20;
  private static final int MINUTES = 600;

  private final Random random = new Random(1);

  @TempDir private Path folder;

  private record Event(int minute, String source, String key, String value) {}

  private record Output(long minute, String key, String value) {}

  @Test
  void anOrderIsReportedUnlessItIsPaidWithinThirtyMinutes() throws Exception {
    var events = ordersAndPayments();
    var expected =
        ordersIn(events).stream()
            .filter(order -> paymentOf(order, events).isEmpty())
            .map(order -> new Output(order.minute + 30, order.key, "unpaid"))
            .toList();

    assertOutputs("## Timeout", "Unpaid", events, expected);
  }

  @Test
  void eachWindowWithRecordsIsCountedOnce() throws Exception {
    var events = clicks();
    var expected = new ArrayList<Output>();
    events.stream()
        .collect(groupingBy(event -> Map.entry(event.key, event.minute / 5), counting()))
        .forEach(
            (window, count) ->
                expected.add(new Output(window.getValue() * 5L + 5, window.getKey(), "" + count)));

    assertOutputs("## Tumbling window", "CountPerWindow", events, expected);
  }

  @Test
  void aSessionEndsAfterFifteenMinutesWithoutARecord() throws Exception {
    var events = clicks();
    var expected = new ArrayList<Output>();
    for (var ofKey : events.stream().collect(groupingBy(Event::key)).values()) {
      for (int first = 0, next = 1; next <= ofKey.size(); next++) {
        var last = ofKey.get(next - 1);
        if (next == ofKey.size() || ofKey.get(next).minute - last.minute >= 15) {
          expected.add(new Output(last.minute + 15, last.key, "" + (next - first)));
          first = next;
        }
      }
    }

    assertOutputs("## Session", "CountPerSession", events, expected);
  }

  @Test
  void eachOrderIsJoinedOnceWithItsFirstPaymentOrWithNull() throws Exception {
    var events = ordersAndPayments();
    var expected = new ArrayList<Output>();
    for (var order : ordersIn(events)) {
      var payment = paymentOf(order, events).orElse(new Event(order.minute + 30, "", "", "null"));
      var json = "{\"order\": %s, \"payment\": %s}".formatted(order.value, payment.value);
      expected.add(new Output(payment.minute, order.key, json));
    }

    assertOutputs("## Left join", "LeftJoin", events, expected);
  }

  @Test
  void theUnitTestOfThePagePasses() throws Exception {
    var test =
        """
        public class UnpaidTest implements java.util.concurrent.Callable<Void> {
          static %s
          static void assertEquals(Object expected, Object actual) {
            if (!expected.equals(actual)) throw new AssertionError(actual);
          }
          public Void call() throws Exception { %s return null; }
        }
        """
            .formatted(example("## Timeout"), example("## Unit tests"));

    assertThat(((Callable<?>) ExampleStages.compile(test, "UnpaidTest", folder)).call()).isNull();
  }

  @Test
  void thePipelineOfThePageIsValid() throws Exception {
    var yaml = Pages.blocks(Pages.MANUAL.resolve("timers.md"), "yaml").getFirst();
    var pipeline = new KubernetesSerialization().unmarshal(yaml, HamstringPipeline.class);
    pipeline.getMetadata().setNamespace("shop");

    assertThat(SpecResolver.resolve(pipeline).problems()).isEmpty();
  }

  private List<Event> ordersAndPayments() {
    var events = new ArrayList<Event>();
    for (int order = 0; order < 400; order++) {
      int minute = 5 + random.nextInt(MINUTES);
      events.add(new Event(minute, "orders", "o-" + order, "{\"n\": " + order + "}"));
      for (int payments = random.nextInt(3); payments > 0; payments--) {
        int paidAt = minute + random.nextInt(-2, 40);
        events.add(new Event(paidAt, "payments", "o-" + order, "{\"n\": " + payments + "}"));
      }
    }
    events.sort(Comparator.comparing(Event::minute).thenComparing(Event::source));
    return events;
  }

  private List<Event> clicks() {
    return random
        .ints(500, 0, MINUTES)
        .sorted()
        .mapToObj(minute -> new Event(minute, "clicks", "user-" + random.nextInt(8), "{}"))
        .toList();
  }

  private static List<Event> ordersIn(List<Event> events) {
    return events.stream().filter(event -> event.source.equals("orders")).toList();
  }

  private static Optional<Event> paymentOf(Event order, List<Event> events) {
    return events.stream()
        .filter(event -> event.source.equals("payments") && event.key.equals(order.key))
        .filter(payment -> payment.minute >= order.minute && payment.minute < order.minute + 30)
        .findFirst();
  }

  private static String example(String heading) throws Exception {
    var page = Files.readString(Pages.MANUAL.resolve("timers.md"));
    return ExampleStages.firstBlock(page.substring(page.indexOf(heading)));
  }

  /** Restarts the stage at random. In the end, the stage must have left nothing in its store. */
  private void assertOutputs(
      String heading, String className, List<Event> events, List<Output> expected)
      throws Exception {
    var code = example(heading);
    assertThat(code.lines()).hasSizeLessThanOrEqualTo(MAX_LINES);
    var stage =
        StageTestDriver.withTimers((TimerProcessor) ExampleStages.compile(code, className, folder));
    var outputs = new ArrayList<OutputRecord>();
    for (var event : events) {
      var source = List.of(new RecordHeader("source", event.source.getBytes(UTF_8)));
      var result =
          stage.process(List.of(stage.record(event.key, event.value, at(event.minute), source)));
      assertThat(result.rejectedRecords()).isEmpty();
      outputs.addAll(result.outputs());
      if (random.nextInt(50) == 0) {
        stage.restart();
      }
    }
    outputs.addAll(stage.advanceTimeTo(at(2 * MINUTES)).outputs());

    assertThat(expected).hasSizeGreaterThan(100);
    assertThat(outputs)
        .isSortedAccordingTo(Comparator.comparing(OutputRecord::timestamp))
        .map(
            output ->
                new Output(
                    (output.timestamp() - START.toEpochMilli()) / 60_000,
                    new String(output.key(), UTF_8),
                    output.text()))
        .containsExactlyInAnyOrderElementsOf(expected);
    assertThat(stage.store().bytes()).isZero();
  }

  private static Instant at(int minute) {
    return START.plusSeconds(60L * minute);
  }
}

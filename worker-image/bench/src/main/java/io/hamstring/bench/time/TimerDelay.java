package io.hamstring.bench.time;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/** Measures the delay of timers that become due while the pipeline receives no input. */
public final class TimerDelay {

  private static final int PARTITIONS = 6;
  private static final int TIMERS = 200;
  private static final Duration LATENESS = Duration.ofSeconds(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** The time between the last input and the first timer. */
  private static final Duration SILENCE = Duration.ofSeconds(5);

  private TimerDelay() {}

  /** Sets timers that are due evenly during {@code span}, and prints their delays. */
  public static void measure(Testbed testbed, Duration span) throws IOException {
    var kafka = testbed.kafka();
    var source = kafka.newTopic("reminders", PARTITIONS);
    var sorted = testbed.chain(source, PARTITIONS, LATENESS);
    try (var chain = TimerChain.start(testbed, sorted, Reminders.class, Map.of())) {
      chain.awaitPartitions(PARTITIONS);
      long now = System.currentTimeMillis();
      long first = now + SILENCE.toMillis();
      kafka.write(
          TIMERS,
          number ->
              Reminders.record(source, number, now, first + span.toMillis() * number / TIMERS));
      List<CompletableFuture<String>> results =
          chain.stages().stream()
              .map(
                  stage ->
                      CompletableFuture.supplyAsync(
                          () -> read(testbed, stage, SILENCE.plus(span).plus(TIMEOUT)),
                          Thread.ofPlatform().name("delay-reader").daemon()::start))
              .toList();
      results.forEach(result -> System.out.println(result.join()));
    }
  }

  /** The timestamp of a timer's output is the time at which the timer was due. */
  private static String read(Testbed testbed, TimerStage stage, Duration limit) {
    var delays = LongStream.builder();
    long start = System.nanoTime();
    try (var reader = testbed.kafka().reader(stage.workers().output(), POLL_INTERVAL)) {
      for (int fired = 0; fired < TIMERS; ) {
        if (System.nanoTime() - start > limit.toNanos()) {
          throw new IllegalStateException(
              "only %d of %d timers have fired in %s; the worker reports %s"
                  .formatted(fired, TIMERS, stage.language(), stage.workers().reports()));
        }
        var records = reader.poll(POLL_INTERVAL);
        records.forEach(record -> delays.add(System.currentTimeMillis() - record.timestamp()));
        fired += records.count();
      }
    }
    var millis = delays.build().sorted().toArray();
    return String.format(
        Locale.ROOT,
        "timer delay, %s: lateness %d s, %d timers without input: shortest %.2f s, median %.2f s, longest %.2f s",
        stage.language(),
        LATENESS.toSeconds(),
        millis.length,
        millis[0] / 1e3,
        millis[millis.length / 2] / 1e3,
        millis[millis.length - 1] / 1e3);
  }
}

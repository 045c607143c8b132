package io.hamstring.bench.time;

import io.hamstring.bench.time.Events.Spread;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/** Sorts events that are sent while the chain runs. Each run checks its output. */
public final class LiveRuns {

  private static final int SIZE = 100;
  private static final Duration LATENESS = Duration.ofSeconds(2);
  private static final Duration DISORDER = Duration.ofMillis(500);

  /** Leaves room for a busy machine, because {@link #identical} measures no time. */
  private static final Duration GENEROUS_LATENESS = Duration.ofSeconds(5);

  /** Lets the producer connect before the first event is due. */
  private static final Duration HEAD_START = Duration.ofSeconds(1);

  private static final int IDENTICAL_RATE = 10_000;
  private static final Duration IDENTICAL_SPAN = Duration.ofSeconds(20);
  private static final int HOT_RATE = 20_000;
  private static final int HOT_INTERVALS = 6;
  private static final Duration WARM_UP = Duration.ofSeconds(20);
  private static final int LIGHT_RATE = 100;

  private final Testbed testbed;

  public LiveRuns(Testbed testbed) {
    this.testbed = testbed;
  }

  /**
   * Sorts one source topic three times: while it is written, as a backlog, and as a backlog with a
   * kill of each stage. Fails unless each output partition is the same every time.
   */
  public void identical() throws IOException {
    int partitions = Spread.UNEVEN.partitions;
    var source = testbed.kafka().newTopic("events", partitions);
    Events events;
    Map<Integer, Long> live;
    try (var chain = testbed.chain(source, partitions, GENEROUS_LATENESS)) {
      chain.startAndAwait(partitions);
      events = events(IDENTICAL_RATE, IDENTICAL_SPAN, DISORDER, Spread.UNEVEN);
      try (var output = new SortedOutput(testbed.kafka(), chain, events)) {
        feed(source, events, GENEROUS_LATENESS, output, _ -> {});
        live = output.finish();
      }
    }
    var backlog = sortBacklog(source, events, 0);
    var killed = sortBacklog(source, events, 1);
    if (!live.equals(backlog) || !live.equals(killed)) {
      throw new IllegalStateException(
          "the checksums differ: live %s, backlog %s, with kills %s"
              .formatted(live, backlog, killed));
    }
    System.out.printf(
        Locale.ROOT,
        "identical: %,d events have the same keys, values and timestamps in each of %d partitions live, on a backlog"
            + " and with a kill of each stage%n",
        events.count(),
        live.size());
  }

  private Map<Integer, Long> sortBacklog(String source, Events events, int killsPerStage)
      throws IOException {
    try (var chain = testbed.chain(source, events.spread().partitions, GENEROUS_LATENESS);
        var output = new SortedOutput(testbed.kafka(), chain, events)) {
      var kills = new Kills(testbed.kafka(), chain, events.count(), killsPerStage);
      chain.repartition().start(1);
      chain.sort().start(1);
      output.readAll(_ -> {}, kills);
      kills.requireAll();
      return output.finish();
    }
  }

  /** Prints the lag over time with one hot partition among 48, as the age of the sorted records. */
  public void hotPartition(Duration span) throws IOException {
    // Compile the producer's code first, because a new JVM cannot send at this rate.
    testbed.backlog(events(HOT_RATE, WARM_UP, DISORDER, Spread.HOT));
    int partitions = Spread.HOT.partitions;
    var source = testbed.kafka().newTopic("events", partitions);
    try (var chain = testbed.chain(source, partitions, LATENESS)) {
      chain.startAndAwait(partitions);
      var events = events(HOT_RATE, span, DISORDER, Spread.HOT);
      long start = events.start().toEpochMilli();
      long interval = span.toMillis() / HOT_INTERVALS;
      var delays = new TreeMap<Long, LongSummaryStatistics>();
      try (var output = new SortedOutput(testbed.kafka(), chain, events)) {
        feed(
            source,
            events,
            LATENESS,
            output,
            time ->
                delays
                    .computeIfAbsent(
                        (long) Math.clamp((time - start) / interval, 0, HOT_INTERVALS - 1),
                        _ -> new LongSummaryStatistics())
                    .accept(System.currentTimeMillis() - time));
        output.finish();
        System.out.printf(
            Locale.ROOT,
            "hot partition: %,d records/s, lateness %d s, peak buffer %.1f MiB%n",
            HOT_RATE,
            LATENESS.toSeconds(),
            output.peakBufferBytes() / (double) (1 << 20));
      }
      delays.forEach(
          (number, millis) ->
              System.out.printf(
                  Locale.ROOT,
                  "  events from %3.0f s: mean delay %.2f s, longest %.2f s%n",
                  number * interval / 1e3,
                  millis.getAverage() / 1e3,
                  millis.getMax() / 1e3));
    }
  }

  /** Prints the time from sending an event to reading it from the sorted topic, at a low rate. */
  public void delay(Duration span) throws IOException {
    int partitions = Spread.UNEVEN.partitions;
    var source = testbed.kafka().newTopic("events", partitions);
    try (var chain = testbed.chain(source, partitions, LATENESS)) {
      chain.startAndAwait(partitions);
      var events = events(LIGHT_RATE, span, Duration.ZERO, Spread.UNEVEN);
      var delays = LongStream.builder();
      try (var output = new SortedOutput(testbed.kafka(), chain, events)) {
        feed(
            source,
            events,
            LATENESS,
            output,
            time -> delays.add(System.currentTimeMillis() - time));
        output.finish();
      }
      var millis = delays.build().sorted().toArray();
      System.out.printf(
          Locale.ROOT,
          "delay: lateness %d s, %d records/s: median %.2f s, 99th percentile %.2f s, longest %.2f s%n",
          LATENESS.toSeconds(),
          LIGHT_RATE,
          millis[millis.length / 2] / 1e3,
          millis[millis.length * 99 / 100] / 1e3,
          millis[millis.length - 1] / 1e3);
    }
  }

  private static Events events(int rate, Duration span, Duration disorder, Spread spread) {
    int count = Math.toIntExact(rate * span.toSeconds());
    return new Events(count, SIZE, Instant.now().plus(HEAD_START), span, disorder, spread);
  }

  private void feed(
      String source,
      Events events,
      Duration lateness,
      SortedOutput output,
      LongConsumer timestamps) {
    try (var _ = new LiveFeed(testbed.kafka(), source, events, lateness)) {
      output.readAll(timestamps, _ -> {});
    }
  }
}

package io.hamstring.bench.time;

import io.hamstring.bench.time.OrderResults.Errors;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Runs {@link OrderJob} in Java, Python and Kafka Streams, and compares the results with the batch
 * model. A difference fails the run, unless it is one of Kafka Streams.
 */
public final class OrderRuns {

  private static final Duration BACKLOG_AGE = Duration.ofHours(8);
  private static final Duration BACKLOG_LATENESS = Duration.ofMinutes(1);

  /** The machine's delays do not shrink with the speed-up, so neither does this value. */
  private static final Duration LIVE_LATENESS = Duration.ofSeconds(5);

  /** Lets the producer connect before the first event is due. */
  private static final Duration HEAD_START = Duration.ofSeconds(1);

  private final Testbed testbed;
  private final int count;

  public OrderRuns(Testbed testbed, int count) {
    this.testbed = testbed;
    this.count = count;
  }

  /** Processes a complete backlog, and then again with a kill of each stage. */
  public void backlog(boolean withStreams) throws IOException, InterruptedException {
    var orders = backlogOrders();
    var topics = OrderTopics.withoutKeys(testbed.kafka());
    topics.writeBacklog(orders.events());
    System.out.printf(
        Locale.ROOT, "orders: the model has %s for %,d orders%n", orders.expected(), count);
    for (int killsPerStage : List.of(0, 1)) {
      try (var chain = start(topics, TimeScale.REAL, BACKLOG_LATENESS)) {
        var kills =
            new Kills(testbed.kafka(), chain.sorted(), orders.events().size(), killsPerStage);
        chain.await(
            "all timers have fired",
            () -> {
              killIfDue(kills, chain);
              return chain.hasReached(orders.end());
            });
        kills.requireAll();
        judge(killsPerStage == 0 ? "backlog" : "backlog with kills", chain, orders);
      }
    }
    if (withStreams) {
      backlogInStreams();
    }
  }

  private void killIfDue(Kills kills, TimerChain chain) {
    var kafka = testbed.kafka();
    var sorted = kafka.highWatermarks(chain.sorted().sort().output()).values();
    kills.accept(sorted.stream().mapToInt(Long::intValue).sum());
    for (var stage : chain.stages()) {
      kills.killIfDue(stage.workers(), () -> kafka.committedRecords(stage.workers().group()));
    }
  }

  /** Gives the same backlog to Kafka Streams, with the lateness as the grace period. */
  private void backlogInStreams() throws InterruptedException {
    var kafka = testbed.kafka();
    streams("defaults", OrderTopics.withoutKeys(kafka), StreamsOrderJob.DEFAULTS);
    streams("tuned", OrderTopics.withoutKeys(kafka), StreamsOrderJob.TUNED);
    streams("defaults, no repartition", OrderTopics.withKeys(kafka), StreamsOrderJob.DEFAULTS);
  }

  private void streams(String name, OrderTopics topics, Map<String, Object> settings)
      throws InterruptedException {
    var orders = backlogOrders();
    topics.writeBacklog(orders.events());
    try (var job =
        new StreamsOrderJob(testbed, topics, TimeScale.REAL, BACKLOG_LATENESS, settings)) {
      System.out.printf("orders: backlog, Kafka Streams (%s): %s%n", name, job.judge(orders));
    }
  }

  private ShopOrders backlogOrders() {
    return new ShopOrders(count, TimeScale.REAL, Instant.now().minus(BACKLOG_AGE));
  }

  /** Sends the orders while the stages run, with all times divided by {@code speedUp}. */
  public void live(int speedUp, boolean withStreams) throws IOException, InterruptedException {
    var topics = OrderTopics.withoutKeys(testbed.kafka());
    var scale = new TimeScale(speedUp);
    try (var chain = start(topics, scale, LIVE_LATENESS);
        var streams =
            withStreams
                ? new StreamsOrderJob(
                    testbed, topics, scale, LIVE_LATENESS, StreamsOrderJob.DEFAULTS)
                : null) {
      chain.awaitPartitions(ShopOrders.PARTITIONS);
      if (withStreams) {
        streams.awaitRunning();
      }
      var orders = new ShopOrders(count, scale, Instant.now().plus(HEAD_START));
      var delay = topics.sendLive(orders.events());
      if (delay.compareTo(LIVE_LATENESS) > 0) {
        throw new IllegalStateException(
            "an event took %d ms to reach the source topic, which exceeds the lateness of %d ms; use an idle machine"
                .formatted(delay.toMillis(), LIVE_LATENESS.toMillis()));
      }
      chain.await("all timers have fired", () -> chain.hasReached(orders.end()));
      var run = "live at " + speedUp + " to 1";
      judge(run, chain, orders);
      if (withStreams) {
        System.out.printf("orders: %s, Kafka Streams (defaults): %s%n", run, streams.judge(orders));
      }
    }
  }

  private TimerChain start(OrderTopics topics, TimeScale scale, Duration lateness)
      throws IOException {
    var sources = List.of(topics.orders(), topics.payments());
    var sorted = testbed.chain(sources, ShopOrders.PARTITIONS, lateness);
    return TimerChain.start(testbed, sorted, OrderJob.class, OrderJob.config(scale));
  }

  private void judge(String run, TimerChain chain, ShopOrders orders) {
    boolean isExact = true;
    for (var stage : chain.stages()) {
      var results = OrderResults.read(testbed.kafka(), stage.workers().output());
      var errors = results.compareWith(orders.expected());
      System.out.printf("orders: %s, %s: %s%n", run, stage.language(), errors);
      isExact &= errors.equals(Errors.NONE);
    }
    if (!isExact) {
      throw new IllegalStateException("the results differ from the batch model");
    }
  }
}

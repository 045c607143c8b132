package io.hamstring.bench.time;

import static org.awaitility.Awaitility.await;

import io.hamstring.bench.time.OrderResults.Errors;
import io.hamstring.bench.time.ShopOrders.Event;
import io.hamstring.support.Json;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TimeWindows;

/**
 * {@link OrderJob} in the Kafka Streams DSL, with {@code exactly_once_v2}: a left join of orders
 * with payments, and a suppressed count per shop.
 */
final class StreamsOrderJob implements AutoCloseable {

  static final Map<String, Object> DEFAULTS = Map.of();

  /**
   * The settings that keep the input of a task closest to time order. The join waits for an input
   * that is empty, and small fetches make the tasks upstream of a repartition advance together.
   */
  static final Map<String, Object> TUNED =
      Map.of(
          StreamsConfig.MAX_TASK_IDLE_MS_CONFIG,
          5_000,
          StreamsConfig.consumerPrefix(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG),
          1_024);

  /** Exceeds the commit interval, and the second between the join's checks for closed windows. */
  private static final Duration SETTLING_TIME = Duration.ofSeconds(2);

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final OrderTopics topics;
  private final String output;
  private final KafkaStreams streams;
  private final AtomicLong processed = new AtomicLong();
  private long sent;

  /** Starts the application. */
  StreamsOrderJob(
      Testbed testbed,
      OrderTopics topics,
      TimeScale scale,
      Duration grace,
      Map<String, Object> settings) {
    this.topics = topics;
    output = testbed.kafka().newTopic("streams", ShopOrders.PARTITIONS);
    var properties = new Properties();
    properties.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, testbed.servers());
    properties.put(StreamsConfig.APPLICATION_ID_CONFIG, output);
    properties.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
    properties.put(StreamsConfig.STATE_DIR_CONFIG, testbed.folder().resolve(output).toString());
    properties.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
    properties.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
    properties.putAll(settings);
    streams = new KafkaStreams(topology(scale, grace), properties);
    streams.start();
  }

  private Topology topology(TimeScale scale, Duration grace) {
    var builder = new StreamsBuilder();
    KStream<String, String> placed = builder.stream(topics.orders());
    KStream<String, String> paid = builder.stream(topics.payments());
    // A join window includes its end, but a payment at the timeout is overdue.
    var untilTimeout =
        JoinWindows.ofTimeDifferenceAndGrace(Duration.ofMillis(scale.timeoutMillis() - 1), grace)
            .before(Duration.ZERO);
    keyedBy("order", placed)
        .leftJoin(keyedBy("order", paid), (_, payment) -> payment == null, untilTimeout)
        .filter((_, isUnpaid) -> isUnpaid)
        .mapValues((order, _) -> OrderJob.alert(order))
        .to(output);
    keyedBy("key", topics.hasKeys() ? builder.stream(topics.ordersByShop()) : placed)
        .groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
        .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMillis(scale.windowMillis()), grace))
        .count()
        .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
        .toStream()
        .map((shop, count) -> KeyValue.pair(shop.key(), OrderJob.count(shop.window().end(), count)))
        .to(output);
    return builder.build();
  }

  /** Repartitions a stream unless its topic has keys, and counts the records that leave it. */
  private KStream<String, String> keyedBy(String field, KStream<String, String> events) {
    var keyed =
        topics.hasKeys()
            ? events
            : events
                .selectKey((_, value) -> Json.line(value).orElseThrow().get(field).asText())
                .repartition();
    return keyed.peek((_, _) -> processed.incrementAndGet());
  }

  void awaitRunning() {
    await().atMost(TIMEOUT).until(() -> streams.state() == KafkaStreams.State.RUNNING);
  }

  /**
   * Waits until all input is processed, and describes the errors. It then writes later orders to
   * the source topics, to find out which of the missing results were only waiting for more input.
   */
  String judge(ShopOrders orders) throws InterruptedException {
    var idle = errorsAfter(orders.events(), orders);
    topics.writeBacklog(orders.laterOrders());
    var released = errorsAfter(orders.laterOrders(), orders);
    return String.format(
        Locale.ROOT,
        "%s; %,d of these alerts and %,d of these windows waited for more input, which left %s",
        idle,
        idle.missingAlerts() - released.missingAlerts(),
        idle.missingWindows() - released.missingWindows(),
        released);
  }

  private Errors errorsAfter(List<Event> events, ShopOrders orders) throws InterruptedException {
    // Each order is the input of both the join and the count.
    sent += events.stream().mapToInt(event -> event.isPayment() ? 1 : 2).sum();
    await("Kafka Streams has processed all input")
        .atMost(TIMEOUT)
        .failFast(() -> streams.state().hasStartedOrFinishedShuttingDown())
        .until(() -> processed.get() >= sent);
    Thread.sleep(SETTLING_TIME);
    return OrderResults.read(topics.kafka(), output).compareWith(orders.expected());
  }

  @Override
  public void close() {
    streams.close(TIMEOUT);
  }
}

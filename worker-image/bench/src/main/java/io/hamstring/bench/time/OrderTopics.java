package io.hamstring.bench.time;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.time.ShopOrders.Event;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The source topics of {@link ShopOrders}.
 *
 * @param ordersByShop null if the records have no keys. Otherwise this topic contains a copy of the
 *     orders with the shop as the key, and the other two are keyed by order.
 */
record OrderTopics(BenchBroker kafka, String orders, String payments, String ordersByShop) {

  private static final int LIVE_LINGER_MILLIS = 50;

  static OrderTopics withoutKeys(BenchBroker kafka) {
    return new OrderTopics(kafka, topic(kafka, "orders"), topic(kafka, "payments"), null);
  }

  /** Topics that require no repartition. */
  static OrderTopics withKeys(BenchBroker kafka) {
    return new OrderTopics(
        kafka, topic(kafka, "orders"), topic(kafka, "payments"), topic(kafka, "orders-by-shop"));
  }

  private static String topic(BenchBroker kafka, String prefix) {
    return kafka.newTopic(prefix, ShopOrders.PARTITIONS);
  }

  boolean hasKeys() {
    return ordersByShop != null;
  }

  /**
   * Writes each record in a batch of its own, as a producer would at the real rate, so that a
   * consumer can read the backlog in small steps.
   */
  void writeBacklog(List<Event> events) {
    send(events, kafka.producer(0, 0));
  }

  /** Sends each event once it is due, and returns the longest time until the broker had one. */
  Duration sendLive(List<Event> events) {
    return send(events, kafka.producer(LIVE_LINGER_MILLIS));
  }

  private Duration send(List<Event> events, KafkaProducer<byte[], byte[]> producer) {
    var sender = new TimedSender();
    try (producer) {
      for (var event : events) {
        records(event)
            .forEach(record -> sender.send(producer, record, event.time(), event.sentAt()));
      }
    }
    return sender.longestDelay();
  }

  private List<ProducerRecord<byte[], byte[]>> records(Event event) {
    var topic = event.isPayment() ? payments : orders;
    if (!hasKeys()) {
      return List.of(
          new ProducerRecord<>(topic, event.partition(), event.time(), null, event.value()));
    }
    var byOrder = keyed(topic, String.valueOf(event.order()), event);
    return event.isPayment()
        ? List.of(byOrder)
        : List.of(byOrder, keyed(ordersByShop, event.shop(), event));
  }

  private static ProducerRecord<byte[], byte[]> keyed(String topic, String key, Event event) {
    return new ProducerRecord<>(topic, null, event.time(), key.getBytes(US_ASCII), event.value());
  }
}

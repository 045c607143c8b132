package io.hamstring.e2e.nodes;

import io.hamstring.cli.watch.KafkaConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.DoubleSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sends payments to the pipeline, and compares its outputs with the model. Not thread-safe. */
public final class PaymentTraffic implements AutoCloseable {

  private static final String INPUT = "payments";
  private static final String OUTPUT = "totals";
  private static final String DEAD_LETTERS = "dead-letters";
  private static final int ACCOUNTS = 23;

  /**
   * Short timeouts, so that the clients abandon a lost broker quickly. Otherwise their delays would
   * be attributed to the pipeline.
   */
  private static final Map<String, String> SHORT_TIMEOUTS =
      Map.of(
          "request.timeout.ms", "4000",
          "socket.connection.setup.timeout.ms", "2000",
          "socket.connection.setup.timeout.max.ms", "2000",
          "metadata.max.age.ms", "5000");

  private final PaymentModel model = new PaymentModel();
  private final Map<Long, Double> acknowledgedAt = new ConcurrentHashMap<>();
  private final List<String> problems = new CopyOnWriteArrayList<>();
  private final DoubleSupplier clock;
  private final KafkaProducer<String, String> producer;
  private final KafkaConsumer<String, String> consumer;
  private long sent;

  public PaymentTraffic(String bootstrapServers, DoubleSupplier clock) {
    this.clock = clock;
    var kafka = KafkaConnection.plaintext(bootstrapServers);
    var producing = kafka.clientSettings(SHORT_TIMEOUTS);
    producing.put("delivery.timeout.ms", Integer.MAX_VALUE);
    producer = new KafkaProducer<>(producing, new StringSerializer(), new StringSerializer());
    var consuming = kafka.clientSettings(SHORT_TIMEOUTS);
    consuming.put("isolation.level", "read_committed");
    consuming.put("auto.offset.reset", "earliest");
    consumer = new KafkaConsumer<>(consuming, new StringDeserializer(), new StringDeserializer());
    var partitions = new ArrayList<TopicPartition>();
    for (var topic : List.of(OUTPUT, DEAD_LETTERS)) {
      consumer
          .partitionsFor(topic)
          .forEach(found -> partitions.add(new TopicPartition(topic, found.partition())));
    }
    consumer.assign(partitions);
  }

  public void send() {
    long payment = ++sent;
    var account = accountOf(payment);
    model.onSent(account, payment);
    producer.send(
        new ProducerRecord<>(INPUT, account, Long.toString(payment)),
        (_, failure) -> {
          if (failure == null) {
            acknowledgedAt.put(payment, clock.getAsDouble());
          } else {
            problems.add("Kafka has not accepted the payment " + payment + ": " + failure);
          }
        });
  }

  private static String accountOf(long payment) {
    return "account-" + payment % ACCOUNTS;
  }

  /**
   * Checks a copy of the whole output, such as a database table, and returns the first problem.
   * Each line has the form {@code key|value}.
   */
  public Optional<String> checkCopy(Stream<String> lines) {
    var ofCopy = new PaymentModel();
    LongStream.rangeClosed(1, sent).forEach(payment -> ofCopy.onSent(accountOf(payment), payment));
    return lines
        .map(line -> line.split("\\|", 2))
        .flatMap(columns -> ofCopy.onOutput(columns[0], columns[1]).stream())
        .findFirst()
        .or(
            () ->
                ofCopy.oldestWaiting().stream()
                    .mapToObj(payment -> "the payment " + payment + " is missing")
                    .findFirst());
  }

  public void read(Duration timeout) {
    consumer.poll(timeout).forEach(record -> check(record).ifPresent(problems::add));
  }

  private Optional<String> check(ConsumerRecord<String, String> record) {
    return record.topic().equals(DEAD_LETTERS)
        ? Optional.of("the good payment " + record.value() + " is a dead letter")
        : model.onOutput(record.key(), record.value());
  }

  /**
   * The time at which Kafka acknowledged the oldest payment whose output is missing; empty if there
   * is no such payment, or it is not acknowledged yet.
   */
  OptionalDouble waitingSince() {
    return model.oldestWaiting().stream()
        .filter(acknowledgedAt::containsKey)
        .mapToDouble(acknowledgedAt::get)
        .findFirst();
  }

  /** The number of the first payment whose output is missing, from 1. */
  OptionalLong oldestWaiting() {
    return model.oldestWaiting();
  }

  public boolean isComplete() {
    return model.oldestWaiting().isEmpty();
  }

  public long sent() {
    return sent;
  }

  public long outputs() {
    return model.outputs();
  }

  public List<String> problems() {
    return List.copyOf(problems);
  }

  @Override
  public void close() {
    producer.close(Duration.ZERO);
    consumer.close();
  }
}

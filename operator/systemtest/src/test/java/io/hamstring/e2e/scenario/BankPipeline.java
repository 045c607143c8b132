package io.hamstring.e2e.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.CommittedRecords;
import io.hamstring.broker.PostgresServer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The example of the manual's page on backups: its payments, and the results that they must have.
 */
final class BankPipeline {

  static final String COUNTER = "hamstring_default_bank_counter";
  static final String BALANCES = "hamstring_default_bank_balances";
  static final String INPUT = "payments";
  static final String OUTPUT = "counts";
  static final String DEAD_LETTERS = "invalid-payments";
  static final String PASSWORD = "secret";
  static final String DATABASE = "postgres";
  static final int PARTITIONS = 3;

  private static final String SPEC =
      """
      kafka: {topics: {partitions: 3}}
      stages:
        - name: counter
          type: custom
          processor: {className: io.hamstring.e2e.scenario.KeyCounter}
          inputs: {topics: [payments]}
          outputs: {topics: [counts]}
        - name: balances
          type: sql
          inputs: {topics: [payments]}
          config:
            url: %s
            username: %s
            password: {name: bank, key: password}
            statement: INSERT INTO bookings VALUES (:value.id)
          onPoison: {deadLetterTopic: invalid-payments}
      """;

  private final PostgresServer database;
  private int nextId;

  /** Each partition has two accounts. The database rejects the first payment. */
  record Payment(int id) {

    int account() {
      return id % (2 * PARTITIONS);
    }

    int partition() {
      return id % PARTITIONS;
    }

    boolean isValid() {
      return id > 0;
    }

    String json() {
      return "{\"id\": " + id + "}";
    }

    ProducerRecord<String, String> toRecord() {
      return new ProducerRecord<>(INPUT, partition(), "account-" + account(), json());
    }
  }

  /** Creates the table and the resource; {@code edits} are merged into its spec. */
  BankPipeline(ScenarioPipeline resource, PostgresServer database, String... edits) {
    this.database = database;
    database.query(DATABASE, "CREATE TABLE bookings (id int CHECK (id > 0))");
    var spec = SPEC.formatted(database.url(DATABASE), PostgresServer.USER);
    resource
        .setPassword(PASSWORD)
        .create(Stream.concat(Stream.of(spec), Stream.of(edits)).toArray(String[]::new));
  }

  /** Sends this many new payments to each partition. */
  List<Payment> pay(BrokerProcess kafka, int count) {
    return send(kafka, next(count));
  }

  /** This many new payments for each partition. */
  List<Payment> next(int count) {
    int first = nextId;
    nextId += count * PARTITIONS;
    return IntStream.range(first, nextId).mapToObj(Payment::new).toList();
  }

  List<Payment> send(BrokerProcess kafka, List<Payment> payments) {
    try (var producer = producer(Map.of("bootstrap.servers", kafka.bootstrapServers()))) {
      payments.forEach(payment -> producer.send(payment.toRecord()));
    }
    return payments;
  }

  void sendAndAbort(BrokerProcess kafka, List<Payment> payments) {
    try (var producer =
        producer(
            Map.of("bootstrap.servers", kafka.bootstrapServers(), "transactional.id", "payer"))) {
      producer.initTransactions();
      producer.beginTransaction();
      payments.forEach(payment -> producer.send(payment.toRecord()));
      producer.flush();
      producer.abortTransaction();
    }
  }

  private static KafkaProducer<String, String> producer(Map<String, Object> settings) {
    return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }

  /** Checks that the output is that of counting exactly these payments, in this order. */
  void assertCounted(BrokerProcess kafka, List<Payment> payments) {
    var counts = new HashMap<Integer, Integer>();
    var expected = new ArrayList<String>();
    for (var payment : payments) {
      expected.add(payment.json() + " " + counts.merge(payment.account(), 1, Integer::sum));
    }
    assertThat(valuesOf(kafka, OUTPUT)).containsExactlyInAnyOrderElementsOf(expected);
  }

  /** Checks that the database has exactly the valid ones of these payments. */
  void assertBooked(List<Payment> payments) {
    var rows = database.query(DATABASE, "SELECT id FROM bookings").lines().map(Integer::valueOf);
    assertThat(rows)
        .containsExactlyInAnyOrderElementsOf(
            payments.stream().filter(Payment::isValid).map(Payment::id).toList());
  }

  static List<String> valuesOf(BrokerProcess kafka, String topic) {
    return CommittedRecords.of(kafka.bootstrapServers(), topic).stream()
        .map(record -> new String(record.value(), UTF_8))
        .toList();
  }
}

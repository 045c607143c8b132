package io.hamstring.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.cli.audit.AuditReport.StageResult;
import io.hamstring.cli.runtime.RecordFeed;
import io.hamstring.cli.runtime.RecordFeed.FeedRate;
import io.hamstring.cli.traffic.DnsTraffic;
import io.hamstring.cli.watch.BrokerMonitor;
import io.hamstring.cli.watch.KafkaConnection;
import io.hamstring.cli.watch.TestStage;
import io.hamstring.contract.StageType;
import io.hamstring.contract.records.DeadLetterHeaders;
import io.hamstring.contract.records.SourceRecordIds;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Audits topics on a real broker, with transactions that the tests write. */
@Tag("slow")
class AuditTopicsTest {

  private static BrokerProcess broker;
  private static int runs;

  private String in;
  private String out;
  private String auditTopic;
  private Stage stage;

  @BeforeAll
  static void start(@TempDir Path folder) {
    broker = BrokerProcess.start(BrokerOptions.forTests(folder));
  }

  @AfterAll
  static void stop() {
    broker.close();
  }

  @BeforeEach
  void createTopics() throws Exception {
    runs++;
    in = "in-" + runs;
    out = "out-" + runs;
    auditTopic = "audit-" + runs;
    stage = TestStage.of("filter", StageType.PREFILTER, "letters-" + runs, in, out);
    try (var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
      var one = Optional.of((short) 1);
      admin
          .createTopics(
              List.of(
                  new NewTopic(in, Optional.of(1), one),
                  new NewTopic(out, Optional.of(2), one),
                  new NewTopic("letters-" + runs, Optional.of(1), one),
                  new NewTopic(auditTopic, Optional.of(1), one)))
          .all()
          .get();
    }
    // New partitions have no leader at first; reading or writing them would fail.
    Awaitility.await()
        .atMost(Duration.ofSeconds(30))
        .ignoreExceptions()
        .until(() -> auditStage().in() == 0);
    feed(3);
  }

  @Test
  void abortedTransactionsAreNotCounted() throws Exception {
    try (var producer = transactionalProducer()) {
      producer.beginTransaction();
      sendOutput(producer, 0, "0");
      sendOutput(producer, 1, "1");
      producer.abortTransaction();
    }

    assertThat(auditStage()).returns(3L, StageResult::in).returns(3L, StageResult::lost);

    try (var producer = transactionalProducer()) {
      producer.beginTransaction();
      sendOutput(producer, 1, "0..1");
      sendAuditRecord(producer, "2", "FILTERED", "not relevant");
      producer.commitTransaction();
    }

    assertThat(auditStage())
        .matches(StageResult::exactlyOnce)
        .returns(1L, StageResult::out)
        .returns(Map.of("not relevant", 1L), StageResult::dropped);
  }

  @Test
  void outputsOfTwoTransactionsForOneRecordAreDoubled() throws Exception {
    try (var producer = transactionalProducer()) {
      for (int partition = 0; partition < 2; partition++) {
        producer.beginTransaction();
        sendOutput(producer, partition, "0..2");
        producer.commitTransaction();
      }
    }

    assertThat(auditStage()).returns(3L, StageResult::doubled).returns(0L, StageResult::lost);
  }

  @Test
  void deadLetterIsLostUntilItIsFoundOnItsTopic() throws Exception {
    try (var producer = transactionalProducer()) {
      producer.beginTransaction();
      sendOutput(producer, 0, "0..1");
      sendAuditRecord(producer, "2", "DEAD_LETTERED", "poison");
      producer.commitTransaction();
      assertThat(auditStage().lost()).isEqualTo(1);

      producer.beginTransaction();
      sendDeadLetter(producer, "2");
      producer.send(new ProducerRecord<>("letters-" + runs, bytes("of another writer")));
      producer.commitTransaction();
    }

    assertThat(auditStage())
        .matches(StageResult::exactlyOnce)
        .returns(Map.of("dead-lettered: poison", 1L), StageResult::rejected);
  }

  @Test
  void offsetsCountAfterTheirTransactionIsCommitted() throws Exception {
    var watched = List.of(stage);
    try (var brokerMonitor = new BrokerMonitor(broker.bootstrapServers());
        var producer = transactionalProducer()) {
      assertThat(brokerMonitor.poll(watched, Set.of("no-such-topic")).lag(watched.get(0)))
          .isEqualTo(3);

      producer.beginTransaction();
      sendOutput(producer, 0, "0..2");
      producer.sendOffsetsToTransaction(
          Map.of(new TopicPartition(in, 0), new OffsetAndMetadata(3)), groupMetadata());
      producer.flush();
      var open = brokerMonitor.poll(watched, Set.of());
      assertThat(open.lag(watched.get(0))).isEqualTo(3);
      assertThat(open.hasOpenTransaction()).isTrue();

      producer.commitTransaction();
      Awaitility.await()
          .atMost(Duration.ofSeconds(30))
          .until(() -> brokerMonitor.poll(watched, Set.of()).isComplete(watched));
    }
  }

  private void feed(long records) {
    var lines =
        new DnsTraffic(1)
            .lines(true)
            .limit(records)
            .map(line -> new ProducerRecord<byte[], byte[]>(in, line));
    try (var feed = new RecordFeed(broker.bootstrapServers(), lines, FeedRate.UNBOUNDED, "none")) {
      Awaitility.await().atMost(Duration.ofSeconds(30)).until(feed::isDone);
      assertThat(feed.acknowledged()).isEqualTo(records);
    }
  }

  private StageResult auditStage() throws Exception {
    awaitMarkers();
    var audit = new Audit(List.of(stage), AuditScope.EVERYTHING);
    audit.readTopics(KafkaConnection.plaintext(broker.bootstrapServers()), auditTopic);
    return audit.results().get(0);
  }

  /**
   * Waits for the transaction markers. They are written after the commit returns, and readers see
   * nothing until then.
   */
  private void awaitMarkers() {
    var watched = List.of(stage);
    try (var brokerMonitor = new BrokerMonitor(broker.bootstrapServers())) {
      Awaitility.await()
          .atMost(Duration.ofSeconds(30))
          .until(
              () ->
                  !brokerMonitor
                      .poll(watched, Set.of(auditTopic, "letters-" + runs))
                      .hasOpenTransaction());
    }
  }

  private void sendOutput(KafkaProducer<byte[], byte[]> producer, int partition, String offsets) {
    var record = new ProducerRecord<byte[], byte[]>(out, partition, null, bytes("{}"));
    record.headers().add(SourceRecordIds.HEADER, bytes(in + "-0-" + offsets + "/0"));
    producer.send(record);
  }

  private void sendDeadLetter(KafkaProducer<byte[], byte[]> producer, String offset) {
    var record = new ProducerRecord<byte[], byte[]>("letters-" + runs, bytes("{}"));
    Map.of(
            DeadLetterHeaders.STAGE,
            "filter",
            DeadLetterHeaders.TOPIC,
            in,
            DeadLetterHeaders.PARTITION,
            "0",
            DeadLetterHeaders.OFFSET,
            offset)
        .forEach((name, value) -> record.headers().add(name, bytes(value)));
    producer.send(record);
  }

  private void sendAuditRecord(
      KafkaProducer<byte[], byte[]> producer, String offsets, String outcome, String rule) {
    var line =
        """
        {"stage":"filter","sources":"%s-0-%s/0","outcome":"%s","rule":"%s"}\
        """
            .formatted(in, offsets, outcome, rule);
    producer.send(new ProducerRecord<>(auditTopic, bytes(line)));
  }

  private static KafkaProducer<byte[], byte[]> transactionalProducer() {
    var producer =
        new KafkaProducer<>(
            Map.<String, Object>of(
                "bootstrap.servers", broker.bootstrapServers(), "transactional.id", "test-" + runs),
            new ByteArraySerializer(),
            new ByteArraySerializer());
    producer.initTransactions();
    return producer;
  }

  private static ConsumerGroupMetadata groupMetadata() {
    try (var consumer =
        new KafkaConsumer<>(
            Map.<String, Object>of(
                "bootstrap.servers", broker.bootstrapServers(), "group.id", "group-filter"),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer())) {
      return consumer.groupMetadata();
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}

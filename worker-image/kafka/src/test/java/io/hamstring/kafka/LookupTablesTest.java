package io.hamstring.kafka;

import static io.hamstring.kafka.TestKafka.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerRelay;
import io.hamstring.broker.BrokerSecurity;
import io.hamstring.contract.report.LookupReport;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTable;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.StageContext;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Lookup tables in the library, on a real broker. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class LookupTablesTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir private Path folder;

  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
  private final List<String> expected = new ArrayList<>();
  private TestKafka kafka;
  private String payments;
  private String enriched;
  private String merchants;
  private ExactlyOnceProcessor processor;

  /** Each payment's value is its merchant. */
  private static final class Enrich implements RecordProcessor {
    private LookupTable table;

    @Override
    public void init(StageContext context, LookupTables tables) {
      table = tables.get("merchants");
    }

    @Override
    public void process(InputRecord payment, RecordOutput output) {
      output.send(payment.key(), payment.text() + "=" + table.getText(payment.text()));
    }
  }

  @AfterEach
  void close() {
    if (processor != null) {
      processor.close();
    }
  }

  private ExactlyOnceProcessor.Builder builder(TestKafka broker) {
    return builder(broker, broker.broker().bootstrapServers());
  }

  private ExactlyOnceProcessor.Builder builder(TestKafka broker, String servers) {
    kafka = broker;
    payments = kafka.createTopic(1);
    enriched = kafka.createTopic(1);
    merchants = payments + "-merchants";
    return ExactlyOnceProcessor.builder(servers, payments)
        .from(payments)
        .to(enriched)
        .lookupTable("merchants", merchants)
        .stateFolder(folder)
        .metrics(metrics);
  }

  private void startWithOneRow(TestKafka broker) throws IOException {
    var builder = builder(broker);
    kafka.createTopicNamed(merchants, 2);
    kafka.writeWithKey(merchants, 0, "m1", "old", "food");
    processor = builder.start(new Enrich());
    pay("m1", "food");
    awaitOutputs();
  }

  private void pay(String merchant, String category) {
    kafka.write(payments, 0, merchant);
    expected.add(merchant + "=" + category);
  }

  private void awaitOutputs() {
    await().atMost(TIMEOUT).until(() -> kafka.values(enriched).size() >= expected.size());
    assertThat(kafka.values(enriched)).containsExactlyInAnyOrderElementsOf(expected);
  }

  private String problem() {
    var problem = processor.report().diagnostics().problem(WorkerProblem.Kind.LOOKUP_TABLE);
    return problem.map(WorkerProblem::detail).orElse("");
  }

  private void awaitProblem(String text) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> assertThat(problem()).contains("lookup table merchants", merchants, text));
  }

  private LookupReport.Table table(String name) {
    return processor.report().extensions().lookup().tables().stream()
        .filter(table -> table.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** Writes a new row, and waits until the table has it and reports no problem. */
  private void assertAdvances(String name, String topic) {
    long rows = table(name).rows() + 1;
    kafka.writeWithKey(topic, 0, "row" + rows, "value");
    await(name)
        .atMost(TIMEOUT)
        .until(() -> table(name).rows() == rows && table(name).waiting() == null);
  }

  private double gauge(String name) {
    return metrics
        .get("hamstring.worker.lookup.table." + name)
        .tag("table", "merchants")
        .gauge()
        .value();
  }

  @Test
  void aRecordSeesEachRowThatWasWrittenBeforeItOrInItsTransaction(TestKafka broker)
      throws IOException {
    startWithOneRow(broker);
    try (var writer = kafka.beginTransaction(merchants, 0)) {
      for (int i = 0; i < 100; i++) {
        kafka.writeWithKey(merchants, 1, "plain" + i, "a");
        pay("plain" + i, "a");
        writer.send(new ProducerRecord<>(merchants, bytes("committed" + i), bytes("b")));
        writer.send(new ProducerRecord<>(payments, bytes("committed" + i)));
        expected.add("committed" + i + "=b");
        writer.commitTransaction();
        pay("committed" + i, "b");
        writer.beginTransaction();
      }
      writer.send(new ProducerRecord<>(merchants, 0, bytes("m1"), null));
      writer.commitTransaction();
    }
    kafka.write(merchants, 0, "without a key");
    pay("m1", null);
    awaitOutputs();
    // The table also had 200 rows before its last commit, so wait for its last record.
    var keyless = metrics.get("hamstring.worker.lookup.table.keyless.records").functionCounter();
    await().atMost(TIMEOUT).until(() -> keyless.count() == 1);
    assertThat(gauge("rows")).isEqualTo(200);
  }

  @Test
  void anOpenTransactionDelaysTheStageAndItsAbortedRowsStayInvisible(TestKafka broker)
      throws IOException {
    startWithOneRow(broker);
    try (var writer = kafka.beginTransaction(merchants, 0)) {
      writer.send(new ProducerRecord<>(merchants, 0, bytes("m1"), bytes("aborted")));
      writer.flush();
      kafka.writeWithKey(merchants, 0, "m2", "behind the transaction");
      pay("m1", "food");
      pay("m2", "behind the transaction");
      awaitProblem("a transaction is open in " + merchants + "-0 at offset 2");
      assertThat(processor.report().partitions().get(0).waiting().detail())
          .contains("lookup table");
      assertThat(kafka.values(enriched)).hasSize(1);
      writer.abortTransaction();
    }
    awaitOutputs();
    await().atMost(TIMEOUT).until(() -> problem().isEmpty());
  }

  @Test
  void aMissingTopicKeepsTheProcessorOutOfItsGroupUntilItIsCreated(TestKafka broker)
      throws IOException {
    processor = builder(broker).parallelRecords(4).start(new Enrich());
    pay("m1", "food");
    awaitProblem("does not exist");
    assertThat(processor.report().live()).isTrue();
    assertThat(processor.report().ready()).isFalse();
    assertThat(processor.report().recovery()).isNull();
    assertThat(kafka.memberCount(payments)).isZero();
    kafka.createTopicNamed(merchants, 3);
    awaitProblem("has never had a record with a key");
    kafka.writeWithKey(merchants, 2, "m1", "food");
    awaitOutputs();
    assertThat(gauge("loaded")).isOne();
  }

  @Test
  void aRecreatedTopicReplacesAllRows(TestKafka broker) throws IOException {
    startWithOneRow(broker);
    // The new log is longer than the old one, and then shorter with fewer partitions.
    kafka.recreateTopic(merchants, 2);
    IntStream.range(2, 6).forEach(i -> kafka.writeWithKey(merchants, 0, "m" + i, "second"));
    pay("m1", null);
    pay("m2", "second");
    awaitOutputs();
    kafka.recreateTopic(merchants, 1);
    kafka.writeWithKey(merchants, 0, "m1", "third");
    pay("m1", "third");
    pay("m2", null);
    awaitOutputs();
  }

  @Test
  void rowsInAnAddedPartitionAreFound(TestKafka broker) throws IOException {
    startWithOneRow(broker);
    kafka.addPartitions(merchants, 3);
    try (var writer = kafka.beginTransaction(merchants, 2)) {
      writer.send(new ProducerRecord<>(merchants, 2, bytes("m2"), bytes("travel")));
      writer.commitTransaction();
    }
    await("without any input").atMost(TIMEOUT).until(() -> gauge("rows") == 2);
    pay("m2", "travel");
    pay("m1", "food");
    awaitOutputs();
  }

  @Test
  void aProcessorThatIsStartedAgainLoadsItsTableAgain(TestKafka broker) throws IOException {
    startWithOneRow(broker);
    processor.stop(TIMEOUT);
    kafka.recreateTopic(merchants, 2);
    kafka.writeWithKey(merchants, 1, "m2", "travel");
    pay("m1", null);
    pay("m2", "travel");
    processor.start();
    awaitOutputs();
    processor.close();
    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                Thread.getAllStackTraces().keySet().stream()
                    .noneMatch(one -> one.getName().contains("-lookup")));
  }

  @Test
  void anUncompactedTopicThatHasLostRecordsStopsOnlyAProcessorThatRequiresIt(TestKafka broker)
      throws IOException {
    var builder = builder(broker);
    kafka.createTopicNamed(merchants, 1);
    kafka.writeWithKey(merchants, 0, "m1", "food");
    kafka.deleteRecordsBefore(merchants, 0, 1);
    processor = builder.start(new Enrich());
    pay("m1", null);
    awaitProblem("is not compacted and has lost records");
    processor.close();

    processor =
        ExactlyOnceProcessor.builder(kafka.broker().bootstrapServers(), payments)
            .from(payments)
            .to(enriched)
            .optionalLookupTable("merchants", merchants)
            .stateFolder(folder)
            .start(new Enrich());
    awaitOutputs();
  }

  @Test
  void aSlowResponseWithTheTopicsSettingsIsAwaited(TestKafka broker) throws IOException {
    var slow = BrokerRelay.slowNetwork(Duration.ofMillis(2_500));
    BrokerRelay.Interceptor slowSettings =
        (request, target) ->
            ByteBuffer.wrap(request).getShort() == ApiKeys.DESCRIBE_CONFIGS.id
                ? slow.exchange(request, target)
                : target.send(request);
    var threads = Executors.newCachedThreadPool();
    try (var relay =
        new BrokerRelay(broker.broker().bootstrapServers(), null, slowSettings, threads)) {
      var builder = builder(broker, relay.bootstrapServers());
      kafka.createTopicNamed(merchants, 1);
      kafka.writeWithKey(merchants, 0, "m1", "food");
      kafka.writeWithKey(merchants, 0, "m2", "travel");
      kafka.deleteRecordsBefore(merchants, 0, 1);
      processor = builder.start(new Enrich());
      pay("m1", null);

      await()
          .atMost(TIMEOUT)
          .until(() -> problem().contains("has lost records") || !kafka.values(enriched).isEmpty());

      assertThat(kafka.values(enriched)).isEmpty();
      processor.close();
    } finally {
      threads.shutdownNow();
    }
  }

  /** Registers the consumers of lookup tables while they are open. The producer loads it too. */
  public static final class OpenConsumers
      implements ConsumerInterceptor<byte[], byte[]>, ProducerInterceptor<byte[], byte[]> {
    static final Set<OpenConsumers> OF_TABLES = ConcurrentHashMap.newKeySet();

    @Override
    public void configure(Map<String, ?> settings) {
      if (settings.get("client.id").toString().endsWith("-lookup")) {
        OF_TABLES.add(this);
      }
    }

    @Override
    public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
      return records;
    }

    @Override
    public ProducerRecord<byte[], byte[]> onSend(ProducerRecord<byte[], byte[]> record) {
      return record;
    }

    @Override
    public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
      // A table commits no offsets.
    }

    @Override
    public void close() {
      OF_TABLES.remove(this);
    }
  }

  @Test
  void tablesShareTheirClientsButNotTheirProblems(TestKafka broker) throws IOException {
    var shops = broker.createTopic(2);
    var builder =
        builder(broker)
            .lookupTable("shops", shops)
            .lookupTable("shops-again", shops)
            .clientProperties(Map.of("interceptor.classes", OpenConsumers.class.getName()));
    processor = builder.start(new Enrich());
    pay("m1", "food");
    awaitProblem("does not exist");
    assertAdvances("shops", shops);

    kafka.createTopicNamed(merchants, 1);
    kafka.writeWithKey(merchants, 0, "m1", "food");
    awaitOutputs();
    assertThat(table("shops-again").rows()).isOne();
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> {
              assertThat(OpenConsumers.OF_TABLES).hasSize(1);
              assertThat(Thread.getAllStackTraces().keySet())
                  .filteredOn(thread -> thread.getName().matches("kafka-admin.*-lookup"))
                  .hasSize(1);
            });

    kafka.writeCorruptBatch(merchants, 0);
    pay("m2", "travel");
    awaitProblem("the topic cannot be read");
    assertAdvances("shops", shops);

    kafka.recreateTopic(merchants, 1);
    kafka.writeWithKey(merchants, 0, "m2", "travel");
    awaitOutputs();
    assertThat(table("shops-again").rows()).isEqualTo(2);
  }

  @Test
  void aMissingAclIsNamedUntilItIsGranted() throws IOException {
    var security = BrokerSecurity.plain(Map.of("shop", "secret")).withAcls();
    try (var secured =
        TestKafka.start(TestKafka.brokerOptions(folder.resolve("broker")).with(security))) {
      var shops = secured.createTopic(1);
      var builder =
          builder(secured)
              .lookupTable("shops", shops)
              .clientProperties(security.clientSettings("shop"));
      kafka.createTopicNamed(merchants, 1);
      kafka.writeWithKey(merchants, 0, "m1", "food");
      kafka.createAcls(
          List.of(
              allow(ResourceType.TOPIC, payments, AclOperation.READ),
              allow(ResourceType.TOPIC, shops, AclOperation.READ),
              allow(ResourceType.TOPIC, enriched, AclOperation.WRITE),
              allow(ResourceType.GROUP, "*", AclOperation.READ),
              allow(ResourceType.TRANSACTIONAL_ID, "*", AclOperation.WRITE)));
      processor = builder.start(new Enrich());
      pay("m1", "food");
      awaitProblem("grant Read on the topic");
      assertAdvances("shops", shops);
      var read = List.of(allow(ResourceType.TOPIC, merchants, AclOperation.READ));
      kafka.createAcls(read);
      awaitOutputs();

      kafka.createAcls(List.of(allow(ResourceType.TOPIC, merchants, AclOperation.DESCRIBE)));
      kafka.deleteAcls(read);
      // A fetch that is already waiting at the broker still returns one response.
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(500))
          .until(
              () -> {
                var merchant = "new" + expected.size();
                kafka.writeWithKey(merchants, 0, merchant, "travel");
                pay(merchant, "travel");
                return problem().contains("grant Read on the topic");
              });
      assertAdvances("shops", shops);
      assertThat(table("merchants").waiting().cause()).isEqualTo(ProblemCode.TABLE_FORBIDDEN);
      kafka.createAcls(read);
      awaitOutputs();
      processor.close();
    }
  }

  private static AclBinding allow(ResourceType type, String name, AclOperation operation) {
    return new AclBinding(
        new ResourcePattern(type, name, PatternType.LITERAL),
        new AccessControlEntry("User:shop", "*", operation, AclPermissionType.ALLOW));
  }

  @Test
  void anUnknownNameAndATableThatTheProcessorWritesAreRefused() {
    var builder = ExactlyOnceProcessor.builder("localhost:1", "g").from("in").lookupTable("shops");
    assertThatThrownBy(() -> builder.start(new Enrich()))
        .hasMessageContainingAll("\"merchants\"", "[shops]");
    assertThatThrownBy(() -> builder.to("shops").start(new Enrich()))
        .hasMessageContaining("writes to shops");
  }
}

package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.report.StateReport;
import io.hamstring.kafka.changelog.ChangelogAdmin;
import io.hamstring.kafka.changelog.KafkaChangelogReader;
import io.hamstring.kafka.consumer.BoundedConsumer;
import io.hamstring.kafka.leader.CurrentLogEndReader;
import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** State stores of the library on a real broker. */
@Tag("slow")
@ExtendWith(SharedKafkaExtension.class)
class ChangelogTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @TempDir private Path folder;
  private TestKafka kafka;
  private String input;
  private String output;
  private String group;

  @BeforeEach
  void createTopics(TestKafka shared) {
    kafka = shared;
    input = kafka.createTopic(2);
    output = kafka.createTopic(1);
    group = "count-" + input;
  }

  @Test
  void addedPartitionsBlockTheInputUntilTheStateIsKeptOnce() throws IOException {
    kafka.write(input, 0, "a", "a");
    kafka.write(input, 1, "b");
    try (var counter = start()) {
      awaitOutputs(3);
      kafka.addPartitions(input, 3);
      // The consumer and the check of idle workers would take half a minute or more.
      await()
          .atMost(Duration.ofSeconds(20))
          .untilAsserted(
              () -> {
                kafka.write(input, 0, "flow");
                assertAllWaitForGrowth(counter, 2);
              });
    }
    int outputs = kafka.values(output).size();
    kafka.write(input, 0, "a");
    kafka.write(input, 1, "b");
    kafka.write(input, 2, "c");
    try (var counter = start()) {
      await().atMost(TIMEOUT).untilAsserted(() -> assertAllWaitForGrowth(counter, 3));
    }
    assertThat(kafka.values(output)).hasSize(outputs);

    var decided = start(builder().onStateMismatch(StateDecision.KEEP));
    try (decided) {
      await()
          .atMost(TIMEOUT)
          .until(() -> kafka.values(output).containsAll(List.of("a=3", "b=2", "c=1")));
    }
    outputs = kafka.values(output).size();
    kafka.write(input, 2, "c");
    countUntil(outputs + 1);

    assertThat(kafka.values(output)).doesNotHaveDuplicates().endsWith("c=2");
  }

  private static void assertAllWaitForGrowth(ExactlyOnceProcessor counter, int partitions) {
    assertThat(counter.report().partitions())
        .hasSizeGreaterThanOrEqualTo(partitions)
        .allSatisfy(
            partition ->
                assertThat(partition.waiting())
                    .asString()
                    .contains("has grown from 2 to 3 partitions"));
  }

  /** A read from the beginning would find the foreign key, and wait for a decision. */
  @Test
  void restoreBeginsAtTheLastCopy() throws IOException {
    kafka.write(input, 0, "a", "b");
    var first = start();
    try (first) {
      awaitOutputs(2);
      kafka.writeWithKey(changelog(), 0, "foreign", "value");
      for (int outputs = 3; outputs <= 8; outputs++) {
        kafka.write(input, 0, "+500000");
        awaitOutputs(outputs);
      }
      await()
          .atMost(TIMEOUT)
          .until(() -> kafka.committedOffsets(group, input).get(0).metadata().contains(" copy="));
    }

    kafka.write(input, 0, "a", "b");
    countUntil(10);

    assertThat(kafka.values(output)).hasSize(10).endsWith("a=2", "b=2");
  }

  @Test
  void readBeyondTheLogNamesItsEnd() {
    kafka.write(kafka.createTopicNamed(changelog(), 2), 0, "one", "two");

    assertThat(read(new ChangelogReader.Cursor(100, entry -> true)))
        .isEqualTo(new ChangelogReader.Progress(2, ChangelogReader.Stop.END));
  }

  /** The values compress so well that one response of the broker contains all of them. */
  @Test
  void compressedValuesAreReadInBoundedPolls() {
    var changelog = kafka.createTopicNamed(changelog(), 2);
    var value = new byte[120_000];
    long limit = BoundedConsumer.DEFAULT_POLL_BYTES;
    int records = (int) (3 * limit / value.length);
    var settings =
        Map.<String, Object>of(
            "bootstrap.servers", kafka.broker().bootstrapServers(), "compression.type", "zstd");
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer())) {
      for (int i = 0; i < records; i++) {
        producer.send(new ProducerRecord<>(changelog, 0, "k" + i, value));
      }
    }
    var offsets = new ArrayList<Long>();

    var result = read(new ChangelogReader.Cursor(0, entry -> offsets.add(entry.offset())));

    assertThat(result).isEqualTo(new ChangelogReader.Progress(records, ChangelogReader.Stop.END));
    assertThat(offsets).isEqualTo(LongStream.range(0, records).boxed().toList());
    assertThat(LargestPoll.RECORDS.get() * value.length).isBetween(1L, limit + value.length);
  }

  /** Notes the largest number of records that a poll has returned. */
  public static final class LargestPoll implements ConsumerInterceptor<byte[], byte[]> {

    private static final AtomicLong RECORDS = new AtomicLong();

    @Override
    public void configure(Map<String, ?> settings) {
      RECORDS.set(0);
    }

    @Override
    public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
      RECORDS.accumulateAndGet(records.count(), Math::max);
      return records;
    }

    @Override
    public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

    @Override
    public void close() {}
  }

  @Test
  void restoreWaitsForChangesThatAnOpenTransactionHides() throws IOException {
    var changelog = kafka.createTopicNamed(changelog(), 2);
    kafka.write(input, 0, "a");
    var first = start();
    awaitOutputs(1);
    try (var open = kafka.beginTransaction(changelog, 0, "of a dead worker")) {
      try (first) {
        kafka.write(input, 0, "a");
        awaitOutputs(2);
      }
      kafka.write(input, 0, "a");
      try (var second = start()) {
        await()
            .atMost(TIMEOUT)
            .untilAsserted(
                () ->
                    assertThat(second.report().diagnostics().state().changelogProblem())
                        .contains("a transaction is still open"));
        open.abortTransaction();
        awaitOutputs(3);
      }
    }

    assertThat(kafka.values(output)).containsExactly("a=1", "a=2", "a=3");
  }

  @Test
  @Tag("nightly")
  void stateIsRestoredUnderAReadQuota() throws Exception {
    var values = IntStream.range(0, 200).mapToObj(key -> "+" + (100_000 + key)).toList();
    kafka.write(input, 0, values.toArray(String[]::new));
    kafka.write(input, 0, "a");
    countUntil(201);
    kafka.write(input, 0, "a");
    var anyClient =
        new ClientQuotaEntity(Collections.singletonMap(ClientQuotaEntity.CLIENT_ID, null));

    try (var admin = Admin.create(Map.of("bootstrap.servers", kafka.broker().bootstrapServers()))) {
      setReadQuota(admin, anyClient, 1_000_000.0);
      try (var counter = start()) {
        await()
            .atMost(TIMEOUT)
            .untilAsserted(
                () ->
                    assertThat(counter.report().diagnostics().state().changelogProblem())
                        .contains("because of a quota"));
        awaitOutputs(202);
      } finally {
        setReadQuota(admin, anyClient, null);
      }
    }

    assertThat(kafka.values(output)).endsWith("a=1", "a=2");
  }

  private static void setReadQuota(Admin admin, ClientQuotaEntity clients, Double bytesPerSecond)
      throws Exception {
    var quota = new ClientQuotaAlteration.Op("consumer_byte_rate", bytesPerSecond);
    admin
        .alterClientQuotas(List.of(new ClientQuotaAlteration(clients, List.of(quota))))
        .all()
        .get();
  }

  @Test
  void stateIsKeptForARecreatedInput() throws IOException {
    kafka.write(input, 0, "a", "a");
    countUntil(2);
    kafka.recreateTopic(input, 2, Map.of());
    kafka.write(input, 0, "a");

    var keeping = start(builder().onStateMismatch(StateDecision.KEEP));
    try (keeping) {
      awaitOutputs(3);
    }

    assertThat(kafka.values(output)).containsExactly("a=1", "a=2", "a=3");
  }

  @Test
  void valueThatIsTooLargeFailsOnlyItsRecord() throws IOException {
    var deadLetters = kafka.createTopic(1);
    createChangelog(Map.of("cleanup.policy", "compact", "max.message.bytes", "20000"));
    // Its key has six bytes.
    kafka.write(input, 0, "+19866", "+19867", "a");
    try (var counter =
        start(builder().deadLetterTopic(deadLetters).outageTolerance(Duration.ZERO))) {
      awaitOutputs(2);
      assertThat(counter.report().diagnostics().state().changelogProblem()).isNull();
    }

    assertThat(kafka.values(output)).containsExactly("+19866=1", "a=1");
    assertThat(kafka.values(deadLetters)).containsExactly("+19867");
  }

  @ParameterizedTest
  @CsvSource({"KEEP, a=3", "DISCARD, a=1"})
  void offsetThatAToolHasMovedWaitsForADecision(StateDecision decision, String expected)
      throws IOException {
    kafka.write(input, 0, "a", "a");
    countUntil(2);
    kafka.write(input, 0, "skipped", "a");
    kafka.setCommittedOffset(group, input, 0, 3);
    int changes = kafka.records(changelog()).size();
    try (var counter = start()) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () ->
                  assertThat(counter.report().diagnostics().state().changelogProblem())
                      .contains("a tool set it", "onStateMismatch(KEEP)"));
    }
    assertThat(kafka.records(changelog())).hasSize(changes);

    var decided = start(builder().onStateMismatch(decision));
    try (decided) {
      awaitOutputs(3);
    }
    assertThat(kafka.values(output)).containsExactly("a=1", "a=2", expected);
  }

  @Test
  void stateWithoutAnOffsetWaitsAndContinuesOnceTheOffsetIsSet() throws IOException {
    kafka.write(input, 0, "a", "a");
    countUntil(2);
    kafka.deleteGroup(group);
    kafka.write(input, 0, "a");
    int changes = kafka.records(changelog()).size();
    try (var counter = start()) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () ->
                  assertThat(counter.report().diagnostics().state().changelogProblem())
                      .contains("no committed offset"));
    }
    assertThat(kafka.records(changelog())).hasSize(changes);

    kafka.setCommittedOffset(group, input, 0, 2);
    var decided = start(builder().onStateMismatch(StateDecision.KEEP));
    try (decided) {
      awaitOutputs(3);
    }
    assertThat(kafka.values(output)).containsExactly("a=1", "a=2", "a=3");
  }

  @Test
  void severalInputsAreRefusedUnlessSeparateStateIsIntended() throws IOException {
    var refunds = kafka.createTopic(1);
    kafka.write(input, 0, "a");
    kafka.write(refunds, 0, "a");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> start(builder().from(input, refunds)))
        .withMessageContainingAll(refunds, "Merge them", "statePerInput()");

    var counter = start(builder().from(input, refunds).statePerInput());
    try (counter) {
      awaitOutputs(2);
    }
    assertThat(kafka.values(output)).containsExactly("a=1", "a=1");
  }

  @Test
  void changelogThatDeletesRecordsIsReportedBeforeAnyRecord() throws IOException {
    createChangelog(Map.of("cleanup.policy", "delete"));

    try (var counter = start()) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () ->
                  assertThat(counter.report().diagnostics().state().warnings())
                      .extracting(StateReport.Warning::detail)
                      .anyMatch(
                          text ->
                              text.contains(
                                  changelog()
                                      + " because of its settings; set its cleanup.policy")));
    }
  }

  @Test
  void tombstonesOfAnEarlierReleaseAreKeptForADay() throws Exception {
    createChangelog(Map.of("cleanup.policy", "compact", "delete.retention.ms", "900000"));
    kafka.write(input, 0, "a");
    countUntil(1);

    var topic = new ConfigResource(ConfigResource.Type.TOPIC, changelog());
    try (var admin = Admin.create(Map.of("bootstrap.servers", kafka.broker().bootstrapServers()))) {
      var settings = admin.describeConfigs(List.of(topic)).all().get().get(topic);
      assertThat(settings.get("delete.retention.ms").value()).isEqualTo("86400000");
    }
  }

  @Test
  void changelogKeepsTheTimeOfTheRecordThatWroteAnExpiringValue() throws IOException {
    kafka.write(input, 0, "a");
    countUntil(1);

    long written = kafka.records(input).get(0).timestamp();
    var changes = new ArrayList<StateSnapshot.Change>();

    read(new ChangelogReader.Cursor(0, entry -> changes.add(entry.change())));

    assertThat(changes).extracting(StateSnapshot.Change::writtenAt).containsExactly(written);
  }

  @Test
  @Tag("nightly")
  void changelogThatIsRecreatedUnderARunningWorkerIsWrittenAgain() throws IOException {
    var changelog = changelog();
    kafka.write(input, 0, "a", "b");
    try (var counter = start()) {
      awaitOutputs(2);
      kafka.recreateTopic(changelog, 2, ChangelogTopics.CONFIG);
      kafka.write(input, 0, "b");
      awaitOutputs(3);
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofSeconds(2))
          .untilAsserted(
              () ->
                  assertThat(kafka.records(changelog))
                      .extracting(record -> TestKafka.text(record.key()))
                      .contains("ka"));
      assertThat(counter.report().diagnostics().state().losses()).isZero();
    }
    kafka.write(input, 0, "a", "b");
    countUntil(5);

    assertThat(kafka.values(output)).containsExactly("a=1", "b=1", "b=2", "a=2", "b=3");
  }

  private ChangelogReader.Read read(ChangelogReader.Cursor cursor) {
    var servers = Map.<String, Object>of("bootstrap.servers", kafka.broker().bootstrapServers());
    var reader =
        new KafkaChangelogReader(
            timeouts -> new ChangelogAdmin(Admin.create(servers), timeouts, null, Map.of(), "test"),
            () ->
                Map.of(
                    "bootstrap.servers",
                    kafka.broker().bootstrapServers(),
                    "interceptor.classes",
                    List.of(LargestPoll.class)),
            new CurrentLogEndReader(() -> servers),
            false);
    try {
      var partition = new Partition(changelog(), 0);
      return reader.read(Map.of(partition, cursor), () -> false).get(partition);
    } finally {
      reader.close();
    }
  }

  private void countUntil(int outputs) throws IOException {
    try (var counter = start()) {
      awaitOutputs(outputs);
      assertThat(counter.report().diagnostics().state().losses()).isZero();
    }
  }

  private void awaitOutputs(int count) {
    await().atMost(TIMEOUT).until(() -> kafka.values(output).size() >= count);
  }

  private String changelog() {
    return ChangelogTopics.name(group, input);
  }

  private void createChangelog(Map<String, String> settings) {
    kafka.createTopicNamed(changelog(), 2);
    kafka.recreateTopic(changelog(), 2, settings);
  }

  private ExactlyOnceProcessor.Builder builder() {
    return ExactlyOnceProcessor.builder(kafka.broker().bootstrapServers(), group)
        .from(input)
        .to(output)
        .stateFolder(folder);
  }

  private ExactlyOnceProcessor start() throws IOException {
    return start(builder());
  }

  /** Counts equal values. For {@code +500}, it stores 500 bytes. */
  private static ExactlyOnceProcessor start(ExactlyOnceProcessor.Builder builder)
      throws IOException {
    return builder.startWithState(
        (record, store, result) -> {
          var text = record.text();
          var known = store.getText(text);
          var count = String.valueOf(known == null ? 1 : Long.parseLong(known) + 1);
          var value = text.startsWith("+") ? "0".repeat(Integer.parseInt(text)) : count;
          store.putText(text, value, Duration.ofDays(1));
          result.send(null, text + "=" + count);
        });
  }
}

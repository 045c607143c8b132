package io.hamstring.e2e.scenario;

import static io.hamstring.e2e.scenario.BankPipeline.BALANCES;
import static io.hamstring.e2e.scenario.BankPipeline.COUNTER;
import static io.hamstring.e2e.scenario.BankPipeline.DATABASE;
import static io.hamstring.e2e.scenario.BankPipeline.DEAD_LETTERS;
import static io.hamstring.e2e.scenario.BankPipeline.INPUT;
import static io.hamstring.e2e.scenario.BankPipeline.OUTPUT;
import static io.hamstring.e2e.scenario.BankPipeline.valuesOf;
import static io.hamstring.e2e.scenario.ReportedProblems.problemsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.PostgresServer;
import io.hamstring.e2e.scenario.BankPipeline.Payment;
import io.hamstring.operator.telemetry.TimeScale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the procedures of the manual's page on backups, with its commands and the real
 * MirrorMaker 2. The part {@code mirror} of {@code .ci/nightly} fetches that.
 */
@Tag("nightly")
@Tag("mirror")
class BackupScenarioTest {

  private static final ConditionFactory EVENTUALLY =
      await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofSeconds(1)).ignoreExceptions();

  /** How many payments each partition gets at a time. */
  private static final int ROUND = 10;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private final Deque<AutoCloseable> started = new ArrayDeque<>();

  private PostgresServer database;
  private ScenarioPipeline pipeline;
  private BankPipeline bank;
  private UserShell shell;
  private BrokerProcess oldKafka;

  /** The payments that both stages have processed when a test begins. */
  private List<Payment> first;

  @BeforeEach
  void start() throws Exception {
    assumeTrue(
        PostgresServer.programs().isPresent()
            && Files.exists(UserShell.TOOLS)
            && Files.exists(UserShell.KAFKA_JARS),
        "run .ci/nightly mirror");
    database = closedLater(new PostgresServer(BankPipeline.PASSWORD).with("fsync", "off"));
    database.start();
    var cluster = closedLater(ScenarioCluster.start(folder, new TimeScale(6)));
    oldKafka = cluster.cluster().broker();
    shell = new UserShell(cluster.cluster());
    var input = new NewTopic(INPUT, BankPipeline.PARTITIONS, (short) 1);
    cluster.admin().createTopics(List.of(input)).all().get();
    pipeline = cluster.pipeline("bank");
    bank = new BankPipeline(pipeline, database);
    first = bank.pay(oldKafka, ROUND);
    awaitResults(oldKafka, first, first);
  }

  @AfterEach
  void stop() throws Exception {
    while (!started.isEmpty()) {
      started.pop().close();
    }
  }

  /**
   * The offsets of partition 0 keep their numbers. Those of partition 1 change, because it has
   * aborted records. Retention has emptied partition 2.
   */
  @Test
  void aPlannedMoveLosesAndRepeatsNothing() throws Exception {
    var losses = ReportedProblems.recordDataLoss(pipeline);
    var emptied = Map.of(new TopicPartition(INPUT, 2), RecordsToDelete.beforeOffset(ROUND));
    pipeline.admin().deleteRecords(emptied).all().get();
    bank.sendAndAbort(oldKafka, inPartitions(bank.next(2), 1));
    var mirror = closedLater(new Mirror(shell));
    var mirrored = bank.send(oldKafka, inPartitions(bank.next(ROUND), 0, 1));
    var steps = stepsOf(mirror.sectionOf("## Migrate to another Kafka cluster"));

    awaitResults(oldKafka, all(first, mirrored), all(first, mirrored));
    pipeline.awaitNoLag();
    shell.run(steps.next());
    var describeGroups = steps.next();
    EVENTUALLY.untilAsserted(
        () -> assertThat(lagsIn(shell.run(describeGroups))).containsExactly(0, 0, 0, 0));
    var compareEnds = steps.next();
    EVENTUALLY.untilAsserted(() -> assertThat(shell.run(compareEnds)).isEmpty());
    mirror.stopCopying();
    bank.send(mirror.kafka(), inPartitions(bank.next(1), 2));
    follow(mirror.sectionOf("### Partitions without a mirrored offset"));
    shell.run(steps.next());
    awaitProblem("StateDegraded", "StateMismatch", "is blocked in payments-1, payments-2 pending");
    shell.run(steps.next());
    assertThat(steps).isExhausted();
    var later = bank.pay(mirror.kafka(), ROUND);

    awaitResults(mirror.kafka(), all(first, mirrored, later), all(first, mirrored, later));
    assertThat(valuesOf(mirror.kafka(), DEAD_LETTERS)).containsExactly(first.get(0).json());
    EVENTUALLY.untilAsserted(
        () -> assertThat(problemsOf(pipeline.pipeline(), "StateDegraded")).isEmpty());
    assertThat(losses).isEmpty();
  }

  /** The mirror has records and state beyond its offsets, and records that no stage has seen. */
  @Test
  void afterAFailoverOneStageRepeatsRecordsAndTheOtherSkipsThem() throws Exception {
    var mirror = closedLater(new Mirror(shell));
    EVENTUALLY.untilAsserted(
        () -> assertThat(mirror.offsetsOf(COUNTER)).hasSize(3).containsOnly((long) ROUND));
    var member = closedLater(mirror.join(COUNTER, INPUT));
    var afterTheOffsets = bank.pay(oldKafka, ROUND);
    awaitResults(oldKafka, all(first, afterTheOffsets), all(first, afterTheOffsets));
    for (var topic : List.of(INPUT, OUTPUT, COUNTER + "-changelog-" + INPUT)) {
      var original = valuesOf(oldKafka, topic);
      EVENTUALLY.untilAsserted(
          () -> assertThat(valuesOf(mirror.kafka(), topic)).hasSameSizeAs(original));
    }
    oldKafka.kill();
    var unprocessed = bank.pay(mirror.kafka(), 2);
    var steps = stepsOf(mirror.sectionOf("## Fail over to a mirror"));

    shell.run(steps.next());
    mirror.stopCopying();
    member.close();
    shell.run(steps.next());
    shell.run(steps.next());
    awaitProblem("StateDegraded", "StateMismatch", "payments-0, payments-1, payments-2");
    shell.run(steps.next());
    assertThat(steps).isExhausted();
    var later = bank.pay(mirror.kafka(), ROUND);

    awaitResults(
        mirror.kafka(),
        all(first, afterTheOffsets, afterTheOffsets, unprocessed, later),
        all(first, afterTheOffsets, later));
    assertThat(pipeline.client().v1().events().inAnyNamespace().list().getItems())
        .filteredOn(event -> event.getReason().equals("OffsetsFromAnotherCluster"))
        .singleElement()
        .satisfies(event -> assertThat(event.getMessage()).contains("stage counter"));
  }

  /** The broker stops for the snapshot, so that the restored one reuses its leader epochs. */
  @Test
  void afterARestoreOfKafkaNewRecordsReachTheDatabase() throws Exception {
    oldKafka.stop();
    shell.run("cp -a '%s' snapshot".formatted(oldKafka.dataFolder()));
    oldKafka.start();
    var lost = bank.pay(oldKafka, ROUND);
    awaitResults(oldKafka, all(first, lost), all(first, lost));
    var steps = stepsOf(ManualSection.of("backup.md", "## Restore Kafka from a snapshot"));

    shell.run(steps.next());
    oldKafka.kill();
    shell.run("rm -r '%1$s' && mv snapshot '%1$s'".formatted(oldKafka.dataFolder()));
    oldKafka.start();
    shell.run(steps.next());
    assertThat(steps).isExhausted();
    for (int partition = 0; partition < BankPipeline.PARTITIONS; partition++) {
      awaitProblem("DataLoss", "DatabaseAhead", INPUT + "-" + partition);
    }
    var remedy = ManualSection.of("backup.md", "### Reset SQL offsets").blocks("sql").get(0);
    database.query(DATABASE, remedy);
    EVENTUALLY.untilAsserted(
        () ->
            assertThat(problemsOf(pipeline.pipeline(), "DataLoss"))
                .noneMatch(one -> one.contains("DatabaseAhead")));
    var later = bank.pay(oldKafka, 2 * ROUND);

    awaitResults(oldKafka, all(first, later), all(first, lost, later));
  }

  /** Kafka's tools erase the IDs of finished requests, as when they set offsets after a move. */
  @Test
  void aBackupDoesNotRunAFinishedRequestAgain() throws Exception {
    shell.run("hamstring replay bank balances --action fromBeginning");
    awaitResults(oldKafka, first, all(first, first));

    follow(ManualSection.of("backup.md", "## Back up a pipeline"));
    pipeline.delete();
    EVENTUALLY.untilAsserted(() -> assertThat(pipeline.podNames()).isEmpty());
    var end = new OffsetAndMetadata(ROUND);
    var offsets =
        Map.of(
            new TopicPartition(INPUT, 0), end,
            new TopicPartition(INPUT, 1), end,
            new TopicPartition(INPUT, 2), end);
    pipeline.admin().alterConsumerGroupOffsets(BALANCES, offsets).all().get();
    follow(ManualSection.of("backup.md", "## Restore or migrate to another Kubernetes cluster"));
    var later = bank.pay(oldKafka, ROUND);

    awaitResults(oldKafka, all(first, later), all(first, first, later));
    assertThat(pipeline.pipeline().getStatus().replays).isNullOrEmpty();
  }

  private <T extends AutoCloseable> T closedLater(T part) {
    started.push(part);
    return part;
  }

  private static Iterator<String> stepsOf(ManualSection section) {
    return section.blocks("sh").iterator();
  }

  private void follow(ManualSection section) throws IOException {
    shell.run(String.join("", section.blocks("sh")));
  }

  @SafeVarargs
  private static List<Payment> all(List<Payment>... rounds) {
    var payments = new ArrayList<Payment>();
    for (var round : rounds) {
      payments.addAll(round);
    }
    return payments;
  }

  private static List<Payment> inPartitions(List<Payment> payments, Integer... partitions) {
    return payments.stream().filter(one -> List.of(partitions).contains(one.partition())).toList();
  }

  /** The column LAG of {@code kafka-consumer-groups.sh --describe}. */
  private static Stream<Integer> lagsIn(String table) {
    return table
        .lines()
        .filter(line -> line.startsWith(COUNTER) || line.startsWith(BALANCES))
        .map(line -> Integer.valueOf(line.split(" +")[5]));
  }

  private void awaitResults(BrokerProcess kafka, List<Payment> counted, List<Payment> booked) {
    EVENTUALLY.untilAsserted(
        () -> {
          bank.assertCounted(kafka, counted);
          bank.assertBooked(booked);
        });
  }

  private void awaitProblem(String type, String reason, String words) {
    EVENTUALLY.untilAsserted(
        () ->
            assertThat(problemsOf(pipeline.pipeline(), type))
                .anyMatch(one -> one.startsWith(reason) && one.contains(words)));
  }
}

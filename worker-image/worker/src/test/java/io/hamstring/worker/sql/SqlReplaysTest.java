package io.hamstring.worker.sql;

import static io.hamstring.worker.sql.Bank.patiently;
import static io.hamstring.worker.sql.Bank.payment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.broker.PostgresServer;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.jdbc.JdbcRecordWriter;
import io.hamstring.jdbc.JdbcSink;
import io.hamstring.kafka.ExactlyOnceProcessor;
import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Offsets that move, databases that go back, and versions that change. Account N has partition N.
 */
@Tag("nightly")
@Tag("sql")
@ExtendWith(SharedKafkaExtension.class)
public class SqlReplaysTest {

  private static PostgresServer server;

  @TempDir Path folder;

  private TestKafka kafka;
  private Bank bank;

  /** A stage's class. */
  public static final class Book implements JdbcRecordWriter {

    private static final ObjectMapper JSON = new ObjectMapper();

    @Override
    public void write(InputRecord record, Connection connection) throws IOException, SQLException {
      var payment = JSON.readTree(record.value());
      try (var update =
          connection.prepareStatement("UPDATE accounts SET balance = balance + ? WHERE id = ?")) {
        update.setLong(1, payment.get("cents").asLong());
        update.setInt(2, payment.get("account").asInt());
        update.execute();
      }
    }
  }

  @BeforeAll
  static void startServer() throws IOException {
    server = Bank.startPostgres();
  }

  @AfterAll
  static void stopServer() {
    if (server != null) {
      server.close();
    }
  }

  @BeforeEach
  void openBank(TestKafka shared) {
    kafka = shared;
    bank = Bank.open(kafka, server, 2);
  }

  private ExactlyOnceProcessor.Builder builder() {
    return ExactlyOnceProcessor.builder(kafka.broker().bootstrapServers(), bank.name())
        .from(bank.payments())
        .deadLetterTopic(bank.deadLetters())
        .stateFolder(folder);
  }

  private ExactlyOnceProcessor start() throws IOException {
    return builder().startBatches(JdbcSink.ofRecords(bank.dataSource(), new Book()));
  }

  private void runUntil(long offsets) throws IOException {
    var processor = start();
    try (processor) {
      bank.awaitCommitted(offsets);
    }
  }

  private void pay(int account, int count, long cents) {
    var values = Collections.nCopies(count, payment(account, cents));
    kafka.writeBatch(bank.payments(), account, values.toArray(String[]::new));
  }

  /** Commits an offset as the operator does for a request. */
  private void request(int partition, long offset, UnaryOperator<String> change) throws Exception {
    var metadata = kafka.committedOffsets(bank.name(), bank.payments()).get(partition).metadata();
    try (var admin = Admin.create(Map.of("bootstrap.servers", kafka.broker().bootstrapServers()))) {
      var moved = new OffsetAndMetadata(offset, change.apply(metadata));
      admin
          .alterConsumerGroupOffsets(
              bank.name(), Map.of(new TopicPartition(bank.payments(), partition), moved))
          .all()
          .get();
    }
  }

  private void rewind(int partition, long offset) throws Exception {
    request(partition, offset, old -> ReplayMetadata.rewound(old, "again", offset, Instant.now()));
  }

  private static Optional<String> lostDeliveries(ExactlyOnceProcessor processor) {
    return processor
        .report()
        .diagnostics()
        .problem(WorkerProblem.Kind.DELIVERIES_LOST)
        .map(WorkerProblem::detail);
  }

  @Test
  void onlyARequestedRewindAppliesRecordsAgain() throws Exception {
    pay(0, 10, 1);
    pay(1, 10, 1);
    runUntil(20);

    rewind(0, 4);
    kafka.setCommittedOffset(bank.name(), bank.payments(), 1, 0);
    runUntil(20);
    pay(0, 1, 100);
    runUntil(21);

    assertThat(bank.balance(0)).isEqualTo(10 + 6 + 100);
    assertThat(bank.balance(1)).isEqualTo(10);
  }

  @Test
  void aRestoreIsReportedWithoutTrafficAndMendedFromTheDatabase() throws Exception {
    pay(0, 3, 1);
    pay(1, 5, 1);
    try (var processor = start()) {
      bank.awaitCommitted(8);
      var backup = server.backUp(bank.name());
      pay(0, 4, 10);
      bank.awaitCommitted(12);
      server.query(bank.name(), "BEGIN; " + backup + "\nCOMMIT;");

      patiently().until(() -> lostDeliveries(processor).isPresent());
      assertThat(lostDeliveries(processor).orElseThrow())
          .contains("the offsets 3 to 6 of " + bank.payments() + "-0");

      pay(0, 1, 100);
      pay(1, 1, 100);
      bank.awaitCommitted(13);
      patiently().until(() -> processor.report().recovery().detail().contains("behind Kafka"));
      assertThat(bank.balance(0)).isEqualTo(3);
      assertThatThrownBy(() -> bank.continueFromDatabase(false)).hasMessageContaining("stop all");
    }

    assertThat(bank.continueFromDatabase(true))
        .containsOnly(entry(new Partition(bank.payments(), 0), 3L));
    assertThat(bank.committed()).isEqualTo(13);
    bank.continueFromDatabase(false);
    runUntil(14);

    assertThat(bank.balance(0)).isEqualTo(3 + 40 + 100);
    assertThat(bank.balance(1)).isEqualTo(5 + 100);
    assertThat(kafka.records(bank.deadLetters())).isEmpty();
  }

  @Test
  void anOffsetFromAnOlderBackupAppliesNothingTwiceInANewerOne() throws Exception {
    var backups = new ArrayList<String>();
    for (int round = 1; round <= 3; round++) {
      pay(0, 10, 1);
      runUntil(round * 10L);
      backups.add(server.backUp(bank.name()));
    }
    bank.restore(backups.get(0));
    bank.continueFromDatabase(false);

    bank.restore(backups.get(1));
    runUntil(30);

    assertThat(bank.balance(0)).isEqualTo(30);
  }

  @Test
  void aBackupWithoutTheRowContinuesAtTheFirstOffsetWhileKafkaHasIt() throws Exception {
    pay(0, 20, 1);
    kafka.setCommittedOffset(bank.name(), bank.payments(), 0, 10);
    JdbcSink.ofRecords(bank.dataSource(), new Book()).prepare();
    var empty = server.backUp(bank.name());
    runUntil(20);

    bank.restore(empty);
    bank.continueFromDatabase(false);
    runUntil(20);
    assertThat(bank.balance(0)).isEqualTo(10);

    bank.restore(empty);
    kafka.deleteRecordsBefore(bank.payments(), 0, 15);
    assertThatThrownBy(() -> bank.continueFromDatabase(false))
        .hasMessageContaining("offsets 10 to 14");
  }

  @Test
  void skipsMarkersAndRetentionAreNoRestore() throws Exception {
    kafka.writeInSeparateTransactions(bank.payments(), 0, payment(0, 1), payment(0, 1));
    pay(1, 2, 1);
    runUntil(4 + 2);
    pay(0, 2, 10);
    pay(1, 3, 10);
    request(0, 5, old -> ReplayMetadata.skipped(old, "skip", 4, 5));
    kafka.deleteRecordsBefore(bank.payments(), 1, 4);

    runUntil(6 + 5);

    assertThat(bank.balance(0)).isEqualTo(2 + 10);
    assertThat(bank.balance(1)).isEqualTo(2 + 10);
    assertThat(kafka.records(bank.deadLetters())).isEmpty();
  }

  @Test
  void eachRecordOfARecreatedTopicIsAppliedOnceWithAnIdOfItsOwn() throws Exception {
    List<String> ids = new CopyOnWriteArrayList<>();
    JdbcRecordWriter writer =
        (record, connection) -> {
          ids.add(record.uniqueId());
          new Book().write(record, connection);
        };
    pay(0, 5, 1);
    var processor = builder().startBatches(JdbcSink.ofRecords(bank.dataSource(), writer));
    try (processor) {
      bank.awaitCommitted(5);

      kafka.recreateTopic(bank.payments(), 2);
      pay(0, 20, 100);

      bank.awaitCommitted(20);
    }

    assertThat(bank.balance(0)).isEqualTo(5 + 2_000);
    assertThat(ids).hasSize(25).doesNotHaveDuplicates();
  }

  @Test
  void parallelRecordsAreRefused() {
    var sink = JdbcSink.ofRecords(bank.dataSource(), new Book());

    assertThatThrownBy(() -> builder().parallelRecords(8).startBatches(sink))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("parallelRecords");
  }

  @Test
  void aBadVersionOnTrialRejectsNothingAndDeadLettersAreReplayedOnce() throws Exception {
    kafka.write(bank.payments(), 0, payment(0, 5), payment(0, -7), payment(0, 10));
    var rollout = Files.createDirectory(folder.resolve("rollout"));
    Files.writeString(rollout.resolve("accepted"), "proven");
    var typo = Map.<String, Object>of("statement", Bank.INCREMENT.replace("cents", "cent"));
    try (var onTrial =
        bank.worker("w-0", folder, null, typo)
            .withVariable(WorkerPodConstants.TEMPLATE, "new")
            .withVariable(WorkerPodConstants.ROLLOUT_DIR, rollout.toString())
            .start()) {
      patiently().until(() -> onTrial.output().contains("nothing for :value.cent"));
    }

    try (var proven = bank.worker("w-0", folder, Book.class.getName(), Map.of()).start()) {
      bank.awaitCommitted(3);
      patiently().until(() -> proven.report().at("/counters/recordsOut").asLong() == 2);
      assertThat(kafka.values(bank.deadLetters())).containsExactly(payment(0, -7));
    }

    var replaying =
        bank.worker("w-0", folder, Book.class.getName(), Map.of())
            .withVariable(WorkerPodConstants.DEAD_LETTERS, "2")
            .start();
    try (replaying) {
      patiently()
          .until(
              () -> kafka.committedOffsets(bank.name(), bank.deadLetters()).get(0).offset() == 2);
    }
    assertThat(bank.balance(0)).isEqualTo(5 + 10 - 7);
  }
}

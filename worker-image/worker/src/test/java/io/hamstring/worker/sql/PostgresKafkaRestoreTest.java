package io.hamstring.worker.sql;

import static io.hamstring.worker.sql.Bank.patiently;
import static io.hamstring.worker.sql.Bank.payment;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.broker.BrokerProcess;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.jdbc.JdbcSink;
import io.hamstring.kafka.ExactlyOnceProcessor;
import io.hamstring.kafka.TestKafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restores the broker's folder from a snapshot while the library runs. Both histories begin with a
 * start of the broker, so they have the same leader epochs. Account N has partition N.
 */
@Tag("nightly")
@Tag("sql")
class PostgresKafkaRestoreTest {

  @TempDir Path folder;

  private Bank bank;

  @Test
  void newRecordsWaitForTheManualsStatementAndAreThenAppliedOnce() throws Exception {
    try (var server = Bank.startPostgres();
        var kafka = TestKafka.start(folder.resolve("kafka"))) {
      bank = Bank.open(kafka, server, 2);
      var snapshot = folder.resolve("snapshot");
      pay(5, 1);
      try (var processor = start()) {
        bank.awaitCommitted(10);
        takeSnapshot(kafka.broker(), snapshot);
        pay(4, 10);
        bank.awaitCommitted(18);
        assertThat(ahead(processor)).isEmpty();

        restore(kafka.broker(), snapshot);

        patiently()
            .untilAsserted(
                () ->
                    assertThat(ahead(processor).orElse(""))
                        .contains(
                            bank.payments() + "-0 has ended at offset 5 while its row is at 9",
                            bank.payments() + "-1 has ended at offset 5 while its row is at 9"));
      }

      pay(6, 100);
      try (var processor = start()) {
        patiently().until(() -> processor.report().recovery().detail().contains("ahead of Kafka"));
        assertThat(bank.balance(0)).isEqualTo(5 + 40);

        server.query(bank.name(), statementOfManual("UPDATE hamstring_offsets"));

        bank.awaitCommitted(22);
        patiently().until(() -> processor.report().diagnostics().problems().isEmpty());
      }
      assertThat(bank.balance(0)).isEqualTo(5 + 40 + 600);
      assertThat(bank.balance(1)).isEqualTo(5 + 40 + 600);
    }
  }

  /**
   * The last applied records are at offset 8. The new history has a record there in partition 0,
   * and a transaction marker in partition 1.
   */
  @Test
  void newRecordsThatHavePassedTheRowsWaitForTheSearchByTime() throws Exception {
    try (var server = Bank.startPostgres();
        var kafka = TestKafka.start(folder.resolve("kafka"))) {
      bank = Bank.open(kafka, server, 2);
      var snapshot = folder.resolve("snapshot");
      pay(5, 1);
      try (var _ = start()) {
        bank.awaitCommitted(10);
        takeSnapshot(kafka.broker(), snapshot);
        pay(4, 10);
        bank.awaitCommitted(18);
      }
      restore(kafka.broker(), snapshot);
      long restoredAt = System.currentTimeMillis();
      kafka.write(
          bank.payments(), 0, Collections.nCopies(6, payment(0, 100)).toArray(String[]::new));
      kafka.writeInSeparateTransactions(
          bank.payments(), 1, payment(1, 200), payment(1, 200), payment(1, 200));

      try (var processor = start()) {
        for (int partition = 0; partition < 2; partition++) {
          var blocked =
              "offset 8 of %s-%d no longer contains".formatted(bank.payments(), partition);
          patiently()
              .untilAsserted(() -> assertThat(ahead(processor).orElse("")).contains(blocked));
          assertThat(bank.balance(partition)).isEqualTo(5 + 40);

          server.query(bank.name(), statementForRow(partition, restoredAt));
        }

        patiently().until(() -> bank.balance(0) + bank.balance(1) >= 2 * (5 + 40 + 600));
        patiently().until(() -> ahead(processor).isEmpty());
      }
      assertThat(bank.balance(0)).isEqualTo(5 + 40 + 600);
      assertThat(bank.balance(1)).isEqualTo(5 + 40 + 600);
    }
  }

  private String statementForRow(int partition, long restoredAt) throws IOException {
    long firstNew =
        bank.kafka().records(bank.payments()).stream()
            .filter(record -> record.partition() == partition && record.timestamp() >= restoredAt)
            .findFirst()
            .orElseThrow()
            .offset();
    return statementOfManual("UPDATE hamstring_offsets SET next_offset = 420")
        .replace("= 420", "= " + firstNew)
        .replace("= 840", "= 9")
        .replace("'payments'", "'" + bank.payments() + "'")
        .replace("partition_number = 0", "partition_number = " + partition);
  }

  private ExactlyOnceProcessor start() throws IOException {
    return ExactlyOnceProcessor.builder(bank.kafka().broker().bootstrapServers(), bank.name())
        .from(bank.payments())
        .stateFolder(folder.resolve("state"))
        .startBatches(
            JdbcSink.ofRecords(bank.dataSource(), new SqlReplaysTest.Book()).withBatchSize(2));
  }

  /** Pays into both accounts. A new producer has no sequence numbers that Kafka has forgotten. */
  private void pay(int count, long cents) {
    for (int account = 0; account < 2; account++) {
      var values = Collections.nCopies(count, payment(account, cents));
      bank.kafka().writeBatch(bank.payments(), account, values.toArray(String[]::new));
    }
  }

  private static Optional<String> ahead(ExactlyOnceProcessor processor) {
    return processor
        .report()
        .diagnostics()
        .problem(WorkerProblem.Kind.DATABASE_AHEAD)
        .map(WorkerProblem::detail);
  }

  private static void takeSnapshot(BrokerProcess broker, Path snapshot) throws IOException {
    broker.stop();
    try (var files = Files.walk(broker.dataFolder())) {
      for (var file : files.toList()) {
        Files.copy(file, snapshot.resolve(broker.dataFolder().relativize(file)));
      }
    }
    broker.start();
  }

  private void restore(BrokerProcess broker, Path snapshot) throws IOException {
    broker.kill();
    Files.move(broker.dataFolder(), folder.resolve("lost"));
    Files.move(snapshot, broker.dataFolder());
    broker.start();
  }

  private String statementOfManual(String beginning) throws IOException {
    var manual = Files.readString(Path.of("../../operator/docs/backup.md"));
    int start = manual.indexOf(beginning);
    return manual
        .substring(start, manual.indexOf(';', start))
        .replace("hamstring_default_bank_balances", bank.name());
  }
}

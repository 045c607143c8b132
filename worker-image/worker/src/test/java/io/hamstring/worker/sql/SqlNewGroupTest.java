package io.hamstring.worker.sql;

import static io.hamstring.worker.sql.Bank.patiently;
import static io.hamstring.worker.sql.Bank.payment;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.broker.PostgresServer;
import io.hamstring.contract.settings.WorkerSettings.NewGroupCheck;
import io.hamstring.jdbc.JdbcSink;
import io.hamstring.kafka.ExactlyOnceProcessor;
import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.worker.process.TestWorkerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The group {@code former} has booked two payments of 1 cent, and a third has 10 cents. */
@Tag("nightly")
@Tag("sql")
@ExtendWith(SharedKafkaExtension.class)
class SqlNewGroupTest {

  private static final NewGroupCheck CHECK = new NewGroupCheck(List.of());

  private static PostgresServer server;

  @TempDir Path folder;

  private Bank bank;
  private String former;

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
  void bookWithTheFormerGroup(TestKafka kafka) throws IOException {
    bank = Bank.open(kafka, server, 1);
    former = bank.name() + "_former";
    kafka.write(bank.payments(), 0, payment(0, 1), payment(0, 1));
    try (var _ =
        ExactlyOnceProcessor.builder(kafka.broker().bootstrapServers(), former)
            .from(bank.payments())
            .stateFolder(folder.resolve("state"))
            .startBatches(JdbcSink.ofRecords(bank.dataSource(), new SqlReplaysTest.Book()))) {
      patiently().until(() -> bank.balance(0) == 2);
    }
    kafka.write(bank.payments(), 0, payment(0, 10));
  }

  private TestWorkerProcess start(NewGroupCheck check) throws IOException {
    return bank.worker(
            "new",
            folder,
            null,
            Map.of("statement", Bank.INCREMENT),
            server.url(bank.name()),
            settings -> settings.with(settings.stage().withNewGroupCheck(check)))
        .start();
  }

  @Test
  void aNewGroupWaitsUntilItHasAStartPosition() throws Exception {
    try (var worker = start(CHECK)) {
      patiently()
          .untilAsserted(
              () ->
                  assertThat(worker.report().path("recovery").path("detail").asText())
                      .contains("group to " + former, "hamstring.io/new-group=" + bank.name()));
      assertThat(bank.kafka().committedOffsets(bank.name(), bank.payments())).isEmpty();
      assertThat(worker.report().path("ready").asBoolean(true)).isFalse();

      bank.kafka().setCommittedOffset(bank.name(), bank.payments(), 0, 2);

      bank.awaitCommitted(3);
    }
    assertThat(bank.balance(0)).isEqualTo(12);
  }

  @Test
  void aNewGroupStartsAfterTheAppliedRecordsHaveExpired() throws Exception {
    bank.kafka().deleteRecordsBefore(bank.payments(), 0, 2);

    try (var _ = start(CHECK)) {
      bank.awaitCommitted(3);
    }

    assertThat(bank.balance(0)).isEqualTo(12);
  }

  @Test
  void aConfirmedGroupAppliesAllRecords() throws Exception {
    try (var _ = start(null)) {
      bank.awaitCommitted(3);
    }

    assertThat(bank.balance(0)).isEqualTo(14);
  }
}

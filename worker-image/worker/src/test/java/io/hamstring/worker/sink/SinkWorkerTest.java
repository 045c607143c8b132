package io.hamstring.worker.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.ClickHouseServer;
import io.hamstring.clickhouse.TestClickHouse;
import io.hamstring.clickhouse.TestMonitoringRows;
import io.hamstring.kafka.TestKafka;
import io.hamstring.worker.process.HangBeforeCommitMain;
import io.hamstring.worker.process.TestWorkerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** Tests sink workers with a real broker and a real ClickHouse server during failures. */
@Tag("slow")
class SinkWorkerTest {

  @TempDir static Path shared;
  private static ClickHouseServer server;
  private static TestKafka kafka;

  @TempDir Path folder;
  private SinkTestEnvironment environment;

  @BeforeAll
  static void start() {
    server = TestClickHouse.start(shared);
    kafka = TestKafka.start(shared.resolve("broker"));
    kafka.createTopicNamed(SinkTestEnvironment.LEVELS, 1);
    kafka.createTopicNamed(SinkTestEnvironment.LOGS, 2);
    kafka.createTopicNamed(SinkTestEnvironment.DEAD_LETTERS, 1);
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      server.close();
    }
    if (kafka != null) {
      kafka.close();
    }
  }

  @BeforeEach
  void newTopic(TestInfo test) {
    var database = test.getTestMethod().orElseThrow().getName().toLowerCase(Locale.ROOT);
    environment = new SinkTestEnvironment(kafka, folder, server.url().toString(), database);
    kafka.recreateTopic(SinkTestEnvironment.LOGS, 2);
    kafka.recreateTopic(SinkTestEnvironment.DEAD_LETTERS, 1);
  }

  @Test
  void aKillBetweenInsertAndCommitNeitherLosesNorDuplicatesRows() throws Exception {
    environment.write(2, 0, 300);
    var reached = folder.resolve("reached");
    try (var worker = environment.worker("w-0", Map.of("kafkaBatchSize", 100))) {
      worker
          .withVariable(HangBeforeCommitMain.REACHED, reached.toString())
          .start(HangBeforeCommitMain.class);
      eventually()
          .until(
              () -> {
                environment.write(1, 1_000, 1);
                return Files.exists(reached);
              });
      eventually().until(() -> count("server_logs_rows") > 0);
      worker.process().kill();
      worker.awaitExitValue();
      server.query("SYSTEM STOP MERGES");

      worker.start();
      int all = kafka.records(SinkTestEnvironment.LOGS).size();
      eventually().until(() -> count("server_logs") == all && isCommitted(all));

      assertThat(inserted()).isGreaterThan(all);
      assertThat(ask("SELECT uniqExact(message_id) FROM @.server_logs"))
          .isEqualTo(String.valueOf(new HashSet<>(kafka.values(SinkTestEnvironment.LOGS)).size()));
    } finally {
      server.query("SYSTEM START MERGES");
    }
  }

  @Test
  @Tag("nightly")
  void theWorkerLeavesItsGroupDuringAnOutageAndLosesNoRow() throws Exception {
    try (var worker =
        environment.worker("w-0", Map.of()).withJvmOptions(List.of("-Xmx96m")).start()) {
      environment.write(2, 0, 100);
      eventually().until(() -> count("server_logs") == 200);
      assertThat(worker.httpStatus("/readyz")).isEqualTo(200);
      server.kill();
      environment.write(2, 100, 10);
      eventually().until(() -> isAway(worker, "ClickHouse cannot be reached"));

      environment.write(2, 110, 20_000);
      eventually()
          .during(Duration.ofSeconds(5))
          .failFast(
              () -> {
                assertThat(kafka.memberCount(environment.group())).isZero();
                assertThat(worker.httpStatus("/readyz")).isEqualTo(503);
                assertThat(worker.httpStatus("/livez")).isEqualTo(200);
              })
          .until(() -> worker.process().isAlive());
      server.start();

      eventually().until(() -> count("server_logs") == 40_220);
      eventually().until(() -> worker.httpStatus("/readyz") == 200);
      assertThat(worker.process().isAlive()).isTrue();
    } finally {
      server.start();
    }
  }

  @Test
  void theWorkerReconnectsAfterTheServerWasFrozen() throws Exception {
    try (var worker = environment.worker("w-0", Map.of("operationTimeout", "500ms")).start()) {
      environment.write(2, 0, 100);
      eventually().until(() -> count("server_logs") == 200);
      server.pause();
      environment.write(2, 100, 100);
      eventually().until(() -> isAway(worker, "did not respond within"));
      server.resume();

      eventually().until(() -> count("server_logs") == 400);
    } finally {
      server.resume();
    }
  }

  @Test
  @Tag("nightly")
  void aServerKilledDuringInsertsLosesNoRow() throws Exception {
    try (var worker = environment.worker("w-0", Map.of("batchSize", 5)).start()) {
      environment.write(2, 0, 3_000);
      eventually().until(() -> count("server_logs_rows") > 0);
      for (int i = 0; i < 3; i++) {
        server.kill();
        server.start();
        long stored = count("server_logs");
        eventually().until(() -> count("server_logs") >= Math.min(stored + 1, 6_000));
      }

      eventually().until(() -> count("server_logs") == 6_000);
      assertThat(worker.process().isAlive()).isTrue();
    }
  }

  @Test
  void aWrongPasswordIsReportedAndCanBeCorrectedWithoutRestart() throws Exception {
    var secrets = Files.createDirectories(folder.resolve("secrets"));
    Files.writeString(secrets.resolve("password"), "some other secret");
    environment.write(2, 0, 10);
    try (var worker = environment.worker("w-0", Map.of()).start()) {
      eventually().until(() -> isAway(worker, "ClickHouse rejects the user of the sink"));
      assertThat(kafka.memberCount(environment.group())).isZero();
      assertThat(worker.httpStatus("/livez")).isEqualTo(200);
      Files.writeString(secrets.resolve("password"), TestClickHouse.PASSWORD);

      eventually().until(() -> count("server_logs") == 20);
      assertThat(worker.output()).doesNotContain("some other secret", TestClickHouse.PASSWORD);
    }
  }

  @Test
  void anInvalidRowGoesToTheDeadLetterTopic() throws Exception {
    kafka.write(
        SinkTestEnvironment.LOGS,
        0,
        TestMonitoringRows.serverLog("a"),
        "{\"message_id\":\"bad\"}",
        TestMonitoringRows.serverLog("b"));
    try (var worker = environment.worker("w-0", Map.of()).start()) {
      eventually().until(() -> count("server_logs") == 2);
      eventually().until(() -> kafka.records(SinkTestEnvironment.DEAD_LETTERS).size() == 1);

      assertThat(kafka.values(SinkTestEnvironment.DEAD_LETTERS))
          .containsExactly("{\"message_id\":\"bad\"}");
      eventually()
          .untilAsserted(
              () -> assertThat(worker.report().at("/counters/deadLettered").asLong()).isEqualTo(1));
    }
  }

  @Test
  void aDroppedTableIsRecreatedAndFilled() throws Exception {
    try (var worker = environment.worker("w-0", Map.of()).start()) {
      environment.write(1, 0, 10);
      eventually().until(() -> count("server_logs") == 10);
      server.query("DROP TABLE " + environment.database() + ".server_logs_rows");
      environment.write(1, 10, 10);

      eventually().until(() -> count("server_logs") == 10);
      assertThat(worker.report().toString())
          .contains("A database, table or setting in ClickHouse is wrong");
    }
  }

  /** One monitoring topic rejects large rows, and the others do not exist. */
  @Test
  void monitoringRowsNeverDelayTheStage() throws Exception {
    kafka.recreateTopic(SinkTestEnvironment.LOGS, 2, Map.of("max.message.bytes", "600"));
    var in = kafka.createTopic(1);
    var out = kafka.createTopic(1);
    try (var worker = environment.logserver("w-0", in, out).start()) {
      kafka.write(in, 0, "a small line");
      eventually().until(() -> kafka.values(out).equals(List.of("a small line")));
      assertThat(kafka.values(SinkTestEnvironment.LOGS))
          .singleElement()
          .asString()
          .contains("\"message_text\":\"a small line\"");

      var large = "x".repeat(2_000);
      kafka.write(in, 0, large, "after it");
      eventually().until(() -> kafka.records(out).size() == 3);

      assertThat(kafka.values(out)).containsExactly("a small line", large, "after it");
      assertThat(kafka.records(SinkTestEnvironment.DEAD_LETTERS)).isEmpty();
      assertThat(kafka.records(SinkTestEnvironment.LOGS)).hasSize(1);
      assertThat(worker.output())
          .contains(
              "disabled writes to monitoring topic clickhouse_server_logs until the worker restarts");
    }
  }

  private boolean isAway(TestWorkerProcess worker, String because) throws IOException {
    return worker.httpStatus("/readyz") == 503
        && worker.report().at("/recovery/detail").asText().contains(because);
  }

  private boolean isCommitted(long all) {
    return kafka.committedOffsets(environment.group(), SinkTestEnvironment.LOGS).values().stream()
            .mapToLong(offset -> offset.offset())
            .sum()
        == all;
  }

  /** The number of inserted rows, including duplicates. */
  private long inserted() {
    return Long.parseLong(ask("SELECT count() FROM @.server_logs_rows"));
  }

  private long count(String table) {
    try {
      return Long.parseLong(ask("SELECT count() FROM @." + table));
    } catch (IllegalStateException notYet) {
      return -1;
    }
  }

  private String ask(String sql) {
    return server.query(sql.replace("@", environment.database()));
  }

  private static ConditionFactory eventually() {
    return await().pollInSameThread().atMost(Duration.ofSeconds(90));
  }
}

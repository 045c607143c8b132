package io.hamstring.e2e.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.hamstring.broker.PostgresServer;
import io.hamstring.operator.telemetry.TimeScale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores the database of the manual's stage, with the manual's commands. */
@Tag("nightly")
@Tag("sql")
class RestoreScenarioTest {

  private static final ConditionFactory EVENTUALLY =
      await().atMost(Duration.ofSeconds(90)).pollInterval(Duration.ofMillis(500));

  private static final String PASSWORD = "secret";
  private static final String DATABASE = "postgres";

  @TempDir Path folder;

  private PostgresServer server;
  private ScenarioCluster cluster;
  private ScenarioPipeline pipeline;

  /** The stage begins at offset 100. */
  @BeforeEach
  void start() throws Exception {
    assumeTrue(
        PostgresServer.programs().isPresent() && Files.exists(UserShell.TOOLS),
        "run .ci/tools first");
    server = new PostgresServer(PASSWORD).with("fsync", "off");
    server.start();
    server.query(
        DATABASE,
        """
        CREATE TABLE accounts (id int, balance bigint CONSTRAINT covered CHECK (balance >= 0));
        INSERT INTO accounts VALUES (1, 0)""");
    cluster = ScenarioCluster.start(folder, new TimeScale(6));
    pipeline = cluster.pipeline("bank");
    cluster.admin().createTopics(List.of(new NewTopic(pipeline.input(), 1, (short) 1))).all().get();
    pay(100, 1_000_000);
    var start = Map.of(new TopicPartition(pipeline.input(), 0), new OffsetAndMetadata(100));
    cluster.admin().alterConsumerGroupOffsets("hamstring_default_bank_balances", start).all().get();
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .withName("bank-database")
            .withNamespace(ScenarioPipeline.NAMESPACE)
            .endMetadata()
            .withData(
                Map.of("password", Base64.getEncoder().encodeToString(PASSWORD.getBytes(UTF_8))));
    pipeline.client().resource(secret.build()).create();
  }

  @AfterEach
  void stop() {
    if (cluster != null) {
      cluster.close();
    }
    if (server != null) {
      server.close();
    }
  }

  @Test
  void eachPaymentIsBookedOnceAfterEachRestore() throws Exception {
    var beforeTheStage = server.backUp(DATABASE);
    createTheManualsStage();
    var older = backUpAfterPaying(30);
    var newer = backUpAfterPaying(60);
    pay(1, -1_000);
    pay(40, 1);
    awaitBalance(100);

    restore(older);
    pipeline.awaitCondition("DataLoss", "True", "DeliveriesLost", "130 to 200", "fromDatabase");
    restore(newer);
    EVENTUALLY.untilAsserted(
        () -> pipeline.awaitCondition("DataLoss", "True", "DeliveriesLost", "160 to 200"));
    assertThat(followTheManual(newer)).contains("would apply up to 41 records");

    assertThat(followTheManual(beforeTheStage)).contains("would apply up to 101 records");
  }

  /** The payment that was rejected has several dead letters, and is allowed before their replay. */
  private String followTheManual(String backup) throws Exception {
    var steps = ManualSection.of("sql.md", "## Recovering from a database restore").blocks("sh");
    var shell = new UserShell(cluster.cluster());
    shell.run(steps.get(0));
    restore(backup);
    shell.run(steps.get(1));
    var dryRun = shell.run(steps.get(2));
    awaitBalance(100);
    pipeline.awaitConditionFalse("DataLoss");
    server.query(DATABASE, "ALTER TABLE accounts DROP CONSTRAINT covered");
    shell.run(steps.get(3));
    assertThat(balance()).isEqualTo(100 - 1_000);
    return dryRun;
  }

  private void createTheManualsStage() throws IOException {
    var stage =
        ManualSection.of("sql.md", "# Writing to a SQL database")
            .blocks("yaml")
            .get(0)
            .replace("jdbc:postgresql://bank-database:5432/bank", server.url(DATABASE))
            .replace("username: balances", "username: " + PostgresServer.USER)
            .replace("[payments]", "[" + pipeline.input() + "]");
    pipeline.create("stages:\n" + stage);
  }

  private void pay(int count, long cents) {
    pipeline.send(
        0, Stream.generate(() -> "{\"account\": 1, \"cents\": " + cents + "}").limit(count));
  }

  private String backUpAfterPaying(long sum) {
    pay(30, 1);
    awaitBalance(sum);
    return server.backUp(DATABASE);
  }

  private void restore(String backup) {
    var emptied = "BEGIN; DROP SCHEMA public CASCADE; CREATE SCHEMA public; ";
    server.query(DATABASE, emptied + backup + "\nCOMMIT;");
  }

  private long balance() {
    return Long.parseLong(server.query(DATABASE, "SELECT balance FROM accounts"));
  }

  private void awaitBalance(long sum) {
    EVENTUALLY.untilAsserted(() -> assertThat(balance()).isEqualTo(sum));
  }
}

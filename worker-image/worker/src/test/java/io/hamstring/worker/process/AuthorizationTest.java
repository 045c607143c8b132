package io.hamstring.worker.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerSecurity;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.TestKafka;
import io.hamstring.worker.process.AclTestWorker.Permission;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs workers on a broker with ACLs, each with one missing permission. */
@Tag("nightly")
class AuthorizationTest {

  private static final int RECORDS = 50;
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Duration SEVERAL_TRIES = Duration.ofMillis(1_500);

  @TempDir static Path shared;
  private static TestKafka kafka;

  @TempDir Path folder;

  @BeforeAll
  static void startBroker() {
    kafka =
        TestKafka.start(
            BrokerOptions.forTests(shared.resolve("broker"))
                .with(BrokerSecurity.scramSha512(Map.of("somebody", "else")).withAcls()));
  }

  @AfterAll
  static void endBroker() {
    kafka.close();
  }

  static Stream<Arguments> rights() {
    return Stream.of(Permission.values())
        .flatMap(
            permission ->
                Stream.of(GroupProtocol.values()).map(each -> Arguments.of(permission, each)));
  }

  @ParameterizedTest
  @MethodSource("rights")
  void aWorkerReportsTheMissingPermissionAndContinuesOnceItIsGranted(
      Permission permission, GroupProtocol protocol) throws Exception {
    try (var aclTestWorker = new AclTestWorker(permission, protocol, kafka, folder)) {
      aclTestWorker.grantOtherPermissions();
      aclTestWorker.write(RECORDS);
      aclTestWorker.start();
      await().atMost(PATIENCE).untilAsserted(aclTestWorker::assertReportsMissingPermission);
      await()
          .during(SEVERAL_TRIES)
          .atMost(PATIENCE)
          .pollInterval(Duration.ofMillis(5))
          .until(() -> !aclTestWorker.report().ready());

      aclTestWorker.grant();
      awaitOutputs(aclTestWorker, RECORDS);
      await().atMost(PATIENCE).until(() -> aclTestWorker.report().ready());

      // Existing connections stay authenticated, because passwords are only checked when a
      // connection is opened.
      if (permission != Permission.CREDENTIALS) {
        aclTestWorker.revoke();
        aclTestWorker.write(RECORDS);
        await().atMost(PATIENCE).untilAsserted(aclTestWorker::assertReportsMissingPermission);
        aclTestWorker.grant();
        awaitOutputs(aclTestWorker, 2 * RECORDS);
      }
      assertThat(aclTestWorker.sources()).doesNotHaveDuplicates();
      assertThat(aclTestWorker.isRunning()).isTrue();
    }
  }

  private static void awaitOutputs(AclTestWorker aclTestWorker, int count) {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(250))
        .untilAsserted(() -> assertThat(aclTestWorker.sources()).hasSize(count));
  }
}

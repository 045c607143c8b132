package io.hamstring.worker.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.RecordFeed;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.TestWorkerSettings;
import io.hamstring.worker.process.TestWorkerProcess;
import io.hamstring.worker.scenario.InjectedFault.FaultAction;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measures how soon a killed worker commits again after a restart in the same pod. */
@Tag("nightly")
class RestartTest {

  private static final Duration PATIENCE = Duration.ofSeconds(90);

  /**
   * Much shorter than the timeouts of sessions and transactions, which are 10 minutes here.
   * Normally it takes 1 s.
   */
  private static final Duration BOUND = Duration.ofMinutes(1);

  @TempDir static Path folder;
  private static TestKafka kafka;

  @BeforeAll
  static void startBroker() {
    // Members send a heartbeat every 5 s, which is Kafka's default.
    kafka =
        TestKafka.start(
            BrokerOptions.forTests(folder.resolve("broker"))
                .with("group.consumer.max.session.timeout.ms", "600000")
                .with("group.consumer.session.timeout.ms", "600000"));
  }

  @AfterAll
  static void endBroker() {
    kafka.close();
  }

  @ParameterizedTest
  @CsvSource({"CONSUMER, false", "CONSUMER, true", "CLASSIC, false", "CLASSIC, true"})
  void aWorkerKilledInATransactionSoonCommitsAgain(GroupProtocol protocol, boolean besideAnother)
      throws Exception {
    var in = kafka.createTopic(2);
    var settings =
        TestWorkerSettings.readingFrom(kafka.broker().bootstrapServers(), protocol, in)
            .writingTo(kafka.createTopic(2))
            .withProcessor(FaultInjectingCopyProcessor.class)
            .settings();
    var own = folder.resolve(protocol + "-" + besideAnother);
    var injectedFault =
        new InjectedFault(
            ProcessingPoint.AFTER_SEND_OFFSETS, FaultAction.HALT, own.resolve("traps"), 1);
    try (var recordFeed = RecordFeed.into(kafka.broker().bootstrapServers(), in, 2);
        var worker = TestWorkerProcess.of("w-0", own, settings);
        var other = TestWorkerProcess.of("w-1", own, settings)) {
      worker
          .withVariable(InjectedFault.VARIABLE, injectedFault.folder().toString())
          .start(FaultInjectingWorkerMain.class);
      if (besideAnother) {
        other.start();
        await().atMost(PATIENCE).until(() -> commits(other));
      }
      await().atMost(PATIENCE).until(() -> commits(worker));
      injectedFault.activate();
      assertThat(worker.process().ended().get(60, TimeUnit.SECONDS).exitValue()).isEqualTo(137);

      worker.start(FaultInjectingWorkerMain.class);
      await().atMost(PATIENCE).until(() -> commits(worker));

      recordFeed.stop();
      var report = worker.report();
      var took =
          Duration.between(
              Instant.parse(report.get("startedAt").asText()),
              Instant.parse(report.get("lastCommitAt").asText()));
      System.out.println(
          "restart: start to commit, "
              + protocol.id()
              + (besideAnother ? ", beside another worker: " : ", alone: ")
              + took.toMillis()
              + " ms");
      assertThat(report.get("restart").asLong()).isEqualTo(2);
      assertThat(took).isLessThan(BOUND);
    }
  }

  private static boolean commits(TestWorkerProcess worker) throws Exception {
    return worker.httpStatus("/report") == 200 && !worker.report().path("lastCommitAt").isNull();
  }
}

package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.WorkerReport.RecoveryReport;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A send from which Kafka's client never returns ends at the producer's own limit. */
class StalledSendTest extends StateScenario {

  /** The transaction times out during the wait, or is still open after it. */
  @ParameterizedTest
  @ValueSource(ints = {30, 600})
  void workerReplacesItsProducerAndRepeatsNothing(int transactionTimeoutSeconds) {
    start(0);
    scenario.kafka.transactionTimeout(Duration.ofSeconds(transactionTimeoutSeconds));
    scenario.kafka.loseAbortMarkers(2, new Random(0));
    scenario.kafka.whileWaiting(worker::runLoopOnce);
    process("a");

    for (int count = 2; count <= 9; count++) {
      worker.client.stallsNextSend = true;
      long writtenAt = scenario.kafka.now();

      assertThat(process("a")).containsExactly("a=" + count);
      assertThat(Duration.ofNanos(scenario.kafka.now() - writtenAt).toSeconds())
          .isBetween(35L, 60L);
    }
    scenario.runFor(Duration.ofSeconds(1));

    assertThat(worker.endedRecoveries)
        .hasSize(8)
        .extracting(RecoveryReport::cause, RecoveryReport::detail)
        .containsOnly(tuple(FailureKind.PRODUCER_LOST, "a send has not returned"));
    assertThat(worker.loggedFailures).isEmpty();
    restart();
    assertThat(process("a")).containsExactly("a=10");
  }
}

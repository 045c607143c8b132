package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.stage.Batch;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The manual's times from a fault to its condition assume that a worker reports these at once. */
class NoticeTimesTest {

  private final Scenario scenario =
      Scenario.of((StageProcessor<Void>) NoticeTimesTest::process, "good");

  private static Result<Void> process(Batch batch, Void state)
      throws ProcessorUnavailableException {
    var result = new Result.Builder();
    for (var record : batch.records()) {
      switch (new String(record.value(), StandardCharsets.UTF_8)) {
        case "refused" -> throw new ProcessorUnavailableException("refused", null);
        case "bad" -> result.reject(record, "bad");
        default -> result.output(Scenario.OUT, null, record.value(), record);
      }
    }
    return result.build();
  }

  private WorkerReport reportOneSecondAfter(Runnable fault) {
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();
    fault.run();
    scenario.runFor(Duration.ofSeconds(1));
    return worker.processingLoop.report();
  }

  @Test
  void aServiceThatIsDown() {
    var report = reportOneSecondAfter(() -> scenario.write(0, "refused"));

    assertThat(report.recovery().cause()).isEqualTo(FailureKind.PROCESSOR_UNAVAILABLE);
  }

  @Test
  void aRejectedRecord() {
    scenario.onPoison = OnPoison.DEFAULT;
    var report = reportOneSecondAfter(() -> scenario.write(0, "bad"));

    assertThat(report.partitions()).anyMatch(one -> one.waitsFor(WaitReason.POISON_RECORD));
  }

  @Test
  void aMissingDeadLetterTopic() {
    scenario.kafka.delete(Scenario.DEAD);
    var report = reportOneSecondAfter(() -> scenario.write(0, "bad"));

    assertThat(report.partitions()).anyMatch(one -> one.waitsFor(WaitReason.DEAD_LETTER_TOPIC));
  }

  @Test
  void recordsThatAreDeletedUnread() {
    var report =
        reportOneSecondAfter(
            () -> {
              scenario.write(0, "lost", "good");
              scenario.kafka.deleteRecordsBefore(Scenario.partition(0), 2);
            });

    assertThat(report.recoveries()).anyMatch(one -> one.cause() == FailureKind.OFFSETS_LOST);
  }
}

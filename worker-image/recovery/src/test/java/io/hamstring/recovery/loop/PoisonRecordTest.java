package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.stage.Batch;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests records that cannot be processed, or whose output cannot be written. */
class PoisonRecordTest {

  @Test
  void aFailingRecordGoesToTheDeadLetterTopicOnce() {
    var scenario =
        Scenario.of(
            CopyProcessor.except(
                record -> record.value() != null && text(record.value()).equals("bad")),
            "good");
    scenario.write(0, "bad");
    scenario.kafka.writeTombstone(Scenario.partition(0));
    scenario.write(0, "also good");
    var worker = scenario.start("pod");
    scenario.runUntilNoLag();
    worker.processingLoop.stop();
    scenario.runUntil(worker.processingLoop::isStopped);
    scenario.start("pod", 2);
    scenario.write(0, "last");

    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("good", null, "also good", "last");
    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("bad");
    var deadLetter = scenario.kafka.outputs(Scenario.DEAD).get(0);
    var headers =
        deadLetter.headers().stream()
            .map(header -> header.name() + "=" + text(header.value()))
            .toList();
    // No other record succeeds meanwhile, so it is tried for the whole tolerance.
    assertThat(headers.toString())
        .contains("topic=in,", "offset=1,", "attempts=30,", "IllegalArgumentException");
  }

  @Test
  void aWorkerOnTrialGivesUpNoRecordUntilItsTrialEnds() {
    var scenario =
        Scenario.of(
            CopyProcessor.except(record -> text(record.value()).equals("bad")),
            "good",
            "bad",
            "last");
    var worker = scenario.start("pod");
    worker.isOnTrial = true;

    scenario.runUntil(
        () ->
            worker.processingLoop.report().partitions().stream()
                .anyMatch(partition -> partition.waitsFor(WaitReason.POISON_RECORD)));
    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();

    worker.isOnTrial = false;
    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("good", "last");
    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("bad");
  }

  @Test
  void aWorkerOnTrialCommitsTheRecordsBeforeARejectedOne() {
    var scenario =
        Scenario.of(
            StageProcessor.of(
                (record, output) -> {
                  if (record.offset() == 25) {
                    output.reject("invalid");
                  } else {
                    output.send(Scenario.OUT, null, record.value());
                  }
                }),
            new String[0]);
    scenario.kafka.maxFetchRecords(100);
    scenario.writeNumbers(0, 50);
    var worker = scenario.start("pod");
    worker.isOnTrial = true;

    scenario.runFor(Duration.ofSeconds(10));

    assertThat(scenario.outputs()).hasSize(25);
    assertThat(worker.processingLoop.report().partitions().get(0).waiting().offset()).isEqualTo(25);
    assertThat(worker.processingLoop.report().partitions().get(0).waiting().code())
        .isEqualTo(ProblemCode.EXPLICIT_REJECTION);
  }

  @Test
  void aStageWithoutAnOutputTopicRequiresAnEdit() {
    var scenario =
        Scenario.of(StageProcessor.of((record, output) -> output.send(null, record.value())), "a");
    var worker = scenario.start("pod");

    scenario.runUntil(() -> !ReportedProblem.in(worker.processingLoop.report()).isEmpty());

    assertThat(ReportedProblem.in(worker.processingLoop.report()))
        .allMatch(
            problem ->
                problem.code() == ProblemCode.NO_OUTPUT_TOPIC
                    && problem.has(ProblemCode.Trait.REQUIRES_EDIT));
  }

  @Test
  void aTooLargeOutputAffectsOnlyItsRecord() {
    var large = String.join("", Collections.nCopies(3_000, "x"));
    var scenario = Scenario.of(CopyProcessor.everything(), "first", large, "third");
    scenario.kafka.create(Scenario.DEAD, 1, 10_000);
    scenario.start("pod");

    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("first", "third");
    assertThat(scenario.kafka.outputs(Scenario.DEAD)).hasSize(1);
    assertThat(scenario.kafka.outputs(Scenario.DEAD).get(0).source().offset()).isEqualTo(1);
    assertThat(scenario.texts(Scenario.DEAD)).containsExactly(large);
  }

  @Test
  void aTooLargeOutputAffectsOnlyItsRecordInANonBlockingStage() {
    var large = String.join("", Collections.nCopies(3_000, "x"));
    var scenario =
        Scenario.of(CopyProcessor.onLoopThread(), "first", large, "third", large, "fifth");
    scenario.kafka.create(Scenario.DEAD, 1, 10_000);
    scenario.start("pod");

    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("first", "third", "fifth");
    assertThat(scenario.kafka.outputs(Scenario.DEAD))
        .extracting(deadLetter -> deadLetter.source().offset())
        .containsExactly(1L, 3L);
  }

  @Test
  void aMissingOrIncompleteResultIsAFailure() {
    List<Supplier<Result<Void>>> mistakes =
        List.of(
            () -> null,
            () -> new Result<>(null, List.of(), List.of(), null),
            () -> new Result<>(Arrays.asList((OutputRecord) null), List.of(), List.of(), null));
    for (var mistake : mistakes) {
      var scenario = Scenario.of((StageProcessor<Void>) (batch, state) -> mistake.get(), "a");
      scenario.start("pod");

      scenario.runUntilNoLag();

      assertThat(scenario.outputs()).isEmpty();
      assertThat(scenario.texts(Scenario.DEAD)).containsExactly("a");
    }
  }

  @Test
  void theNeighboursOfARejectedRecordKeepTheirOutcome() {
    var scenario =
        Scenario.of(
            (StageProcessor<Void>)
                (batch, state) -> {
                  var result = new Result.Builder();
                  for (var record : batch.records()) {
                    switch (text(record.value())) {
                      case "bad" -> result.reject(record, "bad");
                      case "dull" -> result.withoutOutput(record, RecordOutcome.FILTERED, "dull");
                      default -> result.output(Scenario.OUT, null, record.value(), record);
                    }
                  }
                  return result.build();
                },
            "good",
            "dull",
            "bad",
            "dull",
            "good");
    var worker = scenario.start("pod");

    scenario.runUntilNoLag();
    scenario.runFor(Duration.ofSeconds(1));

    var counters = worker.processingLoop.report().counters();
    assertThat(counters.filtered()).isEqualTo(2);
    assertThat(counters.deadLettered()).isEqualTo(1);
    assertThat(scenario.outputs()).containsExactly("good", "good");
  }

  @Test
  void aMissingDeadLetterTopicBlocksOnlyItsPartition() {
    var scenario = Scenario.of(CopyProcessor.except(record -> record.partition().number() == 0));
    scenario.kafka.create(Scenario.IN, 2, 1_000_000);
    scenario.kafka.delete(Scenario.DEAD);
    scenario.write(0, "bad");
    scenario.write(1, "good");
    var worker = scenario.start("pod");

    scenario.runUntil(() -> scenario.outputs().contains("good"));
    scenario.runFor(Duration.ofMinutes(3));
    assertThat(worker.processingLoop.report().partitions().get(0).waiting().detail())
        .contains("topic dead exists");
    assertThat(worker.loggedFailures)
        .anyMatch(logged -> logged.reason().contains("topic dead exists"));
    var committed = scenario.kafka.committed(Scenario.partition(0));
    scenario.kafka.create(Scenario.DEAD, 1, 2_000);
    scenario.runUntilNoLag();

    assertThat(committed).isZero();
    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("bad");
  }

  @Test
  void aCorruptBatchIsSkippedIfRecordsMayBeSkipped() {
    var scenario = Scenario.of(CopyProcessor.everything(), "a", "b", "c", "d", "e", "f");
    scenario.kafka.corrupt(Scenario.partition(0), 2, 5);
    scenario.onPoison = new OnPoison(2, null, OnPoison.Then.SKIP);
    var worker = scenario.start("pod");

    scenario.runUntilNoLag();
    worker.processingLoop.stop();
    scenario.runUntil(worker.processingLoop::isStopped);
    scenario.start("pod", 2);
    scenario.write(0, "g");
    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("a", "b", "f", "g");
    assertThat(Scenario.causes(worker)).isEmpty();
    assertThat(worker.processingLoop.report().lastPoisonRecord().offset()).isEqualTo(2);
  }

  @Test
  void aCorruptBatchIsSkippedWhileTheStateIsRebuilt() {
    var processor = new CountingProcessor();
    var scenario = Scenario.of(processor, "a", "b", "c", "d", "e", "f");
    scenario.kafka.setOffset(Scenario.partition(0), 5);
    scenario.kafka.corrupt(Scenario.partition(0), 2, 4);
    scenario.start("pod");

    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).containsExactly("3 f");
    assertThat(scenario.kafka.outputs(Scenario.DEAD)).isEmpty();
  }

  /** Writes how many records came before each record. */
  private static final class CountingProcessor implements StageProcessor<Integer> {

    @Override
    public int lookBack() {
      return 10;
    }

    @Override
    public Integer initialState() {
      return 0;
    }

    @Override
    public Result<Integer> process(Batch batch, Integer state) {
      var result = new Result.Builder();
      int count = state;
      for (var record : batch.records()) {
        var value = count++ + " " + text(record.value());
        result.output(Scenario.OUT, null, value.getBytes(StandardCharsets.UTF_8), record);
      }
      return result.build(count);
    }
  }

  private static String text(byte[] value) {
    return new String(value, StandardCharsets.UTF_8);
  }
}

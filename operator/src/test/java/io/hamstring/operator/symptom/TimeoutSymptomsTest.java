package io.hamstring.operator.symptom;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.ProcessorKind;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.SlowCalls;
import io.hamstring.contract.report.SlowCalls.Limit;
import io.hamstring.contract.report.SlowCalls.TimedOutCall;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.telemetry.ReportParts;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each condition that a timed-out call causes names the limit and the remedy that works. */
class TimeoutSymptomsTest {

  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final String CAUSE = "exceeded timeouts.maxPollInterval (5m) at Orders.java:7";
  private static final String REMEDY = "increase spec.timeouts.maxPollInterval or fix the hang";

  private ObservedStage stage = new ObservedStage("dead");

  @ParameterizedTest
  @EnumSource(names = {"INPUT_WITHOUT_OUTPUT", "SLOW_BATCHES", "PROCESSOR_UNAVAILABLE"})
  void oneSlowRecordNamesTheLimit(SymptomType type) {
    watch(failing().batchP99(LIMIT), cancelled(1));

    assertThat(messageOf(type))
        .contains("the record at offset 5 of in-0 " + CAUSE, REMEDY)
        .doesNotContain("batch size", "service", "no error");
  }

  @ParameterizedTest
  @EnumSource(names = {"INPUT_WITHOUT_OUTPUT", "SLOW_BATCHES"})
  void aSmallerBatchIsRecommendedForSeveralRecords(SymptomType type) {
    watch(worker().batchP99(LIMIT), cancelled(40));

    assertThat(messageOf(type))
        .contains("40 records from offset 5 of in-0 " + CAUSE, "reduce the batch size")
        .doesNotContain("onPoison");
  }

  @Test
  void aCallThatHasNotReturnedGetsNoAdviceAboutItsSize() {
    watch(worker(), cancelled(0));

    assertThat(messageOf(SymptomType.INPUT_WITHOUT_OUTPUT)).contains(CAUSE, REMEDY);
  }

  @Test
  void aStalledPartitionNamesTheLimit() {
    for (int second = 0; second <= 2000; second += 10) {
      var other = Report.of("w-1", 0).at(second).owning(1).commits(second).report();
      stage.see(
          second,
          StageObservations.at(second)
              .partition(0, 5, 90)
              .partition(1, second, second)
              .worker(other)
              .worker(worker().report(), cancelled(1))
              .member(worker().report().instanceId(), 0));
    }

    assertThat(messageOf(SymptomType.PARTITION_STALLED)).contains(CAUSE, REMEDY);
  }

  @ParameterizedTest
  @EnumSource(names = {"INPUT_WITHOUT_OUTPUT", "POISON_RECORDS"})
  void aSlowRecordThatBlocksItsPartitionGetsTheSameRemedy(SymptomType type) {
    stage = new ObservedStage();
    watch(Report.of("w-0", 0).waiting(0, WaitReason.POISON_RECORD), cancelled(1));

    assertThat(messageOf(type)).contains(REMEDY).doesNotContain("revert");
  }

  @ParameterizedTest
  @CsvSource({
    "SIDECAR, config.sidecar.timeout",
    "SQL, config.timeout",
    "JAVA, the timeout in the stage's code"
  })
  void aResponseTimeoutNamesItsSettingAndItsUpperLimit(ProcessorKind processor, String setting) {
    stage = ObservedStage.of(processor);
    var call = new TimedOutCall(Limit.RESPONSE_TIMEOUT, "in-0", 5, 1, LIMIT, null);
    watch(
        Report.of("w-0", 0).blocked(0, ProblemCode.UNDECIDED, "no response").batchP99(LIMIT),
        new SlowCalls(List.of(call), 1));

    assertThat(
            List.of(
                SymptomType.INPUT_WITHOUT_OUTPUT,
                SymptomType.POISON_RECORDS,
                SymptomType.SLOW_BATCHES))
        .extracting(this::messageOf)
        .allSatisfy(
            message ->
                assertThat(message)
                    .contains("increase " + setting + " (below timeouts.maxPollInterval of 5m)")
                    .doesNotContain("batch size", "onPoison"));
  }

  @ParameterizedTest
  @CsvSource({"1, false", "40, true"})
  void aSlowBatchWithinTheLimitIsOnlyToBeReducedIfItHasSeveralRecords(
      int records, boolean canBeReduced) {
    watch(worker().batchP99(Duration.ofMinutes(3)), new SlowCalls(List.of(), records));

    var message = messageOf(SymptomType.SLOW_BATCHES);
    assertThat(message).contains("increase spec.timeouts.maxPollInterval");
    assertThat(message.contains("reduce the batch size")).as(message).isEqualTo(canBeReduced);
  }

  @Test
  void aWorkerOfAnEarlierReleaseIsStillQuoted() {
    watch(failing().batchP99(LIMIT), null);

    assertThat(messageOf(SymptomType.PROCESSOR_UNAVAILABLE)).contains("the record times out");
    assertThat(messageOf(SymptomType.SLOW_BATCHES))
        .contains("increase spec.timeouts.maxPollInterval");
  }

  private static Report worker() {
    return Report.of("w-0", 0).processing(0);
  }

  private static Report failing() {
    var problem =
        new WorkerProblem(
            WorkerProblem.Kind.NO_RECORD_SUCCEEDS, "the record times out; check the service", T0);
    return worker().diagnostics(ReportParts.problems(List.of(problem)));
  }

  private static SlowCalls cancelled(int records) {
    var call =
        new TimedOutCall(Limit.MAX_POLL_INTERVAL, "in-0", 5, records, LIMIT, "Orders.java:7");
    return new SlowCalls(List.of(call), records);
  }

  private void watch(Report worker, SlowCalls calls) {
    for (int second = 0; second <= 400; second += 10) {
      stage.see(
          second, StageObservations.at(second).partition(0, 5, 90).worker(worker.report(), calls));
    }
  }

  private String messageOf(SymptomType type) {
    var condition = stage.verdict(type);
    assertThat(condition.status()).as(type.id()).isEqualTo(ConditionStatus.TRUE);
    return condition.message();
  }
}

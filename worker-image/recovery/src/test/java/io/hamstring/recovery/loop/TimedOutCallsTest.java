package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.SlowCalls;
import io.hamstring.contract.report.SlowCalls.Limit;
import io.hamstring.contract.report.SlowCalls.TimedOutCall;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.stage.Batch;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.UndecidedFailureException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a worker reports about calls that exceed a time limit. */
class TimedOutCallsTest {

  private static final long SLOW_OFFSET = 4;

  private final Scenario scenario = Scenario.of(new SlowStage());
  private Duration slowTime = SimulatedWorker.UNTIL_INTERRUPTED;
  private Runnable onSlowRecord = () -> {};
  private RuntimeException failure;
  private SimulatedWorker worker;

  TimedOutCallsTest() {
    scenario.onPoison = new OnPoison(3, Scenario.DEAD, OnPoison.Then.STOP);
    scenario.kafka.create(Scenario.IN, 1, 1_000_000);
    scenario.kafka.create(Scenario.DEAD, 1, 100_000);
    scenario.writeNumbers(0, 10);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 4})
  void aSlowRecordIsReportedAndThenBlocksItsPartition(int parallelRecords) {
    scenario.recordLimits = new RecordLimits(parallelRecords, 0);
    worker = scenario.start("pod");

    var first = awaitCallWith(1);
    scenario.runUntil(
        () -> {
          assertThat(timedOut()).hasSize(1);
          return worker.processingLoop.report().partitions().get(0).waiting() != null;
        });

    assertThat(first)
        .returns(Limit.MAX_POLL_INTERVAL, TimedOutCall::limit)
        .returns(Scenario.partition(0).toString(), TimedOutCall::partition)
        .returns(SLOW_OFFSET, TimedOutCall::offset)
        .returns(Scenario.POLL_INTERVAL, TimedOutCall::maxPollInterval);
    var wait = worker.processingLoop.report().partitions().get(0).waiting();
    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();
    assertThat(wait.cause()).isEqualTo(ProblemCode.UNDECIDED);
    assertThat(wait.detail())
        .isEqualTo(
            "java.util.concurrent.TimeoutException: the call exceeded timeouts.maxPollInterval (2m)");
  }

  @Test
  void aSlowBatchWithinTheLimitReportsItsSize() {
    slowTime = Duration.ZERO;
    onSlowRecord = () -> scenario.runFor(Scenario.POLL_INTERVAL.minusSeconds(50));
    worker = scenario.start("pod");

    scenario.runUntilNoLag();
    scenario.runFor(Duration.ofSeconds(1));

    assertThat(worker.processingLoop.report().extensions().slowCalls())
        .isEqualTo(new SlowCalls(List.of(), 4));
  }

  @Test
  void theFirstCancellationReportsItsRecordsAndBlamesNone() {
    worker = scenario.start("pod");

    var call = awaitCallWith(4);

    assertThat(worker.interrupts).isOne();
    assertThat(call.offset()).isEqualTo(3);
  }

  @Test
  void aCallThatIgnoresItsInterruptionIsReported() {
    worker = scenario.start("pod");
    worker.batchesHang = true;

    assertThat(awaitCallWith(0).limit()).isEqualTo(Limit.MAX_POLL_INTERVAL);
  }

  @Test
  void theReportEndsWhenTheRecordSucceeds() {
    worker = scenario.start("pod");
    awaitCallWith(1);

    slowTime = Duration.ZERO;
    scenario.runUntilNoLag();
    scenario.runFor(Duration.ofSeconds(1));

    assertThat(timedOut()).isEmpty();
    assertThat(scenario.outputs()).hasSize(10);
  }

  @Test
  void aRecordThatBlocksItsPartitionIsStillListed() {
    scenario.onPoison = new OnPoison(3, null, OnPoison.Then.STOP);
    worker = scenario.start("pod");
    awaitCallWith(1);

    scenario.runUntil(() -> worker.processingLoop.report().partitions().get(0).waiting() != null);

    assertThat(timedOut()).singleElement().returns(SLOW_OFFSET, TimedOutCall::offset);
  }

  /** Operators before 0.7.0 read no slow calls, and quote this detail. */
  @Test
  void theDetailNamesTheRemedyAndContainsNoPhraseOfAnotherCause() {
    scenario.onPoison =
        scenario.onPoison.withRetries(
            1, new OnPoison.Retry(Duration.ZERO, Duration.ZERO, Duration.ofHours(1)));
    worker = scenario.start("pod");
    var kind = WorkerProblem.Kind.NO_RECORD_SUCCEEDS;
    scenario.runUntil(() -> worker.processingLoop.report().diagnostics().problem(kind).isPresent());

    var detail = worker.processingLoop.report().diagnostics().problem(kind).orElseThrow().detail();

    assertThat(detail).contains("increase timeouts.maxPollInterval").doesNotContain("service");
    assertThat(worker.processingLoop.report().diagnostics().problem(kind).orElseThrow().code())
        .isEqualTo(ProblemCode.NO_RECORD_SUCCEEDS);
  }

  @Test
  void aResponseTimeoutIsReportedAndNeverGivenUp() {
    slowTime = Duration.ZERO;
    failure =
        new UndecidedFailureException(
            "no response", new IllegalStateException(new SocketTimeoutException()));
    worker = scenario.start("pod");

    assertThat(awaitCallWith(1))
        .returns(Limit.RESPONSE_TIMEOUT, TimedOutCall::limit)
        .returns(SLOW_OFFSET, TimedOutCall::offset);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void otherFailuresAreNoTimedOutCalls(boolean isServiceTimeout) {
    slowTime = Duration.ZERO;
    failure =
        isServiceTimeout
            ? new IllegalStateException(new SocketTimeoutException())
            : new UndecidedFailureException("SQL state XX001", null);
    worker = scenario.start("pod");

    scenario.runFor(Duration.ofSeconds(30));

    assertThat(worker.loggedFailures).isNotEmpty();
    assertThat(worker.processingLoop.report().extensions().slowCalls()).isNull();
  }

  private List<TimedOutCall> timedOut() {
    var calls = worker.processingLoop.report().extensions().slowCalls();
    return calls == null ? List.of() : calls.timedOut();
  }

  private TimedOutCall awaitCallWith(int records) {
    scenario.runUntil(() -> timedOut().stream().anyMatch(call -> call.records() == records));
    return timedOut().get(0);
  }

  /** Copies records, but takes long or fails if the batch contains the slow one. */
  private final class SlowStage implements StageProcessor<Void> {

    @Override
    public Result<Void> process(Batch batch, Void state) {
      if (batch.records().stream().anyMatch(record -> record.offset() == SLOW_OFFSET)) {
        if (failure != null) {
          throw failure;
        }
        onSlowRecord.run();
        worker.takes(slowTime, () -> {});
      }
      var result = new Result.Builder();
      batch.records().forEach(record -> result.output(Scenario.OUT, null, record.value(), record));
      return result.build();
    }
  }
}

package io.hamstring.operator.status;

import static io.hamstring.operator.symptom.SymptomType.EVENT_TIME_STALLED;
import static io.hamstring.operator.symptom.SymptomType.INPUT_WITHOUT_OUTPUT;
import static io.hamstring.operator.symptom.SymptomType.LATE_RECORDS;
import static io.hamstring.operator.symptom.SymptomType.POISON_RECORDS;
import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.BlockedTimer;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.TimeReport.Timers;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.operator.status.SimulatedChain.Input;
import io.hamstring.operator.symptom.ConditionStatus;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.TopicRetention;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The conditions of a sorted chain, with faults and with the harmless situations like them. */
class EventTimeConditionsTest {

  private final SimulatedChain chain = SimulatedChain.running();

  private static PartitionWait waitFor(ProblemCode general) {
    return PartitionWait.of(general, 0, "as the worker said", T0);
  }

  private static void pace(Input input) {
    input.isPaced = true;
    input.arriving = 50;
  }

  private String stall(SimulatedChain.Stage stage) {
    return stage.problem(EVENT_TIME_STALLED).message();
  }

  private ConditionStatus statusOfStall() {
    return chain.state().conditions().conditions().get("EventTimeStalled").observed().status();
  }

  @Test
  void aBlockedPartitionIsNamedAtTheRootAndOnlyItAlerts() {
    chain.first.input(1).wait = waitFor(ProblemCode.POISON_RECORD);
    chain.first.input(1).arriving = 5;
    chain.run(10);
    pace(chain.first.input(0));

    assertThat(chain.secondsUntil(EVENT_TIME_STALLED)).isEqualTo(45);
    chain.run(400);

    assertThat(chain.problems(EVENT_TIME_STALLED)).hasSize(1);
    assertThat(stall(chain.first))
        .startsWith("stage first holds back event time in in-1 at 2026-01-01T00:")
        .contains("stage sorted cannot write", "is blocked; see the PoisonRecords condition");
    assertThat(chain.first.problem(INPUT_WITHOUT_OUTPUT).message()).contains("of them in in-1");
    assertThat(chain.alerts()).containsExactly("first PartitionBlocked");

    chain.first.input(1).wait = null;
    chain.first.input(0).isPaced = false;
    chain.run(20);
    assertThat(chain.problems(EVENT_TIME_STALLED)).isEmpty();
  }

  @Test
  void aSuspendedStageIsTheCauseUntilItIsResumed() {
    chain.suspendFirstStage(true);
    chain.run(60);
    assertThat(stall(chain.first)).contains("The stage is suspended; resume it");

    chain.restartOperator();
    for (int poll = 0; poll < 14; poll++) {
      assertThat(statusOfStall()).isEqualTo(ConditionStatus.TRUE);
      chain.run(5);
    }
    chain.suspendFirstStage(false);
    chain.run(15);

    assertThat(statusOfStall()).isEqualTo(ConditionStatus.FALSE);
    assertThat(chain.raised()).containsExactly("first EventTimeStalled");
  }

  @Test
  void aSuspendedPipelineHasNoStallEvenWhileItsWorkersStartAgain() {
    chain.suspendPipeline(true);
    chain.run(400);
    chain.first.hasWorker = false;
    chain.suspendPipeline(false);
    chain.run(120);
    chain.first.hasWorker = true;
    chain.run(60);

    assertThat(chain.raised()).isSubsetOf("first WorkersNotReady");
  }

  @Test
  void aWorkerWithoutEventTimeIsNamedAlthoughItCommits() {
    chain.second.publishesTime = false;
    chain.second.inputs.forEach(input -> input.arriving = 10);

    chain.run(60);

    assertThat(stall(chain.second))
        .contains("in keyed-0 and 1 more, so", "second-0 publishes no event time", "rebuild");
    assertThat(chain.alerts()).containsExactly("second TimeNotPublished");
  }

  @Test
  void aRunningStageHasTimeToLearnThatItHasJoinedAChain() {
    var joined = new SimulatedChain();
    joined.first.publishesTime = false;
    joined.run(120);
    assertThat(joined.raised()).isEmpty();

    joined.run(60);
    assertThat(joined.alerts()).containsExactly("first TimeNotPublished");
  }

  @Test
  void anAddedPartitionIsNamedOnlyIfItStaysWithoutAWorker() {
    var added = new Input();
    added.isOwned = false;
    chain.first.inputs.add(added);
    chain.run(60);
    assertThat(chain.raised()).isEmpty();

    chain.run(5);

    assertThat(stall(chain.first)).contains("in in-2, so", "The partition was added");
    assertThat(chain.alerts()).containsExactly("first TimeHeldByNewPartition");
  }

  @Test
  void anOutputThatIsUnfitForSortingIsReportedUntilItIsFixed() {
    chain.sort.unfitOutput = TopicRetention.describeAppendTime("out");
    chain.run(60);

    assertThat(chain.raised()).containsExactly("sorted Misconfigured");
    assertThat(chain.sort.problem(SymptomType.MISCONFIGURED).message())
        .contains("stage sorted: topic out has message.timestamp.type=LogAppendTime");

    chain.sort.unfitOutput = null;
    chain.run(60);

    assertThat(chain.problems(SymptomType.MISCONFIGURED)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSortThatWaitsForItsRaisedLatenessIsNotStalled(boolean readsSource) {
    if (readsSource) {
      chain.letSortReadASource();
      chain.sort.inputs.forEach(input -> input.followsClock = true);
    }

    chain.raiseLateness();
    chain.run(600);

    assertThat(chain.raised()).isEmpty();
  }

  @Test
  void aSortThatFallsBehindTheClockOfItsSourceIsStalled() {
    chain.letSortReadASource();
    chain.sort.input(0).followsClock = true;
    chain.sort.input(0).holdsTime = true;

    chain.run(90);

    assertThat(chain.raised()).containsExactly("sorted EventTimeStalled");
  }

  @Test
  void timeCommitsOfAnIdlePartitionHideNoStageThatCommitsNoRecords() {
    chain.first.input(0).arriving = 50;
    chain.first.input(0).capacity = 0;

    chain.run(70);

    assertThat(chain.first.problem(INPUT_WITHOUT_OUTPUT).message())
        .contains("has committed nothing", "in-0");
  }

  @Test
  void aFullSortIsItsOwnRoot() {
    chain.sort.input(0).wait =
        waitFor(ProblemCode.STATE_MEMORY).withCode(ProblemCode.SORT_BUFFER_FULL);

    chain.run(60);

    assertThat(stall(chain.sort)).contains("rekeyed-0", "buffer is full; see the StateDegraded");
    assertThat(chain.alerts()).containsExactly("sorted StateMemoryFull");
  }

  @Test
  void anOpenTransactionAlertsWithoutTheLagOfThePacedPartition() {
    chain.first.input(0).holdsTime = true;
    chain.first.input(0).hiddenByTransaction = 3;
    chain.run(5);
    pace(chain.first.input(1));

    chain.run(400);
    chain.restartOperator();
    chain.run(120);

    assertThat(stall(chain.first)).contains("in-0", "An open transaction hides the records");
    assertThat(chain.raised()).containsExactly("first EventTimeStalled");
  }

  @Test
  void aWorkerThatCannotReadItsUpstreamIsTheRoot() {
    chain.second.readFailure = "Group authorization failed";

    chain.run(60);

    assertThat(stall(chain.second)).contains("from Kafka: Group authorization failed; check");
    assertThat(chain.raised()).containsExactly("second EventTimeStalled");
  }

  @Test
  void dueRecordsThatAreNotWrittenAreWaitingWork() {
    var input = chain.sort.input(1);
    input.holdsTime = true;
    input.hasDueWork = true;
    input.buffered = 7;

    chain.run(60);

    assertThat(chain.sort.problem(INPUT_WITHOUT_OUTPUT).message())
        .contains("while buffered records of rekeyed-1 are due");
    assertThat(stall(chain.sort)).contains("sorted-0 is not writing records that are due");
    assertThat(chain.alerts()).containsExactly("sorted NothingCommitted");
  }

  @Test
  void aDueRecordThatFailsOffersNoSkipAndClearsWithoutNewInput() {
    var input = chain.sort.input(1);
    input.hasDueWork = true;
    input.wait = waitFor(ProblemCode.DUE_WORK_FAILED);
    chain.run(120);
    assertThat(chain.alerts()).containsExactly("sorted DueRecordFails");
    assertThat(chain.problems(SymptomType.values()))
        .noneMatch(problem -> problem.message().contains("skip"));

    input.hasDueWork = false;
    input.wait = null;
    chain.run(30);

    assertThat(chain.problems(SymptomType.values())).isEmpty();
  }

  @Test
  void overdueTimersThatDoNotFireAreWaitingWork() {
    var input = chain.second.input(1);
    input.holdsTime = true;
    input.hasDueWork = true;
    input.timers = new Timers(7, 7, 0, null);

    chain.run(60);

    assertThat(chain.second.problem(INPUT_WITHOUT_OUTPUT).message())
        .contains("while timers of keyed-1 are due");
    assertThat(stall(chain.second)).contains("second-0 is not firing timers that are due");
    assertThat(chain.alerts()).containsExactly("second NothingCommitted");
  }

  /** Each timer sets its successor, so only the number of firings changes. */
  @ParameterizedTest
  @ValueSource(ints = {0, 500})
  void manyTimersOfOneTimeAreNoStallWhileTheyFire(int waitingRecords) {
    var input = chain.second.input(1);
    input.holdsTime = true;
    input.hasDueWork = true;
    input.end = waitingRecords;
    input.capacity = 0;

    for (int poll = 0; poll < 40; poll++) {
      input.timers = new Timers(1_000_000, Timers.MAX_OVERDUE, poll, null);
      chain.run(5);
    }

    assertThat(chain.raised()).isEmpty();
  }

  @Test
  void aFailingTimerOffersItsOwnSkipAndClearsWithoutNewInput() {
    var timer = BlockedTimer.of(new byte[] {'k'}, "unpaid", 5);
    var input = chain.second.input(1);
    input.hasDueWork = true;
    input.timers = new Timers(1, 1, 0, timer);
    input.wait = waitFor(ProblemCode.TIMER_FAILED);
    chain.run(120);
    assertThat(chain.alerts()).containsExactly("second PartitionBlocked");
    assertThat(chain.second.problem(SymptomType.POISON_RECORDS).message())
        .contains("--action skipTimer --topic keyed --partition 1 --timer " + timer.id())
        .doesNotContain("--offset");

    input.hasDueWork = false;
    input.timers = new Timers(0, 0, 0, null);
    input.wait = null;
    chain.run(150);

    assertThat(chain.problems(SymptomType.values())).isEmpty();
  }

  @Test
  void dueRecordsWithOneTimestampAreNoStallWhileTheyAreWritten() {
    var input = chain.sort.input(1);
    input.holdsTime = true;
    input.hasDueWork = true;

    for (input.buffered = 100; input.buffered > 0; input.buffered--) {
      chain.run(5);
    }

    assertThat(chain.raised()).isEmpty();
  }

  /** The time of the first partition advances every three minutes, and paces the other one. */
  @Test
  void aSlowBacklogRaisesNothingFromTheFirstStartAndAcrossARestart() {
    var backlog = new SimulatedChain();
    var slow = backlog.first.input(0);
    slow.end = 1_000_000;
    slow.capacity = 30;
    slow.holdsTime = true;
    backlog.run(5);
    pace(backlog.first.input(1));

    for (int block = 0; block < 4; block++) {
      backlog.run(180);
      slow.time = T0.minusSeconds(9000 - block);
      if (block == 2) {
        backlog.restartOperator();
      }
    }

    assertThat(backlog.raised()).isEmpty();
  }

  @Test
  void anOverloadIsReportedAlthoughItsPartitionsTakeTurnsAtBeingPaced() {
    for (var input : chain.first.inputs) {
      input.arriving = 100;
      input.capacity = 20;
    }

    for (int turn = 0; turn < 50; turn++) {
      chain.first.input(turn % 2).isPaced = true;
      chain.first.input(1 - turn % 2).isPaced = false;
      chain.run(10);
    }

    assertThat(chain.alerts()).containsExactly("first TooFewWorkers");
  }

  @Test
  void aWorkerThatIsReplacedRaisesNothing() {
    chain.second.hasWorker = false;
    chain.run(45);
    chain.second.hasWorker = true;
    chain.second.inputs.forEach(input -> input.isOwned = false);
    chain.run(25);
    chain.second.inputs.forEach(input -> input.isOwned = true);
    chain.run(60);

    assertThat(chain.raised()).isEmpty();
  }

  @Test
  void withoutKafkaTheTimeIsUnknownAndAStallStays() {
    chain.setKafkaDown(true);
    chain.run(120);
    assertThat(statusOfStall()).isEqualTo(ConditionStatus.UNKNOWN);

    chain.setKafkaDown(false);
    chain.first.input(0).holdsTime = true;
    chain.run(90);
    chain.setKafkaDown(true);
    chain.run(120);
    assertThat(statusOfStall()).isEqualTo(ConditionStatus.TRUE);
  }

  @Test
  void rejectedLateRecordsRaiseOnlyTheirOwnCondition() {
    chain.rejectLateRecords();
    chain.sort.lateRecords = 3;
    chain.run(5);
    assertThat(chain.sort.problem(LATE_RECORDS).message())
        .contains("has dead-lettered 3 late records in the last 10m", "lateness of 30s");
    assertThat(chain.alerts()).containsExactly("sorted LateRecordsRejected");

    chain.sort.deadLetters++;
    chain.run(5);
    assertThat(chain.sort.problem(POISON_RECORDS).message()).contains("dead-lettered 1 record ");
  }

  @Test
  void forwardedLateRecordsHideNoDeadLetterAndOutlastARestart() {
    chain.sort.lateRecords = 2;
    chain.sort.deadLetters = 1;
    chain.run(5);
    assertThat(chain.alerts())
        .containsExactly("sorted LateRecordsForwarded", "sorted RecordsSkipped");

    chain.restartOperator();
    chain.run(300);
    assertThat(chain.problems(LATE_RECORDS)).hasSize(1);
    chain.run(330);
    assertThat(chain.problems(LATE_RECORDS)).isEmpty();
  }
}

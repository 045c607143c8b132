package io.hamstring.operator.symptom;

import static io.hamstring.operator.symptom.ObservedStage.caughtUp;
import static io.hamstring.operator.telemetry.StageObservations.T0;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.ProcessorKind;
import io.hamstring.contract.report.BlockedTimer;
import io.hamstring.contract.report.OffsetJump;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.SlowCalls;
import io.hamstring.contract.report.SlowCalls.Limit;
import io.hamstring.contract.report.SlowCalls.TimedOutCall;
import io.hamstring.contract.report.StateReport;
import io.hamstring.contract.report.TimeReport;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.condition.WorkersSymptom;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.status.SimulatedChain;
import io.hamstring.operator.symptom.SymptomEvaluator.MonitoredStage;
import io.hamstring.operator.telemetry.ClusterConnectivity;
import io.hamstring.operator.telemetry.FencingStatus;
import io.hamstring.operator.telemetry.FencingStatus.GhostKind;
import io.hamstring.operator.telemetry.GroupMembers.GroupMember;
import io.hamstring.operator.telemetry.KafkaContent;
import io.hamstring.operator.telemetry.MaybeUnknownLong;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.ReportParts;
import io.hamstring.operator.telemetry.StageChangelogs;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StageRetention;
import io.hamstring.operator.telemetry.StageTransactions;
import io.hamstring.operator.telemetry.StageTransactions.BlockedPartition;
import io.hamstring.operator.telemetry.StageTransactions.OpenTransaction;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TableWorkers;
import io.hamstring.operator.telemetry.TopicProblem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Raises each problem with the real rules, and collects the conditions. */
final class ProblemExamples {

  /** Stands for a quoted error. */
  static final String ERROR = "<error>";

  /** Stands for a text of a worker or another package that has its own action. */
  static final String ADVICE = ERROR + "; <action>";

  private static final Duration HOUR = Duration.ofHours(1);

  private final List<ObservedCondition> found = new ArrayList<>();

  private ProblemExamples() {}

  static List<ObservedCondition> all() {
    var examples = new ProblemExamples();
    examples.kafkaRefuses();
    examples.workersRecover();
    examples.recordsWait();
    examples.recordsFail();
    examples.callsTimeOut();
    examples.stateIsDamaged();
    examples.tablesAreAwaited();
    examples.groupHasTrouble();
    examples.historyIsLost();
    examples.retentionEnds();
    examples.lagGrows();
    examples.podsFail();
    examples.timeStandsStill();
    return examples.found.stream()
        .filter(one -> one.status() == ConditionStatus.TRUE)
        .distinct()
        .toList();
  }

  private void kafkaRefuses() {
    for (var state : ClusterConnectivity.State.values()) {
      var detail = state == ClusterConnectivity.State.INCOMPATIBLE ? ADVICE : ERROR;
      see(caughtUp(0).cluster(new ClusterConnectivity(state, detail)));
    }
    for (var kind : TopicProblem.Kind.values()) {
      var detail = kind == TopicProblem.Kind.UNFIT_FOR_SORTING ? ADVICE : ERROR;
      see(caughtUp(0).topicProblem("in", kind, detail));
    }
    see(caughtUp(0).unknown(1, MaybeUnknownLong.NO_ANSWER));
    see(caughtUp(0).unknown(1, MaybeUnknownLong.UNVERIFIED));
    see(caughtUp(0).missingPermission("Describe on group g"));
    see(caughtUp(0).fencing(new FencingStatus(List.of(), List.of("Read on group g"))));
  }

  private void workersRecover() {
    for (var kind : FailureKind.values()) {
      waitFor(
          60,
          kind == FailureKind.OFFSETS_LOST
              ? worker().recovering(kind, ProblemCode.RECORDS_DELETED, 0, ERROR)
              : worker().recovering(kind, 0, ERROR));
    }
    for (var code : EnumSet.range(ProblemCode.SERVICE_UNAVAILABLE, ProblemCode.DATABASE_BEHIND)) {
      boolean hasAdvice =
          code == ProblemCode.SIDECAR_SETTING || code == ProblemCode.APPLIED_BY_OTHER_GROUP;
      see(worker().unavailable(code, hasAdvice ? ADVICE : ERROR));
    }
    watch(
        ObservedStage.of(ProcessorKind.CLICKHOUSE_SINK),
        0,
        at -> caughtUp(0, worker().unavailable(null, ADVICE)));
    for (var code : EnumSet.range(ProblemCode.LOG_END, ProblemCode.RECORDS_DELETED)) {
      see(worker().recovered(FailureKind.OFFSETS_LOST, code, 0, ERROR));
    }
  }

  private void callsTimeOut() {
    var problem = new WorkerProblem(WorkerProblem.Kind.NO_RECORD_SUCCEEDS, ADVICE, T0);
    var failing = worker().batchP99(HOUR).diagnostics(ReportParts.problems(List.of(problem)));
    seeTimeout(ProcessorKind.JAVA, failing, Limit.MAX_POLL_INTERVAL, 1);
    seeTimeout(ProcessorKind.JAVA, worker().batchP99(HOUR), Limit.MAX_POLL_INTERVAL, 9);
    var blocked = worker().waiting(0, WaitReason.POISON_RECORD);
    seeTimeout(ProcessorKind.JAVA, blocked, Limit.MAX_POLL_INTERVAL, 1);
    var undecided = worker().blocked(0, ProblemCode.UNDECIDED, ERROR);
    seeTimeout(ProcessorKind.SIDECAR, undecided, Limit.RESPONSE_TIMEOUT, 1);
  }

  private void seeTimeout(ProcessorKind processor, Report worker, Limit limit, int records) {
    var call = new TimedOutCall(limit, "in-0", 5, records, HOUR, ERROR);
    var calls = new SlowCalls(List.of(call), records);
    watch(
        ObservedStage.of(processor),
        60,
        at -> StageObservations.at(at).partition(0, 5, 90).worker(worker.report(), calls));
  }

  private void recordsWait() {
    var withAction =
        Set.of(
            WorkerProblem.Kind.NO_RECORD_SUCCEEDS,
            WorkerProblem.Kind.DATABASE_AHEAD,
            WorkerProblem.Kind.LOOKUP_TABLE,
            WorkerProblem.Kind.TRANSACTION_NOT_ENDED);
    for (var kind : WorkerProblem.Kind.values()) {
      var problem = new WorkerProblem(kind, withAction.contains(kind) ? ADVICE : ERROR, T0);
      waitFor(60, worker().diagnostics(ReportParts.problems(List.of(problem))));
    }
    var refusal = new WorkerProblem(WorkerProblem.Kind.TRANSACTION_REFUSED, ERROR, T0);
    waitFor(
        60,
        worker()
            .at(60)
            .recovering(FailureKind.TRANSPORT_LOST, 0, ERROR)
            .diagnostics(ReportParts.problems(List.of(refusal))));
    for (var reason : WaitReason.values()) {
      waitFor(60, worker().waiting(0, reason));
    }
    for (var isHanging : List.of(false, true)) {
      var open = List.of(new OpenTransaction(41, "billing-3", T0.minus(HOUR), isHanging));
      var blocked = new BlockedPartition(new Partition("in", 0), 7, T0, open, null);
      see(caughtUp(0).transactions(new StageTransactions(List.of(blocked), List.of())));
    }
    watch(
        new ObservedStage(),
        100,
        at -> StageObservations.at(at).partition(0, 5, 90).partition(1, at, 900).member("w-0", 0));
  }

  private void tablesAreAwaited() {
    for (var cause : TableWorkers.WAIT_CAUSES) {
      var blocked = TableWorkers.waiting(worker().blocked(0, cause, ADVICE), cause, ADVICE);
      watch(
          new ObservedStage(),
          60,
          at ->
              StageObservations.at(at).partition(0, 5, 90).worker(blocked.at(T0.plusSeconds(at))));
    }
  }

  private void recordsFail() {
    var sql =
        new MonitoredStage(
            "dns", "detector", "p-detector", "dead", ProcessorKind.SQL, StagePace.UNLIMITED);
    for (var stage : List.of(new ObservedStage(), new ObservedStage(sql, 0))) {
      var failed = worker().recordsIn(1000).deadLettered(2).invalid(200).filtered(200);
      watch(stage, 5, at -> caughtUp(at, at == 0 ? worker() : failed));
    }
    see(worker().atLimit(0, 5));
    see(worker().state(null, null).waiting(0, WaitReason.POISON_RECORD));
    see(worker().onTrial(ERROR).waiting(0, WaitReason.POISON_RECORD));
    watch(
        new ObservedStage("dead"),
        0,
        at -> caughtUp(at, worker().waiting(0, WaitReason.POISON_RECORD)));
  }

  private void stateIsDamaged() {
    var withAction =
        Set.of(
            ProblemCode.STATE_MISMATCH,
            ProblemCode.STATE_RESTORE,
            ProblemCode.POSSIBLE_OUTAGE,
            ProblemCode.WORKER_CRASHES,
            ProblemCode.DEAD_LETTER_REFUSED,
            ProblemCode.CORRUPT_BATCH,
            ProblemCode.OVERSIZED_BATCH);
    for (var cause : ProblemCode.values()) {
      if (cause.waitReason() != null && !cause.name().equals(cause.waitReason().name())) {
        see(worker().blocked(0, cause, withAction.contains(cause) ? ADVICE : ERROR));
      }
    }
    var grown = PartitionWait.of(ProblemCode.STATE_MISMATCH, 5, ADVICE, T0);
    see(worker().blocked(0, grown.withCode(ProblemCode.PARTITIONS_ADDED)));
    for (var kind : StateReport.Warning.Kind.values()) {
      var warnings = List.of(new StateReport.Warning(kind, ADVICE, T0));
      var state = new StateReport(1, 100, 1, 0, 0, Duration.ZERO, null, 0, null, warnings);
      see(worker().diagnostics(ReportParts.state(state)));
    }
    see(worker().state(ERROR, null));
    see(worker().state(null, new StateReport.Loss("in", 3, true, ERROR, T0)));
    see(caughtUp(0).changelogs(new StageChangelogs(List.of(), List.of("changelog"), List.of())));
  }

  private void groupHasTrouble() {
    var member = new GroupMember("m-1", "w-9", "c", "/10.0.0.7", Set.of(new Partition("in", 2)));
    for (var kind : GhostKind.values()) {
      var ghost = new FencingStatus.GhostMember(kind, member, T0.minusSeconds(50));
      see(caughtUp(0).fencing(new FencingStatus(List.of(ghost), List.of())));
    }
    see(caughtUp(0).sharing("topic t", new PipelineKey("dns", "twin")));
    see(worker().pollIntervalMax(HOUR).batchP99(HOUR));
    var unstable = worker();
    watch(
        new ObservedStage(),
        120,
        at -> {
          if (at % 40 == 0) {
            unstable.recovered(FailureKind.MEMBERSHIP_LOST, at, ERROR).aborts(at);
          }
          return StageObservations.at(at).partition(0, 0, 10 + at).worker(unstable.report());
        });
  }

  private void historyIsLost() {
    Stream.of(
            new KafkaContent("B"),
            new KafkaContent("A").workerCommits(0, 400),
            new KafkaContent("A").workerCommits(0, 400).logEnds(0, 1000))
        .forEach(
            after -> {
              var before = new KafkaContent("A").workerCommits(0, 1000);
              watch(new ObservedStage(), 20, at -> (at < 10 ? before : after).polledAt(at));
            });
    var jump = new OffsetJump(OffsetJump.Kind.OFFSET_VANISHED, "in", 0, -1, 10, T0);
    see(worker().diagnostics(ReportParts.jumps(List.of(jump))));
  }

  private void retentionEnds() {
    var retention =
        new StageRetention(
            "group",
            Duration.ofMinutes(1),
            Map.of("in", HOUR),
            Map.of("out", HOUR),
            Map.of(new Partition("in", 0), 50L),
            Set.of());
    UnaryOperator<StageObservations> expiring = poll -> poll.retention(retention);
    watch(new ObservedStage(), 30, at -> expiring.apply(caughtUp(at)));
    watch(
        new ObservedStage(),
        5,
        at -> expiring.apply(StageObservations.at(at).partition(0, at == 0 ? 100 : -1, 100)));
    see(expiring.apply(StageObservations.at(0).partition(0, 20, 40, 100)));
    see(expiring.apply(caughtUp(0, worker().diagnostics(ReportParts.recordAge(HOUR)))));
  }

  private void lagGrows() {
    var both = worker().owning(0).owning(1);
    fallBehind(0, 20, 0, both);
    fallBehind(0, 20, 1, both);
    fallBehind(2, 20, 1, both);
    fallBehind(0, 1, 1, both);
    fallBehind(0, 20, 17, both);
    fallBehind(0, 20, 1, worker().owning(0), Report.of("w-1", 1).owning(1));
  }

  /** The first partition gets 20 records per second, and the second one {@code arriving}. */
  private void fallBehind(int limit, long arriving, long processed, Report... workers) {
    var pace = new StagePace(Duration.ZERO, limit, false, Optional.of(Duration.ofSeconds(30)));
    watch(
        new ObservedStage(
            new MonitoredStage("dns", "detector", "p-detector", null, ProcessorKind.JAVA, pace), 0),
        400,
        at -> {
          var poll =
              StageObservations.at(at)
                  .partition(0, processed * at, 20L * at)
                  .partition(1, processed * at, arriving * at);
          Stream.of(workers).forEach(worker -> poll.worker(worker.report()));
          return poll;
        });
  }

  private void podsFail() {
    var workers =
        new StageWorkerStatus("detector", 2, 0, 0, StagePhase.RUNNING, null, "", false, List.of());
    Stream.of(workers, workers.withRolloutFailed(ADVICE), workers.withRolloutHalted(ERROR))
        .forEach(one -> found.add(WorkersSymptom.of(one, List.of(), T0)));
  }

  private void timeStandsStill() {
    var added = new SimulatedChain.Input();
    added.isOwned = false;
    var full = PartitionWait.of(ProblemCode.STATE_MEMORY, 5, ERROR, T0);
    Stream.<Consumer<SimulatedChain>>of(
            chain -> chain.suspendFirstStage(true),
            chain -> chain.first.publishesTime = false,
            chain -> chain.first.inputs.add(added),
            chain -> chain.first.input(0).holdsTime = true,
            chain -> chain.first.input(0).isOwned = false,
            chain -> chain.second.readFailure = ERROR,
            chain -> chain.sort.input(0).wait = full.withCode(ProblemCode.SORT_BUFFER_FULL),
            chain -> {
              var timer = BlockedTimer.of(new byte[0], "unpaid", 5);
              chain.second.input(0).timers = new TimeReport.Timers(1, 1, 0, timer);
              chain.second.input(0).wait = PartitionWait.of(ProblemCode.TIMER_FAILED, 0, ERROR, T0);
            },
            chain -> chain.sort.lateRecords++,
            chain -> {
              chain.rejectLateRecords();
              chain.sort.lateRecords++;
            })
        .forEach(
            fault -> {
              var chain = new SimulatedChain();
              chain.run(60);
              fault.accept(chain);
              chain.run(90);
              found.addAll(chain.problems(SymptomType.values()));
            });
  }

  private static Report worker() {
    return Report.of("w-0", 1);
  }

  private void see(Report worker) {
    see(caughtUp(0, worker));
  }

  private void see(StageObservations poll) {
    watch(new ObservedStage(), 0, at -> poll);
  }

  private void waitFor(int seconds, Report worker) {
    watch(
        new ObservedStage(),
        seconds,
        at -> StageObservations.at(at).partition(0, 5, 90).worker(worker.report()));
  }

  private void watch(ObservedStage stage, int seconds, IntFunction<StageObservations> polls) {
    for (int at = 0; at <= seconds; at += 5) {
      stage.see(at, polls.apply(at));
    }
    found.addAll(stage.verdicts(seconds).values());
    found.add(stage.verdictWithoutWorkers(SymptomType.DATA_LOSS));
    found.add(stage.verdictAfterExternalStop());
  }
}

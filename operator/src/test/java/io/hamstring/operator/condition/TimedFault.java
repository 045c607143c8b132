package io.hamstring.operator.condition;

import static io.hamstring.operator.condition.SimulatedOperator.POLL_SECONDS;
import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.ProcessorKind;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.fencing.GhostMemberDetector;
import io.hamstring.operator.fencing.StageFencingConfig;
import io.hamstring.operator.fencing.StageSnapshot;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.telemetry.FencingStatus;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.ReportParts;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StageRetention;
import io.hamstring.operator.telemetry.StageTransactions;
import io.hamstring.operator.telemetry.StageTransactions.BlockedPartition;
import io.hamstring.operator.telemetry.StageTransactions.OpenTransaction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * A fault that hits a healthy stage right after a poll. A fault that shows only as a timeout
 * reaches the polls after that timeout. {@code NoticeTimesTest} of the recovery core shows that
 * workers report failed calls and blocked records at once.
 */
final class TimedFault {

  static final Pipeline PIPELINE =
      TestSpecs.resolve(
              """
              kafka: {bootstrapServers: 'kafka:9092'}
              stages: [{name: a, type: logserver, inputs: {topics: [in]}, outputs: {topics: [out]}}]
              """)
          .pipeline()
          .orElseThrow();

  private static final int RATE = 10;

  /** The second of the fault. The operator's windows are full by then. */
  private static final int START = 600;

  private static final Instant STARTED_AT = T0.plusSeconds(START);
  private static final int LIMIT = 1200;

  private final PolledStage stage = new PolledStage();
  private final PolledStage.Worker worker = stage.worker("w-0");
  private final Report report = worker.report().owning(0).owning(1);
  private final String name;

  TimedFault(String name) {
    this.name = name;
  }

  long secondsUntil(String condition) {
    stage.receive(RATE, RATE);
    while (stage.second() < START) {
      poll();
    }
    assertThat(stage.raised()).isEmpty();
    var fault = fault();
    while (!stage.condition(condition).startsWith("True") && stage.second() < START + LIMIT) {
      fault.accept(stage.second() + POLL_SECONDS - START);
      poll();
    }
    return stage.second() - START;
  }

  private void poll() {
    long second = stage.second() + POLL_SECONDS;
    report.at(second).recordsIn(2 * RATE * second);
    stage.run(POLL_SECONDS);
  }

  /** Gets the fault's age in seconds before each poll. */
  private LongConsumer fault() {
    var timeouts = PIPELINE.timeouts();
    return switch (name) {
      case "KafkaUnreachable (brokers down)" ->
          after(KafkaCluster.CALL_TIMEOUT, () -> stage.setKafkaDown(true));
      case "KafkaUnreachable (lost writes)" ->
          after(
              timeouts.message(),
              () ->
                  report.recovering(
                      FailureKind.TRANSPORT_LOST, START + timeouts.message().toSeconds()));
      case "NotAuthorized" -> failure(FailureKind.NOT_AUTHORIZED, "refused");
      case "Misconfigured" -> failure(FailureKind.MISCONFIGURED, "rejected");
      case "TopicMissing" -> atOnce(() -> stage.find(poll -> poll.missingTopic("out")));
      case "IdentityConflict" -> failure(FailureKind.INSTANCE_FENCED, "fenced");
      case "DataLoss" -> atOnce(() -> report.recovered(FailureKind.OFFSETS_LOST, START));
      case "SinkUnavailable" -> {
        stage.setProcessor(ProcessorKind.CLICKHOUSE_SINK);
        yield atOnce(
            () ->
                report.recovering(
                    FailureKind.PROCESSOR_UNAVAILABLE,
                    ProblemCode.CLICKHOUSE_UNREACHABLE,
                    START,
                    "refused"));
      }
      case "ProcessorUnavailable" -> failure(FailureKind.PROCESSOR_UNAVAILABLE, "refused");
      case "WorkersNotReady (crash)" -> atOnce(() -> worker.die(false));
      case "StateDegraded (mismatch)" ->
          atOnce(() -> report.blocked(0, ProblemCode.STATE_MISMATCH, "no match"));
      case "StateDegraded (full memory)" ->
          atOnce(() -> report.blocked(0, ProblemCode.STATE_MEMORY, "full"));
      case "WritesDelayed (quota)" -> atOnce(() -> notice(WorkerProblem.Kind.THROTTLED));
      case "WritesDelayed (missing replicas)" ->
          after(timeouts.message(), () -> notice(WorkerProblem.Kind.TOO_FEW_IN_SYNC_REPLICAS));
      case "RepeatedMembershipLoss (third loss)" -> atOnce(this::loseThirdMembership);
      case "MaxPollExceeded (pause ends)" ->
          atOnce(() -> report.pollIntervalMax(timeouts.maxPollInterval()));
      case "SlowBatches (batch ends)" ->
          atOnce(() -> report.batchP99(timeouts.maxPollInterval().minusSeconds(1)));
      case "DeadLetterUnavailable" -> atOnce(() -> report.waiting(0, WaitReason.DEAD_LETTER_TOPIC));
      case "PoisonRecords (rejected record)" ->
          atOnce(() -> report.waiting(0, WaitReason.POISON_RECORD));
      case "RecordsRejected (all invalid)" -> age -> report.invalid(2 * RATE * age);
      case "InputWithoutOutput" -> atOnce(() -> stage.process(0, 0));
      case "InputWithoutOutput (hanging call)" -> atOnce(() -> hang(0));
      case "PartitionStalled" -> atOnce(() -> hang(RATE));
      case "FallingBehind (tenfold overload)" -> atOnce(() -> stage.process(RATE / 10, RATE / 10));
      case "AbortsWhileLagGrows" -> this::abortEachTransaction;
      case "GhostMember" -> foreignMember();
      case "BlockedByTransaction" -> atOnce(this::leaveTransactionOpen);
      case "RetentionRisk" -> atOnce(this::reachWarningAge);
      default -> throw new AssertionError("no fault is named " + name);
    };
  }

  private static LongConsumer atOnce(Runnable effect) {
    return after(Duration.ZERO, effect);
  }

  private static LongConsumer after(Duration delay, Runnable effect) {
    return age -> {
      if (age > delay.toSeconds() && age <= delay.toSeconds() + POLL_SECONDS) {
        effect.run();
      }
    };
  }

  private LongConsumer failure(FailureKind cause, String detail) {
    return atOnce(() -> report.recovering(cause, START, detail));
  }

  private void notice(WorkerProblem.Kind kind) {
    var problem = new WorkerProblem(kind, "as the client said", STARTED_AT);
    report.diagnostics(ReportParts.problems(List.of(problem)));
  }

  private void loseThirdMembership() {
    for (int minutesAgo = 2; minutesAgo >= 0; minutesAgo--) {
      report.recovered(FailureKind.MEMBERSHIP_LOST, START - 60L * minutesAgo);
    }
  }

  private void hang(int rateOfOtherPartition) {
    report.processing(0);
    stage.process(0, rateOfOtherPartition);
  }

  private void abortEachTransaction(long age) {
    stage.process(0, 0);
    report.aborts(age);
  }

  private LongConsumer foreignMember() {
    var config =
        new StageFencingConfig(
            new PipelineKey("security", "p").stage(SimulatedOperator.STAGE),
            "group",
            "w-",
            PIPELINE.timeouts().session(),
            PIPELINE.fencing(),
            false);
    var own = Set.of("w-0");
    var detector = new GhostMemberDetector();
    stage.find(poll -> poll.member("another-program"));
    return age -> {
      var snapshot = new StageSnapshot(config, Map.of(), own, own, stage.window().latest());
      stage.findGhosts(new FencingStatus(detector.onPolled(snapshot), List.of()));
    };
  }

  private void leaveTransactionOpen() {
    var open = List.of(new OpenTransaction(7, "another-program", STARTED_AT, false));
    var seenAt = STARTED_AT.plusSeconds(POLL_SECONDS);
    var blocked = new BlockedPartition(new Partition("out", 0), 0, seenAt, open, null);
    stage.find(poll -> poll.transactions(new StageTransactions(List.of(blocked), List.of())));
  }

  /** The worker's oldest record is from the first second. */
  private void reachWarningAge() {
    var inputs = Map.of("in", Duration.ofSeconds(START * 5 / 4));
    report.writing(0);
    stage.find(
        poll ->
            poll.retention(new StageRetention(null, null, inputs, Map.of(), Map.of(), Set.of())));
  }
}

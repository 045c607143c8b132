package io.hamstring.operator.symptom;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.TimeReport;
import io.hamstring.contract.report.TimeReport.Awaited;
import io.hamstring.contract.report.TimeReport.PartitionTime;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.settings.SortSettings;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PublishedTime;
import io.hamstring.operator.telemetry.TimeReports;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects the partition that holds back the event time of a sorted chain. Only the stage at the
 * root has the symptom, because a partition that has reached its upstream stage's time is not at
 * fault.
 */
final class TimeStallRules {

  private static final SymptomType TYPE = SymptomType.EVENT_TIME_STALLED;

  /**
   * The time that the kubelet can take to update the rollout ConfigMap, from which a running worker
   * learns that its stage has joined a chain.
   */
  private static final Duration CONFIG_MAP_DELAY = Duration.ofSeconds(90);

  private final StageEvidence evidence;
  private final ChainEvidence chain;
  private final PublishedTime published;
  private final Map<Partition, PartitionTime> reported;
  private final Map<Partition, ReportedProblem> waits;

  private record Cause(ProblemReason reason, Message message) {}

  private TimeStallRules(StageEvidence evidence) {
    this.evidence = evidence;
    chain = evidence.stage().chain();
    published = evidence.publishedTime();
    reported = TimeReports.in(evidence.latest()).byPartition();
    waits = evidence.waits();
  }

  static ObservedCondition eventTimeStalled(StageEvidence evidence) {
    return evidence.stage().chain().waitingSorts().isEmpty()
        ? TYPE.healthy()
        : new TimeStallRules(evidence).judge();
  }

  private ObservedCondition judge() {
    if (!published.isComplete()) {
      return evidence.unknown(
          "EventTimeUnknown", "stage %s: event time is unknown without the committed offsets");
    }
    var held = evidence.trial().heldPartitions();
    var suspects =
        published.slowest().stream()
            .filter(one -> !hasReachedUpstream(one) && !followsClock(one) && !held.contains(one))
            .toList();
    var stalled = suspects.stream().filter(this::isStalled).toList();
    if (stalled.isEmpty()) {
      // After an operator restart, an active symptom stays until its partition is seen to move.
      return suspects.stream().allMatch(one -> movementOf(one).wasSeen())
          ? TYPE.healthy()
          : TYPE.healthy().keepingEarlier();
    }
    return alert(
        Collections.min(
            stalled,
            Comparator.comparing((Partition one) -> !waits.containsKey(one))
                .thenComparing(one -> movementOf(one).at())),
        stalled.size());
  }

  private TimeHistory.Movement movementOf(Partition partition) {
    return chain.history().partitions().get(partition);
  }

  private boolean hasReachedUpstream(Partition partition) {
    if (!chain.upstreamTimes().containsKey(partition.topic())) {
      return false;
    }
    return chain
        .upstreamTimes()
        .get(partition.topic())
        .map(time -> hasReached(partition, time))
        .orElse(true);
  }

  /** A sort publishes a time that is its {@code lateness} behind its progress. */
  private boolean hasReached(Partition partition, Instant progress) {
    var lateness = chain.sort().map(SortSettings::lateness).orElse(Duration.ZERO);
    return published
        .of(partition)
        .filter(own -> !own.plus(lateness).isBefore(progress))
        .isPresent();
  }

  /**
   * Such a source partition stands still only at the final time of a local run, or in a sort whose
   * {@code lateness} was raised.
   */
  private boolean followsClock(Partition partition) {
    var report = reported.get(partition);
    return report != null
        && report.waitsFor() == Awaited.CLOCK
        && report.progress() != null
        && hasReached(partition, report.progress())
        && ownerOf(partition)
            .filter(
                owner -> owner.live() && owner.recovery() == null && !owner.at().isBefore(stale()))
            .isPresent();
  }

  private Instant stale() {
    return evidence.now().minus(evidence.thresholds().maxReportAge());
  }

  /** Starting workers and running batches get more time, unless the symptom is active already. */
  private boolean isStalled(Partition partition) {
    var movement = movementOf(partition);
    var silence = evidence.thresholds().alerts().outputSilence();
    if (chain.stop().isPresent()
        || waits.containsKey(partition) && !waits.get(partition).is(ProblemCode.STATE_RESTORE)
        || evidence.active().containsKey(TYPE)) {
      return evidence.hasLasted(movement.at(), silence);
    }
    boolean isProcessing =
        evidence
            .ownedPartitions()
            .anyMatch(owned -> Partition.of(owned).equals(partition) && owned.inWork() > 0);
    boolean lacksTime = ownerOf(partition).filter(TimeStallRules::lacksTime).isPresent();
    var limit =
        ProgressRules.maxSilence(evidence, isProcessing && !lacksTime)
            .plus(evidence.stage().pace().batchTimeout())
            .plus(lacksTime && !movement.wasSeen() ? CONFIG_MAP_DELAY : Duration.ZERO);
    return evidence.hasLasted(
        Collections.max(List.of(movement.at(), chain.history().stoppedAt())), limit);
  }

  private static boolean lacksTime(WorkerReport worker) {
    return worker.extensions().time() == null;
  }

  private Optional<WorkerReport> ownerOf(Partition partition) {
    return evidence.freshReports().stream()
        .filter(
            report -> report.partitions().stream().map(Partition::of).anyMatch(partition::equals))
        .max(Comparator.comparing(WorkerReport::at));
  }

  private ObservedCondition alert(Partition partition, int all) {
    var cause = chain.stop().map(this::causeOfStop).orElseGet(() -> causeIn(partition));
    return evidence.alert(
        cause.reason(),
        all,
        "stage %s holds back event time in %s%s%s, so stage %s cannot write later records. %s",
        partition,
        all > 1 ? " and " + (all - 1) + " more" : "",
        published.of(partition).map(time -> " at " + time).orElse(""),
        StageEvidence.listed(chain.waitingSorts()),
        cause.message());
  }

  private Cause causeOfStop(ChainEvidence.Stop stop) {
    return new Cause(
        ProblemReason.TIME_HELD_BY_STOPPED_STAGE,
        Message.of(
            switch (stop) {
              case SUSPENDED -> "The stage is suspended; resume it, or suspend the sort stage too";
              case REPLAY -> "The stage is stopped for a replay; see status.replays";
              case MISSING_OFFSETS ->
                  "The stage is waiting for its offsets; see the Progressing condition";
              case NO_REPLICAS ->
                  "The stage has 0 replicas; scale it up, or suspend the sort stage too";
            }));
  }

  private Cause causeIn(Partition partition) {
    var owner = ownerOf(partition);
    if (owner.filter(TimeStallRules::lacksTime).isPresent()) {
      return new Cause(
          ProblemReason.TIME_NOT_PUBLISHED,
          Message.of(
              "%s publishes no event time, which requires worker 0.9.0 or later; rebuild the"
                  + " stage's image on the operator's worker image, or wait for a running rollout",
              owner.get().pod()));
    }
    if (owner.isEmpty() && isAdded(partition)) {
      return new Cause(
          ProblemReason.TIME_HELD_BY_NEW_PARTITION,
          Message.of(
              "The partition was added, and no worker has committed in it yet; wait for the"
                  + " workers, which refresh their metadata once a minute"));
    }
    return new Cause(
        ProblemReason.TIME_HELD_BY_PARTITION,
        Optional.ofNullable(waits.get(partition))
            .map(this::causeOfWait)
            .or(() -> owner.map(worker -> causeAt(worker, partition)))
            .orElseGet(this::causeWithoutOwner));
  }

  private boolean isAdded(Partition partition) {
    return movementOf(partition).offset() < 0
        && evidence.ownedPartitions().findAny().isPresent()
        && published.partitions().stream().anyMatch(other -> published.of(other).isPresent());
  }

  private Message causeOfWait(ReportedProblem wait) {
    var type = evidence.symptomOf(wait).id();
    return switch (wait.code()) {
      case SORT_BUFFER_FULL -> Message.of("The sort buffer is full; see the %s condition", type);
      case PARTITIONS_ADDED ->
          Message.of("Partitions were added to the stage's input; see the %s condition", type);
      default -> Message.of("The partition is blocked; see the %s condition", type);
    };
  }

  private Message causeWithoutOwner() {
    return evidence.freshReports().stream()
        .filter(worker -> worker.recovery() != null)
        .findFirst()
        .map(this::causeOfRecovery)
        .orElseGet(
            () ->
                Message.of(
                    "No responding worker has the partition; check the stage's pods with kubectl"
                        + " describe deployment -n %s %s",
                    evidence.stage().namespace(), evidence.stage().deployment()));
  }

  private Message causeOfRecovery(WorkerReport worker) {
    return Message.of(
        "%s is recovering from a failure; see the stage's other conditions, or run %s",
        worker.pod(), evidence.stage().logsCommand(worker.pod()));
  }

  private Message causeAt(WorkerReport worker, Partition partition) {
    if (worker.recovery() != null) {
      return causeOfRecovery(worker);
    }
    var logs = evidence.stage().logsCommand(worker.pod());
    var report = Optional.ofNullable(reported.get(partition));
    if (report.filter(PartitionTime::hasDueWork).isPresent()) {
      return Message.of(
          "%s is not %s that are due; run %s",
          worker.pod(), report.get().timers() == null ? "writing records" : "firing timers", logs);
    }
    var failure = readFailure(worker.extensions().time());
    if (failure.isPresent() || report.map(PartitionTime::waitsFor).orElse(null) == Awaited.KAFKA) {
      return Message.of(
          "%s cannot read offsets from Kafka%s; check the brokers, and that the workers have"
              + " Describe on the groups and input topics of the upstream stages",
          worker.pod(), failure.map(": "::concat).orElse(""));
    }
    var offsets = evidence.latest().partitions().get(partition);
    if (evidence.latest().lagOf(partition).toOptional().orElse(1) == 0
        && offsets.blockedByTransaction().toOptional().orElse(0) > 0) {
      return Message.of(
          "An open transaction hides the records from offset %s on; stop or restart its producer,"
              + " or wait for its transaction timeout",
          offsets.lastStable());
    }
    return Message.of("%s is not committing in the partition; run %s", worker.pod(), logs);
  }

  private static Optional<String> readFailure(TimeReport report) {
    return Stream.concat(report.upstream().stream(), Stream.ofNullable(report.own()))
        .map(TimeReport.StageTime::failure)
        .filter(Objects::nonNull)
        .findFirst();
  }
}

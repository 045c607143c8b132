package io.hamstring.operator.symptom;

import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.operator.telemetry.BacklogHistory;
import io.hamstring.operator.telemetry.Partition;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The rules for a stage that processes its records more slowly than they arrive, or later than its
 * {@code maxWait} allows.
 */
final class LagRules {

  /**
   * The divisor for the recent part of the window: its last fifth shows whether a backlog has begun
   * to drain.
   */
  private static final int RECENT_PART = 5;

  /**
   * A partition is hot if its traffic exceeds the average of the other partitions by this factor.
   */
  private static final int HOT_FACTOR = 3;

  /** The fraction of its rate limit at which a worker counts as rate-limited. */
  private static final double NEAR_LIMIT = 0.8;

  private final StageEvidence evidence;
  private final BacklogHistory backlog;
  private final Map<Partition, ReportedProblem> waits;
  private final StagePace pace;
  private final Duration window;
  private final Duration recently;
  private final double recordsPerOffset;
  private final List<Partition> unpaced;

  private record Remedy(ProblemReason reason, String finding, String action) {}

  private LagRules(StageEvidence evidence) {
    this.evidence = evidence;
    backlog = evidence.window().backlog();
    waits = evidence.waits();
    pace = evidence.stage().pace();
    window = evidence.thresholds().alerts().lagGrowthWindow();
    recently = window.dividedBy(RECENT_PART);
    recordsPerOffset = evidence.window().recordsPerOffset(window);
    unpaced = withoutPaced();
  }

  /**
   * The partitions whose lag is not explained by pacing. In an overloaded stage, the partitions
   * take turns at being paced, so the slowest one counts unless the stage is catching up.
   */
  private List<Partition> withoutPaced() {
    var history = evidence.stage().chain().history();
    if (history.partitions().isEmpty()) {
      return backlog.partitions();
    }
    var start = evidence.now().minus(window);
    boolean catchesUp =
        Stream.of(window, recently).anyMatch(time -> backlog.flow(time).hasLagShrunk());
    var slowest = catchesUp ? List.of() : evidence.publishedTime().slowest();
    return backlog.partitions().stream()
        .filter(one -> !history.wasPacedAfter(one, start) || slowest.contains(one))
        .toList();
  }

  static ObservedCondition fallingBehind(StageEvidence evidence) {
    return evidence.unknownIfLagIncomplete().orElseGet(new LagRules(evidence)::judge);
  }

  /**
   * Checks for a growing lag first, and then for a {@code maxWait} violation. A growing lag takes
   * precedence, because its reasons are more specific.
   */
  private ObservedCondition judge() {
    var active = evidence.active().get(SymptomType.FALLING_BEHIND);
    boolean wasLate =
        active != null && active.reason().equals(ProblemReason.MAX_WAIT_EXCEEDED.id());
    var growth = judgeGrowth(wasLate ? null : active);
    if (growth.status() == ConditionStatus.TRUE || growth.keepsEarlier()) {
      return growth;
    }
    return pace.maxWait().map(maxWait -> judgeMaxWait(maxWait, active)).orElse(growth);
  }

  private ObservedCondition judgeMaxWait(Duration maxWait, ObservedCondition active) {
    var late = unpaced.stream().filter(partition -> hasWaited(partition, maxWait)).toList();
    if (late.isEmpty()) {
      // Keep an active condition until the stage is known to have caught up. After an operator
      // restart, the history understates how long records have waited.
      var healthy = SymptomType.FALLING_BEHIND.healthy();
      return active == null || backlog.hasCaughtUp(maxWait.plus(pace.batchTimeout()))
          ? healthy
          : healthy.keepingEarlier();
    }
    var moving = late.stream().filter(partition -> !isBlocked(partition)).toList();
    var worst =
        Collections.max(moving.isEmpty() ? late : moving, Comparator.comparing(backlog::waitIn));
    return evidence.alert(
        moving.isEmpty() ? ProblemReason.NOTHING_PROCESSED : ProblemReason.MAX_WAIT_EXCEEDED,
        late.size(),
        "stage %s exceeds its maxWait of %s: %s records are waiting, in %s for at least %s; %s",
        StageEvidence.text(maxWait),
        evidence.latest().lag().total(),
        worst,
        StageEvidence.text(backlog.waitIn(worst)),
        moving.isEmpty()
            ? "check the other conditions to see what blocks this partition"
            : "add workers or speed up the stage if the backlog does not drain fast enough");
  }

  /**
   * Whether the partition is blocked or stalled. Another condition reports that, so it must not
   * cause a second alert.
   */
  private boolean isBlocked(Partition partition) {
    var stalledSince = evidence.window().stalledSince().get(partition);
    return waits.containsKey(partition)
        || stalledSince != null
            && evidence.hasLasted(stalledSince, evidence.thresholds().partitionStall());
  }

  /**
   * Checks for a growing lag. Partitions that are still being processed take precedence, because a
   * stalled partition has its own condition and must not hide their overload.
   */
  private ObservedCondition judgeGrowth(ObservedCondition active) {
    boolean waitsOnPurpose = pace.oldestFirst() && backlog.flow(window).hasLagShrunk();
    var held = evidence.trial().heldPartitions();
    var behind =
        unpaced.stream()
            .filter(
                partition -> !waitsOnPurpose && !held.contains(partition) && isBehind(partition))
            .toList();
    var overloaded = behind.stream().filter(partition -> !isStalled(partition)).toList();
    if (!overloaded.isEmpty()) {
      return alert(overloaded, false);
    }
    var half = window.dividedBy(2);
    var waiting = unpaced.stream().filter(partition -> hasWaited(partition, half)).toList();
    var draining = waiting.stream().filter(partition -> !isStalled(partition)).toList();
    boolean drains = backlog.flow(recently).hasLagShrunk();
    if (active != null && isOverload(active) && !draining.isEmpty()) {
      return alert(draining, drains);
    }
    if (!behind.isEmpty()) {
      return alert(behind, false);
    }
    var healthy = SymptomType.FALLING_BEHIND.healthy();
    if (active == null || backlog.hasCaughtUp(half.plus(pace.batchTimeout()))) {
      return healthy;
    }
    return waiting.isEmpty() ? healthy.keepingEarlier() : alert(waiting, drains);
  }

  /** Whether this {@code FallingBehind} is about partitions that are processed, but too slowly. */
  static boolean isOverload(ObservedCondition fallingBehind) {
    return !fallingBehind.reason().equals(ProblemReason.NOTHING_PROCESSED.id());
  }

  /** Whether the partition is blocked, or has had no commit for half of the window. */
  private boolean isStalled(Partition partition) {
    var wait = waits.get(partition);
    if (wait != null
        && evidence.hasLasted(wait.since(), evidence.thresholds().alerts().outputSilence())) {
      return true;
    }
    var half = window.dividedBy(2);
    boolean awaitsItsTurn = pace.oldestFirst() && backlog.flow(half).hasLagShrunk();
    return backlog.flowIn(partition, half).processed() == 0 && !awaitsItsTurn;
  }

  /**
   * Whether records have waited in the partition for the whole window, and its lag is not
   * shrinking. The lag is also checked over the last half and the last fifth of the window, because
   * a backlog can arrive early in the window and be draining by now.
   */
  private boolean isBehind(Partition partition) {
    return hasWaited(partition, window)
        && Stream.of(window, window.dividedBy(2), recently)
            .noneMatch(time -> backlog.flowIn(partition, time).hasLagShrunk());
  }

  private boolean hasWaited(Partition partition, Duration time) {
    return backlog.waitIn(partition).compareTo(time.plus(pace.batchTimeout())) > 0;
  }

  private ObservedCondition alert(List<Partition> behind, boolean drains) {
    var worst =
        Collections.max(
            behind, Comparator.comparing(partition -> evidence.latest().lagOf(partition).value()));
    var flow = backlog.flow(drains ? recently : window);
    var remedy = remedyFor(worst, behind.size());
    return evidence.alert(
        remedy.reason(),
        behind.size(),
        "stage %s receives %s records/s and processes %s: %s records are waiting, in %s for"
            + " at least %s. %s; %s",
        rate(flow.arrivedPerSecond()),
        rate(flow.processedPerSecond()),
        evidence.latest().lag().total(),
        worst,
        StageEvidence.text(backlog.waitIn(worst)),
        remedy.finding(),
        (drains ? "the backlog is draining. If that takes too long, " : "") + remedy.action());
  }

  private Remedy remedyFor(Partition worst, int partitionsBehind) {
    var own = backlog.flowIn(worst, window);
    var all = backlog.flow(window);
    int partitions = backlog.partitions().size();
    long workers =
        evidence.freshReports().stream().filter(report -> !report.partitions().isEmpty()).count();
    if (isStalled(worst)) {
      return new Remedy(
          ProblemReason.NOTHING_PROCESSED,
          "This partition is stalled",
          "check the other conditions for the cause");
    }
    if (isAtRateLimit(worst)) {
      return new Remedy(
          ProblemReason.RATE_LIMITED,
          "Its worker has reached the rate limit",
          "increase the stage's maxRecordsPerSecond if the service that it protects can"
              + " handle more load");
    }
    if (partitionsBehind == 1
        && own.arrived() * (partitions - 1) > HOT_FACTOR * (all.arrived() - own.arrived())) {
      return new Remedy(
          ProblemReason.HOT_PARTITION,
          "This partition alone receives %s records/s, and only one worker can read it"
              .formatted(rate(own.arrivedPerSecond())),
          "distribute the producer's keys more evenly");
    }
    return workers < partitions
        ? new Remedy(
            ProblemReason.TOO_FEW_WORKERS,
            "The stage has %s partitions".formatted(partitions),
            "increase the stage's replicas or autoscaling.maxReplicas to at least "
                + nextUsefulWorkerCount(partitions, workers))
        : new Remedy(
            ProblemReason.SLOW_PROCESSING, "Each partition already has its own worker", speedUp());
  }

  /** The minimum worker count at which the busiest worker has fewer partitions than now. */
  private static long nextUsefulWorkerCount(int partitions, long workers) {
    long fewer = workers == 0 ? partitions : (partitions - 1) / workers;
    return (partitions + fewer - 1) / fewer;
  }

  /** Whether the worker that owns this partition is at or near its rate limit. */
  private boolean isAtRateLimit(Partition partition) {
    double processed =
        evidence.freshReports().stream()
            .map(report -> report.partitions().stream().map(Partition::of).toList())
            .filter(owned -> owned.contains(partition))
            .flatMap(List::stream)
            .filter(backlog.partitions()::contains)
            .mapToDouble(assigned -> backlog.flowIn(assigned, window).processedPerSecond())
            .sum();
    return pace.maxRecordsPerSecond() > 0
        && processed * recordsPerOffset >= NEAR_LIMIT * pace.maxRecordsPerSecond();
  }

  private String speedUp() {
    if (evidence.stage().isSql()) {
      return "increase config.batchSize and check the database";
    }
    boolean hasState =
        evidence.latest().reports().anyMatch(report -> report.diagnostics().state() != null);
    return hasState
        ? "give the workers more CPU and check the services that the stage calls"
        : "increase parallelRecords if your code waits for a service, and otherwise the"
            + " workers' CPU";
  }

  private String rate(double offsetsPerSecond) {
    double perSecond = offsetsPerSecond * recordsPerOffset;
    return String.format(Locale.ROOT, perSecond < 10 ? "%.1f" : "%.0f", perSecond);
  }
}

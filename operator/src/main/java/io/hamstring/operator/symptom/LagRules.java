package io.hamstring.operator.symptom;

import io.hamstring.operator.telemetry.BacklogHistory;
import io.hamstring.operator.telemetry.Partition;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The symptom of a stage that processes its records more slowly than they arrive. */
final class LagRules {

  /** The last fifth of the window shows whether a backlog has begun to drain. */
  private static final int RECENT_PART = 5;

  /** A partition is hot if it gets this many times the average of the others. */
  private static final int HOT_FACTOR = 3;

  /** From this share of its rate limit on, the limit is what holds a stage back. */
  private static final double NEAR_LIMIT = 0.8;

  private final StageEvidence evidence;
  private final BacklogHistory backlog;
  private final StagePace pace;
  private final Duration window;
  private final Duration recently;

  private record Remedy(String reason, String text) {}

  private LagRules(StageEvidence evidence) {
    this.evidence = evidence;
    backlog = evidence.window().backlog();
    pace = evidence.stage().pace();
    window = evidence.thresholds().alerts().lagGrowthWindow();
    recently = window.dividedBy(RECENT_PART);
  }

  static ObservedCondition fallingBehind(StageEvidence evidence) {
    return evidence.unknownIfLagIncomplete().orElseGet(new LagRules(evidence)::judge);
  }

  private ObservedCondition judge() {
    var healthy = SymptomType.FALLING_BEHIND.healthy();
    if (pace.oldestFirst() && backlog.flow(window).hasLagShrunk()) {
      return healthy;
    }
    var behind = backlog.partitions().stream().filter(this::isBehind).toList();
    if (!behind.isEmpty()) {
      return alert(behind);
    }
    return backlog.partitions().stream().allMatch(this::isCatchingUp)
        ? healthy
        : healthy.keepingEarlier();
  }

  /** A backlog can arrive early in the window and drain since, so its later parts count too. */
  private boolean isBehind(Partition partition) {
    return hasWaited(partition, window)
        && Stream.of(window, window.dividedBy(2), recently)
            .noneMatch(time -> backlog.flowIn(partition, time).hasLagShrunk());
  }

  /** The pause between two bursts shrinks the lag too, so the rate must beat that of the window. */
  private boolean isCatchingUp(Partition partition) {
    if (!hasWaited(partition, window.dividedBy(2)) && !backlog.mayHaveWaitedLonger(partition)) {
      return true;
    }
    var recent = backlog.flowIn(partition, recently);
    return recent.time().compareTo(recently) >= 0
        && recent.hasLagShrunk()
        && recent.processedPerSecond() > backlog.flowIn(partition, window).arrivedPerSecond();
  }

  private boolean hasWaited(Partition partition, Duration time) {
    return backlog.waitIn(partition).compareTo(time.plus(pace.batchTimeout())) > 0;
  }

  private ObservedCondition alert(List<Partition> behind) {
    var worst =
        Collections.max(behind, Comparator.comparing(one -> evidence.latest().lagOf(one).value()));
    var flow = backlog.flow(window);
    var remedy = remedyFor(worst, behind.size());
    return evidence.alert(
        remedy.reason(),
        behind.size(),
        "stage %s gets %s records/s and processes %s: %s records wait, in %s for at least %s; %s",
        rate(flow.arrivedPerSecond()),
        rate(flow.processedPerSecond()),
        evidence.latest().lag().total(),
        worst,
        StageEvidence.text(backlog.waitIn(worst)),
        remedy.text());
  }

  private Remedy remedyFor(Partition worst, int partitionsBehind) {
    var own = backlog.flowIn(worst, window);
    var all = backlog.flow(window);
    int partitions = backlog.partitions().size();
    long workers =
        evidence.freshReports().stream().filter(report -> !report.partitions().isEmpty()).count();
    if (backlog.flowIn(worst, window.dividedBy(2)).processed() == 0) {
      return new Remedy(
          "NothingProcessed", "this partition stands still, and the other conditions say why");
    }
    if (isAtRateLimit(worst)) {
      return new Remedy(
          "RateLimited",
          "raise the stage's maxRecordsPerSecond, if the service that it protects can take more");
    }
    if (partitionsBehind == 1
        && own.arrived() * (partitions - 1) > HOT_FACTOR * (all.arrived() - own.arrived())) {
      return new Remedy(
          "HotPartition",
          "this partition alone gets %s records/s, and only one worker can read it: let the producer spread its keys, or %s"
              .formatted(rate(own.arrivedPerSecond()), speedUp()));
    }
    return workers < partitions
        ? new Remedy(
            "TooFewWorkers",
            "raise the stage's replicas or autoscaling.maxReplicas, up to its %s partitions, or %s"
                .formatted(partitions, speedUp()))
        : new Remedy(
            "SlowProcessing", "each partition has its own worker already, so " + speedUp());
  }

  /** Whether the worker that has this partition processes as much as it may. */
  private boolean isAtRateLimit(Partition partition) {
    double processed =
        evidence.freshReports().stream()
            .map(report -> report.partitions().stream().map(Partition::of).toList())
            .filter(owned -> owned.contains(partition))
            .flatMap(List::stream)
            .filter(backlog.partitions()::contains)
            .mapToDouble(one -> backlog.flowIn(one, window).processedPerSecond())
            .sum();
    return pace.maxRecordsPerSecond() > 0 && processed >= NEAR_LIMIT * pace.maxRecordsPerSecond();
  }

  private String speedUp() {
    if (evidence.stage().isSql()) {
      return "raise config.batchSize and check the database";
    }
    boolean hasState =
        evidence.latest().reports().anyMatch(report -> report.diagnostics().state() != null);
    return hasState
        ? "give the workers more CPU and check what the stage calls"
        : "raise parallelRecords if your code waits for a service, and otherwise the workers' CPU";
  }

  private static String rate(double perSecond) {
    return String.format(Locale.ROOT, perSecond < 10 ? "%.1f" : "%.0f", perSecond);
  }
}

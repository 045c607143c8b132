package io.hamstring.operator.autoscaler;

import com.google.common.collect.Sets;
import io.hamstring.operator.telemetry.BacklogHistory.Flow;
import io.hamstring.operator.telemetry.MaybeUnknownLong;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.ObservationWindow.StageSample;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.TimeReports;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The load of a stage and the measured rate of its workers. The lag and all rates count offsets, so
 * transaction markers cancel out when the autoscaler divides them.
 *
 * @param lag records that wait, without those of blocked or paced partitions, which more workers
 *     would not help
 * @param arrivalRate offsets per second; empty until it was measured long enough
 * @param workerRate offsets per second that one worker processed while records were waiting all the
 *     time
 * @param unstableReason why the number of workers must not change now; empty if it may
 */
public record StageLoad(
    int partitions,
    MaybeUnknownLong lag,
    OptionalDouble arrivalRate,
    OptionalDouble workerRate,
    Work work,
    String unstableReason) {

  /**
   * What the workers do.
   *
   * @param hasBacklog whether records wait for busy workers, or nothing is processed at all
   * @param drainsUnevenly whether some partitions have caught up or are paced while others drain;
   *     workers may then be idle, and their rate too low
   * @param throughput offsets per second and worker, with or without a backlog
   * @param callTime the median in the slowest worker; zero if there was no call
   * @param recordsPerOffset converts the rates to records per second for messages
   */
  public record Work(
      boolean hasBacklog,
      boolean drainsUnevenly,
      double throughput,
      Duration callTime,
      double recordsPerOffset) {}

  /**
   * The load over the last {@code over}.
   *
   * @param fresh maximum age of a worker's report
   */
  public static StageLoad of(
      ObservationWindow window, int workers, Duration over, Duration fresh, Instant now) {
    var latest = window.latest();
    var then = window.sampleAt(latest.at().minus(over));
    var newest = window.newestSample();
    var seconds = Duration.between(then.at(), newest.at()).toMillis() / 1000.0;
    var seen =
        seconds * 2000 >= over.toMillis()
            && then.lastStableOffsetSum().isKnown()
            && newest.lastStableOffsetSum().isKnown();
    var open = openPartitions(latest, fresh, now);
    var unpaced = Sets.difference(open, TimeReports.in(latest).paced());
    var lag = lag(latest, unpaced);
    var backlog = Backlog.among(unpaced, window.backlog(), over);
    var flow = backlog.flow();
    var members = Math.min(latest.group().size().toOptional().orElse(0), open.size());
    var done = newest.positionSum().distanceAbove(then.positionSum()).toOptional().orElse(0);
    var isMeasurable = seen && members > 0 && lag.isKnown() && isSteadySince(then, window);
    return new StageLoad(
        latest.partitions().size(),
        lag,
        seen
            ? OptionalDouble.of(
                newest.lastStableOffsetSum().distanceAbove(then.lastStableOffsetSum()).value()
                    / seconds)
            : OptionalDouble.empty(),
        isMeasurable && flow.isPresent()
            ? OptionalDouble.of(flow.get().processedPerSecond() / members)
            : OptionalDouble.empty(),
        new Work(
            !backlog.partitions().isEmpty() || done == 0 && lag.toOptional().orElse(0) > 0,
            unpaced.size() < open.size()
                || backlog.partitions().size() < open.size()
                    && flow.filter(Flow::hasLagShrunk).isPresent(),
            isMeasurable ? done / seconds / members : 0,
            callTime(latest),
            window.recordsPerOffset(over)),
        unstableReason(window, workers, fresh, now));
  }

  public StageLoad withUnstableReason(String reason) {
    return new StageLoad(partitions, lag, arrivalRate, workerRate, work, reason);
  }

  private static MaybeUnknownLong lag(StageObservation stageObservation, Set<Partition> open) {
    var whole = stageObservation.lag();
    if (!whole.isComplete()) {
      return MaybeUnknownLong.unknown(
          whole.total().isKnown()
              ? "lag of " + String.join(", ", whole.unknownPartitions())
              : whole.total().unknownReason());
    }
    return MaybeUnknownLong.of(
        open.stream().mapToLong(partition -> stageObservation.lagOf(partition).value()).sum());
  }

  private static Set<Partition> openPartitions(
      StageObservation stageObservation, Duration fresh, Instant now) {
    var blocked =
        stageObservation.workers().stream()
            .filter(worker -> worker.hasFreshReport(now, fresh))
            .flatMap(worker -> worker.report().partitions().stream())
            .filter(partition -> partition.waiting() != null)
            .map(Partition::of)
            .collect(Collectors.toSet());
    return stageObservation.partitions().keySet().stream()
        .filter(partition -> !blocked.contains(partition))
        .collect(Collectors.toSet());
  }

  /** Whether no member has joined, left or recovered. */
  static boolean isSteadySince(StageSample then, ObservationWindow window) {
    return then.members().equals(window.latest().group().size())
        && window.recoveriesAfter(then.at()).isEmpty()
        && window
            .latest()
            .reports()
            .map(report -> report.rebalances().lastAt())
            .allMatch(last -> last == null || !last.isAfter(then.at()));
  }

  private static Duration callTime(StageObservation latest) {
    return latest
        .reports()
        .flatMap(report -> Stream.ofNullable(report.latencies()))
        .flatMap(latencies -> Stream.ofNullable(latencies.batchP50()))
        .max(Duration::compareTo)
        .orElse(Duration.ZERO);
  }

  private static String unstableReason(
      ObservationWindow window, int workers, Duration fresh, Instant now) {
    var members = window.latest().group().size();
    if (!members.equals(MaybeUnknownLong.of(workers))) {
      return "the consumer group has " + members + " members for " + workers + " workers";
    }
    for (var worker : window.latest().workers()) {
      if (!worker.hasFreshReport(now, fresh)) {
        return worker.pod() + " has not sent a report recently";
      }
      if (worker.report().recovery() != null) {
        return worker.pod() + " is recovering from " + worker.report().recovery().cause();
      }
    }
    return "";
  }
}

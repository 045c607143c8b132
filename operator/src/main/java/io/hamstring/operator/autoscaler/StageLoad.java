package io.hamstring.operator.autoscaler;

import io.hamstring.operator.telemetry.MaybeUnknownLong;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.ObservationWindow.StageSample;
import io.hamstring.operator.telemetry.Partition;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/**
 * The load of a stage and the measured rate of its workers.
 *
 * @param lag records that wait, without those of blocked partitions, which more workers would not
 *     help
 * @param arrivalRate records per second; empty until it was measured long enough
 * @param workerRate records per second that one worker processed while records were waiting all the
 *     time
 * @param unstableReason why the number of workers must not change now; empty if it may
 */
public record StageLoad(
    int partitions,
    MaybeUnknownLong lag,
    OptionalDouble arrivalRate,
    OptionalDouble workerRate,
    String unstableReason) {

  /** Less lag than this is only records in flight. */
  private static final double BACKLOG_SECONDS = 2;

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
    var lag = lag(window, fresh, now);
    return new StageLoad(
        latest.partitions().size(),
        lag,
        seen
            ? OptionalDouble.of(
                newest.lastStableOffsetSum().distanceAbove(then.lastStableOffsetSum()).value()
                    / seconds)
            : OptionalDouble.empty(),
        seen ? workerRate(window, then, seconds) : OptionalDouble.empty(),
        unstableReason(window, workers, fresh, now));
  }

  public StageLoad withUnstableReason(String reason) {
    return new StageLoad(partitions, lag, arrivalRate, workerRate, reason);
  }

  private static MaybeUnknownLong lag(ObservationWindow window, Duration fresh, Instant now) {
    var stageObservation = window.latest();
    var whole = stageObservation.lag();
    if (!whole.isComplete()) {
      return MaybeUnknownLong.unknown(
          whole.total().isKnown()
              ? "lag of " + String.join(", ", whole.unknownPartitions())
              : whole.total().unknownReason());
    }
    var blocked =
        stageObservation.workers().stream()
            .filter(worker -> worker.hasFreshReport(now, fresh))
            .flatMap(worker -> worker.report().partitions().stream())
            .filter(partition -> partition.waiting() != null)
            .map(Partition::of)
            .collect(Collectors.toSet());
    return MaybeUnknownLong.of(
        stageObservation.partitions().keySet().stream()
            .filter(partition -> !blocked.contains(partition))
            .mapToLong(partition -> stageObservation.lagOf(partition).value())
            .sum());
  }

  /**
   * The rate of one group member; known only if records were waiting all the time and no member
   * joined or left.
   */
  private static OptionalDouble workerRate(
      ObservationWindow window, StageSample then, double seconds) {
    var newest = window.newestSample();
    var members = newest.members().toOptional().orElse(0);
    if (!then.positionSum().isKnown() || !newest.positionSum().isKnown() || members == 0) {
      return OptionalDouble.empty();
    }
    var done = newest.positionSum().distanceAbove(then.positionSum()).value() / seconds;
    var backlog = done * BACKLOG_SECONDS;
    var steady =
        then.members().equals(newest.members())
            && window.recoveriesAfter(then.at()).isEmpty()
            && window
                .latest()
                .reports()
                .map(report -> report.rebalances().lastAt())
                .allMatch(last -> last == null || !last.isAfter(then.at()));
    return steady
            && done > 0
            && then.lag().toOptional().orElse(0) > backlog
            && newest.lag().toOptional().orElse(0) > backlog
        ? OptionalDouble.of(done / Math.min(members, window.latest().partitions().size()))
        : OptionalDouble.empty();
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

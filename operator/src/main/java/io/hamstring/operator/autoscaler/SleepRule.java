package io.hamstring.operator.autoscaler;

import io.hamstring.contract.DurationFormat;
import io.hamstring.operator.autoscaler.ScalingDecision.Idle;
import io.hamstring.operator.autoscaler.ScalingDecision.ScalingReason;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PartitionOffsets;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.TimeScale;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * Decides when a stage with {@code minReplicas: 0} scales to zero (sleeps), and when it wakes. The
 * stage sleeps only while every committed offset is known to equal its log end offset. Workers also
 * commit offsets past transaction markers and for empty partitions, so the comparison is exact.
 *
 * @param latest the latest observation; empty until the stage has been polled
 */
public record SleepRule(
    StageKey stage,
    Optional<StageObservation> latest,
    boolean hasReadyWorker,
    WorkerNeed need,
    TimeScale timeScale,
    Instant now) {

  private static final Duration IDLE_TIME = Duration.ofMinutes(5);
  private static final Duration MAX_UNKNOWN_LAG = Duration.ofMinutes(1);
  private static final Duration MAX_SLEEP = Duration.ofDays(1);

  /**
   * The longest time for which a woken stage keeps the {@code WAKING} reason. After that, it is
   * treated like any other stage that lacks a worker.
   */
  private static final Duration MAX_WAKE_TIME = Duration.ofMinutes(1);

  private static final String NEEDS_WORKER =
      "a problem, a rollout, a replay, a drain or the reader of a lookup table requires a worker";

  /**
   * Returns the next decision. If the stage is then neither asleep nor waking, the caller goes on
   * to scale it by load.
   */
  public ScalingDecision decide(ScalingDecision before) {
    if (before.isAsleep()) {
      return whileAsleep(before);
    }
    if (before.reason() == ScalingReason.WAKING) {
      return hasReadyWorker || hasLasted(before.at(), MAX_WAKE_TIME, now)
          ? before.unchanged(ScalingReason.MEASURING, "the stage is awake", now)
          : before;
    }
    if (!hasReadyWorker || !knowsAllOffsets() || reasonToRun().isPresent()) {
      return before.with(null);
    }
    var seen = latest.orElseThrow();
    // Restart the idle time if the log end offsets have changed. Zero lag does not prove that the
    // stage was idle, because a record can arrive and be processed between two polls.
    long ends =
        seen.partitions().values().stream().mapToLong(offsets -> offsets.logEnd().value()).sum();
    var idle = before.idle();
    if (idle == null || idle.logEndSum() != ends) {
      return before.with(new Idle(seen.at(), ends));
    }
    return need == WorkerNeed.NONE && hasLasted(idle.since(), IDLE_TIME, seen.at())
        ? before.scaledTo(0, ScalingReason.SLEEPING, sleepMessage(now), now).with(null)
        : before;
  }

  /**
   * Extends the scaling message of an awake stage. The addition says when the stage will sleep, or
   * what keeps it awake.
   */
  ScalingDecision withOutlook(ScalingDecision awake) {
    var outlook =
        switch (need) {
          case START -> ". For now, the stage stays awake while " + NEEDS_WORKER;
          case KEEP ->
              ". For now, the stage stays awake while Kafka is unreachable or the spec is not applied";
          case NONE ->
              awake.idle() == null
                  ? ""
                  : "; unless a record arrives, the stage sleeps at " + endOf(awake.idle());
        };
    return awake.unchanged(awake.reason(), awake.message() + outlook, now);
  }

  private Instant endOf(Idle idle) {
    return idle.since().plus(timeScale.scaled(IDLE_TIME)).truncatedTo(ChronoUnit.SECONDS);
  }

  private ScalingDecision whileAsleep(ScalingDecision before) {
    var reason = reasonToRun();
    if (reason.isPresent()) {
      return before.woken(reason.get(), now);
    }
    var unknownSince =
        knowsAllOffsets() ? null : Objects.requireNonNullElse(before.unsettledSince(), now);
    if (unknownSince != null && hasLasted(unknownSince, MAX_UNKNOWN_LAG, now)) {
      var time = DurationFormat.format(timeScale.scaled(MAX_UNKNOWN_LAG));
      return before.woken("its lag has been unknown for " + time, now);
    }
    if (!now.isBefore(endOfSleep(before.at()))) {
      return before.woken("Kafka deletes offsets unless a worker commits them again", now);
    }
    return before
        .withMeasurements(before.workerRate(), unknownSince)
        .unchanged(ScalingReason.SLEEPING, sleepMessage(before.at()), now);
  }

  private Optional<String> reasonToRun() {
    if (need == WorkerNeed.START) {
      return Optional.of(NEEDS_WORKER);
    }
    return latest.stream()
        .flatMap(seen -> seen.partitions().entrySet().stream())
        .flatMap(entry -> reasonIn(entry.getKey(), entry.getValue()).stream())
        .findFirst();
  }

  private static Optional<String> reasonIn(Partition partition, PartitionOffsets offsets) {
    if (!isKnown(offsets) || offsets.committed().equals(offsets.logEnd())) {
      return Optional.empty();
    }
    long committed = offsets.committed().value();
    if (committed < 0) {
      return Optional.of(partition + " has no committed offset");
    }
    return Optional.of(
        committed < offsets.logEnd().value()
            ? "records are waiting in " + partition
            : "its offset is beyond the end of " + partition);
  }

  private boolean knowsAllOffsets() {
    return latest
        .filter(seen -> seen.lag().isComplete())
        .filter(seen -> seen.partitions().values().stream().allMatch(SleepRule::isKnown))
        .isPresent();
  }

  private static boolean isKnown(PartitionOffsets offsets) {
    return offsets.committed().isKnown() && offsets.logEnd().isKnown();
  }

  /**
   * Returns the time at which a stage that fell asleep at {@code since} must wake, so that a worker
   * commits the offsets again before they expire. A hash of the stage's name shortens the sleep by
   * up to a quarter, so that many stages do not wake at once.
   */
  private Instant endOfSleep(Instant since) {
    var longest =
        latest
            .map(seen -> seen.retention().offsets())
            .map(retention -> retention.dividedBy(4))
            .filter(quarter -> quarter.compareTo(MAX_SLEEP) < 0)
            .orElse(MAX_SLEEP);
    var hash = new CRC32();
    hash.update(stage.toString().getBytes(StandardCharsets.UTF_8));
    return since.plus(longest).minusMillis(hash.getValue() % (longest.toMillis() / 4 + 1));
  }

  private String sleepMessage(Instant since) {
    return "the stage sleeps until a record arrives, or until %s to keep its offsets"
        .formatted(endOfSleep(since).truncatedTo(ChronoUnit.SECONDS));
  }

  private boolean hasLasted(Instant since, Duration time, Instant until) {
    return !until.isBefore(since.plus(timeScale.scaled(time)));
  }
}

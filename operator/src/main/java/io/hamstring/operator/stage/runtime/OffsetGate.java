package io.hamstring.operator.stage.runtime;

import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.TelemetryStore;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps the stages of one pipeline from starting without their offsets. If the offsets can have
 * expired, or the stage was suspended, as for a change of cluster, a poll must find them after the
 * start was requested. Thread-safe.
 */
final class OffsetGate {

  private final TelemetryStore telemetry;
  private final Map<StageKey, Instant> requestedAt = new ConcurrentHashMap<>();
  private final Set<StageKey> suspended = ConcurrentHashMap.newKeySet();

  OffsetGate(TelemetryStore telemetry) {
    this.telemetry = telemetry;
  }

  /** Called for a stage that requests no workers. */
  void onStopped(StageKey stage, boolean isSuspended) {
    requestedAt.remove(stage);
    if (isSuspended) {
      suspended.add(stage);
    }
  }

  /**
   * Why a stage that requests workers cannot have any; empty if it can.
   *
   * @param skipsCheck whether the stage already has replicas, or a user has confirmed its start
   */
  Optional<String> waitOf(StageKey stage, boolean skipsCheck, Instant now) {
    var history = telemetry.historyOf(stage);
    if (skipsCheck) {
      suspended.remove(stage);
    }
    var obstacle = history.obstacle().or(() -> restartOf(stage));
    if (obstacle.isPresent() || skipsCheck) {
      return obstacle;
    }
    var since = requestedAt.computeIfAbsent(stage, _ -> now);
    var isInDoubt =
        history.isUnchecked() && telemetry.of(stage).isEmpty()
            || history.mayExpireSoon(now)
            || suspended.contains(stage) && history.hadOffsets();
    return isInDoubt && (history.checkedAt() == null || !history.checkedAt().isAfter(since))
        ? Optional.of(
            ("its offsets may be missing, so no worker starts until the operator has read them;"
                    + " if this lasts, check its access to Kafka. The annotation %s with the"
                    + " stage's group skips the check, but can repeat or skip records")
                .formatted(PipelineAnnotations.NEW_GROUP))
        : Optional.empty();
  }

  /** The stage is stopped until its waiting workers terminate. */
  private Optional<String> restartOf(StageKey stage) {
    return telemetry
        .of(stage)
        .filter(window -> window.group().hasWorkerWaitingAtNewRecords(window.latest()))
        .map(
            _ -> "its workers restart, because an empty Kafka cluster has replaced the former one");
  }
}

package io.hamstring.operator.condition;

import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.symptom.Message;
import io.hamstring.operator.symptom.ObservedCondition;
import io.hamstring.operator.symptom.ProblemReason;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.WorkerObservation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The rule for the {@code WorkersNotReady} condition. */
public final class WorkersSymptom {

  /**
   * How long a pod without an error may take to start, for example to get a node or pull its image.
   */
  private static final Duration MAX_START_TIME = Duration.ofMinutes(3);

  private WorkersSymptom() {}

  /**
   * Evaluates whether the stage lacks workers. Healthy canaries in {@code polled} count as ready
   * workers.
   */
  public static ObservedCondition of(
      StageWorkerStatus workers, List<WorkerObservation> polled, Instant now) {
    long canaries = polled.stream().filter(WorkerObservation::isHealthyCanary).count();
    var hasFailed =
        workers.phase() == StagePhase.ROLLOUT_HALTED
            || workers.phase() == StagePhase.ROLLOUT_FAILED;
    if (!hasFailed && workers.ready() + canaries >= workers.wanted()) {
      return SymptomType.WORKERS_NOT_READY.healthy();
    }
    var since = now.minus(MAX_START_TIME);
    if (!hasFailed && (hasProgressed(workers, since) || lacksOnlyNewPods(workers, since))) {
      return SymptomType.WORKERS_NOT_READY.healthy().keepingEarlier();
    }
    return missing(workers);
  }

  /**
   * Evaluates whether the stage lacks workers. The current symptom normally stays while new pods
   * start. If its reason is a failed or halted rollout that is now over, it is replaced immediately
   * instead, because its advice is outdated.
   *
   * @param active the symptom that is currently reported, or null
   */
  public static ObservedCondition of(
      StageWorkerStatus workers,
      List<WorkerObservation> polled,
      ObservedCondition active,
      Instant now) {
    var found = of(workers, polled, now);
    boolean wasAboutRollout = active != null && isAboutRollout(active.reason());
    return wasAboutRollout && found.keepsEarlier() ? missing(workers) : found;
  }

  /**
   * Whether the reason is a failed or halted rollout. These reasons come from the rollout plan, so
   * they are certain and do not flap.
   */
  static boolean isAboutRollout(String reason) {
    return reason.equals(ProblemReason.ROLLOUT_FAILED.id())
        || reason.equals(ProblemReason.ROLLOUT_HALTED.id());
  }

  /** The symptom of a stage that lacks workers, without the grace period for starting pods. */
  public static ObservedCondition missing(StageWorkerStatus workers) {
    return ObservedCondition.alert(
            switch (workers.phase()) {
              case ROLLOUT_HALTED -> ProblemReason.ROLLOUT_HALTED;
              case ROLLOUT_FAILED -> ProblemReason.ROLLOUT_FAILED;
              default -> ProblemReason.PODS_NOT_READY;
            },
            // The condition's message is updated only when this number changes. For a failed
            // rollout, use the hash of the detail text, which changes each time the rollout is
            // retried.
            workers.phase() == StagePhase.ROLLOUT_FAILED
                ? workers.detail().hashCode()
                : Math.max(1, workers.wanted() - workers.ready()),
            workers.detail().isEmpty()
                ? Message.of(
                    "stage %s; inspect its pods with kubectl describe pod", workers.describe())
                : Message.plain("stage " + workers.describe()))
        .stoppingStage(!workers.isWorking());
  }

  private static boolean hasProgressed(StageWorkerStatus workers, Instant since) {
    return workers.detail().isEmpty()
        && workers.progressedAt() != null
        && workers.progressedAt().isAfter(since);
  }

  private static boolean lacksOnlyNewPods(StageWorkerStatus workers, Instant since) {
    long added = workers.addedAt().stream().filter(since::isBefore).count();
    return workers.isOnlyWaiting() && workers.ready() + added >= workers.wanted();
  }
}

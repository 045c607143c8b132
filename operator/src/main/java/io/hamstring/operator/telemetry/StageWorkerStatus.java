package io.hamstring.operator.telemetry;

import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.spec.PipelineAnnotations;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The numbers of workers of a stage, according to its Deployment.
 *
 * @param standby how many of the wanted workers are standby workers
 * @param progressedAt time of the last progress of the rollout, or null
 * @param detail why workers are not ready, or empty
 * @param isOnlyWaiting whether workers are missing although Kubernetes reports no error
 * @param addedAt for each worker that a scale-up has added and that is not ready yet, the time of
 *     that scale-up; the oldest first
 */
public record StageWorkerStatus(
    String stage,
    int wanted,
    int ready,
    int standby,
    StagePhase phase,
    Instant progressedAt,
    String detail,
    boolean isOnlyWaiting,
    List<Instant> addedAt,
    StageRollout rollout) {

  /** The status according to the Deployment alone. */
  public StageWorkerStatus(
      String stage,
      int wanted,
      int ready,
      int standby,
      StagePhase phase,
      Instant progressedAt,
      String detail,
      boolean isOnlyWaiting,
      List<Instant> addedAt) {
    this(
        stage,
        wanted,
        ready,
        standby,
        phase,
        progressedAt,
        detail,
        isOnlyWaiting,
        addedAt,
        StageRollout.NONE);
  }

  /** The status of a stage that no scale-up excuses. */
  public StageWorkerStatus(
      String stage,
      int wanted,
      int ready,
      int standby,
      StagePhase phase,
      Instant progressedAt,
      String detail) {
    this(stage, wanted, ready, standby, phase, progressedAt, detail, false, List.of());
  }

  /**
   * The same with the scale-ups since an earlier status. Kubernetes notes no time for them, and a
   * pod's age would also excuse the successor of a lost worker.
   */
  public StageWorkerStatus after(StageWorkerStatus before, Instant now) {
    var added = new ArrayList<>(before.addedAt);
    added.addAll(Collections.nCopies(Math.max(0, wanted - before.wanted), now));
    var starting =
        added.stream()
            .limit(Math.max(0, before.addedAt.size() + wanted - before.wanted))
            .skip(Math.max(0, ready - before.ready))
            .toList();
    return new StageWorkerStatus(
        stage, wanted, ready, standby, phase, progressedAt, detail, isOnlyWaiting, starting);
  }

  public int wantedActive() {
    return wanted - standby;
  }

  /**
   * The same for a stage that was removed from the spec.
   *
   * @param lag number of records that wait for it, as text
   */
  public StageWorkerStatus withDraining(String lag) {
    return with(
        StagePhase.DRAINING,
        "removed from the spec; its workers stop when the "
            + lag
            + " remaining records are processed; to discard them, set the annotation "
            + PipelineAnnotations.DROP_RECORDS
            + " to "
            + stage
            + (detail.isEmpty() ? "" : "; " + detail));
  }

  /** The same with the workers of the stage that this one replaces under another name. */
  public StageWorkerStatus withPredecessors(int pods, int readyPods) {
    int all = wanted > 0 ? wanted : pods;
    int allReady = Math.min(all, ready + readyPods);
    return pods == 0
        ? this
        : with(all, allReady, StagePhase.ROLLING_OUT, detail, StageRollout.NONE);
  }

  /** The same with a rollout that waits for this reason. */
  public StageWorkerStatus withRolloutWaiting(String reason) {
    return with(StagePhase.ROLLING_OUT, detail.isEmpty() ? reason : detail);
  }

  /** The same with a halted rollout. */
  public StageWorkerStatus withRolloutHalted(String reason) {
    return with(
        StagePhase.ROLLOUT_HALTED,
        "rollout halted: %s. For now, the old workers continue; fix the change".formatted(reason));
  }

  /** The same with a rollout that has failed. */
  public StageWorkerStatus withRolloutFailed(String reason) {
    return with(StagePhase.ROLLOUT_FAILED, reason);
  }

  /** The same for a stage that a replay has stopped. */
  public StageWorkerStatus withReplay(String reason) {
    return with(StagePhase.STOPPED_FOR_REPLAY, reason);
  }

  /** The same for a stage that cannot start without its offsets. */
  public StageWorkerStatus withOffsetWait(String reason) {
    return with(StagePhase.WAITING_FOR_OFFSETS, reason);
  }

  /** Whether the operator keeps the workers stopped, although the spec requests them. */
  public boolean isHeldBack() {
    return phase == StagePhase.STOPPED_FOR_REPLAY || phase == StagePhase.WAITING_FOR_OFFSETS;
  }

  private StageWorkerStatus with(StagePhase otherPhase, String otherDetail) {
    return with(wanted, ready, otherPhase, otherDetail, rollout);
  }

  private StageWorkerStatus with(
      int all, int allReady, StagePhase otherPhase, String otherDetail, StageRollout progress) {
    return new StageWorkerStatus(
        stage,
        all,
        allReady,
        standby,
        otherPhase,
        progressedAt,
        otherDetail,
        isOnlyWaiting,
        addedAt,
        progress);
  }

  /** Returns a copy with the progress of the stage's rollout. */
  public StageWorkerStatus withRollout(StageRollout progress) {
    return with(wanted, ready, phase, detail, progress);
  }

  /** Whether enough workers are ready: one of several, or a quarter of many, may be missing. */
  public boolean isWorking() {
    return wanted == 0 && !isHeldBack()
        || phase == StagePhase.DRAINING
        || phase == StagePhase.SLEEPING
        || ready >= 1 && wantedActive() - ready <= Math.max(1, wantedActive() / 4);
  }

  /** Whether all workers are ready and have the current template. */
  public boolean isComplete() {
    return phase == StagePhase.DRAINING || isSettled() && ready >= wanted;
  }

  /** Whether nothing changes the stage, except that it may fall asleep or wake. */
  public boolean isSettled() {
    return phase == StagePhase.RUNNING || phase == StagePhase.SLEEPING;
  }

  /** Whether it has no workers because no records wait. */
  public boolean isAsleep() {
    return wanted == 0 && phase == StagePhase.SLEEPING;
  }

  /** Whether it gets no workers even if records wait. */
  public boolean isStopped() {
    return wanted == 0 && !isAsleep();
  }

  /** For example {@code name: 1/2 workers ready (reason)}. A failed rollout has only its reason. */
  public String describe() {
    return describe("");
  }

  /** Like {@link #describe}, with the number of outdated workers and the running canary trial. */
  public String describeRollout() {
    return describe(rollout.describe());
  }

  private String describe(String progress) {
    if (phase == StagePhase.ROLLOUT_FAILED) {
      return stage + ": " + detail;
    }
    var reason = detail.isEmpty() ? "" : " (" + detail + ")";
    return "%s: %s/%s workers ready%s%s".formatted(stage, ready, wanted, progress, reason);
  }
}

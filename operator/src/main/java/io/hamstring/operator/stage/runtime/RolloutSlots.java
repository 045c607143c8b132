package io.hamstring.operator.stage.runtime;

import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits how many stages of all pipelines roll out at a time, because starting workers take CPU
 * from those that run. A rollout that makes no progress does not count. Thread-safe.
 */
public final class RolloutSlots {

  private static final int MIN_SLOTS = 2;

  /** More stages run on more nodes, and an upgrade should end after this many rounds. */
  private static final int MAX_ROUNDS = 10;

  private static final Duration STUCK_AFTER = Duration.ofSeconds(90);

  private record Slot(long readyPods, Instant progressedAt) {}

  private final Map<StageKey, Slot> slots = new HashMap<>();
  private final Map<PipelineKey, Integer> stageCounts = new HashMap<>();

  public synchronized void setStageCount(PipelineKey pipeline, int stages) {
    stageCounts.put(pipeline, stages);
  }

  /** Whether the stage has a slot now. */
  public synchronized boolean tryAcquire(StageKey stage, Instant now) {
    if (slots.containsKey(stage) && isActive(slots.get(stage), now)) {
      return true;
    }
    int stages = stageCounts.values().stream().mapToInt(Integer::intValue).sum();
    long used = slots.values().stream().filter(slot -> isActive(slot, now)).count();
    if (used >= Math.max(MIN_SLOTS, stages / MAX_ROUNDS)) {
      return false;
    }
    slots.put(stage, new Slot(0, now));
    return true;
  }

  private static boolean isActive(Slot slot, Instant now) {
    return now.isBefore(slot.progressedAt().plus(STUCK_AFTER));
  }

  /**
   * Notes a rollout in progress, also one that did not have to wait for a slot. A trial is
   * progress, because it takes longest when further rollouts would do most harm.
   */
  public synchronized void occupy(StageKey stage, long readyPods, boolean isOnTrial, Instant now) {
    slots.merge(
        stage,
        new Slot(readyPods, now),
        (old, fresh) -> isOnTrial || fresh.readyPods() > old.readyPods() ? fresh : old);
  }

  public synchronized void release(StageKey stage) {
    slots.remove(stage);
  }

  public synchronized void forget(PipelineKey pipeline) {
    stageCounts.remove(pipeline);
    slots.keySet().removeIf(stage -> stage.pipeline().equals(pipeline));
  }
}

package io.hamstring.operator.stage.runtime;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Table;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * Limits how many stages of all pipelines roll out at a time, because starting workers take CPU
 * from running workers. A rollout that makes no progress does not count. Thread-safe.
 */
public final class RolloutSlots {

  private static final int MIN_SLOTS = 2;

  /**
   * The number of slots is the number of stages divided by this value, but at least {@link
   * #MIN_SLOTS}. An upgrade of all stages therefore takes at most about this many rounds. More
   * stages can roll out at once in a larger installation, because they run on more nodes.
   */
  private static final int MAX_ROUNDS = 10;

  private static final Duration STUCK_AFTER = Duration.ofSeconds(90);

  private record Slot(long readyPods, Instant progressedAt) {}

  private final Table<PipelineKey, StageKey, Slot> slots = HashBasedTable.create();
  // The slots that count toward the limit, ordered by their last progress, the oldest first.
  private final SequencedMap<StageKey, Slot> active = new LinkedHashMap<>();
  private final Multiset<PipelineKey> stageCounts = HashMultiset.create();

  public synchronized void setStageCount(PipelineKey pipeline, int stages) {
    stageCounts.setCount(pipeline, stages);
  }

  /** Acquires a slot if one is free, and returns whether the stage now holds one. */
  public synchronized boolean tryAcquire(StageKey stage, Instant now) {
    var oldestFirst = active.values().iterator();
    while (oldestFirst.hasNext() && !isActive(oldestFirst.next(), now)) {
      oldestFirst.remove();
    }
    if (!active.containsKey(stage)
        && active.size() < Math.max(MIN_SLOTS, stageCounts.size() / MAX_ROUNDS)) {
      put(stage, new Slot(0, now));
    }
    return active.containsKey(stage);
  }

  private void put(StageKey stage, Slot slot) {
    slots.put(stage.pipeline(), stage, slot);
    active.putLast(stage, slot);
  }

  private static boolean isActive(Slot slot, Instant now) {
    return now.isBefore(slot.progressedAt().plus(STUCK_AFTER));
  }

  /**
   * Records a running rollout, even one that did not have to wait for a slot.
   *
   * <p>The rollout keeps its slot while more pods become ready, or while its canary is starting. A
   * slow canary start suggests busy nodes, where more rollouts would do the most harm. A canary
   * that has started no longer renews the slot, so a long trial frees it.
   */
  public synchronized void occupy(StageKey stage, long readyPods, boolean isStarting, Instant now) {
    var old = slots.get(stage.pipeline(), stage);
    if (old == null || isStarting || readyPods > old.readyPods()) {
      put(stage, new Slot(readyPods, now));
    }
  }

  public synchronized void release(StageKey stage) {
    slots.remove(stage.pipeline(), stage);
    active.remove(stage);
  }

  public synchronized void forget(PipelineKey pipeline) {
    stageCounts.setCount(pipeline, 0);
    List.copyOf(slots.row(pipeline).keySet()).forEach(this::release);
  }
}

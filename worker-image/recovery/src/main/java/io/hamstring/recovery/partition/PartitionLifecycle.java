package io.hamstring.recovery.partition;

import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.stage.Partition;
import java.util.EnumMap;
import java.util.Map;

/**
 * The phase of a partition. A partition advances from {@code LOCATING} to {@code RUNNING}; waiting
 * and draining interrupt that, after which the partition resumes its previous phase. Each change is
 * checked against the table in {@link PartitionPhase}. Used by the loop thread only.
 */
final class PartitionLifecycle {

  private final Partition partition;

  /** The reason to report for each active wait; null for {@link WaitSource#SERVICE}. */
  private final Map<WaitSource, PartitionWait> waits = new EnumMap<>(WaitSource.class);

  private PartitionPhase phase = PartitionPhase.LOCATING;
  private PartitionPhase progress = PartitionPhase.LOCATING;
  private boolean isStopped;

  PartitionLifecycle(Partition partition) {
    this.partition = partition;
  }

  PartitionPhase phase() {
    return phase;
  }

  /** The phase that applies whenever the partition is neither waiting nor draining. */
  PartitionPhase progress() {
    return progress;
  }

  void advanceTo(PartitionPhase next) {
    check(progress, next);
    progress = next;
    continueUnlessDraining();
  }

  void waitFor(WaitSource source, PartitionWait reason) {
    waits.put(source, reason);
    waitsChanged();
  }

  void endWait(WaitSource source) {
    if (waitsFor(source)) {
      waits.remove(source);
      waitsChanged();
    }
  }

  private void waitsChanged() {
    isStopped = waits.keySet().stream().anyMatch(source -> source.stopsCalls);
    continueUnlessDraining();
  }

  boolean waitsFor(WaitSource source) {
    return waits.containsKey(source);
  }

  /** The reason for this wait, or null if the partition is not waiting for {@code source}. */
  PartitionWait reason(WaitSource source) {
    return waits.get(source);
  }

  /** The reason to report, or null. */
  PartitionWait reason() {
    return waits.isEmpty() ? null : waits.values().iterator().next();
  }

  /** Whether an active wait prevents all stage calls; see {@link WaitSource#stopsCalls}. */
  boolean isStopped() {
    return isStopped;
  }

  void setDraining(boolean isDraining) {
    enter(isDraining ? PartitionPhase.DRAINING : phaseWithoutDraining());
  }

  void release() {
    enter(PartitionPhase.RELEASED);
  }

  private void continueUnlessDraining() {
    if (phase != PartitionPhase.DRAINING) {
      enter(phaseWithoutDraining());
    }
  }

  private PartitionPhase phaseWithoutDraining() {
    return waits.isEmpty() || progress == PartitionPhase.LOCATING
        ? progress
        : PartitionPhase.WAITING;
  }

  private void enter(PartitionPhase next) {
    if (next != phase) {
      check(phase, next);
      phase = next;
    }
  }

  private void check(PartitionPhase from, PartitionPhase to) {
    if (!from.successors().contains(to)) {
      throw new IllegalStateException(partition + " cannot go from " + from + " to " + to);
    }
  }
}

package io.hamstring.recovery.state;

import io.hamstring.contract.report.StateUsage;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.StateSnapshot;
import java.util.ArrayList;
import java.util.Collection;

/** Measures a worker's unexpired state and tracks the warning threshold. Loop thread only. */
final class StateUsageTracker {

  private final long limit;
  private final boolean warns;
  private boolean nearlyFull;

  /**
   * @param warns false for a stage that bounds its own state
   */
  StateUsageTracker(long limit, boolean warns) {
    this.limit = limit;
    this.warns = warns;
  }

  /**
   * Measures the memory used by unexpired state. The nearly-full warning clears only when all
   * assigned stores are restored, so that rejoining the group does not clear it.
   */
  StateUsage update(Collection<PartitionState> assigned, long awaitedBytes, long tableBytes) {
    var stores = new ArrayList<StateUsage.Store>();
    for (var state : assigned) {
      if (state.hasState() && state.checkpoint.committedState() instanceof StateSnapshot store) {
        stores.add(
            new StateUsage.Store(
                state.partition.topic(), state.partition.number(), store.unexpiredBytes()));
      }
    }
    double percent =
        100.0
            * (tableBytes + stores.stream().mapToLong(StateUsage.Store::unexpiredBytes).sum())
            / limit;
    boolean isComplete = !stores.isEmpty() && stores.size() == assigned.size();
    if (percent >= StateUsage.WARNING_PERCENT) {
      nearlyFull = warns;
    } else if (percent < StateUsage.CLEAR_PERCENT && isComplete) {
      nearlyFull = false;
    }
    return new StateUsage(stores, awaitedBytes, nearlyFull && !assigned.isEmpty());
  }
}

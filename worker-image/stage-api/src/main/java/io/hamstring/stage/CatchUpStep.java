package io.hamstring.stage;

import io.hamstring.stage.internal.storage.StateEntry;

/**
 * One step of {@link StateSnapshot#towards}, which applies a limited amount of the changes between
 * two snapshots, lowest keys first. The result shares the applied part with the target. It
 * therefore takes no memory of its own, and the next step skips that part without reading it.
 */
final class CatchUpStep {

  private final StateSnapshot start;
  private final long maxBytes;
  private StateSnapshot.Totals totals;

  /** The key of the first change that does not fit in this step, or null. */
  private byte[] nextKey;

  CatchUpStep(StateSnapshot start, long maxBytes) {
    this.start = start;
    this.maxBytes = maxBytes;
    this.totals = start.totals();
  }

  StateSnapshot towards(StateSnapshot target) {
    target.tree().visitChangesSince(start.tree(), this::apply);
    return nextKey == null
        ? target
        : start.with(target.tree().joinedAt(nextKey, start.tree()), totals);
  }

  private boolean apply(StateEntry before, StateEntry after) {
    if (totals.changedBytes() - start.totals().changedBytes() >= maxBytes) {
      nextKey = (after == null ? before : after).key();
      return false;
    }
    totals = totals.replacing(before, after);
    return true;
  }
}

package io.hamstring.recovery.state;

import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.partition.LookBackSearch;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.StateSnapshot;
import java.util.Optional;

/**
 * Gives an assigned partition its state, from the best source: what this worker has kept, the
 * changelog, or the look-back. Used by the loop thread only.
 */
final class PartitionRestorer {

  private final PartitionState partition;
  private final int lookBack;
  private final StateReporter reporter;
  private final long assignedAt;
  private KeptState kept;
  private boolean needsLookBack;
  private LookBackSearch search;
  private boolean finished;
  private long countedEvictions;
  private long countedLateEvents;

  PartitionRestorer(
      PartitionState partition, KeptState kept, int lookBack, StateReporter reporter, long now) {
    this.partition = partition;
    this.kept = kept;
    this.lookBack = lookBack;
    this.reporter = reporter;
    this.assignedAt = now;
    if (lookBack > 0) {
      partition.checkpoint.storeReplayLimits();
    }
  }

  /** Whether the start offset is known, and the source of the state is not chosen yet. */
  boolean needsSource() {
    return partition.awaitsState() && !needsLookBack;
  }

  /** The state from the partition's previous assignment, until it is used or turns out too old. */
  Optional<KeptState> kept() {
    if (kept != null && partition.awaitsState() && !kept.belongsTo(partition)) {
      kept = null;
    }
    return Optional.ofNullable(kept);
  }

  /** Restores the state of a stage that has no store. */
  void restoreWithoutStore() {
    kept().ifPresentOrElse(known -> use(known.state()), this::rebuild);
  }

  /**
   * Restores a store.
   *
   * @param logged the content of the changelog; empty if that cannot be used
   */
  void restore(StateSnapshot logged) {
    var mark = partition.checkpoint.foundMark();
    if (kept().isPresent()) {
      use(kept.state());
    } else if (mark.filter(expected -> expected.matches(logged)).isPresent()) {
      use(logged);
    } else if (mark.filter(expected -> expected.matches(StateSnapshot.EMPTY)).isPresent()) {
      use(StateSnapshot.EMPTY);
    } else {
      rebuild();
      if (partition.checkpoint.hadOffset() || logged.totals().entries() > 0) {
        reportLoss(mark.isPresent());
      }
    }
  }

  private void reportLoss(boolean wasStored) {
    var cause =
        wasStored
            ? "the changelog does not have the state of this offset; it was deleted, is not compacted, or could not be used"
            : "no state belongs to this offset; a worker without a store committed it, somebody set it, or the topic was recreated";
    var effect =
        needsLookBack ? "is filled from up to " + lookBack + " earlier records" : "starts empty";
    reporter.lost(
        partition.partition,
        wasStored,
        "the store " + effect + " at offset " + partition.stateOffset() + ": " + cause);
  }

  private void rebuild() {
    needsLookBack =
        lookBack > 0
            && partition.checkpoint.hadOffset()
            && partition.committed() != null
            && partition.checkpoint.replayLimits().floor() < partition.committed().offset();
    if (!needsLookBack) {
      use(partition.stageState());
    }
  }

  private void use(Object state) {
    kept = null;
    partition.stateRestored(state);
  }

  /** Continues the look-back, and counts what has happened to the state. */
  void advance(ConsumerClient consumer) {
    if (needsLookBack && search == null) {
      search = new LookBackSearch(partition, lookBack, consumer);
    }
    if (needsLookBack && search.advance(consumer)) {
      needsLookBack = false;
      search = null;
    }
    partition.endReplayIfDone();
    if (partition.hasState() && partition.committedStageState() instanceof StateSnapshot store) {
      if (finished) {
        reporter.count(
            store.totals().evictions() - countedEvictions, store.lateEvents() - countedLateEvents);
      } else {
        reporter.restored(assignedAt);
      }
      finished = true;
      countedEvictions = store.totals().evictions();
      countedLateEvents = store.lateEvents();
    }
  }
}

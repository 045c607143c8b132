package io.hamstring.recovery.state;

import io.hamstring.contract.records.StateDecision;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.partition.LookBackSearch;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.partition.StateCheckpoint;
import io.hamstring.stage.StateSnapshot;
import java.util.Optional;

/**
 * Restores an assigned partition's state from the best available source: the state kept from an
 * earlier assignment, the changelog, or the look-back. Used by the loop thread only.
 *
 * <p>A store starts empty only in these cases:
 *
 * <ul>
 *   <li>The committed checksum is that of an empty store.
 *   <li>The offset was set to 0 in the topic that the state comes from.
 *   <li>The changelog is empty, and the offset metadata refers to no state.
 *   <li>A look-back refills the store.
 *   <li>A rewind or a user's decision discards the state.
 * </ul>
 */
final class PartitionRestorer {

  private final PartitionState partition;
  private final int lookBack;

  /** The decision that a library user has configured for all state mismatches, or null. */
  private final StateDecision onMismatch;

  private final StateReporter reporter;
  private final long assignedAt;
  private KeptState kept;
  private boolean needsLookBack;
  private LookBackSearch search;
  private boolean finished;
  private long countedEvictions;
  private long countedLateEvents;
  private long countedTooLateRecords;

  PartitionRestorer(
      PartitionState partition,
      KeptState kept,
      int lookBack,
      StateDecision onMismatch,
      StateReporter reporter,
      long now) {
    this.partition = partition;
    this.kept = kept;
    this.lookBack = lookBack;
    this.onMismatch = onMismatch;
    this.reporter = reporter;
    this.assignedAt = now;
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

  /** Records that the changelog no longer contains the state kept from the previous assignment. */
  void changelogTruncated() {
    kept = kept().map(KeptState::withoutChangelog).orElse(null);
  }

  /** Restores the state of a stage that has no store. */
  void restoreWithoutStore() {
    kept().ifPresentOrElse(known -> use(known.state()), this::rebuild);
  }

  /** Whether the store may be restored from the changelog, so that its values are needed. */
  boolean mayUseChangelog() {
    return needsSource()
        && kept().isEmpty()
        && (partition.checkpoint.foundState().mark().isPresent()
            || decision() == StateDecision.KEEP);
  }

  /**
   * Prepares for reading the changelog. If the group had no committed offset, commits record that
   * in their metadata until the store is restored. The partition's next owner could not tell
   * otherwise.
   */
  void beforeRead() {
    if (partition.checkpoint.foundState().offset() < 0) {
      partition.checkpoint.doubt();
    }
  }

  private StateDecision decision() {
    var requested = partition.checkpoint.foundState().requested();
    return requested == null ? onMismatch : requested;
  }

  /**
   * Restores the store from the state kept in memory or from the changelog, or starts it empty. The
   * worker later overwrites a changelog that differs from the restored store. A source is therefore
   * used only if it is known to be correct, or if a user has chosen it.
   *
   * @param logged the content of the changelog; empty if that cannot be used
   * @param inputTag identifies the input topic that the changelog was last written for; null if
   *     unknown
   * @return the mismatch that a user must resolve, in which case nothing is restored
   */
  Optional<StateMismatch> restore(StateSnapshot logged, byte[] inputTag) {
    var found = partition.checkpoint.foundState();
    var proven =
        kept()
            .map(KeptState::state)
            .or(
                () ->
                    found
                        .mark()
                        .filter(mark -> StateCheckpoint.matches(mark, logged))
                        .map(_ -> logged.withoutPackedEntries()))
            .or(
                () ->
                    found
                        .mark()
                        .filter(mark -> StateCheckpoint.matches(mark, StateSnapshot.EMPTY))
                        .map(_ -> StateSnapshot.EMPTY));
    if (proven.isPresent()) {
      use(proven.get());
      return Optional.empty();
    }
    var mismatch =
        new StateMismatch(
            partition.offset.stateOffset(),
            found,
            logged,
            partition.checkpoint.isInputRecreated(inputTag));
    // In a changelog without an input tag, a missing offset is the only sign of a recreated input.
    boolean mayBeRecreated =
        mismatch.isInputRecreated() || (inputTag == null && found.offset() < 0);
    // A request commits the offset at which its partition waited, so a 0 there is no reset.
    boolean continuesAtZero =
        mismatch.offset() == 0
            && logged.totals().entries() > 0
            && (mayBeRecreated || found.requested() == StateDecision.KEEP);
    boolean needsDecision = lookBack == 0 && !mismatch.isHarmless();
    if (decision() == StateDecision.KEEP && (needsDecision || continuesAtZero)) {
      use(logged.withoutPackedEntries());
      reporter.kept(partition.partition, mismatch);
    } else if (!needsDecision || decision() == StateDecision.DISCARD) {
      discard(mismatch);
    } else {
      partition.checkpoint.doubt();
      return Optional.of(mismatch);
    }
    return Optional.empty();
  }

  private void discard(StateMismatch mismatch) {
    rebuild();
    if (!partition.checkpoint.hadOffset() && mismatch.logged().totals().entries() == 0) {
      return;
    }
    boolean isRequested = mismatch.found().requested() == StateDecision.DISCARD;
    var effect =
        needsLookBack ? "is filled from up to " + lookBack + " earlier records" : "starts empty";
    reporter.lost(
        partition.partition,
        !isRequested && mismatch.found().mark().isPresent(),
        "the store %s at offset %d: %s"
            .formatted(
                effect,
                mismatch.offset(),
                isRequested
                    ? "a request in spec.replays has discarded the state"
                    : mismatch.cause()));
  }

  private void rebuild() {
    needsLookBack =
        lookBack > 0
            && partition.checkpoint.hadOffset()
            && partition.offset.committed() != null
            && partition.checkpoint.replayLimits().floor() < partition.offset.committed().offset();
    if (!needsLookBack) {
      use(partition.checkpoint.latestState());
    }
  }

  private void use(Object state) {
    kept = null;
    partition.stateRestored(state);
  }

  /** Continues the look-back, and updates the state metrics. */
  void advance(ConsumerClient consumer) {
    if (needsLookBack && search == null) {
      search = new LookBackSearch(partition, lookBack, consumer);
    }
    if (needsLookBack && search.advance(consumer)) {
      needsLookBack = false;
      search = null;
    }
    partition.endReplayIfDone();
    if (partition.hasState()
        && partition.checkpoint.committedState() instanceof StateSnapshot store) {
      if (finished) {
        reporter.count(
            store.totals().evictions() - countedEvictions, store.lateEvents() - countedLateEvents);
        reporter.countTooLate(partition.partition, store.tooLateRecords() - countedTooLateRecords);
      } else {
        reporter.restored(assignedAt);
      }
      finished = true;
      countedEvictions = store.totals().evictions();
      countedLateEvents = store.lateEvents();
      countedTooLateRecords = store.tooLateRecords();
    }
  }
}

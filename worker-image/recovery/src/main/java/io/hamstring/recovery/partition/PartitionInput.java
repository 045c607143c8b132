package io.hamstring.recovery.partition;

import io.hamstring.recovery.client.Position;
import io.hamstring.stage.InputRecord;
import java.util.List;
import java.util.Optional;

/**
 * The fetch position of one partition, and the operations that change it together with the queue of
 * fetched records. Used by the loop thread only.
 */
public final class PartitionInput {

  private final PartitionState state;
  private final PartitionSettings settings;
  private final RecordQueue queue;
  private final UncommittedBatches uncommitted;

  private Position position;
  private boolean paused;

  /** Whether a corrupt batch has blocked the partition since it was last fetched. */
  private boolean mustFetchAgain;

  /** Whether the position has moved back, and is not committed yet. */
  private boolean isTruncated;

  PartitionInput(PartitionState state, PartitionSettings settings, UncommittedBatches uncommitted) {
    this.state = state;
    this.settings = settings;
    this.queue = state.queue();
    this.uncommitted = uncommitted;
  }

  /** Continues from the committed offset, unless records were already fetched. */
  void continueFrom(Position committed) {
    position = position == null ? committed : position;
  }

  /** Drops the fetched records and starts at another position. */
  void startAt(Position chosen) {
    queue.clear();
    position = chosen;
  }

  void offsetCommitted() {
    isTruncated = isTruncated && !isPositionCommitted();
  }

  /** Notes whether a corrupt batch is what blocks the partition. */
  void setCorrupt(boolean isCorrupt) {
    mustFetchAgain = isCorrupt;
  }

  /** The position after the last fetched record, or null. */
  public Position position() {
    return position;
  }

  public boolean isPaused() {
    return paused;
  }

  public void setPaused(boolean paused) {
    this.paused = paused;
  }

  /** Whether fetching more records is of no use now. */
  public boolean delaysFetches() {
    return state.waits.isWaiting() || isTruncated || state.fetchRetry.isDelayed();
  }

  void enqueue(List<InputRecord> records, long now) {
    queue.add(records, state.lanes.records(), now);
    if (state.isReplaying()) {
      dropRecordsThatWereGivenUp();
    }
  }

  void dropRecordsThatWereGivenUp() {
    var givenUp = state.checkpoint.replayLimits().skipped().stream();
    queue.drop(givenUp.filter(skipped -> skipped < state.offset.committed().offset()).toList());
  }

  void moveTo(Position next) {
    position = next;
    state.fetchRetry.positionChanged(next.offset());
  }

  /**
   * Continues in a truncated log. No new record is fetched before that position is committed,
   * because a stage would take it for one that Kafka has committed. A look-back has to read on.
   */
  void moveBackTo(Position next) {
    moveTo(next);
    isTruncated = (state.hasState() || !settings.hasLookBack()) && !isPositionCommitted();
  }

  private boolean isPositionCommitted() {
    return queue.isEmpty()
        && uncommitted.isEmpty()
        && position.offset() == state.offset.stateOffset();
  }

  /**
   * Drops all queued records before any has a call. The consumer must be moved before it fetches
   * again.
   */
  void dropFetched() {
    queue.clear();
    position = null;
  }

  /**
   * Frees memory if the partition cannot process now. The first record stays, because it may be the
   * reason why the partition waits, and so do all that have calls while one of these runs.
   *
   * @return the position from which to read on; empty if nothing was dropped
   */
  public Optional<Position> cutQueue() {
    int kept = Math.max(1, state.lanes.running() > 0 ? state.lanes.records() : 0);
    if ((state.canProcess() && !state.calls.due.isBlocked()) || queue.size() <= kept) {
      return Optional.empty();
    }
    if (state.lanes.records() > kept) {
      state.lanes.dropAll();
      state.admission.queueCut();
    }
    position = Position.at(queue.get(kept).offset());
    queue.keepFirst(kept);
    return Optional.of(position);
  }

  /**
   * Drops the queue after a corrupt batch has blocked the partition, because the next fetch may
   * come from an intact replica.
   *
   * @return the position from which to read on; empty if nothing was dropped
   */
  public Optional<Position> dropCorruptBatch() {
    if (!mustFetchAgain || state.lanes.running() > 0 || !state.waits.isBlocked()) {
      return Optional.empty();
    }
    mustFetchAgain = false;
    state.calls.dropCalls();
    position = Position.at(queue.peek().offset());
    queue.clear();
    return Optional.of(position);
  }
}

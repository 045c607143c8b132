package io.hamstring.recovery.partition;

import io.hamstring.contract.offsets.FoundState;
import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.contract.offsets.ReplayLimits;
import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.contract.offsets.StateMark;
import io.hamstring.contract.records.WorkerVersion;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.context.CopyLimits;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Holds a partition's in-memory state, and tracks what Kafka stores about that state: the changelog
 * content and the state keys of the offset metadata. The partition's next owner restores the state
 * from these two. Read-only for other packages. Used by the loop thread only.
 */
public final class StateCheckpoint {

  /**
   * The bytes per transaction when rewriting a changelog, because writing a whole store could
   * exceed the transaction timeout.
   */
  private static final long CATCH_UP_BYTES = 512 << 10;

  private final Partition partition;
  private final Supplier<WorkerVersion> version;
  private final boolean storesReplayLimits;
  private Object committedState;
  private Object latestState;
  private FoundState found = FoundState.NOTHING;
  private byte[] inputTag;
  private Optional<WorkerVersion> unprovenWriter = Optional.empty();
  private boolean isInDoubt;
  private long logStart;
  private ReplayLimits replayLimits = ReplayLimits.NONE;
  private String changelogTopic;

  /** The content of the changelog, or null while the worker does not write to it. */
  private StateSnapshot logged;

  /** The part of the changelog that a restore would read; null whenever {@link #logged} is null. */
  private ChangelogTail tail;

  /**
   * Whether the changelog has caught up with the committed state since the worker began writing to
   * it.
   */
  private boolean caughtUp;

  private boolean hasStoppedLogging;
  private boolean isTruncated;
  private boolean writing;
  private long committedWrites;

  /**
   * @param storesReplayLimits whether each offset includes {@link ReplayLimits}, which a stage with
   *     a look-back requires
   */
  StateCheckpoint(
      Partition partition,
      Supplier<WorkerVersion> version,
      Object initialState,
      boolean storesReplayLimits) {
    this.version = version;
    this.partition = partition;
    this.storesReplayLimits = storesReplayLimits;
    reset(initialState);
  }

  /** The state after the last processed batch. */
  public Object latestState() {
    return latestState;
  }

  public Object committedState() {
    return committedState;
  }

  void reset(Object state) {
    committedState = state;
    latestState = state;
  }

  void advance(Object state) {
    latestState = state;
  }

  void commit(Object state) {
    committedState = state;
  }

  void rollBack() {
    latestState = committedState;
  }

  /**
   * Applies {@code shrink} to the committed store, and returns the freed bytes. Does nothing while
   * the changelog differs from the store or is being written.
   */
  long shrink(UnaryOperator<StateSnapshot> shrink) {
    if (!(committedState instanceof StateSnapshot store)
        || writing
        || (logged != null && logged != store)) {
      return 0;
    }
    var smaller = shrink.apply(store);
    if (smaller != store) {
      reset(smaller);
    }
    return store.totals().memory() - smaller.totals().memory();
  }

  /**
   * Loads the metadata that the previous owner committed; {@code committed} is null if there is no
   * offset.
   */
  void found(CommittedOffset committed, OffsetSnapshot snapshot) {
    logStart = snapshot.ranges().get(partition).start();
    var topic = snapshot.topic(partition.topic());
    inputTag = ChangelogUpdate.tagOf(topic.id());
    if (committed == null) {
      return;
    }
    var metadata = OffsetMetadata.parse(committed.metadata());
    if (!metadata.isOfAnotherTopic(snapshot.clusterId(), topic.id())) {
      found = FoundState.of(committed.position().offset(), committed.metadata());
      // A negative offset means that an earlier owner found no committed offset. Repeat that marker
      // in this worker's commits, in case this worker also loses the partition before reading the
      // changelog.
      isInDoubt |= found.offset() < 0;
      unprovenWriter = ReplayMetadata.unprovenWriterIn(committed.metadata());
      long afterPoison =
          metadata.inTopic(snapshot.clusterId(), topic.id(), topic.partitions()).lookBackFrom();
      replayLimits = ReplayLimits.parse(committed.metadata(), afterPoison);
    }
  }

  /** Whether the group had a committed offset above 0 when the partition was assigned. */
  public boolean hadOffset() {
    return found.offset() > 0;
  }

  /** The state metadata committed by the previous owner or a replay request. */
  public FoundState foundState() {
    return found;
  }

  /**
   * Whether the input topic is known to have been recreated since the changelog was last written.
   *
   * @param loggedTag the {@link ChangelogUpdate#INPUT_TAG} of the changelog's last record, or null
   */
  public boolean isInputRecreated(byte[] loggedTag) {
    return loggedTag != null && inputTag != null && !Arrays.equals(loggedTag, inputTag);
  }

  /** Notes that a decision about the state is open, so that the next owner finds the same. */
  public void doubt() {
    isInDoubt = true;
  }

  /**
   * Returns the newer version that wrote this partition's state during its canary trial. Empty
   * unless this worker runs the proven version that the canary was meant to replace.
   */
  public Optional<String> unprovenSuccessor() {
    return unprovenWriter
        .filter(writer -> writer.proven().equals(version.get().own()))
        .map(WorkerVersion::own);
  }

  /**
   * The records that a look-back must skip. The lowest offset to replay is raised to the log start
   * offset.
   */
  public ReplayLimits replayLimits() {
    return new ReplayLimits(Math.max(logStart, replayLimits.floor()), replayLimits.skipped());
  }

  /** The content of the changelog; empty while the worker does not write to it. */
  public Optional<StateSnapshot> logged() {
    return Optional.ofNullable(logged);
  }

  /** What a restore would read; empty while the worker does not write to the changelog. */
  public Optional<ChangelogTail> tail() {
    return Optional.ofNullable(tail);
  }

  /** Lets the next transactions update a changelog that has this content now. */
  public void startLogging(String topic, StateSnapshot content, ChangelogTail read) {
    tail = read;
    changelogTopic = topic;
    logged = content;
    caughtUp = false;
    isTruncated = false;
  }

  public void stopLogging() {
    logged = null;
    tail = null;
    hasStoppedLogging = true;
  }

  /**
   * Whether the changelog must be rewritten from memory before the next batch can be committed.
   * Always false for a stage with a look-back, which can rebuild its store without the changelog.
   */
  public boolean awaitsRewrite() {
    return hasStoppedLogging && !storesReplayLimits && (logged == null || mustCatchUp());
  }

  /**
   * Forgets everything known about the changelog after a truncation, so that the changelog is
   * reread and rewritten.
   */
  void truncated() {
    stopLogging();
    isTruncated = true;
  }

  /** Whether the changelog has lost records of the store, and was not read since. */
  public boolean isTruncated() {
    return isTruncated;
  }

  /** Whether the open transaction writes to the changelog. */
  public boolean isWriting() {
    return writing;
  }

  /** The number of transactions that have updated the changelog. */
  public long committedWrites() {
    return committedWrites;
  }

  public void writeStarted() {
    writing = true;
  }

  /** Reports the end of the transaction that contained {@code update}. */
  public void writeEnded(ChangelogUpdate update, boolean committed) {
    writing = false;
    if (committed && logged == update.from() && logged != update.to()) {
      logged = update.to();
      committedWrites++;
    }
  }

  /**
   * Adds a transaction's write to {@link #tail}, the part of the changelog that a restore would
   * read. Returns whether the offset at which a restore starts has changed.
   */
  boolean grown(ChangelogWrite write, boolean isCommitted) {
    if (tail == null) {
      return false;
    }
    if (tail.isOverwrittenBy(write)) {
      truncated();
      return true;
    }
    long before = tail.start();
    tail = tail.after(write, isCommitted);
    return tail.start() != before;
  }

  /**
   * The key at which to continue writing a full copy of the store to the changelog. Empty unless a
   * copy is due or in progress.
   */
  Optional<byte[]> nextKeyToCopy(CopyLimits limits) {
    return caughtUp && logged != null ? tail.nextKeyToCopy(logged, limits) : Optional.empty();
  }

  /**
   * An update without state changes, for a transaction that only writes part of a full copy of the
   * store.
   */
  public ChangelogUpdate updateWithoutChanges() {
    return new ChangelogUpdate(partition, inputTag, changelogTopic, logged, logged);
  }

  /** Whether the changelog has to be brought to the committed state before a batch starts. */
  boolean mustCatchUp() {
    caughtUp |= logged == committedState;
    return logged != null && !caughtUp;
  }

  /**
   * The next update that brings the changelog towards the committed state, or null if none is
   * required.
   */
  ChangelogUpdate stepTo() {
    return mustCatchUp() && committedState instanceof StateSnapshot target
        ? new ChangelogUpdate(
            partition, inputTag, changelogTopic, logged, logged.towards(target, CATCH_UP_BYTES))
        : updateTo(committedState);
  }

  /**
   * The update that brings the changelog to {@code state}, or null if there is nothing to write.
   */
  public ChangelogUpdate updateTo(Object state) {
    return caughtUp && logged != null && logged != state && state instanceof StateSnapshot snapshot
        ? new ChangelogUpdate(partition, inputTag, changelogTopic, logged, snapshot)
        : null;
  }

  /**
   * Returns the state whose checksum is stored in an offset-only commit. A restore can drop expired
   * entries from memory, whose tombstones are then written over several transactions. Until all are
   * written, this method returns the changelog's content instead of the committed state.
   *
   * @param isUpdated whether the commit includes the update from {@link #stepTo}
   */
  Object described(boolean isUpdated) {
    if (isTrimmedTo(committedState)) {
      return isUpdated ? stepTo().to() : logged;
    }
    return !isUpdated && caughtUp && logged != null ? logged : committedState;
  }

  private boolean isTrimmedTo(Object state) {
    return logged != null
        && logged.hasPackedEntries()
        && state instanceof StateSnapshot target
        && logged.withoutPackedEntries().totals().checksum() == target.totals().checksum();
  }

  /**
   * Returns {@code offset} with the metadata that the next owner requires to restore {@code state},
   * such as its checksum.
   *
   * @param state null until the state is restored, in which case the previous owner's metadata is
   *     preserved
   * @param earlier the previous offset in the same transaction, or null
   * @param givenUp the offset of a record that is given up without changing the state, or -1
   */
  public CommittedOffset describe(
      CommittedOffset offset, Object state, CommittedOffset earlier, long givenUp) {
    long at = offset.position().offset();
    var metadata = offset.metadata();
    if (state instanceof StateSnapshot snapshot) {
      var marked =
          new StateMark(at, snapshot.totals().checksum()).appendTo(withWriter(metadata, snapshot));
      metadata =
          tail().flatMap(ChangelogTail::mark).map(copy -> copy.appendTo(marked)).orElse(marked);
    } else if (at == found.offset() || isInDoubt) {
      metadata = found.appendTo(metadata, isInDoubt);
    }
    if (storesReplayLimits) {
      var limits = earlier == null ? replayLimits : replayLimitsOf(earlier);
      metadata = (givenUp < 0 ? limits : limits.skipping(givenUp)).appendTo(metadata);
    }
    return new CommittedOffset(offset.position(), metadata);
  }

  /** Whether {@code state} is a store with the checksum recorded in {@code mark}. */
  public static boolean matches(StateMark mark, Object state) {
    return state instanceof StateSnapshot snapshot
        && snapshot.totals().checksum() == mark.checksum();
  }

  /**
   * Adds this worker's version to the metadata if the version is in a canary trial and has changed
   * the state. The metadata is committed in the same transaction as the state, so a crash cannot
   * separate the two.
   */
  private String withWriter(String metadata, StateSnapshot state) {
    var writer = version.get();
    return writer.isOnTrial()
            && state.totals().entries() > 0
            && found.mark().filter(mark -> matches(mark, state)).isEmpty()
        ? ReplayMetadata.withUnprovenWriter(metadata, writer)
        : metadata;
  }

  void offsetCommitted(CommittedOffset offset) {
    unprovenWriter = ReplayMetadata.unprovenWriterIn(offset.metadata());
    if (storesReplayLimits) {
      replayLimits = replayLimitsOf(offset);
    }
  }

  private static ReplayLimits replayLimitsOf(CommittedOffset offset) {
    var text = offset.metadata();
    return ReplayLimits.parse(text, OffsetMetadata.parse(text).lookBackFrom());
  }
}

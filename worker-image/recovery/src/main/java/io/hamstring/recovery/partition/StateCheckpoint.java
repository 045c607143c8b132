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
 * A partition's in-memory state, and its copy in Kafka from which the next owner restores it: the
 * changelog content and part of the offset metadata. Read-only for other packages. Used by the loop
 * thread only.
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
  private boolean isAddedPartition;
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

  /** Shrinks a store unless its changelog is behind or being written. Returns the freed bytes. */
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
    return store.totals().bytes() - smaller.totals().bytes();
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
      isAddedPartition = partition.number() >= initialPartitionCount(snapshot);
      return;
    }
    var metadata = OffsetMetadata.parse(committed.metadata());
    if (!metadata.isOfAnotherTopic(snapshot.clusterId(), topic.id())) {
      found = FoundState.of(committed.position().offset(), committed.metadata());
      // Preserve the fact that there was no offset, in case this owner also loses the partition
      // before reading the changelog.
      isInDoubt |= found.offset() < 0;
      unprovenWriter = ReplayMetadata.unprovenWriterIn(committed.metadata());
      long afterPoison =
          metadata.inTopic(snapshot.clusterId(), topic.id(), topic.partitions()).lookBackFrom();
      replayLimits = ReplayLimits.parse(committed.metadata(), afterPoison);
    }
  }

  /**
   * How many partitions the topic had when the group began to read it, or {@code Integer.MAX_VALUE}
   * if unknown.
   */
  private int initialPartitionCount(OffsetSnapshot snapshot) {
    return snapshot.committed().entrySet().stream()
        .filter(other -> other.getKey().topic().equals(partition.topic()))
        .mapToInt(
            other -> OffsetMetadata.parse(other.getValue().metadata()).initialPartitionCount())
        .filter(count -> count > 0)
        .min()
        .orElse(Integer.MAX_VALUE);
  }

  /**
   * Whether this partition was added after the group began reading the topic, and has no offset
   * yet.
   */
  public boolean isAddedPartition() {
    return isAddedPartition;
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
   * Whether a changelog was written for an earlier topic with the input's name.
   *
   * @param loggedTag the {@link ChangelogUpdate#INPUT_TAG} of its last record. Earlier releases
   *     write no tag, in which case a missing offset is the only indication.
   */
  public boolean isInputRecreated(byte[] loggedTag) {
    return loggedTag == null || inputTag == null
        ? found.offset() < 0
        : !Arrays.equals(loggedTag, inputTag);
  }

  void doubt() {
    isInDoubt = true;
  }

  /**
   * The version that was meant to replace this worker's version, if it wrote this partition's state
   * during its canary trial.
   */
  public Optional<String> unprovenSuccessor() {
    return unprovenWriter
        .filter(writer -> writer.proven().equals(version.get().own()))
        .map(WorkerVersion::own);
  }

  /** The limits of a look-back, with the floor raised to the log start offset. */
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

  void startLogging(String topic, StateSnapshot content, ChangelogTail read) {
    tail = read;
    changelogTopic = topic;
    logged = content;
    caughtUp = false;
    isTruncated = false;
  }

  void stopLogging() {
    logged = null;
    tail = null;
    hasStoppedLogging = true;
  }

  /**
   * Whether the changelog must be rewritten before a batch can advance the offset. A look-back
   * stage can rebuild its store without the changelog, so it never waits.
   */
  public boolean awaitsRewrite() {
    return hasStoppedLogging && !storesReplayLimits && (logged == null || mustCatchUp());
  }

  /**
   * Forgets the changelog's content and copy after a truncation, so that the changelog is reread
   * and rewritten.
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

  void writeStarted() {
    writing = true;
  }

  /** Reports the end of the transaction that contained {@code update}. */
  void writeEnded(ChangelogUpdate update, boolean committed) {
    writing = false;
    if (committed && logged == update.from() && logged != update.to()) {
      logged = update.to();
      committedWrites++;
    }
  }

  /**
   * Updates the tail with a transaction's write. Returns whether the start offset for a restore has
   * changed.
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

  /** The key at which the next part of a store copy begins, if a copy is due or in progress. */
  Optional<byte[]> nextKeyToCopy(CopyLimits limits) {
    return caughtUp && logged != null ? tail.nextKeyToCopy(logged, limits) : Optional.empty();
  }

  /** An empty update, for a transaction that only writes part of a store copy. */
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
   * The state whose checksum a commit without a batch stores. If the changelog still contains
   * expired entries that were removed from the committed state, the checksum reflects only the
   * tombstones written so far.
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
   * Adds the metadata that belongs to {@code state}.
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

  /** Whether this is the state that was committed with the mark's offset. */
  public static boolean matches(StateMark mark, Object state) {
    return state instanceof StateSnapshot snapshot
        && snapshot.totals().checksum() == mark.checksum();
  }

  /**
   * Records in the metadata that a version on trial changed the state. This is committed atomically
   * with the state, so a crash cannot separate the two.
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

package io.hamstring.recovery.state;

import io.hamstring.contract.offsets.FoundState;
import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.recovery.partition.ChangelogTail;
import io.hamstring.recovery.partition.StateCheckpoint;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot;
import java.util.Optional;

/**
 * Reads one changelog partition over several {@link RestoreTurn}s. The scan keeps its position
 * between turns, even after a failure. It reads up to the high watermark rather than the last
 * stable offset, because an open transaction can hide committed changes.
 *
 * <p>The scan can temporarily exceed the state memory limit by an eighth. If memory still runs out,
 * it continues with half of the keys, and rereads the changelog for the others in another pass. For
 * expired entries that do not fit, only the keys are kept.
 *
 * <p>The scan starts at the last full copy of the store, if the offset metadata refers to one. If
 * the result does not match the committed checksum, the scan restarts at offset 0. A mismatch is
 * therefore reported only after the whole changelog was read.
 */
final class ChangelogScan {

  private static final byte[] NO_VALUE = {};

  final Request request;

  /** An offset that the changelog is known to have reached before the current turn. */
  long knownEnd;

  private ChangelogReader.Topic topic;
  private LatestChanges latest;

  /** The changelog offset at which each pass begins. */
  private long start;

  /** The committed records of this pass, and their size. */
  private long records;

  private long recordBytes;
  private long position;
  private byte[] inputTag;

  /** The lowest log end at which a pass has ended. A stale leader can serve just one pass. */
  private long lowestEnd;

  /** The lowest log end that the current leader has reported during this scan. */
  private long verifiedEnd = Long.MAX_VALUE;

  /**
   * What to read.
   *
   * @param knownId the topic ID of a changelog whose content is already known and is not reread, or
   *     null
   * @param needsValues false if the content will be replaced, so that only its keys matter
   */
  record Request(Partition changelog, String knownId, boolean needsValues, FoundState found) {}

  /** The outcome of a restore turn for this scan. */
  sealed interface Outcome {}

  /**
   * The changelog is checked and read.
   *
   * @param content null if the content was already known
   * @param inputTag the input topic tag of the last record, or null
   * @param tail what was read; null if the content was known
   */
  record Finished(
      ChangelogReader.Topic topic, StateSnapshot content, byte[] inputTag, ChangelogTail tail)
      implements Outcome {}

  /** The changelog was truncated: it ends before {@link #knownEnd}. */
  record Truncated() implements Outcome {}

  /** The changelog seems too short, but its current leader has not confirmed the log end. */
  record Unverified(long end) implements Outcome {}

  /** The scan requires another turn, and no problem is known. */
  record Postponed() implements Outcome {}

  /**
   * The scan must restart in a restore turn without other scans, because the scans together ran out
   * of memory or their common fetch request failed.
   */
  record Separated() implements Outcome {}

  record Failed(KafkaCallException cause) implements Outcome {}

  /** The scan did not reach the end of the changelog within the turn's time limit. */
  record Unfinished(long position, boolean hasAdvanced, boolean isThrottled) implements Outcome {}

  /** The content does not fit in memory; {@code neededBytes} is an estimate. */
  record TooLarge(long neededBytes) implements Outcome {}

  ChangelogScan(Request request) {
    this.request = request;
  }

  /**
   * The memory that the scan uses. While a turn is running, only that turn is allowed to call this
   * method.
   */
  long bytes() {
    return latest == null ? 0 : latest.bytes();
  }

  /** Reduces {@link #bytes} to the memory of the content. */
  void compact() {
    if (latest != null) {
      latest.compact();
    }
  }

  long position() {
    return position;
  }

  /**
   * Prepares the scan for the next restore turn. If the topic ID is new or has changed, the scan
   * starts over.
   */
  void continueIn(ChangelogReader.Topic checked, LatestChanges.Room room) {
    boolean isNewTopic = topic == null || !topic.id().equals(checked.id());
    topic = checked;
    if (isNewTopic) {
      beginAt(request.needsValues ? request.found.restoreStartIn(checked.id()) : 0);
    }
    latest.limitTo(room);
  }

  private void beginAt(long offset) {
    latest = new LatestChanges();
    start = offset;
    lowestEnd = Long.MAX_VALUE;
    inputTag = null;
    beginPass();
  }

  private void beginPass() {
    position = start;
    records = 0;
    recordBytes = 0;
  }

  /**
   * Records how far the current restore turn has read. Returns the outcome if a pass over the
   * changelog has ended, or empty if the next turn must continue the pass.
   */
  Optional<Outcome> stopAt(ChangelogReader.Progress progress) {
    compact();
    if (progress.stop() != ChangelogReader.Stop.END && !latest.isFull()) {
      position = progress.position();
      return Optional.empty();
    }
    return Optional.of(endPassAt(progress.position()));
  }

  private Outcome endPassAt(long end) {
    lowestEnd = Math.min(lowestEnd, end);
    if (latest.needsAnotherPass()) {
      beginPass();
      return new Postponed();
    }
    if (!latest.fit()) {
      return new TooLarge(latest.estimatedBytes());
    }
    if (start > 0
        && (end < start || !StateCheckpoint.matches(request.found.anyMark(), latest.content()))) {
      beginAt(0);
      return new Postponed();
    }
    // A consumer sees neither transaction markers nor aborted records, so every offset without a
    // record is counted as a marker.
    long bytes = recordBytes + (end - start - records) * ChangelogTail.TRANSACTION_BYTES;
    return new Finished(
        topic, latest.content(), inputTag, new ChangelogTail(topic.id(), start, end, bytes));
  }

  /**
   * Whether the read may have missed records. If the offset metadata has a state checksum, returns
   * true if the content does not match the checksum. Without a checksum, returns true if the
   * committed offset is above 0, or if a replay request specifies what to do with the state.
   */
  boolean mayBeIncomplete(Finished read) {
    var mark = request.found.anyMark();
    return mark == null
        ? request.found.offset() > 0 || request.found.requested() != null
        : !StateCheckpoint.matches(mark, read.content());
  }

  /**
   * Returns {@code read} if each pass reached the log end that the current leader confirmed.
   * Otherwise returns {@link Unverified}, and the scan starts over in the next turn.
   *
   * @param verified the verified log end, or null if unknown
   */
  Outcome verify(Finished read, LogEnd verified) {
    if (verified != null) {
      verifiedEnd = Math.min(verifiedEnd, verified.offset());
    }
    if (lowestEnd >= verifiedEnd) {
      return read;
    }
    topic = null;
    latest = null;
    return new Unverified(lowestEnd);
  }

  /** Adds the next record. Returns false if the content cannot fit in memory. */
  boolean add(ChangelogReader.Entry entry) {
    position = entry.offset() + 1;
    inputTag = entry.inputTag();
    var change = entry.change();
    records++;
    recordBytes += ChangelogTail.bytesOf(change);
    return latest.add(
        request.needsValues || change.value() == null
            ? change
            : new StateSnapshot.Change(change.key(), NO_VALUE));
  }
}

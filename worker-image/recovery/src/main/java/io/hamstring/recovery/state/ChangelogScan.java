package io.hamstring.recovery.state;

import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot;

/**
 * Checks a changelog and reads its content in turns of a few seconds. It keeps its position from
 * one turn to the next, also after a failure. The turns run on the thread for restores, one at a
 * time.
 *
 * <p>It reads up to the high watermark, because an open transaction can hide committed changes. If
 * the memory is full, it continues with half of the keys, and reads again for the others; for this
 * it may use an eighth more than the memory for state. Of expired entries that do not fit, it keeps
 * only the keys.
 */
final class ChangelogScan {

  private static final byte[] NO_VALUE = {};

  final Request request;

  private String topicId;
  private LatestChanges latest;
  private long position;
  private byte[] inputTag;

  /**
   * What to read.
   *
   * @param knownId ID of a topic whose content is known and is not read, or null
   * @param needsValues false if the content will be replaced, so that only its keys matter
   */
  record Request(Partition changelog, String knownId, boolean needsValues) {}

  /** How a turn has ended. */
  sealed interface Outcome {}

  /**
   * The changelog is checked and read.
   *
   * @param content null if it was known
   * @param inputTag that of the last record, or null
   */
  record Finished(ChangelogReader.Topic topic, StateSnapshot content, byte[] inputTag)
      implements Outcome {}

  /** It needs another turn. */
  record Unfinished(long position, boolean hasAdvanced, boolean isThrottled) implements Outcome {}

  /** The content does not fit; its size is an estimate. */
  record TooLarge(long neededBytes) implements Outcome {}

  ChangelogScan(Request request) {
    this.request = request;
  }

  /** The memory that it uses. Must not be called during a turn. */
  long bytes() {
    return latest == null ? 0 : latest.bytes();
  }

  /** Runs one turn. */
  Outcome advance(ChangelogReader reader, LatestChanges.Room room) {
    var topic = reader.check(request.changelog);
    if (topic.id().equals(request.knownId)) {
      return new Finished(topic, null, null);
    }
    if (!topic.id().equals(topicId)) {
      topicId = topic.id();
      latest = new LatestChanges();
      position = 0;
      inputTag = null;
    }
    latest.limitTo(room);
    return read(reader, topic);
  }

  private Outcome read(ChangelogReader reader, ChangelogReader.Topic topic) {
    boolean hasAdvanced = false;
    do {
      long from = position;
      var progress = reader.read(request.changelog, from, this::add);
      hasAdvanced |= progress.position() > from;
      if (!progress.isComplete() && !latest.isFull()) {
        position = progress.position();
        return new Unfinished(position, hasAdvanced, progress.isThrottled());
      }
      position = 0;
    } while (latest.needsAnotherPass());
    return latest.fit()
        ? new Finished(topic, latest.content(), inputTag)
        : new TooLarge(latest.estimatedBytes());
  }

  private boolean add(ChangelogReader.Entry entry) {
    position = entry.offset() + 1;
    inputTag = entry.inputTag();
    var change = entry.change();
    return latest.add(
        request.needsValues || change.value() == null
            ? change
            : new StateSnapshot.Change(change.key(), NO_VALUE));
  }
}

package io.hamstring.recovery.state;

import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StateSnapshot;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Checks a changelog and reads its content. Runs on the thread for restores.
 *
 * @param knownId ID of a topic whose content is known and is not read, or null
 * @param needsValues false if the content will be replaced, so that only its keys matter
 * @param maxBytes the memory that the content may use
 */
record ChangelogRequest(Partition changelog, String knownId, boolean needsValues, long maxBytes) {

  private static final byte[] NO_VALUE = {};

  /**
   * The answer.
   *
   * @param content null if it was known, or is too large
   */
  record Response(String topicId, StateSnapshot content, boolean isTooLarge) {}

  Response send(ChangelogReader reader) {
    var topicId = reader.check(changelog);
    if (topicId.equals(knownId)) {
      return new Response(topicId, null, false);
    }
    var latest = new LatestChanges();
    reader.read(changelog, change -> latest.add(needed(change)) <= maxBytes);
    return latest.bytes > maxBytes
        ? new Response(topicId, null, true)
        : new Response(topicId, StateSnapshot.fromChangelog(latest.byKey.values()), false);
  }

  private StateSnapshot.Change needed(StateSnapshot.Change change) {
    return needsValues || change.value() == null
        ? change
        : new StateSnapshot.Change(change.key(), NO_VALUE);
  }

  private static final class LatestChanges {
    /** Each transaction writes its keys in order, and keeping this order makes sorting fast. */
    private final Map<String, StateSnapshot.Change> byKey = new LinkedHashMap<>();

    private long bytes;

    /** Returns the size of the content after the change. */
    long add(StateSnapshot.Change change) {
      var key = new String(change.key(), StandardCharsets.ISO_8859_1);
      var replaced = change.value() == null ? byKey.remove(key) : byKey.put(key, change);
      bytes += size(change) - size(replaced);
      return bytes;
    }

    private static long size(StateSnapshot.Change change) {
      return change == null || change.value() == null
          ? 0
          : (long) change.key().length + change.value().length + StateSnapshot.ENTRY_OVERHEAD;
    }
  }
}

package io.hamstring.operator.replay;

import static java.util.stream.Collectors.joining;

import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.operator.spec.ContentHash;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The last ten replay requests that ran for a consumer group, the oldest first. The history is
 * stored in the offset metadata, so it survives the deletion of the pipeline resource.
 */
record RequestHistory(List<Entry> entries) {

  private static final int MAX_ENTRIES = 10;
  private static final int HASH_LENGTH = 8;

  /**
   * A request that has run.
   *
   * @param fingerprint empty if it is unknown
   */
  record Entry(String idHash, String fingerprint) {}

  /**
   * Reads the history from the offset metadata. Earlier releases store only the ID of the latest
   * request, so that ID is added too.
   */
  static RequestHistory in(Collection<StageGroup.Offset> offsets) {
    var history = new RequestHistory(List.of());
    var texts = offsets.stream().map(StageGroup.Offset::metadata).toList();
    for (var text : texts.stream().map(ReplayMetadata::historyIn).distinct().toList()) {
      for (var entry : text.split(",")) {
        if (entry.matches("[0-9a-f]{" + HASH_LENGTH + "}:[0-9a-f]{0,16}")) {
          history =
              history.including(entry.substring(0, HASH_LENGTH), entry.substring(HASH_LENGTH + 1));
        }
      }
    }
    var ids = texts.stream().flatMap(text -> ReplayMetadata.latestRequestIn(text).stream());
    for (var id : ids.distinct().toList()) {
      history = history.including(hashOf(id), "");
    }
    return history;
  }

  /**
   * Looks up the fingerprint of the request that ran with this ID. Returns an empty {@code
   * Optional} if no such request ran, and an empty string if one ran but its fingerprint is
   * unknown.
   */
  Optional<String> fingerprintOf(String id) {
    return find(hashOf(id)).map(Entry::fingerprint);
  }

  /** The history with this replay as its latest entry. */
  RequestHistory with(Replay replay) {
    var idHash = hashOf(replay.id());
    var others = entries.stream().filter(entry -> !entry.idHash().equals(idHash)).toList();
    return new RequestHistory(others).including(idHash, replay.fingerprint());
  }

  String encoded() {
    return entries.stream()
        .skip(Math.max(0, entries.size() - MAX_ENTRIES))
        .map(entry -> entry.idHash() + ":" + entry.fingerprint())
        .collect(joining(","));
  }

  private RequestHistory including(String idHash, String fingerprint) {
    if (find(idHash).isPresent()) {
      return this;
    }
    var longer = new ArrayList<>(entries);
    longer.add(new Entry(idHash, fingerprint));
    return new RequestHistory(longer);
  }

  private Optional<Entry> find(String idHash) {
    return entries.stream().filter(entry -> entry.idHash().equals(idHash)).findFirst();
  }

  private static String hashOf(String id) {
    return ContentHash.of(id).substring(0, HASH_LENGTH);
  }
}

package io.hamstring.operator.replay;

import static java.util.stream.Collectors.joining;

import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.operator.spec.ContentHash;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The last ten requests of a consumer group, the oldest first. It is stored with the offsets, so it
 * outlives the resource.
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
   * Reads the history from the offset metadata. It includes the latest request ID, which is all
   * that earlier releases store.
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
   * The fingerprint of the request that ran with this ID: empty if none did, and an empty string if
   * its content is unknown.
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

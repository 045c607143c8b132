package io.hamstring.operator.replay;

import static java.util.stream.Collectors.joining;

import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.operator.spec.ContentHash;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The last ten replay requests that ran for a consumer group, the oldest first. The history is
 * stored in the offset metadata, so it survives the deletion of the pipeline resource.
 *
 * @param fingerprints by the hash of the request's ID; a fingerprint is empty if it is unknown
 */
record RequestHistory(SequencedMap<String, String> fingerprints) {

  private static final int MAX_ENTRIES = 10;
  private static final int HASH_LENGTH = 8;

  /**
   * Reads the history from the offset metadata. Earlier releases store only the ID of the latest
   * request, so that ID is added too.
   */
  static RequestHistory in(Collection<StageGroup.Offset> offsets) {
    var fingerprints = new LinkedHashMap<String, String>();
    var texts = offsets.stream().map(StageGroup.Offset::metadata).toList();
    for (var text : texts.stream().map(ReplayMetadata::historyIn).distinct().toList()) {
      for (var entry : text.split(",")) {
        if (entry.matches("[0-9a-f]{" + HASH_LENGTH + "}:[0-9a-f]{0,16}")) {
          fingerprints.putIfAbsent(
              entry.substring(0, HASH_LENGTH), entry.substring(HASH_LENGTH + 1));
        }
      }
    }
    var ids = texts.stream().flatMap(text -> ReplayMetadata.latestRequestIn(text).stream());
    ids.distinct().forEach(id -> fingerprints.putIfAbsent(hashOf(id), ""));
    return new RequestHistory(fingerprints);
  }

  /**
   * Looks up the fingerprint of the request that ran with this ID. Returns an empty {@code
   * Optional} if no such request ran, and an empty string if one ran but its fingerprint is
   * unknown.
   */
  Optional<String> fingerprintOf(String id) {
    return Optional.ofNullable(fingerprints.get(hashOf(id)));
  }

  /** The history with this replay as its latest entry. */
  RequestHistory with(Replay replay) {
    var longer = new LinkedHashMap<>(fingerprints);
    longer.putLast(hashOf(replay.id()), replay.fingerprint());
    return new RequestHistory(longer);
  }

  String encoded() {
    return fingerprints.entrySet().stream()
        .skip(Math.max(0, fingerprints.size() - MAX_ENTRIES))
        .map(entry -> entry.getKey() + ":" + entry.getValue())
        .collect(joining(","));
  }

  private static String hashOf(String id) {
    return ContentHash.of(id).substring(0, HASH_LENGTH);
  }
}

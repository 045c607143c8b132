package io.hamstring.contract.records;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The metadata of the offsets that the operator commits for a replay. Workers read it, and keep the
 * request's ID in their own commits.
 */
public final class ReplayMetadata {

  /** The key of the ID of the latest request. */
  public static final String REQUEST = "request";

  /** These describe the topic, and not the offset. */
  private static final Set<String> TOPIC_KEYS = Set.of("cluster", "topic", "of");

  private ReplayMetadata() {}

  /** Whether this request has committed the offset, or an earlier one of its partition. */
  public static boolean hasRequest(String metadata, String id) {
    return id.equals(parse(metadata).get(REQUEST));
  }

  /** For an offset that stays where it is. */
  public static String unmoved(String metadata, String id) {
    return encode(parse(metadata), id);
  }

  /** For an offset that is moved: no state and no crash belongs to it. */
  public static String moved(String metadata, String id) {
    var values = parse(metadata);
    values.keySet().retainAll(TOPIC_KEYS);
    return encode(values, id);
  }

  /**
   * For the offset after a skipped record. The record has not changed the state, so that stays, and
   * no look-back may read the record.
   */
  public static String skipped(String metadata, String id, long formerOffset, long offset) {
    var values = parse(metadata);
    var state = values.getOrDefault("state", "");
    var formerMark = "1:" + formerOffset + ":";
    values.keySet().retainAll(TOPIC_KEYS);
    values.put("from", Long.toString(offset));
    if (state.startsWith(formerMark)) {
      values.put("state", "1:" + offset + ":" + state.substring(formerMark.length()));
    }
    return encode(values, id);
  }

  private static Map<String, String> parse(String metadata) {
    var values = new LinkedHashMap<String, String>();
    for (var pair : metadata.split(" ")) {
      int equals = pair.indexOf('=');
      if (equals > 0) {
        values.put(pair.substring(0, equals), pair.substring(equals + 1));
      }
    }
    return values;
  }

  private static String encode(Map<String, String> values, String id) {
    values.put(REQUEST, id);
    return values.entrySet().stream()
        .map(entry -> entry.getKey() + "=" + entry.getValue())
        .collect(Collectors.joining(" "));
  }
}

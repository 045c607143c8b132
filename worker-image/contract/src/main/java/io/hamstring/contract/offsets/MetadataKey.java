package io.hamstring.contract.offsets;

import static io.hamstring.contract.offsets.OffsetChange.COMMIT;
import static io.hamstring.contract.offsets.OffsetChange.MOVE;
import static io.hamstring.contract.offsets.OffsetChange.RESUME;
import static io.hamstring.contract.offsets.OffsetChange.RETRY;
import static io.hamstring.contract.offsets.OffsetChange.REWIND;
import static io.hamstring.contract.offsets.OffsetChange.SKIP;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The keys of offset metadata, each with the changes that it survives. Other changes drop it. */
enum MetadataKey {
  // Cluster ID, topic ID and initial partition count, which are independent of the offset.
  CLUSTER("cluster", RETRY, SKIP, MOVE, REWIND, RESUME),
  TOPIC("topic", RETRY, SKIP, MOVE, REWIND, RESUME),
  PARTITION_COUNT("of", RETRY, SKIP, MOVE, REWIND, RESUME),

  // The {@link Deliveries} keys. Moving the offset back lowers their values.
  FIRST("first", RETRY, SKIP, MOVE, REWIND, RESUME),
  DELIVERED("delivered", RETRY, SKIP, MOVE, REWIND, RESUME),

  // The {@link CrashMark} keys. Only earlier releases write the legacy keys.
  OWNER("owner", RETRY),
  CRASHES("crashes", RETRY),
  LEGACY_CRASHES("starts", RETRY),
  RECORD("record", RETRY),
  TRIED("tried", RETRY),
  FAILED("failed"),
  LEGACY_FAILED("attempt"),
  ATTEMPTING("attempting"),

  // The {@link SeriesMark} keys.
  CONSECUTIVE("consecutive", RETRY),
  LIMITED("limited", RETRY),

  // Look-back limits. A skip replaces them, so that no look-back reads the skipped record.
  LOOK_BACK_FROM("from", RETRY),
  REPLAY_LIMITS("replay", RETRY),

  // The {@link FoundState} keys. They survive a skip, because a skipped record does not change the
  // state.
  STATE("state", RETRY, SKIP),
  COPY("copy", RETRY, SKIP),
  DECISION("decision", RETRY, SKIP),

  /** The ID of the latest request, which prevents the request from running twice. */
  REQUEST("request", COMMIT, RETRY, SKIP, MOVE, REWIND, RESUME),
  HISTORY("requests", COMMIT, RETRY, SKIP, MOVE, REWIND, RESUME),
  /**
   * The latest rewind. A resume drops this key, which would otherwise reset a database row that
   * predates the rewind.
   */
  LATEST_REWIND("request-rewind", COMMIT, RETRY, SKIP, MOVE, REWIND),
  /**
   * The worker version that wrote state during its canary trial. The {@code request} prefix makes
   * workers of earlier releases preserve the key.
   */
  UNPROVEN_WRITER("request-unproven", COMMIT, RETRY, SKIP, RESUME);

  private static final Map<String, MetadataKey> BY_TEXT =
      Stream.of(values()).collect(Collectors.toUnmodifiableMap(MetadataKey::text, key -> key));

  private final String text;
  private final Set<OffsetChange> survives;

  MetadataKey(String text, OffsetChange... survives) {
    this.text = text;
    this.survives = Set.of(survives);
  }

  String text() {
    return text;
  }

  /**
   * An unknown key with the prefix {@code request} belongs to a later release and survives every
   * change. Any other unknown key survives only a retry.
   */
  static boolean survives(String text, OffsetChange change) {
    var key = BY_TEXT.get(text);
    return key == null
        ? change == RETRY || text.startsWith(REQUEST.text)
        : key.survives.contains(change);
  }
}

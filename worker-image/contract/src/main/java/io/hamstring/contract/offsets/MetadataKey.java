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

/**
 * The keys of offset metadata. Each key lists the {@link OffsetChange} operations that preserve it;
 * all other operations drop the key.
 */
enum MetadataKey {
  // This key and the next two contain the cluster ID, the topic ID and the initial partition count.
  // They stay valid when the offset moves.
  CLUSTER("cluster", RETRY, SKIP, MOVE, REWIND, RESUME),
  TOPIC("topic", RETRY, SKIP, MOVE, REWIND, RESUME),
  PARTITION_COUNT("of", RETRY, SKIP, MOVE, REWIND, RESUME),

  /** The key of {@link PartitionCountMark}. */
  STATE_PARTITIONS("partitions", RETRY, SKIP, MOVE, REWIND, RESUME),

  // The keys of {@link Deliveries}: this key and the next. Moving the offset back lowers their
  // values.
  FIRST("first", RETRY, SKIP, MOVE, REWIND, RESUME),
  DELIVERED("delivered", RETRY, SKIP, MOVE, REWIND, RESUME),

  // The keys of {@link CrashMark}, from here to {@link #ATTEMPTING}. Only earlier releases write
  // the {@code LEGACY_} keys.
  OWNER("owner", RETRY),
  CRASHES("crashes", RETRY),
  LEGACY_CRASHES("starts", RETRY),
  RECORD("record", RETRY),
  TIMER("timer", RETRY),
  TRIED("tried", RETRY),
  FAILED("failed"),
  LEGACY_FAILED("attempt"),
  ATTEMPTING("attempting"),

  // The keys of {@link SeriesMark}, from here to {@link #TOLERATED}. A skip does not show that an
  // outage is over, so it preserves that key.
  CONSECUTIVE("consecutive", RETRY),
  LIMITED("limited", RETRY),
  TOLERATED("tolerated", RETRY, SKIP),

  // This key and the next limit the look-back, in which a stage rebuilds its state by rereading
  // records before the committed offset. A replay request that skips a record replaces both keys,
  // so that the look-back omits the skipped record.
  LOOK_BACK_FROM("from", RETRY),
  REPLAY_LIMITS("replay", RETRY),

  // The keys of {@link FoundState}, from here to {@link #DECISION}. They are preserved when a
  // record is skipped, because a skipped record does not change the state.
  STATE("state", RETRY, SKIP),
  COPY("copy", RETRY, SKIP),
  DECISION("decision", RETRY, SKIP),

  /**
   * The key of {@link TimeMark}. Moving the offset forward leaves it true. Moving the offset back
   * drops it, so that the time is derived again from the records.
   */
  TIME("time", RETRY, SKIP, MOVE),

  /** The {@link KeyFormatMark}. A rewind drops it, so that the output can be written anew. */
  KEY_FORMATS("keys", COMMIT, RETRY, SKIP, MOVE, RESUME),

  /** The ID of the latest request, which prevents the request from running twice. */
  REQUEST("request", COMMIT, RETRY, SKIP, MOVE, REWIND, RESUME),
  HISTORY("requests", COMMIT, RETRY, SKIP, MOVE, REWIND, RESUME),
  /**
   * The number and target offset of the latest rewind. {@link OffsetChange#RESUME} drops this key,
   * so that the stage continues from the offset row in its database. With the key, the stage would
   * reset a row that predates the rewind.
   */
  LATEST_REWIND("request-rewind", COMMIT, RETRY, SKIP, MOVE, REWIND),
  /**
   * The worker version that wrote state during its canary trial. The {@code request} prefix makes
   * workers of earlier releases preserve the key.
   */
  UNPROVEN_WRITER("request-unproven", COMMIT, RETRY, SKIP, RESUME),
  /** The ID of the timer to skip. A worker removes the key when it commits its next batch. */
  SKIPPED_TIMER("request-timer", COMMIT, RETRY);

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
   * Whether the key named {@code text} is preserved by {@code change}. An unknown key with the
   * prefix {@code request} belongs to a later release and is always preserved. Any other unknown
   * key is preserved only by a retry.
   */
  static boolean survives(String text, OffsetChange change) {
    var key = BY_TEXT.get(text);
    return key == null
        ? change == RETRY || text.startsWith(REQUEST.text)
        : key.survives.contains(change);
  }
}

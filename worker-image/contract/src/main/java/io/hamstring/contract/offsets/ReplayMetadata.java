package io.hamstring.contract.offsets;

import static io.hamstring.contract.offsets.MetadataFields.parse;

import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.records.WorkerVersion;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads and writes the offset metadata that the operator commits for a request in {@code
 * spec.replays}. Workers read this metadata, and preserve all keys that begin with {@code request}
 * in their own commits.
 */
public final class ReplayMetadata {

  private static final Pattern REWIND_FORMAT = Pattern.compile("(\\d{1,18}):(\\d{1,18})");

  private ReplayMetadata() {}

  /**
   * The latest request that moved a partition's offset back.
   *
   * @param number a number that increases with each rewind
   * @param offset the offset to which the partition was moved
   */
  public record Rewind(long number, long offset) {}

  /**
   * The ID of the latest request in {@code spec.replays} that was applied to the partition, if any.
   */
  public static Optional<String> latestRequestIn(String metadata) {
    return parse(metadata).get(MetadataKey.REQUEST);
  }

  /** Whether {@code id} is the latest request that was applied to the partition. */
  public static boolean hasRequest(String metadata, String id) {
    return latestRequestIn(metadata).filter(id::equals).isPresent();
  }

  /**
   * Extracts the {@code key=value} pairs whose keys begin with {@code request}. A worker copies
   * them into each of its commits. Returns an empty string if there are none.
   */
  public static String requestsIn(String metadata) {
    return parse(metadata).after(OffsetChange.COMMIT).encoded();
  }

  /**
   * The operator's encoded list of the recent requests in {@code spec.replays}, or an empty string
   * if the metadata has none.
   */
  public static String historyIn(String metadata) {
    return parse(metadata).text(MetadataKey.HISTORY);
  }

  /** Replaces the history of recent requests. The value must not contain spaces. */
  public static String withHistory(String metadata, String history) {
    return parse(metadata).put(MetadataKey.HISTORY, history).encoded();
  }

  /** The latest rewind, or empty if no request has moved the offset back. */
  public static Optional<Rewind> rewindIn(String metadata) {
    return rewindIn(parse(metadata));
  }

  static Optional<Rewind> rewindIn(MetadataFields fields) {
    return fields
        .match(MetadataKey.LATEST_REWIND, REWIND_FORMAT)
        .map(found -> new Rewind(Long.parseLong(found.group(1)), Long.parseLong(found.group(2))));
  }

  /** The latest worker version that changed the partition's state during its canary trial. */
  public static Optional<WorkerVersion> unprovenWriterIn(String metadata) {
    if (!metadata.contains(MetadataKey.UNPROVEN_WRITER.text())) {
      return Optional.empty();
    }
    var versions = parse(metadata).text(MetadataKey.UNPROVEN_WRITER).split(":");
    return versions.length == 2
        ? Optional.of(new WorkerVersion(versions[0], versions[1]))
        : Optional.empty();
  }

  /** Records that {@code writer} changed the partition's state during its canary trial. */
  public static String withUnprovenWriter(String metadata, WorkerVersion writer) {
    return parse(metadata)
        .put(MetadataKey.UNPROVEN_WRITER, writer.own() + ":" + writer.proven())
        .encoded();
  }

  /**
   * Returns the decision to keep or discard the partition's state that a replay request has stored
   * for {@code offset}. Empty if there is none, or if it was stored for another offset.
   */
  public static Optional<StateDecision> decisionIn(String metadata, long offset) {
    return DecisionMark.in(parse(metadata), offset);
  }

  /**
   * Whether an older operator release moved the offset, and no worker has committed it since. Those
   * releases store no decision about the state. Their metadata contains the request ID, and
   * otherwise at most the cluster ID, topic ID and partition count.
   */
  public static boolean isMovedByOlderOperator(String metadata) {
    var fields = parse(metadata);
    return fields.remove(MetadataKey.REQUEST).isPresent()
        && fields.hasOnly(MetadataKey.CLUSTER, MetadataKey.TOPIC, MetadataKey.PARTITION_COUNT);
  }

  /**
   * Returns {@code metadata} with {@code id} recorded as the latest replay request, for a request
   * that leaves the offset unchanged.
   */
  public static String unmoved(String metadata, String id) {
    return encode(parse(metadata), id);
  }

  /**
   * Returns the metadata to commit for the replay request {@code id}, which resets the attempts of
   * the next record without moving the offset.
   */
  public static String retried(String metadata, String id) {
    return encode(parse(metadata).after(OffsetChange.RETRY), id);
  }

  /**
   * Returns the metadata to commit for the replay request {@code id}, which skips a timer without
   * moving the offset. The next owner removes the timer with the ID {@code timer} instead of firing
   * it, provided that it is the partition's first timer.
   */
  public static String timerSkipped(String metadata, String id, String timer) {
    return encode(
        parse(metadata).after(OffsetChange.RETRY).put(MetadataKey.SKIPPED_TIMER, timer), id);
  }

  /**
   * Returns the metadata to commit for the replay request {@code id}, which keeps or discards the
   * partition's state without moving the offset. Such a request is for state that does not match
   * the offset, or that a new version wrote during its canary trial.
   *
   * <p>Workers never discard state that matches the stored checksum ({@link StateMark}). To discard
   * the state of a canary trial, this method therefore removes the checksum too.
   */
  public static String decided(String metadata, String id, StateDecision decision, long offset) {
    var fields = parse(metadata);
    if (fields.remove(MetadataKey.UNPROVEN_WRITER).isPresent()
        && decision == StateDecision.DISCARD) {
      fields.remove(MetadataKey.STATE);
      fields.remove(MetadataKey.COPY);
    }
    decide(fields, decision, offset);
    return encode(fields, id);
  }

  /**
   * Returns the metadata to commit when the replay request {@code id} moves a partition forward to
   * {@code offset}. The state and the crash history are discarded.
   */
  public static String moved(String metadata, String id, long offset) {
    var fields = parse(metadata).after(OffsetChange.MOVE);
    decide(fields, StateDecision.DISCARD, offset);
    return encode(fields, id);
  }

  /**
   * Returns the metadata to commit when the replay request {@code id} moves a partition back to
   * {@code offset}. The state is discarded. The rewind's number is derived from {@code now}, so
   * that it increases even if Kafka has lost the earlier metadata.
   */
  public static String rewound(String metadata, String id, long offset, Instant now) {
    var fields = parse(metadata).after(OffsetChange.REWIND);
    decide(fields, StateDecision.DISCARD, offset);
    long next = rewindIn(fields).map(earlier -> earlier.number() + 1).orElse(1L);
    fields.put(MetadataKey.LATEST_REWIND, Math.max(next, now.toEpochMilli()) + ":" + offset);
    lower(fields, MetadataKey.DELIVERED, offset);
    lower(fields, MetadataKey.FIRST, offset);
    return encode(fields, id);
  }

  /**
   * Returns the metadata to commit when a partition is moved back to the offset stored in the
   * stage's database.
   *
   * @param delivered the database is expected to contain the records before this offset
   */
  public static String resumed(String metadata, long delivered) {
    var fields = parse(metadata).after(OffsetChange.RESUME);
    lower(fields, MetadataKey.DELIVERED, delivered);
    return fields.encoded();
  }

  /** The offset at which a stage began delivering to its database; empty if unknown. */
  public static Optional<Long> firstOffsetIn(String metadata) {
    return parse(metadata).number(MetadataKey.FIRST);
  }

  /**
   * Returns the metadata to commit when the replay request {@code id} skips a record, by moving the
   * partition from {@code formerOffset} to {@code offset}. The state is kept, because the record
   * did not change it. A stage that rebuilds its state by rereading earlier records (look-back)
   * will start after the skipped record. If that record is itself part of the look-back, the
   * partition stays at {@code formerOffset}.
   */
  public static String skipped(String metadata, String id, long formerOffset, long offset) {
    var fields = parse(metadata).after(OffsetChange.SKIP);
    var decision = DecisionMark.in(fields, formerOffset);
    // Remove the state keys and add them again after LOOK_BACK_FROM, so that the keys have the same
    // order as in a worker's commit.
    fields.remove(MetadataKey.DECISION);
    var state = fields.remove(MetadataKey.STATE);
    var copy = fields.remove(MetadataKey.COPY);
    fields.put(MetadataKey.LOOK_BACK_FROM, Long.toString(offset));
    long next = Math.max(formerOffset, offset);
    if (state.isPresent()) {
      fields.put(MetadataKey.STATE, StateMark.moved(state.get(), formerOffset, next));
      copy.ifPresent(mark -> fields.put(MetadataKey.COPY, mark));
    }
    decision.ifPresent(pending -> decide(fields, pending, next));
    return encode(fields, id);
  }

  private static void lower(MetadataFields fields, MetadataKey key, long max) {
    fields.number(key).ifPresent(number -> fields.put(key, Long.toString(Math.min(number, max))));
  }

  private static void decide(MetadataFields fields, StateDecision decision, long offset) {
    fields.put(MetadataKey.DECISION, new DecisionMark(decision, offset).value());
  }

  private static String encode(MetadataFields fields, String id) {
    return fields.put(MetadataKey.REQUEST, id).encoded();
  }
}

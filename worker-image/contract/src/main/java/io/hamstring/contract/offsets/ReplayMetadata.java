package io.hamstring.contract.offsets;

import static io.hamstring.contract.offsets.MetadataFields.parse;

import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.records.WorkerVersion;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The metadata of the offsets that the operator commits for a request. Workers read it, and keep
 * all keys that begin with {@code request} in their own commits.
 */
public final class ReplayMetadata {

  private static final Pattern REWIND_FORMAT = Pattern.compile("(\\d{1,18}):(\\d{1,18})");

  private ReplayMetadata() {}

  /**
   * The latest request that has moved a partition back.
   *
   * @param number higher for each such request
   * @param offset where the request has moved the partition
   */
  public record Rewind(long number, long offset) {}

  /** The ID of the latest request. */
  public static Optional<String> latestRequestIn(String metadata) {
    return parse(metadata).get(MetadataKey.REQUEST);
  }

  /** Whether this request has committed the offset, or an earlier one of its partition. */
  public static boolean hasRequest(String metadata, String id) {
    return latestRequestIn(metadata).filter(id::equals).isPresent();
  }

  /** The part of the metadata that a worker repeats in each commit; empty if there is none. */
  public static String requestsIn(String metadata) {
    return parse(metadata).after(OffsetChange.COMMIT).encoded();
  }

  /** What the operator has noted about the latest requests; empty if it has noted nothing. */
  public static String historyIn(String metadata) {
    return parse(metadata).text(MetadataKey.HISTORY);
  }

  /** Replaces the note about the latest requests, which has no spaces. */
  public static String withHistory(String metadata, String history) {
    return parse(metadata).put(MetadataKey.HISTORY, history).encoded();
  }

  /** Empty if no request has moved the partition back. */
  public static Optional<Rewind> rewindIn(String metadata) {
    return rewindIn(parse(metadata));
  }

  static Optional<Rewind> rewindIn(MetadataFields fields) {
    return fields
        .match(MetadataKey.LATEST_REWIND, REWIND_FORMAT)
        .map(found -> new Rewind(Long.parseLong(found.group(1)), Long.parseLong(found.group(2))));
  }

  /** The latest worker that has changed the partition's state while it was on trial. */
  public static Optional<WorkerVersion> unprovenWriterIn(String metadata) {
    if (!metadata.contains(MetadataKey.UNPROVEN_WRITER.text())) {
      return Optional.empty();
    }
    var versions = parse(metadata).text(MetadataKey.UNPROVEN_WRITER).split(":");
    return versions.length == 2
        ? Optional.of(new WorkerVersion(versions[0], versions[1]))
        : Optional.empty();
  }

  /** For an offset whose state this worker has changed during its trial. */
  public static String withUnprovenWriter(String metadata, WorkerVersion writer) {
    return parse(metadata)
        .put(MetadataKey.UNPROVEN_WRITER, writer.own() + ":" + writer.proven())
        .encoded();
  }

  /** What a request has decided about the state of this offset. */
  public static Optional<StateDecision> decisionIn(String metadata, long offset) {
    return DecisionMark.in(parse(metadata), offset);
  }

  /** Whether an operator that writes no decision has moved the offset, and no worker owns it. */
  public static boolean isMovedByOlderOperator(String metadata) {
    var fields = parse(metadata);
    return fields.remove(MetadataKey.REQUEST).isPresent()
        && fields.hasOnly(MetadataKey.CLUSTER, MetadataKey.TOPIC, MetadataKey.PARTITION_COUNT);
  }

  /** For an offset that stays where it is. */
  public static String unmoved(String metadata, String id) {
    return encode(parse(metadata), id);
  }

  /** For an offset whose next record gets all its attempts again. */
  public static String retried(String metadata, String id) {
    return encode(parse(metadata).after(OffsetChange.RETRY), id);
  }

  /**
   * For an offset that stays, and whose state does not match the changelog or is unproven. Workers
   * discard no state that matches its mark, so the mark of unproven state has to go.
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

  /** For an offset that is moved forward: no state and no crash belongs to it. */
  public static String moved(String metadata, String id, long offset) {
    var fields = parse(metadata).after(OffsetChange.MOVE);
    decide(fields, StateDecision.DISCARD, offset);
    return encode(fields, id);
  }

  /**
   * For an offset that is moved back. The clock lets the rewind's number rise also after Kafka has
   * lost the metadata.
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
   * For an offset that is moved back to where the stage's database is.
   *
   * @param delivered the database is expected to have the records before this offset
   */
  public static String resumed(String metadata, long delivered) {
    var fields = parse(metadata).after(OffsetChange.RESUME);
    lower(fields, MetadataKey.DELIVERED, delivered);
    return fields.encoded();
  }

  /** Where a stage with a database has begun to deliver; empty if that is not known. */
  public static Optional<Long> firstOffsetIn(String metadata) {
    return parse(metadata).number(MetadataKey.FIRST);
  }

  /**
   * For the offset after a skipped record. The record has not changed the state, so that stays, and
   * no look-back may read the record.
   */
  public static String skipped(String metadata, String id, long formerOffset, long offset) {
    var fields = parse(metadata).after(OffsetChange.SKIP);
    var decision = DecisionMark.in(fields, formerOffset);
    // The state's marks follow the look-back limit, as in a worker's commit.
    fields.remove(MetadataKey.DECISION);
    var state = fields.remove(MetadataKey.STATE);
    var copy = fields.remove(MetadataKey.COPY);
    fields.put(MetadataKey.LOOK_BACK_FROM, Long.toString(offset));
    if (state.isPresent()) {
      fields.put(MetadataKey.STATE, StateMark.moved(state.get(), formerOffset, offset));
      copy.ifPresent(mark -> fields.put(MetadataKey.COPY, mark));
    }
    decision.ifPresent(pending -> decide(fields, pending, offset));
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

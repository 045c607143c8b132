package io.hamstring.recovery.partition;

import io.hamstring.contract.offsets.SeriesMark;
import io.hamstring.stage.Batch;
import java.util.HashMap;
import java.util.List;
import java.util.function.Supplier;

/**
 * Counts the consecutive records of a partition that were given up (dead-lettered or skipped), to
 * enforce {@code onPoison.maxConsecutive}, and notes whether the outage tolerance has discarded one
 * of them. Both are committed in the offset metadata. Used by the loop thread only.
 *
 * <p>The metadata also names the program version that reached the limit. That version stays at the
 * limit until it processes a record successfully itself. This matters during a rollout, when a
 * partition can move from the corrected version back to an old worker. The old worker would
 * otherwise start at zero and give up more records.
 */
public final class GivenUpSeries {

  private final int limit;
  private final Supplier<String> version;
  private final Supplier<SeriesMark> committed;
  private final UncommittedBatches uncommitted;

  /** The series after the last uncommitted batch. */
  private Counts latest = Counts.NONE;

  private boolean hasBatch;
  private boolean extendsEarlierSeries;

  /**
   * The count after a batch, the highest count reached within the batch, and {@link
   * SeriesMark#hasUnproven} after the batch.
   */
  private record Counts(int last, int highest, boolean hasUnproven) {

    static final Counts NONE = new Counts(0, 0, false);

    static Counts before(int count, SeriesMark mark) {
      return new Counts(count, count, mark.hasUnproven());
    }
  }

  /** Creates the counter. A limit of 0 disables counting. */
  GivenUpSeries(
      int limit,
      Supplier<String> version,
      Supplier<SeriesMark> committed,
      UncommittedBatches uncommitted) {
    this.limit = limit;
    this.version = version;
    this.committed = committed;
    this.uncommitted = uncommitted;
  }

  /** Whether the next {@code records} records could all be given up without exceeding the limit. */
  public boolean hasRoomFor(int records) {
    return limit == 0 || records <= limit - current().last();
  }

  /**
   * Whether a record was given up only because its outage tolerance was over, and none has been
   * processed or filtered since.
   */
  public boolean hasUnproven() {
    return limit > 0 && current().hasUnproven();
  }

  /** Whether the partition's next batch can give up these records without exceeding the limit. */
  public boolean allows(Batch batch, List<RecordFailure> givenUp) {
    return counts(current(), batch, givenUp).highest() <= limit;
  }

  /**
   * Whether a previous owner of the partition reached its limit in the current series of given-up
   * records, and this worker has added to it without a success in between.
   */
  public boolean extendsEarlierSeries() {
    return extendsEarlierSeries;
  }

  /**
   * The offset metadata to commit after {@code batch}: the new count of consecutive given-up
   * records, and the program version that has reached the limit, if any.
   */
  public SeriesMark markAfter(SeriesMark before, Batch batch, List<RecordFailure> givenUp) {
    if (batch.records().isEmpty()) {
      return before;
    }
    var after = counts(Counts.before(before.count(), before), batch, givenUp);
    var limited = isOwn(before) ? "" : before.limited();
    boolean isAtLimit = limit > 0 && after.last() >= limit;
    return new SeriesMark(after.last(), isAtLimit ? ownName() : limited, after.hasUnproven());
  }

  /**
   * Whether a batch without failures would change {@code mark}. It would if the mark describes a
   * series, or says that this program version has reached the limit.
   */
  public boolean isEndedBySuccess(SeriesMark mark) {
    return mark.count() > 0 || mark.hasUnproven() || isOwn(mark);
  }

  /** Updates the count. Must be called before the batch is added to the uncommitted batches. */
  void batchFinished(Batch batch, List<RecordFailure> givenUp) {
    if (batch.records().isEmpty()) {
      latest = current();
      return;
    }
    latest = counts(current(), batch, givenUp);
    boolean followsLimit = hasBatch ? extendsEarlierSeries : committed.get().hasReachedLimit();
    extendsEarlierSeries = followsLimit && latest.last() > batch.size();
    hasBatch = true;
  }

  private Counts current() {
    if (!uncommitted.isEmpty()) {
      return latest;
    }
    var mark = committed.get();
    return Counts.before(isOwn(mark) ? limit : mark.count(), mark);
  }

  private boolean isOwn(SeriesMark mark) {
    return !mark.limited().isEmpty() && mark.limited().equals(ownName());
  }

  private String ownName() {
    return version.get() + ":" + limit;
  }

  /**
   * Computes the number of consecutive given-up records through a batch, starting from {@code
   * before}. It iterates over the batch rather than over {@code givenUp}, because a stage can
   * report its rejections in any order. A late record counts as processed.
   */
  private Counts counts(Counts before, Batch batch, List<RecordFailure> givenUp) {
    if (limit == 0 || givenUp.isEmpty()) {
      return Counts.NONE;
    }
    var isUnproven = new HashMap<Long, Boolean>();
    givenUp.stream()
        .filter(failure -> !failure.isLate())
        .forEach(failure -> isUnproven.put(failure.record().offset(), failure.isUnproven()));
    int count = before.last();
    int highest = 0;
    boolean hasUnproven = before.hasUnproven();
    for (var record : batch.records()) {
      boolean isGivenUp = isUnproven.containsKey(record.offset());
      count = isGivenUp ? count + 1 : 0;
      highest = Math.max(highest, count);
      hasUnproven = isGivenUp && (hasUnproven || isUnproven.get(record.offset()));
    }
    return new Counts(count, highest, hasUnproven);
  }
}

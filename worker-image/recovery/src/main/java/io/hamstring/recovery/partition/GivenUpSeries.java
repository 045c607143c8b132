package io.hamstring.recovery.partition;

import io.hamstring.contract.offsets.SeriesMark;
import io.hamstring.stage.Batch;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Counts the consecutive records of a partition that were given up (dead-lettered or skipped), to
 * enforce {@code onPoison.maxConsecutive}. The count is committed in the offset metadata. Used by
 * the loop thread only.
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

  /** The count after the last uncommitted batch. */
  private int latest;

  private boolean hasBatch;
  private boolean extendsEarlierSeries;

  /** The count after a batch, and the highest count reached within the batch. */
  private record Counts(int last, int highest) {}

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
    return limit == 0 || records <= limit - count();
  }

  /** Whether the partition's next batch can give up these records without exceeding the limit. */
  public boolean allows(Batch batch, List<RecordFailure> givenUp) {
    return counts(count(), batch, givenUp).highest() <= limit;
  }

  /**
   * Whether the current series of given-up records began under a previous owner of the partition,
   * and this worker has added to it without a success in between.
   */
  public boolean extendsEarlierSeries() {
    return extendsEarlierSeries;
  }

  /**
   * The offset metadata to commit after {@code batch}: the new count of consecutive given-up
   * records, and the program version that has reached the limit, if any.
   */
  public SeriesMark markAfter(SeriesMark before, Batch batch, List<RecordFailure> givenUp) {
    int count = counts(before.count(), batch, givenUp).last();
    if (limit > 0 && count >= limit) {
      return new SeriesMark(count, ownName());
    }
    return new SeriesMark(count, isOwn(before) ? "" : before.limited());
  }

  /**
   * Whether a batch without failures would change {@code mark}. It would if the mark has a count
   * above zero, or says that this program version has reached the limit.
   */
  public boolean isEndedBySuccess(SeriesMark mark) {
    return mark.count() > 0 || isOwn(mark);
  }

  /** Updates the count. Must be called before the batch is added to the uncommitted batches. */
  void batchFinished(Batch batch, List<RecordFailure> givenUp) {
    latest = counts(count(), batch, givenUp).last();
    extendsEarlierSeries = (extendsEarlierSeries || !hasBatch) && latest > batch.size();
    hasBatch = true;
  }

  private int count() {
    return uncommitted.isEmpty() ? countAt(committed.get()) : latest;
  }

  private int countAt(SeriesMark mark) {
    return isOwn(mark) ? limit : mark.count();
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
   * report its rejections in any order.
   */
  private Counts counts(int before, Batch batch, List<RecordFailure> givenUp) {
    if (limit == 0 || givenUp.isEmpty()) {
      return new Counts(0, 0);
    }
    var offsets =
        givenUp.stream().map(failure -> failure.record().offset()).collect(Collectors.toSet());
    int count = before;
    int highest = 0;
    for (var record : batch.records()) {
      count = offsets.contains(record.offset()) ? count + 1 : 0;
      highest = Math.max(highest, count);
    }
    return new Counts(count, highest);
  }
}

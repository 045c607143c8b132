package io.hamstring.recovery.partition;

import io.hamstring.stage.Batch;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;

/**
 * Counts the records that a partition has given up in a row, for {@code onPoison.maxConsecutive}.
 * Each offset is committed with its count. Used by the loop thread only.
 */
public final class GivenUpSeries {

  private final int limit;
  private final IntSupplier committed;
  private final UncommittedBatches uncommitted;

  /** The count after the last uncommitted batch. */
  private int latest;

  private boolean hasBatch;
  private boolean extendsEarlierSeries;

  /** The count after a batch, and the highest that one of its records has reached. */
  private record Counts(int last, int highest) {}

  /** With a limit of 0, nothing is counted. */
  GivenUpSeries(int limit, IntSupplier committed, UncommittedBatches uncommitted) {
    this.limit = limit;
    this.committed = committed;
    this.uncommitted = uncommitted;
  }

  /** Whether this many next records could all be given up. */
  public boolean hasRoomFor(int records) {
    return limit == 0 || records <= limit - count();
  }

  /** Whether the partition's next batch may give up these of its records. */
  public boolean allows(Batch batch, List<RecordFailure> givenUp) {
    return counts(count(), batch, givenUp).highest() <= limit;
  }

  /** Whether this owner has added to the series of an earlier one, and no record has ended it. */
  public boolean extendsEarlierSeries() {
    return extendsEarlierSeries;
  }

  /** The count after a batch that begins with the count {@code before}. */
  public int countAfter(int before, Batch batch, List<RecordFailure> givenUp) {
    return counts(before, batch, givenUp).last();
  }

  /** Must be called before the batch joins the uncommitted ones. */
  void batchFinished(Batch batch, List<RecordFailure> givenUp) {
    latest = countAfter(count(), batch, givenUp);
    extendsEarlierSeries = (extendsEarlierSeries || !hasBatch) && latest > batch.size();
    hasBatch = true;
  }

  private int count() {
    return uncommitted.isEmpty() ? committed.getAsInt() : latest;
  }

  /** A stage may name its rejections in any order. */
  private Counts counts(int before, Batch batch, List<RecordFailure> givenUp) {
    if (limit == 0 || givenUp.isEmpty()) {
      return new Counts(0, 0);
    }
    var offsets = givenUp.stream().map(one -> one.record().offset()).collect(Collectors.toSet());
    int count = before;
    int highest = 0;
    for (var record : batch.records()) {
      count = offsets.contains(record.offset()) ? count + 1 : 0;
      highest = Math.max(highest, count);
    }
    return new Counts(count, highest);
  }
}

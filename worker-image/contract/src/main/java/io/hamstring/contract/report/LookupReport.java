package io.hamstring.contract.report;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The lookup tables of a worker, which reports them even without partitions. Not public API.
 *
 * @param limit the memory in bytes that the tables and the state stores share
 * @param nearlyFull whether tables and unexpired state together have reached {@value
 *     StateUsage#WARNING_PERCENT}% of the limit; cleared below {@value StateUsage#CLEAR_PERCENT}%
 */
public record LookupReport(List<Table> tables, long limit, boolean nearlyFull) {

  public LookupReport {
    tables = tables == null ? List.of() : List.copyOf(tables);
  }

  /**
   * One table. While it is loading, the numbers cover what has been read so far.
   *
   * @param keylessRecords the number of records that were ignored because they have no key
   * @param loaded false until the topic has been read to its end, and again during a reload
   * @param waiting why the worker waits for the table, or null; always set while it is not loaded
   * @param keysInSeveralPartitions the number of keys that were found in more than one partition
   * @param delaysStage whether input has waited for the topic's transactions during most of the
   *     last minute
   */
  public record Table(
      String name,
      String topic,
      long rows,
      long bytes,
      long keylessRecords,
      boolean loaded,
      Wait waiting,
      long keysInSeveralPartitions,
      boolean delaysStage) {}

  /**
   * Why the worker is waiting for a table.
   *
   * @param cause one of the {@code TABLE_} codes, or null if this version does not know it
   * @param detail names the table, the problem and the remedy
   */
  public record Wait(ProblemCode cause, String detail, Instant since) {

    public Wait {
      cause = ProblemCode.ifWait(cause);
    }
  }

  /** The memory of all tables. */
  public long bytes() {
    return tables.stream().mapToLong(Table::bytes).sum();
  }

  public boolean isLoaded() {
    return tables.stream().allMatch(Table::loaded);
  }

  /**
   * Returns the wait reason of the first table that has a fault, or else of the first table that is
   * merely loading. Empty if the worker is not waiting for any table.
   */
  public Optional<Wait> firstWait() {
    var waits = tables.stream().map(Table::waiting).filter(Objects::nonNull).toList();
    return waits.stream()
        .filter(wait -> wait.cause() != ProblemCode.TABLE_LOADING)
        .findFirst()
        .or(() -> waits.stream().findFirst());
  }
}

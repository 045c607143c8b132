package io.hamstring.contract.report;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The state stores of a worker.
 *
 * @param bytes memory that they use
 * @param limit memory that they may use
 * @param entries number of keys
 * @param evictions keys that the stage has dropped to stay below its size, since the worker started
 * @param lateEvents events that came later than the stage or its store allows, since the worker
 *     started
 * @param restoreTime how long the latest assignment waited for its stores
 * @param changelogProblem why a changelog cannot be used and what to do, or null
 * @param losses how often a store could not be restored, since the worker started
 * @param lastLoss the latest of them, or null
 * @param warnings what can make results wrong although the partitions continue
 */
public record StateReport(
    long bytes,
    long limit,
    long entries,
    long evictions,
    long lateEvents,
    Duration restoreTime,
    String changelogProblem,
    long losses,
    Loss lastLoss,
    List<Warning> warnings) {

  public StateReport {
    // Earlier releases report none.
    warnings = warnings == null ? List.of() : List.copyOf(warnings);
  }

  /** Creates a report without warnings. */
  public StateReport(
      long bytes,
      long limit,
      long entries,
      long evictions,
      long lateEvents,
      Duration restoreTime,
      String changelogProblem,
      long losses,
      Loss lastLoss) {
    this(
        bytes,
        limit,
        entries,
        evictions,
        lateEvents,
        restoreTime,
        changelogProblem,
        losses,
        lastLoss,
        List.of());
  }

  /**
   * The latest warning of a kind.
   *
   * @param detail the cause and the remedy
   * @param at when it last happened, or was last seen
   */
  public record Warning(Kind kind, String detail, Instant at) {

    public enum Kind {
      /** Settings of a changelog topic can damage the state. It lasts until they are changed. */
      CHANGELOG_SETTINGS,
      /** The stage reads several topics, which do not share their state. It lasts. */
      SEVERAL_INPUTS,
      /** An input topic has got more partitions, so keys have moved away from their state. */
      PARTITIONS_ADDED,
      /** Records were older than expired entries that a store had already removed. */
      RECORDS_TOO_LATE,

      /** The stage has lost bytes of keys by using them as text. It lasts. */
      LOSSY_KEYS
    }
  }

  /**
   * A partition that continued without its earlier state.
   *
   * @param wasStored whether the changelog should have had it; false after an upgrade from a worker
   *     without state stores, or after somebody set the offset
   * @param detail why, and how the partition continued
   */
  public record Loss(String topic, int partition, boolean wasStored, String detail, Instant at) {}
}

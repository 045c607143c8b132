package io.hamstring.contract.report;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Statistics and problems of a worker's state stores.
 *
 * @param bytes the memory in use
 * @param limit the memory limit in bytes
 * @param entries number of keys
 * @param evictions keys that the stage has evicted to bound its state, since the worker started
 * @param lateEvents events that came later than the stage or its store allows, since the worker
 *     started
 * @param restoreTime how long the latest assignment waited for its stores
 * @param changelogProblem why a changelog cannot be used and what to do, or null
 * @param losses how often a store could not be restored, since the worker started
 * @param lastLoss the latest failure to restore a store, or null
 * @param warnings conditions that can make results wrong although processing continues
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
    warnings = warnings == null ? List.of() : List.copyOf(warnings);
  }

  /**
   * The latest warning of a kind.
   *
   * @param detail the cause and the remedy
   * @param at when it last happened, or was last seen
   */
  public record Warning(Kind kind, String detail, Instant at) {

    public enum Kind {
      /**
       * The configuration of a changelog topic can corrupt the state. Clears when the configuration
       * is fixed.
       */
      CHANGELOG_SETTINGS,
      /** Records were older than expired entries that a store had already removed. */
      RECORDS_TOO_LATE
    }
  }

  /**
   * A partition that continued without its earlier state.
   *
   * @param wasStored whether the changelog should have contained the state; false after an upgrade
   *     from a worker without state stores, or after somebody set the offset
   * @param detail the cause, and how the partition continued
   */
  public record Loss(String topic, int partition, boolean wasStored, String detail, Instant at) {}
}

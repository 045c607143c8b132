package io.hamstring.contract.report;

import java.time.Duration;
import java.time.Instant;

/**
 * The state stores of a worker.
 *
 * @param bytes memory that they use
 * @param limit memory that they may use
 * @param entries number of keys
 * @param evictions keys that the stage has dropped to stay below its size, since the worker started
 * @param lateEvents events that came later than the stage allows, since the worker started
 * @param restoreTime how long the latest assignment waited for its stores
 * @param changelogProblem why a changelog cannot be used and what to do, or null
 * @param losses how often a store could not be restored, since the worker started
 * @param lastLoss the latest of them, or null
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
    Loss lastLoss) {

  /**
   * A partition that continued without its earlier state.
   *
   * @param wasStored whether the changelog should have had it; false after an upgrade from a worker
   *     without state stores, or after somebody set the offset
   * @param detail why, and how the partition continued
   */
  public record Loss(String topic, int partition, boolean wasStored, String detail, Instant at) {}
}

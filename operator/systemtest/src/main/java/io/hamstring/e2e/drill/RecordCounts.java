package io.hamstring.e2e.drill;

import java.util.Locale;

/**
 * Statistics on the numbered records that were sent to one pipeline. A record is waiting until it
 * has an output or a dead letter. So every record that was sent more than {@code waitSeconds} ago
 * has a result. {@code firstWaiting}, {@code firstRepeated} and {@code lastRepeated} are record
 * IDs, or -1 if there is no such record.
 *
 * @param slowestMillis the longest time from sending a record to its output, among the outputs
 *     since the previous statistics. The resolution is the interval between two records.
 * @param waitSeconds how long the oldest waiting record has waited
 * @param secondWaitSeconds how long the second-oldest waiting record has waited; useful if the
 *     pipeline has skipped a record, which then waits forever
 * @param onlyDead the number of dead letters without an output
 * @param repeated the number of records with more than one output
 * @param thrice the number of records with more than two outputs
 */
public record RecordCounts(
    int sent,
    int slowestMillis,
    int waiting,
    int waitSeconds,
    int firstWaiting,
    int secondWaitSeconds,
    int dead,
    int onlyDead,
    int repeated,
    int firstRepeated,
    int lastRepeated,
    int thrice) {

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "sent=%d slowestMs=%d waiting=%d wait=%d firstWaiting=%d secondWait=%d dead=%d onlyDead=%d repeated=%d firstRepeated=%d lastRepeated=%d thrice=%d",
        sent,
        slowestMillis,
        waiting,
        waitSeconds,
        firstWaiting,
        secondWaitSeconds,
        dead,
        onlyDead,
        repeated,
        firstRepeated,
        lastRepeated,
        thrice);
  }
}

package io.hamstring.e2e.drill;

import java.util.Arrays;
import java.util.Locale;

/**
 * The outcome of the numbered records of one pipeline. A record waits until it has an output or a
 * dead letter, so a short wait shows that no earlier record is missing. An ID is -1 if there is no
 * such record.
 *
 * @param slowestMillis the longest time from a record to its output since the previous counts, in
 *     steps of the interval between two records
 * @param waitSeconds how long the first waiting record has waited
 * @param secondWaitSeconds how long the second one has, for a pipeline that has skipped a record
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

  /** Reads the result of {@link #toString}. */
  public static RecordCounts parse(String text) {
    var values =
        Arrays.stream(text.split(" "))
            .mapToInt(figure -> Integer.parseInt(figure.substring(figure.indexOf('=') + 1)))
            .iterator();
    return new RecordCounts(
        values.nextInt(),
        values.nextInt(),
        values.nextInt(),
        values.nextInt(),
        values.nextInt(),
        values.nextInt(),
        values.nextInt(),
        values.nextInt(),
        values.nextInt(),
        values.nextInt(),
        values.nextInt(),
        values.nextInt());
  }

  /** Whether all records up to this ID have a result. */
  public boolean hasResultsUpTo(int id) {
    return sent > id && (firstWaiting > id || waiting == 0);
  }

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

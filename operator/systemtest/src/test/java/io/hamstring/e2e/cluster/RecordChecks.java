package io.hamstring.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.e2e.drill.RecordCounts;
import java.util.Arrays;
import java.util.List;

/** The assertions about lost and repeated records that all cases share. */
final class RecordChecks {

  private RecordChecks() {}

  static void assertResultsUpTo(int id, RecordCounts counts) {
    assertThat(counts)
        .matches(
            all -> all.sent() > id && (all.firstWaiting() > id || all.waiting() == 0),
            "has all results up to record " + id);
  }

  /** No record so far is repeated or a dead letter. */
  static void assertOneOutputEach(RecordCounts counts) {
    assertOneResultEach(0, counts);
  }

  /** No record is repeated, and so many have a dead letter in place of an output. */
  static void assertOneResultEach(int deadLetters, RecordCounts counts) {
    assertNoneRepeated(counts);
    assertThat(counts.dead()).as("dead letters in %s", counts).isEqualTo(deadLetters);
    assertThat(counts.onlyDead()).as("without an output in %s", counts).isEqualTo(deadLetters);
  }

  static void assertNoneRepeated(RecordCounts counts) {
    assertThat(counts.repeated()).as("repeated records in %s", counts).isZero();
  }

  /** Exactly the records from the first ID up to the one before the end have a second output. */
  static void assertRepeatedOnce(long first, long end, RecordCounts counts) {
    assertThat(new long[] {counts.firstRepeated(), counts.lastRepeated(), counts.repeated()})
        .as("the first, the last and the number of repeated records in %s", counts)
        .containsExactly(first, end - 1, end - first);
    assertThat(counts.thrice()).as("third outputs in %s", counts).isZero();
  }

  /** Returns the longest wait of a record in these counts. */
  static int assertWaitedAtMost(int seconds, List<RecordCounts> history) {
    int longest = history.stream().mapToInt(RecordCounts::waitSeconds).max().orElseThrow();
    assertThat(longest).as("the longest wait of a record").isLessThanOrEqualTo(seconds);
    return longest;
  }

  /** Reads the result of {@link RecordCounts#toString}. */
  static RecordCounts parse(String text) {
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
}

package io.hamstring.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.e2e.drill.RecordCounts;
import io.hamstring.e2e.drill.RecordTally;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The shared checks fail for each way in which a pipeline can treat five records wrongly. */
class RecordChecksTest {

  private static final double NOW = 60;

  /** The record with ID n was sent at second n. The counts take the way through the pod's log. */
  private static RecordCounts counts(List<Integer> outputs, List<Integer> deadLetters) {
    var tally = new RecordTally();
    IntStream.range(0, 5).forEach(tally::send);
    outputs.forEach(tally::addOutput);
    deadLetters.forEach(tally::addDeadLetter);
    var counts = tally.counts(NOW);
    assertThat(RecordChecks.parse(counts.toString())).isEqualTo(counts);
    return counts;
  }

  private static RecordCounts outputs(Integer... ids) {
    return counts(List.of(ids), List.of());
  }

  @Test
  void exactResultsPass() {
    var counts = outputs(1, 0, 2, 4, 3);

    RecordChecks.assertResultsUpTo(4, counts);
    RecordChecks.assertOneOutputEach(counts);
    assertThat(RecordChecks.assertWaitedAtMost(0, List.of(counts))).isZero();
  }

  @Test
  void aLostRecordFails() {
    var counts = outputs(0, 1, 3, 4);

    RecordChecks.assertResultsUpTo(1, counts);
    assertThatThrownBy(() -> RecordChecks.assertResultsUpTo(2, counts))
        .hasMessageContaining("firstWaiting=2");
    assertThatThrownBy(() -> RecordChecks.assertWaitedAtMost(45, List.of(counts)))
        .hasMessageContaining("58");
  }

  @Test
  void aRepeatedRecordDoesNotMakeUpForALostOne() {
    var counts = outputs(0, 1, 1, 3, 4);

    assertThatThrownBy(() -> RecordChecks.assertResultsUpTo(4, counts))
        .hasMessageContaining("firstWaiting=2");
    assertThatThrownBy(() -> RecordChecks.assertOneOutputEach(counts))
        .hasMessageContaining("firstRepeated=1");
  }

  @Test
  void aRecordThatWasNotSentHasNoResult() {
    assertThatThrownBy(() -> RecordChecks.assertResultsUpTo(5, outputs(0, 1, 2, 3, 4)))
        .hasMessageContaining("sent=5");
  }

  @Test
  void aDeadLetterPassesOnlyIfItIsExpectedAndHasNoOutput() {
    var dead = counts(List.of(0, 1, 2, 3), List.of(4));
    var both = counts(List.of(0, 1, 2, 3, 4), List.of(4));

    RecordChecks.assertOneResultEach(1, dead);
    assertThatThrownBy(() -> RecordChecks.assertOneOutputEach(dead))
        .hasMessageContaining("dead letters");
    assertThatThrownBy(() -> RecordChecks.assertOneResultEach(1, both))
        .hasMessageContaining("without an output");
  }

  @Test
  void aRewindMustRepeatExactlyItsRecords() {
    RecordChecks.assertRepeatedOnce(1, 4, outputs(0, 1, 2, 3, 1, 2, 3, 4));

    assertThatThrownBy(() -> RecordChecks.assertRepeatedOnce(1, 4, outputs(0, 1, 2, 3, 1, 3, 4)))
        .hasMessageContaining("repeated=2");
    assertThatThrownBy(() -> RecordChecks.assertRepeatedOnce(1, 2, outputs(0, 1, 1, 1, 2, 3, 4)))
        .hasMessageContaining("third outputs");
  }
}

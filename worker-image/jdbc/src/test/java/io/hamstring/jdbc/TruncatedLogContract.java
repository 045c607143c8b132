package io.hamstring.jdbc;

import static io.hamstring.jdbc.Payment.afterDeadLetter;
import static io.hamstring.jdbc.Payment.batch;
import static io.hamstring.jdbc.Payment.position;
import static io.hamstring.jdbc.Payment.range;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.hamstring.stage.InputLog;
import io.hamstring.stage.InputLog.Committed;
import io.hamstring.stage.InputLog.NoRecord;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.InputPosition.Rewind;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What holds in every database after Kafka has gone back. The row is at 6, and the log ends at 3.
 * New records have their offset plus 100 as their value.
 */
abstract class TruncatedLogContract extends JdbcSinkContract {

  private static final String AHEAD =
      "the log of payments-0 has ended at offset 3 while its row is at 6";

  /** It stands for a leader that does not answer. */
  private static final long NO_ANSWER = -1;

  private JdbcSink sinkAtSix() throws Exception {
    var sink = newSink();
    deliver(sink, batch(position(0, 0), range(0, 6)));
    return sink;
  }

  /** The leader gives these answers, and then repeats the last one. */
  private static Optional<String> compare(JdbcSink sink, InputPosition position, long... answers)
      throws ProcessorUnavailableException {
    var next = new ArrayDeque<>(LongStream.of(answers).boxed().toList());
    return sink.findTruncatedLogs(
        List.of(position),
        () -> {
          long end = next.size() > 1 ? next.remove() : next.element();
          return end == NO_ANSWER ? Map.of() : Map.of(Payment.PARTITION, end);
        });
  }

  /** The records of the log after the restore. */
  private static List<Payment> newLog(long first, long end) {
    return LongStream.range(first, end)
        .mapToObj(offset -> Payment.of(offset, "" + (offset < 3 ? offset : offset + 100)))
        .toList();
  }

  private static String statementOfManual(String page, int index) throws IOException {
    var manual = Files.readString(Path.of("../../operator/docs", page));
    return Pattern.compile("```sql\n([^`]*hamstring_[^`]*);\n *```", Pattern.DOTALL)
        .matcher(manual)
        .results()
        .toList()
        .get(index)
        .group(1)
        .replace("hamstring_default_bank_balances", "balances");
  }

  private void resetToStoredEnds() throws IOException, SQLException {
    database.execute(statementOfManual("backup.md", 0));
  }

  private void resetToThree() throws IOException, SQLException {
    database.execute(statementOfManual("backup.md", 1).replace("420", "3").replace("840", "6"));
  }

  @Test
  void newRecordsBelowTheRowWaitUntilItIsReset() throws Exception {
    assertThat(compare(sinkAtSix(), position(1, 1), 3).orElseThrow()).contains(AHEAD);

    var next = newSink();
    var partial = next.processUntilFailure(batch(position(1, 1), newLog(1, 8)), null);

    assertThat(delivered(partial.result())).containsExactly(1L, 2L);
    assertThat(partial.failure())
        .isInstanceOf(ProcessorUnavailableException.class)
        .hasMessageContainingAll(AHEAD, "group balances", "sql.md#recovering-from-a-kafka-restore");
    assertThat(compare(next, position(3, 3), 8).orElseThrow()).contains(AHEAD);

    resetToStoredEnds();
    assertThat(compare(next, position(3, 3), 8)).isEmpty();
    deliver(next, batch(position(3, 3), newLog(3, 6)));
    resetToStoredEnds();
    deliver(newSink(), batch(position(3, 3), newLog(3, 8)));

    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 103L, 104L, 105L, 106L, 107L);
    assertThat(database.rows("SELECT * FROM hamstring_rejections WHERE first_offset >= 0"))
        .isEmpty();
  }

  @Test
  void aWorkerThatHasOutlivedTheRestoreContinuesBehindAMarker() throws Exception {
    var sink = sinkAtSix();
    compare(sink, position(3, 3), 3);

    resetToStoredEnds();
    deliver(sink, batch(position(3, 3), newLog(4, 5)));

    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 104L);
  }

  @Test
  void recordsThatCameBeforeTheWorkerAreAppliedFromTheUsersOffset() throws Exception {
    var sink = sinkAtSix();
    compare(sink, position(3, 3), 5);
    deliver(sink, batch(position(3, 3), newLog(3, 5)));

    resetToThree();
    assertThat(sink.findGaps(List.of(position(5, 5))))
        .singleElement()
        .matches(gap -> gap.resumeOffset().orElseThrow() == 3);
    deliver(newSink(), batch(position(3, 3), newLog(3, 7)));

    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 103L, 104L, 105L, 106L);
  }

  @ParameterizedTest(name = "a worker has seen the end: {0}")
  @ValueSource(booleans = {true, false})
  void rejectionsOutlastTheRestoreOnlyWithTheirRecords(boolean isSeen) throws Exception {
    var old = List.of(Payment.of(0, "0"), Payment.of(1, "-1"), Payment.of(2, "2"));
    var sink = newSink();
    deliver(sink, batch(position(0, 0), old));
    deliver(sink, batch(position(0, 0), List.of(Payment.of(3, "-1"), Payment.of(4, "4"))));
    deliver(sink, batch(afterDeadLetter(5, 5, 4), range(5, 6)));

    if (isSeen) {
      compare(newSink(), position(1, 1), 3);
      resetToStoredEnds();
    } else {
      resetToThree();
    }
    var repeated = deliver(newSink(), batch(position(1, 1), old.subList(1, 3)));
    deliver(newSink(), batch(position(3, 3), newLog(3, 5)));
    var afterCrash = deliver(newSink(), batch(position(3, 3), newLog(3, 5)));

    assertThat(rejected(repeated)).containsExactly(1L);
    assertThat(delivered(afterCrash)).containsExactly(3L, 4L);
    assertThat(booked()).containsExactly(0L, 2L, 4L, 5L, 103L, 104L);
  }

  @ParameterizedTest
  @CsvSource({"6, 6", "3, 6", "6, 3", "3, -1", "-1, 3"})
  void oneLowAnswerProvesNothing(long first, long second) throws Exception {
    assertThat(compare(sinkAtSix(), position(1, 1), first, second)).isEmpty();

    var afterCrash = deliver(newSink(), batch(position(1, 1), range(1, 7)));

    assertThat(delivered(afterCrash)).containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L);
  }

  @ParameterizedTest(name = "the leader answers {0}")
  @ValueSource(longs = {5, 6})
  void aRowThatAdvancesDuringTheCheckIsNotAhead(long end) throws Exception {
    var sink = sinkAtSix();
    var later = batch(position(6, 6), range(6, 8));

    var found =
        sink.findTruncatedLogs(
            List.of(position(1, 1)),
            () -> {
              assertThatCode(() -> deliver(sink, later)).doesNotThrowAnyException();
              return Map.of(Payment.PARTITION, end);
            });

    assertThat(found).isEmpty();
    assertThat(database.rows("SELECT next_offset FROM hamstring_offsets")).containsExactly("8");
  }

  @Test
  void theVerifiedEndIsStoredInsteadOfAStaleOne() throws Exception {
    assertThat(compare(sinkAtSix(), position(1, 1), 1, 3).orElseThrow()).contains(AHEAD);
  }

  /** Release 0.4.0 could store the log end of a stale leader. */
  @Test
  void clearingAFalseMarkReappliesNothing() throws Exception {
    var sink = sinkAtSix();
    compare(sink, position(3, 3), 3);
    assertWaits(sink, batch(position(3, 3), range(3, 8)), AHEAD);

    database.execute(statementOfManual("backup.md", 2));

    assertThat(compare(sink, position(3, 3), 8)).isEmpty();
    deliver(sink, batch(position(3, 3), range(3, 8)));
    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L, 7L);
  }

  @Test
  void aSecondRestoreLowersTheEnd() throws Exception {
    var sink = sinkAtSix();
    compare(sink, position(1, 1), 5);

    assertThat(compare(sink, position(1, 1), 3).orElseThrow()).contains(AHEAD);
    assertWaits(newSink(), batch(position(3, 3), newLog(3, 4)), AHEAD);
  }

  @Test
  void aHigherEpochContinuesByItself() throws Exception {
    var sink = sinkAtSix();
    compare(sink, position(3, 3), 3);
    var records = newLog(3, 6).stream().map(record -> record.inEpoch(1)).toList();

    deliver(sink, batch(position(3, 3), records));
    deliver(newSink(), batch(position(3, 3), records));

    assertThat(compare(sink, position(3, 3), 6)).isEmpty();
    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 103L, 104L, 105L);
  }

  /** The worker gives up a record that cannot be decoded without a call of the sink. */
  @ParameterizedTest(name = "the sink has seen it: {0}")
  @ValueSource(booleans = {true, false})
  void theFirstRecordOfAHigherEpochStaysRejectedAfterACrash(boolean isSeen) throws Exception {
    var sink = sinkAtSix();
    var records = List.of(Payment.of(3, "-1").inEpoch(1), Payment.of(4, "104").inEpoch(1));

    deliver(sink, batch(position(3, 3), isSeen ? records : records.subList(1, 2)));
    var afterCrash = deliver(newSink(), batch(position(3, 3), records));

    assertThat(rejected(afterCrash)).containsExactly(3L);
    assertThat(delivered(afterCrash)).containsExactly(4L);
    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 104L);
  }

  @Test
  void aRejectedRecordOfAHigherEpochIsStoredForItsDeadLetter() throws Exception {
    var sink = sinkAtSix();

    deliver(sink, batch(position(3, 3), List.of(Payment.of(3, "-1").inEpoch(1))));
    assertThat(sink.findLostDeliveries(List.of(afterDeadLetter(4, 3, 4)))).isEmpty();

    assertThat(
            database.rows("SELECT first_offset FROM hamstring_rejections WHERE first_offset >= 0"))
        .containsExactly("3");
  }

  @Test
  void aRequestedRewindAlsoEndsTheWait() throws Exception {
    var sink = sinkAtSix();
    compare(sink, position(3, 3), 3);
    var rewound = position(2, 2, new Rewind(1_000, 2));

    assertThat(compare(sink, rewound, 4)).isEmpty();
    deliver(sink, batch(rewound, newLog(2, 4)));

    assertThat(booked()).containsExactly(0L, 1L, 2L, 2L, 3L, 4L, 5L, 103L);
  }

  /** Such a worker advances the row, and leaves the stored end in its table. */
  @Test
  void theEndNoLongerCountsAfterAWorkerOfAnEarlierReleaseHasWritten() throws Exception {
    var sink = sinkAtSix();
    compare(sink, position(3, 3), 3);
    database.execute("UPDATE hamstring_offsets SET leader_epoch = 1, last_rejection = -1");

    resetToStoredEnds();

    assertThat(compare(sink, position(3, 3), 6)).isEmpty();
    assertThat(delivered(deliver(sink, batch(position(3, 3), range(3, 6))))).hasSize(3);
    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
  }

  private static final String REPLACED =
      "offset 5 of payments-0 no longer contains the record that was applied";

  /** A log with this entry at every offset, which counts its reads. */
  private static final class FixedLog implements InputLog {

    private Entry entry;
    private int reads;

    FixedLog(Entry entry) {
      this.entry = entry;
    }

    @Override
    public Entry read(Partition partition, long offset) {
      assertThat(offset).isEqualTo(5);
      reads++;
      return entry;
    }

    @Override
    public List<Backlog> backlogOfNewGroup() {
      throw new AssertionError("the library does not check new groups");
    }
  }

  private JdbcSink reading(InputLog log) throws ProcessorUnavailableException {
    var sink = newSink();
    sink.useInputLog(log);
    return sink;
  }

  @ParameterizedTest(name = "batches of {0}")
  @ValueSource(ints = {1, 7})
  void newRecordsThatHavePassedTheRowWaitUntilItIsSet(int size) throws Exception {
    sinkAtSix();
    var sink = reading(new FixedLog(new Committed(Payment.of(5, "105"))));

    assertWaits(
        sink,
        batch(position(1, 1), newLog(1, 1 + size)),
        REPLACED,
        "backup.md#set-sql-offsets-if-producers-started-first");
    assertThat(compare(sink, position(1, 1), 8).orElseThrow()).contains(REPLACED);

    resetToThree();
    assertThat(compare(sink, position(1, 1), 8)).isEmpty();
    deliver(sink, batch(position(1, 1), newLog(1, 8)));
    deliver(newSink(), batch(position(1, 1), newLog(1, 8)));
    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 103L, 104L, 105L, 106L, 107L);
  }

  @Test
  void everyWayToAdvanceTheRowStoresAFingerprint() throws Exception {
    var sink = newSink().withTransactionPerRecord();
    for (long offset : List.of(0L, 1L, 3L, 5L, 6L)) {
      deliver(sink, batch(position(0, 0), range(offset, offset + 1)));

      assertWaits(
          newSink(),
          batch(position(0, 0), List.of(Payment.of(offset, "100"))),
          "no longer contains");
    }
  }

  @Test
  void aDeadLetterAfterTheLastAppliedRecordKeepsItsFingerprint() throws Exception {
    sinkAtSix().findLostDeliveries(List.of(afterDeadLetter(7, 6, 7)));
    assertThat(database.rows("SELECT next_offset FROM hamstring_offsets")).containsExactly("7");

    assertWaits(newSink(), batch(position(3, 3), newLog(3, 8)), REPLACED);
  }

  @Test
  void aDeadLetterAfterTheUsersStatementRevivesNoFingerprint() throws Exception {
    sinkAtSix();
    resetToThree();
    newSink().findLostDeliveries(List.of(afterDeadLetter(6, 3, 6)));

    var afterCrash = deliver(newSink(), batch(position(3, 3), newLog(3, 7)));

    assertThat(rejected(afterCrash)).containsExactly(3L, 4L, 5L);
  }

  @Test
  void anOffsetThatNeverHadACommittedRecordIsAMismatch() throws Exception {
    sinkAtSix();
    var sink = reading(new FixedLog(NoRecord.NEVER_COMMITTED));

    assertWaits(sink, batch(position(3, 3), newLog(3, 5)), REPLACED);
  }

  @ParameterizedTest(name = "the record is compacted: {0}")
  @ValueSource(booleans = {true, false})
  void aRepetitionReadsTheLastAppliedRecordOnce(boolean isRemoved) throws Exception {
    sinkAtSix();
    var log = new FixedLog(isRemoved ? NoRecord.REMOVED : new Committed(Payment.of(5, "5")));
    var sink = reading(log);

    assertThat(delivered(deliver(sink, batch(position(1, 1), range(1, 3))))).hasSize(2);
    assertThat(delivered(deliver(sink, batch(position(1, 1), range(3, 5))))).hasSize(2);
    deliver(sink, batch(position(5, 5), range(6, 7)));

    assertThat(log.reads).isOne();
    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L);
  }

  @Test
  void aWorkerThatHasOutlivedTheRestoreComparesAgain() throws Exception {
    sinkAtSix();
    var log = new FixedLog(new Committed(Payment.of(5, "5")));
    var sink = reading(log);
    deliver(sink, batch(position(3, 3), range(3, 5)));

    log.entry = new Committed(Payment.of(5, "105"));

    assertWaits(sink, batch(position(3, 3), newLog(3, 5)), REPLACED);
  }

  /** Release 0.8.0 advances the row, and neither reads nor changes the fingerprint. */
  @Test
  void aFingerprintNoLongerCountsAfterAnEarlierReleaseHasWritten() throws Exception {
    sinkAtSix();
    database.execute("UPDATE hamstring_offsets SET next_offset = 7");
    var log = new FixedLog(NoRecord.NEVER_COMMITTED);

    assertThat(delivered(deliver(reading(log), batch(position(3, 3), newLog(3, 8))))).hasSize(5);

    assertThat(log.reads).isZero();
    assertThat(booked()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 107L);
  }

  @Test
  void aDeletedFingerprintIsStoredAgain() throws Exception {
    var sink = newSink();
    deliver(sink, batch(position(0, 0), range(0, 3)));
    database.execute("DELETE FROM hamstring_rejections");

    deliver(sink, batch(position(3, 3), range(3, 6)));

    assertThat(booked()).hasSize(6);
    assertWaits(newSink(), batch(position(3, 3), newLog(3, 6)), REPLACED);
  }

  /** Earlier releases read only the keys without a suffix, and those with :dead and :gone. */
  @Test
  void theFingerprintKeepsItsStoredFormat() throws Exception {
    sinkAtSix();

    assertThat(database.rows("SELECT * FROM hamstring_rejections"))
        .containsExactly(
            "balances|first-id:last|0|-1|5|the last applied record is 5 with the hash 70c778c6b7336d26a6ccdf800e1d077f");
  }
}

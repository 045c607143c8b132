package io.hamstring.time;

import static io.hamstring.time.SortRun.PARTITION;
import static io.hamstring.time.TestRecord.bytes;
import static io.hamstring.time.TestRecord.header;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.hamstring.contract.records.TimeHeader;
import io.hamstring.contract.settings.SortSettings.Late;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.StateLimitException;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.StateSnapshot.Change;
import io.hamstring.stage.UndecidedFailureException;
import io.hamstring.stage.internal.DueCall;
import io.hamstring.stage.internal.DueQueue;
import io.hamstring.stage.internal.LateRecordException;
import io.hamstring.support.TestStageSettings;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SortProcessorTest {

  private static final long HOUR = 3_600_000;
  private static final int VALUE_BYTES = 100;

  /** The changelog of {@link #STORED}, as keys and values in hexadecimal. */
  private static final List<String> FORMAT_1 =
      List.of(
          "6480000000000003e8696e206133206333303100000000000000012d000000000000000000000000"
              + " 017fffffffffffffff0100e807ad02000101026800d00fac02026b000103c3a40276",
          "6b627566666572 017fffffffffffffff0100000000000000020000000000000001");

  private static final List<TestRecord> STORED =
      List.of(
          new TestRecord(PARTITION, 301, 1_000, null, bytes(""), List.of(header("h", null))),
          new TestRecord(PARTITION, 300, 2_000, bytes("k"), null, List.of(header("ä", "v"))));

  private final SortRun run = new SortRun(0, Late.REJECT);
  private long nextOffset;

  @Test
  void aRecordWaitsUntilTheClockHasPassedIt() {
    run.add(List.of(at(30), at(10), at(20)));

    run.advanceTo(20);
    assertThat(run.outputs).extracting(OutputRecord::timestamp).containsExactly(10L);

    run.add(List.of(at(20)));
    run.advanceTo(31);
    assertThat(run.outputs)
        .extracting(OutputRecord::timestamp, output -> output.source().offset())
        .containsExactly(tuple(10L, 1L), tuple(20L, 2L), tuple(20L, 3L), tuple(30L, 0L));
  }

  @Test
  void aLateRecordIsRejectedAsLate() {
    run.advanceTo(2_000);

    run.add(List.of(at(1_999), at(-1)));

    assertThat(run.rejected).allMatch(rejected -> rejected.cause() instanceof LateRecordException);
    assertThat(run.rejected)
        .extracting(rejected -> rejected.reason())
        .containsExactly(
            "late: the timestamp 1970-01-01T00:00:01.999Z is before the stage's clock,"
                + " 1970-01-01T00:00:02Z; increase config.lateness to accept such records",
            "late: the record has no timestamp");
  }

  @Test
  void theTimeInAHeaderOfAnotherTopicMakesNothingLate() {
    var copied = new TimeHeader("other").value(5_000, TimeHeader.origin("orders", 0, 0));

    run.add(List.of(at(10, new RecordHeader(TimeHeader.NAME, copied))));

    assertThat(run.rejected).isEmpty();
  }

  @Test
  void aMalformedOriginDoesNotKeepARecordFromBeingSorted() {
    var time = new TimeHeader(PARTITION.topic());
    var huge = time.value(0, bytes("x".repeat(SortRun.MAX_RECORD_BYTES - 100)));

    run.add(List.of(at(10, new RecordHeader(TimeHeader.NAME, huge))));
    run.add(List.of(at(10, new RecordHeader(TimeHeader.NAME, time.value(0, new byte[3])))));
    run.add(
        List.of(at(10, header(TimeHeader.NAME, "junk")), at(10, header(TimeHeader.NAME, null))));
    run.advanceTo(11);

    assertThat(run.outputs)
        .extracting(output -> output.source().offset())
        .containsExactly(0L, 1L, 2L, 3L);
  }

  @Test
  void aRecordMoreThanAnHourAheadIsRejectedUnlessTheWallClockIsIgnored() {
    long limit = TestStageSettings.CLOCK.millis() + HOUR;

    run.add(List.of(at(limit), at(limit + 1)));
    run.stage.ignoreWallClock();
    run.add(List.of(at(limit + 1)));

    assertThat(run.stage.bufferedRecords(run.state)).isEqualTo(2);
    assertThat(run.lateRecords).isZero();
    assertThat(run.rejected)
        .singleElement()
        .satisfies(
            rejected -> {
              assertThat(rejected.reason()).startsWith("future timestamp:");
              assertThat(rejected.cause()).isNull();
            });
  }

  @Test
  void afterADrainARecordBeforeTheLastOutputIsLate() {
    run.add(List.of(at(10), at(30)));
    run.advanceTo(Long.MAX_VALUE);
    run.restore();
    run.clock = 0;

    run.add(List.of(at(20)));

    assertThat(run.rejected).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {SortBuffer.CHUNK_BYTES - 6, 2 * SortBuffer.CHUNK_BYTES - 7, 1 << 20})
  void aRecordOfAnySizePassesWhole(int size) {
    var value = new byte[size];
    new Random(size).nextBytes(value);

    run.add(List.of(at(9), new TestRecord(PARTITION, 5, 10, null, value, List.of()), at(11)));
    run.restore();
    run.clock = 12;
    IntStream.range(0, 3).forEach(_ -> run.release(1, 1));

    assertThat(run.outputs.get(1).value()).isEqualTo(value);
    assertThat(run.state.totals().entries()).isZero();
  }

  @Test
  void readingAnOffsetAgainWithTheSameStateOverwritesNoRecord() {
    var first = at(10);
    run.add(List.of(first, at(20)));

    run.add(List.of(first));
    run.advanceTo(21);

    assertThat(run.outputs).extracting(OutputRecord::timestamp).containsExactly(10L, 10L, 20L);
  }

  @Test
  void aFullBufferTakesNoRecordButReleases() {
    addInBatches(1_000, i -> i * 7L % 1_000);
    var full = DueQueue.at(run.state.limitedTo(1), 0);
    run.state = full;

    assertThatThrownBy(() -> run.add(List.of(at(5)))).isInstanceOf(StateLimitException.class);
    assertThat(run.stage.processDue(new DueCall(PARTITION, 1, 10, 1, () -> false), full).outputs())
        .hasSize(1);
  }

  @Test
  void recordsFromTheFutureKeepNoReleasedRecordInMemory() {
    addInBatches(5_000, i -> i % 50 == 0 ? HOUR : i);

    run.advanceTo(5_000);

    assertThat(run.stage.bufferedRecords(run.state)).isEqualTo(100);
    assertThat(run.state.totals().memory()).isLessThan(100 * 2 * VALUE_BYTES);
  }

  @Test
  void aBacklogCostsFewChangelogRecordsAndLittleMemory() {
    int records = 20_000;
    // Eight writers take turns, and each is an hour ahead of the previous one.
    addInBatches(records, i -> i / 130 % 8 * HOUR + i);
    assertThat(run.state.totals().memory()).isLessThan(records * (VALUE_BYTES + 20L));

    run.advanceTo(8 * HOUR);

    assertThat(run.outputs).hasSize(records);
    assertThat(run.changelog).hasSizeLessThan(records / 10);
  }

  @Test
  void recordsInRandomOrderAreStoredOnlyAFewTimes() {
    int records = 20_000;
    var random = new Random(1);
    addInBatches(records, _ -> random.nextInt(100_000));

    for (int clock = 100; clock <= 100_000; clock += 100) {
      run.advanceTo(clock);
    }

    assertThat(run.outputs).extracting(OutputRecord::timestamp).hasSize(records).isSorted();
    // If partly released chunks were not merged, each record would be stored about 25 times.
    assertThat(changelogBytes()).isLessThan(10L * records * VALUE_BYTES);
  }

  @Test
  void aReleaseChangesNoMoreOfALargeBufferThanItsLimitAllows() {
    addInBatches(20_000, _ -> 10);
    run.changelog.clear();
    run.clock = 11;

    run.release(100, 1 << 20);

    assertThat(run.outputs).hasSizeGreaterThan(50);
    assertThat(run.changelog).hasSizeLessThan(8);
  }

  @Test
  void theStoredFormatIsWrittenAndRead() {
    run.add(STORED);

    assertThat(run.changelog)
        .map(change -> hex(change.key()) + " " + hex(change.value()))
        .isEqualTo(FORMAT_1);
    assertThat(SortBuffer.records(PARTITION, restored(FORMAT_1)))
        .map(SortRun::describe)
        .isEqualTo(STORED.stream().map(SortRun::describe).toList());
    assertThat(SortBuffer.offsets(restored(FORMAT_1))).containsExactly(300, 301);
  }

  @Test
  void anUnknownFormatBlocksInsteadOfLosingRecords() {
    // The store's own header ends with the expiry time, after which the stage's version follows.
    var later = FORMAT_1.stream().map(line -> line.replace("ffff01", "ffff02")).toList();

    assertThatThrownBy(() -> SortBuffer.records(PARTITION, restored(later)))
        .isInstanceOf(UndecidedFailureException.class)
        .hasMessageContaining("unknown format");
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }

  private static StateSnapshot restored(List<String> changelog) {
    return StateSnapshot.fromChangelog(
        changelog.stream()
            .map(line -> line.split(" "))
            .map(
                hex -> new Change(HexFormat.of().parseHex(hex[0]), HexFormat.of().parseHex(hex[1])))
            .toList());
  }

  private long changelogBytes() {
    return run.changelog.stream()
        .mapToLong(
            change -> change.key().length + (change.value() == null ? 0 : change.value().length))
        .sum();
  }

  private void addInBatches(int records, IntToLongFunction timestamps) {
    for (int start = 0; start < records; start += 50) {
      run.add(
          IntStream.range(start, start + 50).mapToObj(i -> at(timestamps.applyAsLong(i))).toList());
    }
  }

  private TestRecord at(long timestamp, RecordHeader... headers) {
    return new TestRecord(
        PARTITION, nextOffset++, timestamp, null, new byte[VALUE_BYTES], List.of(headers));
  }
}

package io.hamstring.time;

import static io.hamstring.time.SortRun.PARTITION;
import static io.hamstring.time.TestRecord.header;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.records.TimeHeader;
import io.hamstring.contract.settings.SortSettings.Late;
import io.hamstring.stage.RecordHeader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the {@code sort} stage with a model that sorts the whole input at once. The model knows
 * nothing of the random batch boundaries, release limits and restores of the stage.
 */
class SortModelTest {

  private static final int RECORDS = 600;

  /**
   * An input record.
   *
   * @param time the time in its header
   * @param writer the source partition of its origin
   * @param number the source offset of its origin
   */
  private record Input(TestRecord record, long time, int writer, long number) {}

  private record Expected(long timestamp, Input input, String text) {}

  static IntStream seeds() {
    return IntStream.range(0, 32);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theOutputIsTheSortedInput(int seed) {
    var random = new Random(seed);
    long lateness = List.of(0, 3, 50, 2_000).get(seed % 4);
    var late = random.nextBoolean() ? Late.FORWARD : Late.REJECT;
    var inputs = inputs(random, lateness);

    var expected = new ArrayList<Expected>();
    var lateOffsets = new ArrayList<Long>();
    for (var input : inputs) {
      var record = input.record;
      long clock = Math.max(0, input.time - lateness);
      var headers = new ArrayList<>(record.headers());
      if (record.timestamp() < clock) {
        lateOffsets.add(record.offset());
        headers.add(header("hamstring-late", "" + record.timestamp()));
      }
      if (record.timestamp() >= clock || late == Late.FORWARD) {
        long time = Math.max(clock, record.timestamp());
        var text = SortRun.describe(record.offset(), time, record.key(), record.value(), headers);
        expected.add(new Expected(time, input, text));
      }
    }
    expected.sort(
        Comparator.comparingLong(Expected::timestamp)
            .thenComparingInt(next -> next.input.writer)
            .thenComparingLong(next -> next.input.number)
            .thenComparingLong(next -> next.input.record.offset()));

    var run = new SortRun(lateness, late);
    int maxBatch = List.of(1, 7, 200).get(random.nextInt(3));
    for (int start = 0; start < RECORDS; ) {
      int end = Math.min(RECORDS, start + 1 + random.nextInt(maxBatch));
      run.add(inputs.subList(start, end).stream().map(Input::record).toList());
      run.clock = inputs.get(end - 1).time - lateness;
      if (random.nextInt(4) > 0) {
        releaseInSteps(run, random);
        assertThat(run.outputs)
            .hasSize((int) expected.stream().filter(next -> next.timestamp < run.clock).count());
      }
      if (random.nextInt(RECORDS / 5) < end - start) {
        run.restore();
      }
      assertThat(run.stage.bufferedRecords(run.state))
          .isEqualTo(end - run.outputs.size() - run.rejected.size());
      start = end;
    }
    run.clock = Long.MAX_VALUE;
    releaseInSteps(run, random);

    assertThat(run.written()).isEqualTo(expected.stream().map(Expected::text).toList());
    assertThat(run.outputs).allMatch(output -> output.partition() == PARTITION.number());
    assertThat(run.rejected.stream().map(rejected -> rejected.record().offset()).toList())
        .isEqualTo(late == Late.REJECT ? lateOffsets : List.of());
    assertThat(run.lateRecords).isEqualTo(lateOffsets.size());
    assertThat(run.state.totals().entries()).isZero();
  }

  private static void releaseInSteps(SortRun run, Random random) {
    while (run.isDue()) {
      run.release(1 << random.nextInt(10), 1L << random.nextInt(20));
    }
  }

  /** Records from several writers, with many ties, late records, and some far in the future. */
  private static List<Input> inputs(Random random, long lateness) {
    var timeHeader = new TimeHeader(PARTITION.topic());
    int spread = List.of(1, 10, 1_000).get(random.nextInt(3));
    int stepsEvery = List.of(1, 20, 200).get(random.nextInt(3));
    var inputs = new ArrayList<Input>();
    long time = random.nextBoolean() ? TimeHeader.NO_TIME : 10_000;
    long offset = random.nextInt(300);
    for (int i = 0; i < RECORDS; i++) {
      time += random.nextInt(stepsEvery) == 0 ? random.nextInt(spread + 1) : 0;
      long timestamp =
          switch (random.nextInt(40)) {
            case 0 -> -1;
            case 1 -> time + 1_000_000;
            case 2, 3 -> Math.max(0, time - lateness - random.nextInt(3));
            default -> time + random.nextInt(spread);
          };
      int writer = random.nextInt(12);
      long number = random.nextInt(15);
      var headers = new ArrayList<RecordHeader>();
      for (int count = random.nextInt(3); count > 0; count--) {
        headers.add(
            new RecordHeader(List.of("a", "", "ä😀").get(random.nextInt(3)), content(random)));
      }
      var origin = TimeHeader.origin("orders", writer, number);
      headers.add(new RecordHeader(TimeHeader.NAME, timeHeader.value(time, origin)));
      offset += 1 + random.nextInt(2);
      var record =
          new TestRecord(PARTITION, offset, timestamp, content(random), content(random), headers);
      inputs.add(new Input(record, time, writer, number));
    }
    return inputs;
  }

  private static byte[] content(Random random) {
    if (random.nextInt(10) == 0) {
      return null;
    }
    var bytes =
        new byte[random.nextInt(random.nextInt(100) == 0 ? 3 * SortBuffer.CHUNK_BYTES : 140)];
    random.nextBytes(bytes);
    return bytes;
  }
}

package io.hamstring.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.stage.Batch;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageTestDriver;
import io.hamstring.stage.StateSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The driver also discards one attempt at each batch, as an aborted transaction does. */
class SameResultsTest {

  private static final int FIRST_SEED = Integer.getInteger("hamstring.firstSeed", 1);
  private static final int SEEDS = Integer.getInteger("hamstring.dns.seeds", 2);

  @ParameterizedTest
  @EnumSource
  void restartsAndBatchBoundariesDoNotChangeTheResults(StatefulStage stage) throws Exception {
    for (int seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      var random = new Random(seed);
      var processor = stage.processor(StageTestDriver.OUTPUT_TOPIC);
      var driver = StageTestDriver.ofBatches(stage.processor(StageTestDriver.OUTPUT_TOPIC));
      var records =
          stage.input(random).stream()
              .map(each -> driver.record(each.key(), each.value()))
              .toList();
      var undisturbed =
          processor.process(
              new Batch(records.get(0).partition(), records), processor.initialState());

      var outputs = new ArrayList<String>();
      int start = 0;
      while (start < records.size()) {
        int end = Math.min(records.size(), start + 1 + random.nextInt(60));
        outputs.addAll(describe(driver.process(records.subList(start, end))));
        if (random.nextInt(4) == 0) {
          driver.restart();
        }
        start = end;
      }

      assertThat(outputs)
          .as("seed %d", seed)
          .hasSizeGreaterThan(20)
          .isEqualTo(describe(undisturbed));
      var totals = ((StateSnapshot) undisturbed.state()).totals();
      assertThat(totals.evictions()).isPositive();
      assertThat(driver.store().snapshot().totals().checksum()).isEqualTo(totals.checksum());
    }
  }

  private static List<String> describe(Result<?> result) {
    return result.outputs().stream()
        .map(output -> output.source().offset() + " " + output.text())
        .toList();
  }
}

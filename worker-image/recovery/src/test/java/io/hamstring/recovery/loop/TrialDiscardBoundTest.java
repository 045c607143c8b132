package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A version on trial discards records only within the offset range that is known to be bad. */
class TrialDiscardBoundTest {

  private static final int BOUND = 100;

  @ParameterizedTest
  @CsvSource({"false, 0", "true, 0", "false, 8", "true, 8"})
  void firstFailurePastTheBoundBlocksThePartition(boolean skips, int parallel) {
    for (int seed = 0; seed < 8; seed++) {
      var random = new Random(seed);
      int failsOneIn = 1 << (seed % 4);
      var failures = seed < 4 ? List.of("reject") : List.of("reject", "throw", "oversized");
      var values =
          IntStream.range(0, 400)
              .mapToObj(
                  offset ->
                      random.nextInt(failsOneIn) > 0
                          ? "good"
                          : failures.get(random.nextInt(failures.size())))
              .toList();
      var scenario = scenario(skips);
      scenario.recordLimits = new RecordLimits(parallel, 0);
      scenario.write(0, values.toArray(String[]::new));
      var worker = scenario.start("canary");
      worker.isOnTrial = true;
      worker.knownBadEnd = BOUND;

      scenario.runFor(Duration.ofMinutes(1));

      int blockedAt =
          IntStream.range(BOUND, values.size())
              .filter(offset -> !values.get(offset).equals("good"))
              .findFirst()
              .orElseThrow();
      var good =
          IntStream.range(0, blockedAt)
              .filter(offset -> values.get(offset).equals("good"))
              .asLongStream()
              .boxed()
              .toList();
      var counters = worker.processingLoop.report().counters();
      assertThat(scenario.kafka.committed(Scenario.partition(0)))
          .as("seed %d", seed)
          .isEqualTo(blockedAt);
      assertThat(scenario.kafka.outputs(Scenario.OUT))
          .extracting(output -> output.source().offset())
          .isEqualTo(good);
      assertThat(skips ? counters.skipped() : counters.deadLettered())
          .isEqualTo(blockedAt - good.size());
    }
  }

  @Test
  void toleratedRecordIsRetriedAsSoonAsTheTrialPasses() {
    var scenario = scenario(false);
    scenario.write(0, "good", "reject", "good");
    var worker = scenario.start("canary");
    worker.isOnTrial = true;
    scenario.runFor(Duration.ofSeconds(75));
    assertThat(scenario.kafka.committed(Scenario.partition(0))).isEqualTo(1);

    worker.isOnTrial = false;
    scenario.runFor(Duration.ofSeconds(2));

    assertThat(scenario.kafka.committed(Scenario.partition(0))).isEqualTo(3);
  }

  private static Scenario scenario(boolean skips) {
    var scenario = Scenario.of(StageProcessor.of(TrialDiscardBoundTest::process));
    scenario.kafka.create(Scenario.IN, 1, 1_000_000);
    var retry = new OnPoison.Retry(Duration.ofMillis(10), Duration.ofMillis(10), Duration.ZERO);
    scenario.onPoison =
        new OnPoison(
            2,
            skips ? null : Scenario.DEAD,
            skips ? OnPoison.Then.SKIP : OnPoison.Then.STOP,
            retry,
            false,
            0);
    return scenario;
  }

  private static void process(InputRecord record, RecordOutput output) {
    switch (record.text()) {
      case "reject" -> output.reject("no amount");
      case "throw" -> throw new IllegalStateException("no amount");
      case "oversized" -> output.send(Scenario.OUT, null, new byte[3_000]);
      default -> output.send(Scenario.OUT, null, record.value());
    }
  }
}

package io.hamstring.worker.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs one random scenario with one broker; {@code scenarios.sh --all} runs all of them. To repeat
 * a failure, use the seed in the test's name: {@code -Dhamstring.scenarios.seed=}.
 */
@Tag("slow")
class RandomScenarioTest {

  @TempDir static Path folder;
  private static ScenarioEnvironments scenarioEnvironments;

  @BeforeAll
  static void build() {
    scenarioEnvironments = new ScenarioEnvironments(folder);
  }

  @AfterAll
  static void end() {
    scenarioEnvironments.close();
  }

  @ParameterizedTest(name = "seed {0}: {1}")
  @MethodSource("sample")
  void everyRecordHasExactlyOneOutput(long seed, ScenarioVariant scenarioVariant) throws Exception {
    try (var scenarioEnvironment = scenarioEnvironments.create(scenarioVariant.kind())) {
      var scenarioResult =
          scenarioEnvironment.end(scenarioEnvironment.runScenario(scenarioVariant));

      assertThat(scenarioResult.isSuccess()).as(scenarioResult.row()).isTrue();
    }
  }

  static Stream<Arguments> sample() {
    long seed = Long.getLong("hamstring.scenarios.seed", System.currentTimeMillis());
    return ScenarioVariant.sample(ClusterSize.ONE, 1, seed).stream()
        .map(scenarioVariant -> Arguments.of(seed, scenarioVariant));
  }
}

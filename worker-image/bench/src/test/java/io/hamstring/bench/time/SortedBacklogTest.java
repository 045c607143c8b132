package io.hamstring.bench.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.bench.support.BenchBroker;
import io.hamstring.broker.BrokerOptions;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs a {@code repartition} worker and a {@code sort} worker with a real broker. */
@Tag("slow")
class SortedBacklogTest {

  @Test
  void aBacklogLargerThanTheStateMemoryIsExactlySortedThroughAKillOfEachStage(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    try (var kafka = BenchBroker.start(BrokerOptions.forTests(folder.resolve("broker")))) {
      var backlog = new BacklogRuns(new Testbed(kafka, folder, 64), 4, 2_000);

      var sorted = backlog.sortWithKills(1, 1);

      assertThat(sorted.kills()).isEqualTo(2);
      assertThat(sorted.bytes()).isGreaterThan(3 * sorted.stateLimitBytes());
      assertThat(sorted.peakBufferBytes()).isBetween(1L, sorted.stateLimitBytes());
    }
  }
}

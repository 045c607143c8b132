package io.hamstring.kafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FetchCrashesTest {

  private static final long HEAP = 256 << 20;

  @TempDir Path folder;
  private long now;
  private FetchCrashes crashes;
  private FirstFetches fetches;

  @Test
  void twoCrashesBlameOnlyARecordThatCannotFitAndFurtherOnesLowerTheSize() {
    assignAndRestart(1);
    assertThat(crashes.requiresScan()).isFalse();

    assignAndRestart(1);
    assertThat(crashes.requiresScan()).isTrue();
    assertThat(crashes.maxRecordBytes()).isEqualTo(HEAP / 2);

    assignAndRestart(9);
    assertThat(crashes.maxRecordBytes()).isEqualTo(HEAP / 8);
  }

  @Test
  void killsOfAWorkerThatHasCaughtUpOrHasRunForAWhileDoNotCount() {
    startAndAssign();
    pollAfter(Duration.ofSeconds(1), true);
    startAndAssign();
    pollAfter(Duration.ofSeconds(10), false);

    start();

    assertThat(crashes.hasAny()).isFalse();
  }

  @Test
  void anErrorCountsAlthoughTheApplicationThenClosesItsConsumer() {
    startAndAssign();
    crashes.ranOutOfMemory();
    crashes.riskEnds();

    start();

    assertThat(crashes.hasAny()).isTrue();
  }

  @Test
  void crashesAreForgottenUnlessAnOversizedRecordExplainsThem() {
    assignAndRestart(2);
    crashes.explained();
    pollAfter(Duration.ofHours(1), true);
    start();
    assertThat(crashes.requiresScan()).isTrue();

    pollAfter(Duration.ofHours(1), true);
    start();

    assertThat(crashes.hasAny()).isFalse();
  }

  private void start() {
    crashes = new FetchCrashes(folder, HEAP, () -> now);
    fetches = new FirstFetches(crashes);
  }

  private void startAndAssign() {
    start();
    fetches.begin(now);
  }

  private void assignAndRestart(int times) {
    for (int i = 0; i < times; i++) {
      startAndAssign();
      pollAfter(Duration.ofSeconds(2), false);
    }
    start();
  }

  private void pollAfter(Duration time, boolean hasNoLag) {
    now += time.toNanos();
    fetches.polled(now, () -> hasNoLag);
  }
}

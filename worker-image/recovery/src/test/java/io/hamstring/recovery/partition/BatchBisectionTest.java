package io.hamstring.recovery.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BatchBisectionTest {

  private final BatchBisection batchBisection = new BatchBisection(3, 50);
  private long now = -TimeUnit.HOURS.toNanos(1);

  @Test
  void aFailingBatchIsHalvedUntilOneRecordIsLeft() {
    int size = 50;
    int rounds = 0;
    while (size > 1) {
      assertThat(batchBisection.failed(size, now)).isFalse();
      size = batchBisection.limit(50);
      rounds++;
    }
    assertThat(rounds).isEqualTo(5);
    assertThat(batchBisection.failed(1, now)).isFalse();
    assertThat(batchBisection.failed(1, now)).isFalse();
    assertThat(batchBisection.failed(1, now)).as("third failure of the single record").isTrue();
  }

  @Test
  void theDelayBetweenAttemptsGrows() {
    batchBisection.failed(1, now);
    assertThat(batchBisection.isBackingOff(now)).isTrue();
    assertThat(batchBisection.isBackingOff(now + TimeUnit.MILLISECONDS.toNanos(101))).isFalse();

    batchBisection.failed(1, now);
    assertThat(batchBisection.isBackingOff(now + TimeUnit.MILLISECONDS.toNanos(101))).isTrue();
    assertThat(batchBisection.isBackingOff(now + TimeUnit.MILLISECONDS.toNanos(201))).isFalse();
  }

  @Test
  void batchesGrowAfterSuccess() {
    batchBisection.processSingleRecords();
    batchBisection.succeeded(1);
    assertThat(batchBisection.limit(50)).isEqualTo(2);
    batchBisection.succeeded(2);
    assertThat(batchBisection.limit(50)).isEqualTo(4);
    batchBisection.succeeded(1);
    assertThat(batchBisection.limit(50)).as("a smaller batch does not count").isEqualTo(4);
  }

  @Test
  void theFirstBatchIsSmall() {
    var first = new BatchBisection(3, 8);
    assertThat(first.limit(50)).isEqualTo(8);
    first.succeeded(8);
    first.succeeded(16);
    first.succeeded(32);
    assertThat(first.limit(50)).isEqualTo(50);
  }
}

package io.hamstring.recovery.time;

import static io.hamstring.stage.internal.DueQueue.NO_TIME;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Each input has its offset as its timestamp, and one byte of output. */
class MedianBlockTest {

  private static final long MAX_BYTES = 100;

  private final MedianBlock block = new MedianBlock();

  private long add(long offset) {
    return block.add(offset, offset, 1, MAX_BYTES);
  }

  @Test
  void inputsThatAreReadAgainGetNoMedianOfLaterInputs() {
    for (long offset = 0; offset < 190; offset++) {
      add(offset);
    }

    for (long offset = 0; offset < 189; offset++) {
      assertThat(add(offset)).as("the time after offset %d", offset).isLessThanOrEqualTo(offset);
    }
    assertThat(add(189)).isEqualTo(144);
  }

  @Test
  void outputsInAnotherOrderThanTheirInputsFillTheBlock() {
    for (long last = 39; last < 120; last += 40) {
      for (long offset = last; offset > last - 40; offset--) {
        assertThat(add(offset)).isEqualTo(NO_TIME);
      }
    }

    assertThat(add(159)).isEqualTo(79);
  }
}

package io.hamstring.jdbc.sink;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransactionSizeTest {

  private static final int BATCH_SIZE = 2_000;

  @ParameterizedTest
  @CsvSource({
    "2, 0.01, 2000, 2000",
    "2, 50, 19, 20",
    "2, 5000, 1, 3",
    "600, 0.01, 2000, 2000",
    "1500, 0.01, 2000, 2000"
  })
  void theSizeFollowsTheCostWhateverCameBefore(
      double batchMillis, double recordMillis, int least, int most) {
    for (var start : List.of(TransactionSize.FIRST, new TransactionSize(BATCH_SIZE, 1_000))) {
      var size = start;
      for (int i = 0; i < 40; i++) {
        int records = Math.min(BATCH_SIZE, size.records());
        size = size.after(records, (long) ((batchMillis + records * recordMillis) * 1e6));
      }

      assertThat(Math.min(BATCH_SIZE, size.records())).isBetween(least, most);
    }
  }

  @Test
  void oneSlowRecordLimitsTheNextBacklog() {
    assertThat(new TransactionSize(BATCH_SIZE, 1_000).after(1, 50_000_000).records()).isEqualTo(20);
  }
}

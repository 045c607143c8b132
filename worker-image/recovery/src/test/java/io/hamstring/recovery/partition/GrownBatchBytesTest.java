package io.hamstring.recovery.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.simulation.SimulatedRecord;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class GrownBatchBytesTest {

  @Test
  void onlyAGrownBatchEndsAtTheLimitForItsInput() {
    var record = new SimulatedRecord(new Partition("in", 0), 0, null);
    var records = Collections.nCopies(1_000, record);
    var growth =
        new BatchGrowth(
            new PartitionSettings(
                "g", 50, Duration.ZERO, Duration.ofMillis(50), true, false, true, false, false, 1));
    growth.succeeded(50, 0, 0, 0);

    assertThat(growth.nextSize(records, 0, Long.MAX_VALUE)).isEqualTo(100);
    assertThat(growth.nextSize(records, 0, 70L * record.size())).isEqualTo(70);
    assertThat(growth.nextSize(records, 0, record.size())).isEqualTo(50);
  }
}

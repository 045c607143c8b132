package io.hamstring.bench.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.bench.measure.ThroughputMeasurement.Sample;
import java.util.List;
import org.junit.jupiter.api.Test;

class ThroughputMeasurementTest {

  @Test
  void theRateIsMeasuredBetweenTheFirstAndLastCommit() {
    var samples =
        List.of(
            new Sample(0, 7_000),
            new Sample(1_000_000_000, 10_000),
            new Sample(2_000_000_000, 40_000),
            new Sample(3_000_000_000L, 50_000));

    assertThat(ThroughputMeasurement.rate(samples)).isEqualTo(20_000);
    assertThatThrownBy(() -> ThroughputMeasurement.rate(samples.subList(0, 2)))
        .hasMessageContaining("use more --seconds");
  }
}

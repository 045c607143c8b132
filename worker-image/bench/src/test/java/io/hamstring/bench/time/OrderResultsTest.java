package io.hamstring.bench.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.bench.time.OrderResults.Errors;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class OrderResultsTest {

  @Test
  void eachKindOfDifferenceFromTheModelIsCounted() {
    var expected = new OrderResults();
    expected.alert(1);
    expected.alert(2);
    expected.count("right", 300);
    expected.count("wrong", 300);
    expected.count("missing", 300);

    var results = new OrderResults();
    results.output("shop", OrderJob.alert("1"));
    results.output("shop", OrderJob.alert("1"));
    results.output("shop", OrderJob.alert("3"));
    results.output("right", OrderJob.count(300, 1));
    results.output("right", OrderJob.count(300, 1));
    results.output("wrong", OrderJob.count(300, 2));
    results.output("right", OrderJob.count(600, 1));

    assertThat(results.compareWith(expected)).isEqualTo(new Errors(1, 1, 2, 1, 2));
  }

  @Test
  void theModelsResultsDoNotDependOnTheSpeedUp() {
    var real = new ShopOrders(2_000, TimeScale.REAL, Instant.EPOCH).expected();
    var fast = new ShopOrders(2_000, new TimeScale(100), Instant.EPOCH).expected();

    assertThat(fast).hasToString(real.toString());
    var errors = fast.compareWith(real);
    assertThat(errors.falseAlerts() + errors.missingAlerts()).isZero();
  }
}

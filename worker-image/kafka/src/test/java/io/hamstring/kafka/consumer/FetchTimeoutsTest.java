package io.hamstring.kafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.stats.CumulativeSum;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests which courses of requests and responses count. {@code SlowFetchesTest} has real ones. */
class FetchTimeoutsTest {

  private static final int TIMEOUT_SECONDS = 10;

  @AutoClose private final Metrics metrics = new Metrics();
  private final FetchTimeouts timeouts = new FetchTimeouts(Duration.ofSeconds(TIMEOUT_SECONDS), 0);
  private long now;
  private boolean wasReported;

  @Test
  void theSecondTimeoutIsReportedUntilFetchesSucceedAlthoughAnotherBrokerAnswers() {
    count("request", 1);
    fetchFor(20);
    timeOut();
    timeOut();
    assertThat(wasReported).isFalse();

    timeOut();
    assertThat(timeouts.problem().orElseThrow().detail()).contains("broker 1 time out", "10s");

    fetchFor(TIMEOUT_SECONDS + 1);
    assertThat(timeouts.problem()).isEmpty();
  }

  @Test
  void theProblemEndsWhenTheClientNoLongerAsksThatBroker() {
    count("request", 1);
    for (int round = 0; round < 3; round++) {
      timeOut();
    }

    pass(2 * TIMEOUT_SECONDS + 2);

    assertThat(wasReported).isTrue();
    assertThat(timeouts.problem()).isEmpty();
  }

  @Test
  void singleTimeoutsBetweenSuccessfulFetchesAreNoSeries() {
    count("request", 1);
    for (int round = 0; round < 5; round++) {
      timeOut();
      fetchFor(TIMEOUT_SECONDS + 2);
    }

    assertThat(wasReported).isFalse();
  }

  @Test
  void quotasPausesAndLongWaitsForRecordsAreNoTimeouts() {
    for (int seconds = 1; seconds < 4 * TIMEOUT_SECONDS; seconds++) {
      count("request", 1);
      pass(seconds % 2 == 0 ? seconds : 0);
      count("response", 1);
      pass(seconds % 3 == 0 ? 0 : seconds);
    }

    assertThat(wasReported).isFalse();
  }

  private void fetchFor(int seconds) {
    for (int second = 0; second < seconds; second++) {
      count("response", 1);
      count("request", 1);
      pass(1);
    }
  }

  /** The pending fetch is lost. The client asks for the broker's versions, and repeats it. */
  private void timeOut() {
    pass(TIMEOUT_SECONDS);
    count("request", 1);
    count("response", 1);
    count("request", 1);
  }

  private void pass(int seconds) {
    for (int second = 0; second < seconds; second++) {
      count("request", 2);
      count("response", 2);
      now += TimeUnit.SECONDS.toNanos(1);
      timeouts.update(metrics.metrics(), now);
      wasReported |= timeouts.problem().isPresent();
    }
  }

  private void count(String what, int broker) {
    var sensor = metrics.sensor(what + broker);
    var tags = Map.of("node-id", "node-" + broker);
    sensor.add(
        metrics.metricName(what + "-total", "consumer-node-metrics", tags), new CumulativeSum());
    sensor.record();
  }
}

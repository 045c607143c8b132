package io.hamstring.operator.runtime;

import io.javaoperatorsdk.operator.health.InformerHealthIndicator;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects the faults that only an operator restart can fix: a watch that has stopped permanently,
 * or a blocked thread that all pipelines depend on. A Kafka or API server outage is not such a
 * fault.
 */
public record LivenessCheck(
    Supplier<Stream<InformerHealthIndicator>> informers, Supplier<Duration> longestRunningTask) {

  private static final Logger LOG = LoggerFactory.getLogger(LivenessCheck.class);

  /**
   * How long a task can run before its thread counts as blocked. The monitored threads make no
   * blocking remote calls, so their tasks normally take milliseconds.
   */
  private static final Duration MAX_TASK_TIME = Duration.ofMinutes(1);

  /**
   * Whether the started operator can do its work; if not, the log says why. An informer that lacks
   * permissions keeps running, so it does not fail this check.
   */
  public boolean isLive() {
    if (informers.get().anyMatch(informer -> !informer.isRunning())) {
      LOG.error("a watch of the API server has ended for good; the operator needs a restart");
      return false;
    }
    if (longestRunningTask.get().compareTo(MAX_TASK_TIME) > 0) {
      LOG.error("the thread for fencing or for roles is blocked; the operator needs a restart");
      return false;
    }
    return true;
  }
}

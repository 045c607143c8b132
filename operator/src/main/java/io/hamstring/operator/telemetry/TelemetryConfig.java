package io.hamstring.operator.telemetry;

import io.hamstring.operator.spec.Pipeline;
import java.time.Duration;

/**
 * Derives the thresholds of symptoms from a pipeline.
 *
 * @param timeScale shortens debounce times in tests and demonstrations
 */
public record TelemetryConfig(Duration pollInterval, TimeScale timeScale) {

  /** A report stays valid for at least this long, so that a few missed polls do not matter. */
  private static final Duration MIN_REPORT_MAX_AGE = Duration.ofSeconds(30);

  /** How long lost, skipped and invalid records count. */
  private static final Duration RECENT = Duration.ofMinutes(10);

  // transaction.abort.timed.out.transaction.cleanup.interval.ms plus the time for a rebalance.
  private static final Duration ABORT_DELAY = Duration.ofSeconds(20);

  public SymptomThresholds thresholds(Pipeline pipeline) {
    var timeouts = pipeline.timeouts();
    var missed = pollInterval.multipliedBy(3);
    var fresh = timeScale.scaled(MIN_REPORT_MAX_AGE);
    return new SymptomThresholds(
        pipeline.alerts(),
        timeouts.session().plus(timeouts.transaction()).plus(timeScale.scaled(ABORT_DELAY)),
        timeouts.maxPollInterval(),
        missed.compareTo(fresh) > 0 ? missed : fresh,
        timeScale.scaled(RECENT));
  }
}

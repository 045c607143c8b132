package io.hamstring.worker.failures;

import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import java.time.Duration;

/**
 * All settings that a case may change: the times, so that it ends in seconds, and the parallelism.
 *
 * @param callTimeout the setting {@code timeout} of a sidecar and of {@code sql}
 * @param parallelRecords 0 for none
 */
record RunSettings(
    Duration tolerance, Duration callTimeout, Duration maxPollInterval, int parallelRecords) {

  /** A case has less time than this tolerance, so it fails if a record waits for it. */
  static final RunSettings DEFAULT =
      new RunSettings(
          OnPoison.Retry.DEFAULT.outageTolerance(),
          Duration.ofSeconds(30),
          Timeouts.DEFAULT.maxPollInterval(),
          0);

  static final RunSettings SHORT_TOLERANCE =
      new RunSettings(Duration.ofSeconds(1), DEFAULT.callTimeout, DEFAULT.maxPollInterval, 0);

  static final RunSettings SHORT_TIMEOUT =
      new RunSettings(DEFAULT.tolerance, Duration.ofSeconds(3), DEFAULT.maxPollInterval, 0);

  /** A worker waits a quarter of the poll interval for the calls of a partition that it loses. */
  static final RunSettings SHORT_HANDOVER =
      new RunSettings(DEFAULT.tolerance, Duration.ofSeconds(10), Duration.ofSeconds(16), 0);

  RunSettings parallel() {
    return new RunSettings(tolerance, callTimeout, maxPollInterval, 16);
  }

  boolean isParallel() {
    return parallelRecords > 0;
  }
}

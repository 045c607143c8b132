package io.hamstring.worker.failures;

import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import java.time.Duration;

/**
 * All settings that a case may change. Shorter times let it end in seconds.
 *
 * @param callTimeout the setting {@code timeout} of a sidecar and of {@code sql}
 * @param parallelRecords 0 for none
 * @param maxConsecutive 0 for no limit
 */
record RunSettings(
    Duration tolerance,
    Duration callTimeout,
    Duration maxPollInterval,
    int parallelRecords,
    int partitions,
    boolean rejectsDataErrors,
    GroupCommit groupCommit,
    int maxConsecutive) {

  /** A case has less time than this tolerance, so it fails if a record waits for it. */
  static final RunSettings DEFAULT =
      new RunSettings(
          OnPoison.Retry.DEFAULT.outageTolerance(),
          Duration.ofSeconds(30),
          Timeouts.DEFAULT.maxPollInterval());

  static final RunSettings SHORT_TOLERANCE =
      new RunSettings(Duration.ofSeconds(1), DEFAULT.callTimeout, DEFAULT.maxPollInterval);

  static final RunSettings SHORT_TIMEOUT =
      new RunSettings(DEFAULT.tolerance, Duration.ofSeconds(3), DEFAULT.maxPollInterval);

  /** A worker waits a quarter of the poll interval for the calls of a partition that it loses. */
  static final RunSettings SHORT_HANDOVER =
      new RunSettings(DEFAULT.tolerance, Duration.ofSeconds(10), Duration.ofSeconds(16));

  private RunSettings(Duration tolerance, Duration callTimeout, Duration maxPollInterval) {
    this(tolerance, callTimeout, maxPollInterval, 0, 2, false, GroupCommit.DEFAULT, 0);
  }

  RunSettings parallel() {
    return new RunSettings(
        tolerance,
        callTimeout,
        maxPollInterval,
        16,
        partitions,
        rejectsDataErrors,
        groupCommit,
        maxConsecutive);
  }

  RunSettings withPartitions(int count) {
    return new RunSettings(
        tolerance,
        callTimeout,
        maxPollInterval,
        parallelRecords,
        count,
        rejectsDataErrors,
        groupCommit,
        maxConsecutive);
  }

  RunSettings rejectingDataErrors() {
    return new RunSettings(
        tolerance,
        callTimeout,
        maxPollInterval,
        parallelRecords,
        partitions,
        true,
        groupCommit,
        maxConsecutive);
  }

  /** Lets a transaction have several batches, also on a busy machine. */
  RunSettings committingRarely() {
    var rarely = groupCommit.withInterval(GroupCommit.MAX_INTERVAL);
    return new RunSettings(
        tolerance,
        callTimeout,
        maxPollInterval,
        parallelRecords,
        partitions,
        rejectsDataErrors,
        rarely,
        maxConsecutive);
  }

  RunSettings limitedTo(int records) {
    return new RunSettings(
        tolerance,
        callTimeout,
        maxPollInterval,
        parallelRecords,
        partitions,
        rejectsDataErrors,
        groupCommit,
        records);
  }

  boolean isParallel() {
    return parallelRecords > 0;
  }
}

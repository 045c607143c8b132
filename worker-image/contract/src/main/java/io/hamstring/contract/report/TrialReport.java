package io.hamstring.contract.report;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The canary trial of a worker whose version was not proven when it started.
 *
 * @param proven whether the worker has passed the trial
 * @param failedAtRecords whether the worker failed while it had records to process, and has not
 *     passed since
 * @param handovers the most recent times at which the worker removed a member from the group to
 *     obtain a partition
 */
public record TrialReport(boolean proven, boolean failedAtRecords, List<Instant> handovers) {

  /** The clocks of two nodes may differ by this much. */
  private static final Duration CLOCK_SKEW = Duration.ofSeconds(5);

  /** The time allowed for a member to notice its removal, at its next commit or heartbeat. */
  private static final Duration NOTICE_TIME = Duration.ofSeconds(20);

  /** Replaces a missing list with an empty one. */
  public TrialReport {
    handovers = handovers == null ? List.of() : List.copyOf(handovers);
  }

  /**
   * Whether one of the {@code handovers} happened close enough to {@code loss} to explain why
   * another worker lost its group membership at that time.
   */
  public boolean explainsLossAt(Instant loss) {
    return handovers.stream()
        .anyMatch(
            at -> !at.isAfter(loss.plus(CLOCK_SKEW)) && !at.isBefore(loss.minus(NOTICE_TIME)));
  }
}

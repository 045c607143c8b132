package io.hamstring.operator.status;

import io.hamstring.api.v1alpha1.StageStatus;
import io.hamstring.api.v1alpha1.StageStatus.EventTimeStatus;
import io.hamstring.contract.DurationFormat;
import io.hamstring.operator.telemetry.TimerCounts;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Builds {@code status.stages[].eventTime}. */
final class EventTimeStatuses {

  /**
   * The stored delay stays while the measured one is this close, because the delay of an idle chain
   * varies from poll to poll, and would otherwise cause a status write every 25 seconds.
   */
  private static final Duration TOLERANCE = Duration.ofSeconds(5);

  private EventTimeStatuses() {}

  /** After an operator restart, the stored values stay until the first poll. */
  static EventTimeStatus of(ChainHistory.Member member, Optional<StageStatus> stored) {
    var before = stored.map(stage -> stage.eventTime);
    if (member.window().isEmpty()) {
      return before.orElseGet(EventTimeStatus::new);
    }
    var status = new EventTimeStatus();
    status.delay =
        member
            .delay()
            .map(delay -> Collections.min(List.of(delay, StatusBuilder.MAX_LAG_AGE)))
            .map(
                delay ->
                    before
                        .map(earlier -> earlier.delay)
                        .filter(text -> isNear(text, delay))
                        .orElseGet(() -> format(delay)))
            .orElse(null);
    member.lateRecords().ifPresent(late -> status.lateRecords = late);
    status.pendingTimers = member.timers().map(TimerCounts::pending).orElse(null);
    status.overdueTimers = member.timers().map(TimerCounts::overdue).orElse(null);
    return status;
  }

  private static boolean isNear(String stored, Duration delay) {
    try {
      return DurationFormat.parse(stored).minus(delay).abs().compareTo(TOLERANCE) <= 0;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  private static String format(Duration delay) {
    return DurationFormat.format(delay.truncatedTo(ChronoUnit.SECONDS));
  }
}

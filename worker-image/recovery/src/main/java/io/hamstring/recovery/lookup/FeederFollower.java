package io.hamstring.recovery.lookup;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.settings.Feeder;
import io.hamstring.recovery.client.FeederClient;
import io.hamstring.recovery.client.FeederClient.Offsets;
import io.hamstring.recovery.client.TableUnavailableException;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Tracks for which of the reader's polls one {@link Feeder} has committed its earlier input. Used
 * by the loop thread only.
 *
 * <p>A check reads the high watermarks of the feeder's input, and the offsets of its group. A poll
 * is cleared once the offsets have reached the high watermarks of a check that began after it.
 */
final class FeederFollower {

  private static final Duration MIN_CHECK_INTERVAL = Duration.ofMillis(25);

  /** The longest interval between checks, which also limits how long a rewind goes unnoticed. */
  static final Duration MAX_CHECK_INTERVAL = Duration.ofSeconds(1);

  /** A check is due after this fraction of the time for which the offsets have not moved. */
  private static final int STANDSTILL_DIVISOR = 8;

  /** At this number of {@link #targets}, each new one replaces the latest. */
  private static final int MAX_TARGETS = 1_000;

  final Feeder feeder;

  private final FeederClient client;
  private final LoopContext context;
  private final Runnable onRewind;
  private final Runnable onChange;
  private final RetryDelay retryDelay;

  /** The high watermarks that the feeder has not reached, oldest first. */
  private final ArrayDeque<Target> targets = new ArrayDeque<>();

  private Offsets latest = new Offsets(Map.of(), Map.of());
  private long checkedPoll;
  private long clearedPoll;
  private long checkedAt;
  private long movedAt;
  private boolean isChecking;

  /** Null unless the latest check has failed. */
  private TableUnavailableException failure;

  private record Target(long poll, Map<Partition, Long> ends) {}

  /**
   * @param onRewind runs when the feeder's offsets have moved back
   * @param onChange runs after each check
   */
  FeederFollower(
      Feeder feeder,
      FeederClient client,
      LoopContext context,
      Runnable onRewind,
      Runnable onChange) {
    this.feeder = feeder;
    this.client = client;
    this.context = context;
    this.onRewind = onRewind;
    this.onChange = onChange;
    movedAt = context.nanos();
    checkedAt = movedAt - MAX_CHECK_INTERVAL.toNanos();
    retryDelay = RetryDelay.ofChecks(movedAt);
  }

  /** The latest poll before which the feeder's input is committed; 0 before the first. */
  long clearedPoll() {
    return clearedPoll;
  }

  /**
   * The time until the next check is due, or {@code Long.MAX_VALUE} if none is needed.
   *
   * @param poll the latest poll that the preceding feeders have cleared
   * @param hasLingeringInput whether a rewind of the feeder would affect fetched records
   */
  long nanosUntilCheck(long poll, boolean hasLingeringInput, long now) {
    long interval;
    if (isChecking) {
      return Long.MAX_VALUE;
    } else if (!targets.isEmpty()) {
      interval = Math.min((now - movedAt) / STANDSTILL_DIVISOR, MAX_CHECK_INTERVAL.toNanos());
    } else if (poll > checkedPoll) {
      interval = 0;
    } else if (hasLingeringInput) {
      interval = MAX_CHECK_INTERVAL.toNanos();
    } else {
      return Long.MAX_VALUE;
    }
    long due = checkedAt + Math.max(interval, MIN_CHECK_INTERVAL.toNanos());
    return Math.max(retryDelay.nanosLeft(now), due - now);
  }

  void check(long poll, long now) {
    isChecking = true;
    checkedAt = now;
    context.submitLookup(
        () -> {
          try {
            var offsets = client.offsets(feeder);
            context.post(() -> checked(poll, offsets));
          } catch (TableUnavailableException unavailable) {
            context.post(() -> failed(unavailable));
          }
        });
  }

  private void failed(TableUnavailableException unavailable) {
    isChecking = false;
    failure = unavailable;
    retryDelay.failed(context.nanos());
    onChange.run();
  }

  private void checked(long poll, Offsets offsets) {
    isChecking = false;
    failure = null;
    retryDelay.succeeded();
    boolean isRewound = !behind(offsets, latest.committed()).isEmpty();
    if (targets.isEmpty() || !offsets.committed().equals(latest.committed())) {
      movedAt = context.nanos();
    }
    latest = offsets;
    if (poll > checkedPoll) {
      checkedPoll = poll;
      if (targets.size() == MAX_TARGETS) {
        targets.removeLast();
      }
      targets.add(new Target(poll, offsets.highWatermarks()));
    }
    while (!targets.isEmpty() && behind(offsets, targets.getFirst().ends()).isEmpty()) {
      clearedPoll = targets.removeFirst().poll();
    }
    if (isRewound) {
      onRewind.run();
    }
    onChange.run();
  }

  /**
   * The partitions whose committed offsets are below {@code required}. A truncated or recreated
   * input may never reach those offsets again, so its current end is enough.
   */
  private static Set<Partition> behind(Offsets offsets, Map<Partition, Long> required) {
    var reachable = new HashMap<>(required);
    reachable.keySet().retainAll(offsets.highWatermarks().keySet());
    reachable.replaceAll(
        (partition, end) -> Math.min(end, offsets.highWatermarks().get(partition)));
    return EndOffsetCheck.shorter(offsets.committed(), reachable);
  }

  /** Explains why a poll is not cleared. */
  TableFollower.Delay delay() {
    if (failure != null) {
      return new TableFollower.Delay(failure.waitCause(), failure.getMessage());
    }
    var behind =
        targets.isEmpty() ? Set.<Partition>of() : behind(latest, targets.getFirst().ends());
    var input = behind.stream().findFirst().map(Partition::toString).orElse("its input");
    return new TableFollower.Delay(
        ProblemCode.TABLE_FEEDER,
        ("stage %s feeds the table, and has not committed the earlier records of %s; resume that"
                + " stage or resolve its problem, or set waitForFeeder: false on the table, with"
                + " which records can miss rows")
            .formatted(feeder.stage(), input));
  }
}

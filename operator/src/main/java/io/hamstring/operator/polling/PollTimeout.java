package io.hamstring.operator.polling;

import io.hamstring.operator.kafka.KafkaCluster;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The timeout of a poll's requests. It grows only when a broker has responded slowly, so an outage
 * or a partition without a leader does not prolong the polls. Used by one poll at a time.
 */
final class PollTimeout {

  /**
   * The factor from the slowest response time to the timeout. One call on a new client needs
   * several consecutive responses from the same broker; this is their number plus a margin.
   */
  private static final int RESPONSES = 12;

  /** A poll can miss the slow broker, so the timeout shrinks only after several quick polls. */
  static final int QUICK_POLLS = 12;

  private Duration timeout = KafkaCluster.CALL_TIMEOUT;
  private int quickPolls;
  private boolean isNewClient = true;

  Duration get() {
    return timeout;
  }

  /**
   * Adjusts the timeout after a poll, and returns whether the next poll needs a new client. A new
   * client is needed to apply a changed timeout, or to measure whether the brokers are still slow.
   *
   * @param slowestResponse the longest time that a broker is known to have needed for one response
   */
  boolean pollEnded(Duration duration, boolean isReachable, Duration slowestResponse) {
    var before = timeout;
    var needed = slowestResponse.multipliedBy(RESPONSES);
    boolean hasTimedOut = duration.compareTo(timeout.minusSeconds(1)) >= 0;
    quickPolls =
        duration.compareTo(KafkaCluster.CALL_TIMEOUT.dividedBy(2)) < 0 ? quickPolls + 1 : 0;
    if (hasTimedOut && needed.compareTo(timeout.plusSeconds(1)) > 0) {
      timeout = Collections.min(List.of(needed, KafkaCluster.MAX_CALL_TIMEOUT));
    } else if (!isReachable || quickPolls >= QUICK_POLLS) {
      timeout = KafkaCluster.CALL_TIMEOUT;
    } else if (hasTimedOut && isNewClient && needed.compareTo(timeout.dividedBy(2)) < 0) {
      // Shrink the timeout. The brokers are fast, so the poll timed out for a reason that a long
      // timeout does not fix, such as a partition without a leader.
      timeout = Collections.max(List.of(needed, KafkaCluster.CALL_TIMEOUT));
    }
    // Response times are measured only on new connections, so measuring again requires a new
    // client.
    boolean mustMeasure =
        hasTimedOut && !isNewClient && timeout.compareTo(KafkaCluster.CALL_TIMEOUT) > 0;
    isNewClient = mustMeasure || !timeout.equals(before);
    return isNewClient;
  }
}

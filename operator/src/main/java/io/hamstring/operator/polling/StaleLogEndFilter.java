package io.hamstring.operator.polling;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * Keeps the log end offsets of stale leaders out of a poll. A broker that is cut off from the
 * controller keeps responding as the leader. If a reported log end is below a committed offset or
 * an earlier log end, this class therefore verifies it with other brokers. Used by one poll at a
 * time.
 */
final class StaleLogEndFilter {

  /**
   * The number of consecutive polls that must show a truncation before {@code LossDetector} reports
   * it.
   */
  private static final int POLLS_TO_REPORT = 2;

  /** Reads offsets from the current leaders, and omits partitions that it cannot verify. */
  interface Lookup {
    CompletableFuture<Map<TopicPartition, LeaderOffsets>> read(
        Set<TopicPartition> partitions, Collection<Node> brokers);
  }

  /** What earlier polls have found in one partition. */
  private static final class History {
    private long reached;
    private long committed;

    /**
     * The suspiciously low response, or null. If verification confirms the truncation, it stays set
     * until {@link #withheldPolls} has dropped to 0.
     */
    private LeaderOffsets suspect;

    /**
     * The number of polls whose low log end was held back for verification, at most {@link
     * #POLLS_TO_REPORT}. If the truncation is confirmed, this many polls return {@link #suspect}
     * instead of the current log end. Otherwise, new records could raise the log end and hide the
     * truncation.
     */
    private int withheldPolls;

    /**
     * Records a poll's offsets, and returns whether the log end must be verified. The committed
     * offset is taken into account only when it has changed. After a real truncation, it can stay
     * above the log end, which would otherwise trigger a verification in every poll.
     */
    boolean isSuspect(LeaderOffsets reported, long nowCommitted) {
      if (nowCommitted >= 0 && nowCommitted != committed) {
        committed = nowCommitted;
        reached = Math.max(reached, committed);
      }
      if (reported.logEnd() < reached) {
        suspect = suspect == null ? reported : suspect.followedBy(reported);
        withheldPolls = Math.min(POLLS_TO_REPORT, withheldPolls + 1);
      } else {
        reached = reported.logEnd();
      }
      return suspect != null;
    }

    LeaderOffsets resolve(LeaderOffsets current) {
      var result = suspect.followedBy(current);
      reached = result.logEnd();
      withheldPolls = result.equals(current) ? 0 : withheldPolls - 1;
      suspect = withheldPolls > 0 ? result : null;
      return result;
    }
  }

  private final Lookup lookup;
  private final Map<TopicPartition, History> histories = new HashMap<>();

  StaleLogEndFilter(Lookup lookup) {
    this.lookup = lookup;
  }

  /** Discards the history of all partitions except these. */
  void retain(Set<TopicPartition> partitions) {
    histories.keySet().retainAll(partitions);
  }

  /**
   * Verifies each suspiciously low log end with other brokers. Returns the offsets to use for each
   * of these partitions; the value is empty if the verification failed.
   *
   * @param committed the highest committed offset per partition, read before the log ends
   */
  CompletableFuture<Map<TopicPartition, Optional<LeaderOffsets>>> verify(
      Map<TopicPartition, LeaderOffsets> reported,
      Map<TopicPartition, Long> committed,
      Collection<Node> brokers) {
    var suspects = new HashMap<TopicPartition, History>();
    reported.forEach(
        (partition, offsets) -> {
          var history = histories.computeIfAbsent(partition, _ -> new History());
          if (history.isSuspect(offsets, committed.getOrDefault(partition, -1L))) {
            suspects.put(partition, history);
          }
        });
    if (suspects.isEmpty()) {
      return CompletableFuture.completedFuture(Map.of());
    }
    return lookup
        .read(suspects.keySet(), brokers)
        .thenApply(
            current -> {
              var results = new HashMap<TopicPartition, Optional<LeaderOffsets>>();
              suspects.forEach(
                  (partition, history) ->
                      results.put(
                          partition,
                          Optional.ofNullable(current.get(partition)).map(history::resolve)));
              return results;
            });
  }
}

package io.hamstring.recovery.loop;

import io.hamstring.recovery.client.AdaptiveTimeout;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.ReadLimits;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Supplies the high watermarks for one {@link DeliveryCheck}. The stage calls {@link #get} a second
 * time only if a log seems too short, so each repeated call verifies the earlier response with
 * other brokers.
 */
final class LogEndLookup implements Supplier<Map<Partition, Long>> {

  private static final Duration MIN_TIMEOUT = Duration.ofSeconds(5);

  private final ConsumerClient consumer;
  private final Set<Partition> assigned;
  private final List<InputPosition> positions;
  private final Map<Partition, LogEnd> reported;
  private final Map<Partition, LogEnd> unverified = new HashMap<>();
  private boolean isRepeated;

  /**
   * @param assigned all assigned partitions. Offsets are read for all of them, because each read
   *     replaces the consumer's list of partitions that wait for a stable offset.
   * @param earlier the log ends that the previous check could not verify
   */
  LogEndLookup(
      ConsumerClient consumer,
      Set<Partition> assigned,
      List<InputPosition> positions,
      Map<Partition, LogEnd> earlier) {
    this.consumer = consumer;
    this.assigned = assigned;
    this.positions = positions;
    this.reported = new HashMap<>(earlier);
  }

  @Override
  public Map<Partition, Long> get() {
    var ends = isRepeated ? consumer.verifiedLogEnds(Set.copyOf(reported.keySet())) : read();
    ends.forEach((partition, end) -> reported.merge(partition, end, LogEnd::followedBy));
    if (isRepeated) {
      unverified.putAll(reported);
      unverified.keySet().removeAll(ends.keySet());
    }
    isRepeated = true;
    var offsets = new HashMap<Partition, Long>();
    reported.forEach((partition, end) -> offsets.put(partition, end.offset()));
    offsets.keySet().removeAll(unverified.keySet());
    return offsets;
  }

  /** The log ends for which a verification has failed. */
  Map<Partition, LogEnd> unverified() {
    return unverified;
  }

  /**
   * Reads the log ends, omitting recreated topics, whose logs are unrelated to the stored offsets.
   */
  private Map<Partition, LogEnd> read() {
    OffsetSnapshot snapshot;
    try {
      var timeout = AdaptiveTimeout.after(consumer.lastReadTime(), MIN_TIMEOUT);
      snapshot =
          consumer.readOffsets(
              assigned, new ReadLimits(timeout, MIN_TIMEOUT).awaitingSlowLeaders());
    } catch (KafkaCallException unanswered) {
      return Map.of();
    }
    var ends = new HashMap<Partition, LogEnd>();
    for (var position : positions) {
      var partition = position.partition();
      if (snapshot.ranges().containsKey(partition)
          && snapshot.topic(partition.topic()).id().equals(position.topicId())) {
        ends.put(partition, snapshot.logEnd(partition));
      }
    }
    return ends;
  }
}

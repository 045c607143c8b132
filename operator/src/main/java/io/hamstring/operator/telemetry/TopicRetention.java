package io.hamstring.operator.telemetry;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * How long a topic keeps records.
 *
 * @param millis {@link Long#MAX_VALUE} if it does not delete by time
 * @param keepsTimestamps false if the broker replaces timestamps with the time of the write
 */
public record TopicRetention(String topic, long millis, boolean keepsTimestamps) {

  /**
   * The output that deletes results soonest while {@code input} still has their records. Results
   * keep the timestamps of their input, so those of a backfill can be deleted on arrival.
   *
   * @param known by topic; a topic whose retention is unknown is not judged
   */
  public static Optional<TopicRetention> shorterThan(
      String input, Collection<String> outputs, Map<String, TopicRetention> known) {
    return outputs.stream()
        .filter(output -> known.containsKey(output) && known.containsKey(input))
        .map(known::get)
        .filter(output -> output.keepsTimestamps && output.millis < known.get(input).millis)
        .min(Comparator.comparingLong(TopicRetention::millis));
  }

  /** Why a sorted chain cannot use a topic that does not keep timestamps, and the remedy. */
  public static String describeAppendTime(String topic) {
    return ("topic %s has message.timestamp.type=LogAppendTime, which replaces the event time that"
            + " the sorted chain requires; set message.timestamp.type=CreateTime on the topic with"
            + " kafka-configs.sh")
        .formatted(topic);
  }

  /** Records with an earlier timestamp can be deleted at once. */
  public Instant cutoff(Instant now) {
    return Instant.ofEpochMilli(Math.max(0, now.minus(Duration.ofMillis(millis)).toEpochMilli()));
  }

  /** What happens to the results of old records of {@code input}, and the safe remedy. */
  public String describeLossFrom(TopicRetention input) {
    return ("records of %s are older than the retention of %s (retention.ms=%d), so Kafka would"
            + " delete their results, possibly before they are read; set retention.ms=%d on %s")
        .formatted(
            input.topic, topic, millis, input.millis == Long.MAX_VALUE ? -1 : input.millis, topic);
  }
}

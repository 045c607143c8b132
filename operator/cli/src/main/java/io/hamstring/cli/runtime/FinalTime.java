package io.hamstring.cli.runtime;

import static io.hamstring.cli.watch.CommittedReader.header;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.contract.records.SourceRecordIds;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.operator.spec.SortedChains;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * The time at which the sources of sorted chains end in a run with {@code --once}: the newest
 * timestamp plus {@code --advance}.
 *
 * <p>Only the first stage knows a timestamp that comes from a field, so the final time is derived
 * from that stage's outputs, and rises as they appear. Waiting for the last output would deadlock,
 * because an empty partition holds back the others until it has a time. An intermediate value is
 * safe, because it applies only to partitions that have no more records.
 *
 * <p>Any thread may call {@link #addTo}.
 */
final class FinalTime {

  private final Duration advance;
  private final Set<String> sources = new HashSet<>();
  private final Set<String> topics = new HashSet<>();
  private final LongSummaryStatistics timestamps = new LongSummaryStatistics();
  private volatile long millis;

  FinalTime(SortedChains chains, Duration advance) {
    this.advance = advance;
    for (var stage : chains.members()) {
      for (var input : stage.inputTopics()) {
        if (chains.writerOf(input).isEmpty()) {
          sources.add(input);
          topics.addAll(
              SortedChains.isSort(stage) ? Set.of(input) : chains.topicsTowardsSort(stage));
        }
      }
    }
  }

  /** The topics in which the source records first appear with their event time. */
  Set<String> topics() {
    return topics;
  }

  /**
   * Adds a record of {@link #topics}. A record that has passed through an earlier stage is ignored,
   * because its timestamp can itself depend on the final time.
   */
  void add(ConsumerRecord<byte[], byte[]> record) {
    var ids = header(record, SourceRecordIds.HEADER);
    if (sources.contains(record.topic())
        || ids != null && sources.contains(SourceRecordIds.parse(ids).topic())) {
      timestamps.accept(record.timestamp());
    }
  }

  /** The newest timestamp so far; empty without records. */
  Optional<Instant> newest() {
    return timestamps.getCount() == 0
        ? Optional.empty()
        : Optional.of(Instant.ofEpochMilli(timestamps.getMax()));
  }

  /**
   * Raises the time according to the records so far, and returns whether it has changed.
   *
   * @param withholdsEnd whether to stay before the last quarter of the records' time span, so that
   *     the chain still has work after a pending kill
   */
  boolean raise(boolean withholdsEnd) {
    long newest = newest().orElse(Instant.EPOCH).toEpochMilli();
    long span = timestamps.getCount() == 0 ? 0 : newest - timestamps.getMin();
    long target = withholdsEnd ? newest - span / 4 : Math.addExact(newest, advance.toMillis());
    boolean rises = target > millis;
    millis = Math.max(millis, target);
    return rises;
  }

  Instant value() {
    return Instant.ofEpochMilli(millis);
  }

  /** Sets the time in a ConfigMap if it is the rollout ConfigMap of a stage. */
  void addTo(ObjectNode configMap) {
    if (configMap.path("data").has(TimeChain.ENTRY)) {
      configMap.withObject("/data").put(TimeChain.FINAL_TIME_ENTRY, Long.toString(millis));
    }
  }
}

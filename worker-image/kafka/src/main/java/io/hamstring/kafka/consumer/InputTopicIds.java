package io.hamstring.kafka.consumer;

import io.hamstring.contract.FailureKind;
import io.hamstring.kafka.admin.KafkaOffsetReader;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Prevents an offset commit for an input topic that was deleted and recreated. The consumer keeps
 * its position in a recreated topic, and older brokers accept the commit. Thread-safe.
 *
 * <p>The topic IDs are compared only after the consumer has updated its metadata. That is enough,
 * because the consumer fetches by topic ID, and learns the new topic's ID only from such an update.
 */
public final class InputTopicIds {

  private final KafkaOffsetReader reader;
  private final AtomicLong metadataVersion = new AtomicLong();
  private final Map<String, KnownId> known = new ConcurrentHashMap<>();

  /**
   * By topic name, a mutable holder of the topic's ID. All records of a topic share the holder, so
   * that records fetched before the ID is known get it later.
   */
  private final Map<String, AtomicReference<String>> idsForRecords = new ConcurrentHashMap<>();

  private record KnownId(String id, long confirmedForVersion) {}

  public InputTopicIds(KafkaOffsetReader reader) {
    this.reader = reader;
  }

  public void metadataUpdated() {
    metadataVersion.incrementAndGet();
  }

  /** Reads offsets, and remembers the IDs of the topics to which they belong. */
  OffsetSnapshot readOffsets(Supplier<OffsetSnapshot> read) {
    long version = metadataVersion.get();
    var snapshot = read.get();
    snapshot.topics().forEach((name, topic) -> confirm(name, topic.id(), version));
    return snapshot;
  }

  /** Forgets the IDs, because the consumer has no positions any more. */
  void clear() {
    known.clear();
    idsForRecords.clear();
  }

  /**
   * The holder for the ID of the topic in which the consumer started. It contains an empty string
   * until the ID is known.
   */
  AtomicReference<String> idForRecords(String topic) {
    return idsForRecords.computeIfAbsent(topic, _ -> new AtomicReference<>(""));
  }

  /** Whether the metadata has changed since the ID of a topic was last confirmed. */
  boolean isUnconfirmed(String topic) {
    var id = known.get(topic);
    return id != null && id.confirmedForVersion() < metadataVersion.get();
  }

  /**
   * Checks the topics of partitions whose offsets are about to be committed.
   *
   * @throws KafkaCallException if one of them is not the topic in which the consumer started
   */
  public void requireUnchanged(Set<Partition> partitions, Duration timeout) {
    long version = metadataVersion.get();
    for (var partition : partitions) {
      var topic = partition.topic();
      var before = known.get(topic);
      if (before == null || before.confirmedForVersion() >= version) {
        continue;
      }
      var id = reader.topicId(topic, timeout);
      if (id.isEmpty()) {
        throw new KafkaCallException(
            FailureKind.TRANSPORT_LOST,
            "the topic " + topic + " was deleted, or the worker may no longer describe it",
            null);
      }
      if (!confirm(topic, id.get(), version)) {
        throw new KafkaCallException(
            FailureKind.TOPIC_RECREATED, "somebody deleted and recreated the topic " + topic, null);
      }
    }
  }

  private boolean confirm(String topic, String id, long version) {
    idForRecords(topic).updateAndGet(first -> first.isEmpty() ? id : first);
    return known
        .merge(
            topic, new KnownId(id, version), (first, next) -> first.id().equals(id) ? next : first)
        .id()
        .equals(id);
  }
}

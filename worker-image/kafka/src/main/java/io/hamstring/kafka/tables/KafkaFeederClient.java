package io.hamstring.kafka.tables;

import io.hamstring.contract.settings.Feeder;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.recovery.client.FeederClient;
import io.hamstring.recovery.client.TableClient.ByTopic;
import io.hamstring.recovery.client.TableClient.Topic;
import io.hamstring.recovery.client.TableUnavailableException;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Reads the offsets of the stages that feed lookup tables. */
public final class KafkaFeederClient implements FeederClient {

  /** Limits how long a partition that was added to a feeder's input goes unnoticed. */
  private static final Duration METADATA_MAX_AGE = Duration.ofSeconds(1);

  private final TableAdmin admin;
  private final String user;
  private final Map<Feeder, Inputs> described = new ConcurrentHashMap<>();

  /** The most partitions that each input has had, because a stale broker can report too few. */
  private final Map<String, Topic> topics = new ConcurrentHashMap<>();

  private record Inputs(Set<Partition> partitions, long describedAt) {}

  /**
   * @param user the worker's Kafka user, for messages
   */
  public KafkaFeederClient(TableAdmin admin, String user) {
    this.admin = admin;
    this.user = user;
  }

  @Override
  public Offsets offsets(Feeder feeder) {
    var response =
        admin.groupOffsets(feeder.group(), partitionsOf(feeder), topic -> topics.get(topic).id());
    var highWatermarks = new HashMap<Partition, Long>();
    var committed = new HashMap<Partition, Long>();
    for (var topic : feeder.inputs()) {
      var offsets = resultOf(response, topic, feeder);
      highWatermarks.putAll(offsets.highWatermarks());
      committed.putAll(offsets.committed());
    }
    var unstarted = new HashSet<Partition>();
    highWatermarks.forEach(
        (partition, end) -> {
          if (committed.putIfAbsent(partition, 0L) == null && end > 0) {
            unstarted.add(partition);
          }
        });
    if (!unstarted.isEmpty()) {
      var starts = admin.startOffsets(unstarted);
      for (var topic : unstarted.stream().map(Partition::topic).collect(Collectors.toSet())) {
        committed.putAll(resultOf(starts, topic, feeder));
      }
    }
    return new Offsets(highWatermarks, committed);
  }

  private Set<Partition> partitionsOf(Feeder feeder) {
    long now = System.nanoTime();
    var known = described.get(feeder);
    if (known != null && now - known.describedAt < METADATA_MAX_AGE.toNanos()) {
      return known.partitions;
    }
    var response = admin.describe(Set.copyOf(feeder.inputs()));
    var partitions = new HashSet<Partition>();
    for (var name : feeder.inputs()) {
      var topic = topics.merge(name, resultOf(response, name, feeder), KafkaFeederClient::latest);
      for (int number = 0; number < topic.partitions(); number++) {
        partitions.add(new Partition(name, number));
      }
    }
    described.put(feeder, new Inputs(partitions, now));
    return partitions;
  }

  private static Topic latest(Topic known, Topic reported) {
    return known.id().equals(reported.id()) && known.partitions() > reported.partitions()
        ? known
        : reported;
  }

  /** A missing input is a failure, because one broker's answer does not prove it to be empty. */
  private <T> T resultOf(ByTopic<T> response, String topic, Feeder feeder) {
    try {
      return response.of(topic);
    } catch (RuntimeException failure) {
      described.remove(feeder);
      if (KafkaErrorClassifier.isNotAuthorized(failure)) {
        throw TableUnavailableException.forbiddenFeeder(feeder, user);
      }
      if (KafkaErrorClassifier.isMissingOrForbiddenTopic(failure)) {
        throw TableUnavailableException.missingFeederInput(feeder, topic);
      }
      throw TableUnavailableException.unreachable(
          "the offsets of stage %s, which feeds the table, cannot be read (%s)"
              .formatted(feeder.stage(), failure.getMessage()));
    }
  }

  @Override
  public void close() {
    admin.close();
  }
}

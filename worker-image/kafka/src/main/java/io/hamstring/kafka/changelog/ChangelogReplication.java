package io.hamstring.kafka.changelog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * The replication of a changelog that the library creates. An empty value stands for the brokers'
 * default.
 */
record ChangelogReplication(Optional<Short> replicas, Optional<Long> minInSync) {

  static final String MIN_IN_SYNC = "min.insync.replicas";

  /** With fewer replicas, a second in-sync replica would stop writes during each broker restart. */
  private static final int REPLICAS_FOR_TWO_IN_SYNC = 3;

  /**
   * The replications to try, in order: that of the input, so that the state is as durable as the
   * records, and then the defaults for providers that refuse it.
   *
   * @param inputMinInSync empty if the program is not allowed to read the input's configuration
   */
  static List<ChangelogReplication> attempts(
      List<TopicPartitionInfo> input, Optional<Long> inputMinInSync) {
    // A partition lists additional replicas while it is reassigned.
    int count = input.stream().mapToInt(partition -> partition.replicas().size()).min().orElse(1);
    long inSync = inputMinInSync.orElse(count >= REPLICAS_FOR_TWO_IN_SYNC ? 2L : 1L);
    var replicas = Optional.of((short) count);
    var attempts = new ArrayList<ChangelogReplication>();
    attempts.add(new ChangelogReplication(replicas, Optional.of(Math.min(inSync, count))));
    attempts.add(new ChangelogReplication(replicas, Optional.empty()));
    // While a broker is missing, a refusal can be temporary, but a new topic's replication is not.
    if (input.stream()
        .flatMap(partition -> partition.replicas().stream())
        .noneMatch(Node::isEmpty)) {
      attempts.add(new ChangelogReplication(Optional.empty(), Optional.empty()));
    }
    return attempts;
  }

  /** A topic configuration with {@code min.insync.replicas} added. */
  Map<String, String> addTo(Map<String, String> config) {
    var all = new HashMap<>(config);
    minInSync.ifPresent(count -> all.put(MIN_IN_SYNC, count.toString()));
    return all;
  }

  /** The warning for a topic that was created with this replication instead of the input's. */
  String describeFallback() {
    return "created with the default %s, because Kafka refused that of the input topic; the state may be less durable than the input"
        .formatted(replicas.isPresent() ? MIN_IN_SYNC : "replication factor and " + MIN_IN_SYNC);
  }
}

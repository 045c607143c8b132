package io.hamstring.operator.telemetry;

import io.hamstring.contract.offsets.CommitMetadata;
import java.util.Map;
import java.util.Optional;

/**
 * The cluster and the topics in which a poll has found the offsets of a stage, and who has
 * committed them.
 *
 * @param clusterId null unless the cluster has told its ID and the offsets of the group
 * @param topicIds of the input topics whose ID is known
 * @param metadata of the input partitions that have an offset
 */
public record OffsetOrigins(
    String clusterId, Map<String, String> topicIds, Map<Partition, CommitMetadata> metadata) {

  public static final OffsetOrigins UNKNOWN = new OffsetOrigins(null, Map.of(), Map.of());

  CommitMetadata of(Partition partition) {
    return metadata.getOrDefault(partition, CommitMetadata.NONE);
  }

  /** The other cluster in which workers have committed offsets that a mirror has copied here. */
  Optional<String> copiedFrom() {
    return metadata.values().stream()
        .filter(one -> one.isOfAnotherCluster(clusterId))
        .map(CommitMetadata::clusterId)
        .sorted()
        .findFirst();
  }

  /** Whether the stage has a store that no look-back refills; empty if no offset tells. */
  Optional<Boolean> needsChangelog() {
    var ofWorkers = metadata.values().stream().filter(CommitMetadata::isOfWorker).toList();
    return ofWorkers.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ofWorkers.stream().anyMatch(CommitMetadata::hasStore)
                && ofWorkers.stream().noneMatch(CommitMetadata::hasLookBack));
  }
}

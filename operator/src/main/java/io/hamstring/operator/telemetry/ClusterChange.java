package io.hamstring.operator.telemetry;

import io.hamstring.contract.report.OffsetJump;
import io.hamstring.operator.telemetry.HistoryLoss.Fall;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Determines which committed offsets were copied when a different Kafka cluster appears at the same
 * address. It uses the first two polls of the new cluster. Running workers may already have
 * committed there before these polls, so an existing offset alone does not prove a copy.
 */
final class ClusterChange {

  private static final Set<OffsetJump.Kind> STARTS_WITHOUT_OFFSET =
      Set.of(
          OffsetJump.Kind.NO_COMMITTED_OFFSET,
          OffsetJump.Kind.DELETED_BEFORE_FIRST_READ,
          OffsetJump.Kind.OFFSET_VANISHED,
          OffsetJump.Kind.TOPIC_RECREATED);

  private final StageObservation second;
  private final Set<Partition> withOffset;

  /**
   * Compares the first two polls of the new cluster.
   *
   * @param formerAnsweredAt when the former cluster last responded, or null if unknown
   */
  ClusterChange(OffsetOrigins first, StageObservation second, Instant formerAnsweredAt) {
    this.second = second;
    var startedWithoutOffset =
        second
            .reports()
            .flatMap(report -> report.diagnostics().offsetJumps().stream())
            .filter(jump -> jump.kind() != null && STARTS_WITHOUT_OFFSET.contains(jump.kind()))
            .filter(jump -> formerAnsweredAt != null && jump.at().isAfter(formerAnsweredAt))
            .map(jump -> new Partition(jump.topic(), jump.partition()))
            .collect(Collectors.toSet());
    withOffset =
        second.origins().metadata().keySet().stream()
            .filter(partition -> !startedWithoutOffset.contains(partition))
            .filter(
                partition ->
                    first.metadata().containsKey(partition)
                        || !GroupPosition.of(second, partition).isOfWorker())
            .collect(Collectors.toSet());
  }

  boolean hasAnyOffset() {
    return !withOffset.isEmpty();
  }

  /**
   * Whether a worker committed any of the offsets. Offsets that were set with a Kafka tool do not
   * count as copied.
   */
  boolean hasOffsetOfWorker() {
    return withOffset.stream().anyMatch(partition -> second.origins().of(partition).isOfWorker());
  }

  /**
   * The offsets that the group had in the former cluster, and lacks in the new one. If the new
   * cluster has any of the offsets, its empty partitions are not listed, because a mirror copies no
   * offset for an empty partition.
   */
  List<Fall> lackingOf(KnownPositions former) {
    var lacking =
        second.partitions().entrySet().stream()
            .filter(entry -> !withOffset.contains(entry.getKey()))
            .filter(entry -> entry.getValue().logEnd().toOptional().orElse(0) > 0)
            .map(entry -> entry.getKey().toString())
            .collect(Collectors.toSet());
    return former.byPlace().entrySet().stream()
        .filter(entry -> entry.getValue().offset() > 0)
        .filter(entry -> !hasAnyOffset() || lacking.contains(entry.getKey()))
        .map(entry -> new Fall(entry.getKey(), entry.getValue().offset(), -1))
        .toList();
  }
}

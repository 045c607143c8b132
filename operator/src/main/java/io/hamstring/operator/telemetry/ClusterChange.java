package io.hamstring.operator.telemetry;

import io.hamstring.contract.report.OffsetJump;
import io.hamstring.operator.telemetry.HistoryLoss.Fall;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells from the first two polls of another cluster at the same address which offsets it has
 * brought along. Running workers may have committed there before these polls.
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
   * @param formerAnsweredAt when the former cluster has answered last, or null if that is unknown
   */
  ClusterChange(OffsetOrigins first, StageObservation second, Instant formerAnsweredAt) {
    this.second = second;
    var begunAnew =
        second
            .reports()
            .flatMap(report -> report.diagnostics().offsetJumps().stream())
            .filter(jump -> jump.kind() != null && STARTS_WITHOUT_OFFSET.contains(jump.kind()))
            .filter(jump -> formerAnsweredAt != null && jump.at().isAfter(formerAnsweredAt))
            .map(jump -> new Partition(jump.topic(), jump.partition()))
            .collect(Collectors.toSet());
    withOffset =
        second.origins().metadata().keySet().stream()
            .filter(one -> !begunAnew.contains(one))
            .filter(
                one ->
                    first.metadata().containsKey(one)
                        || !GroupPosition.of(second, one).isOfWorker())
            .collect(Collectors.toSet());
  }

  boolean hasAnyOffset() {
    return !withOffset.isEmpty();
  }

  /** Offsets that one of Kafka's tools has set are no copy. */
  boolean hasOffsetOfWorker() {
    return withOffset.stream().anyMatch(one -> second.origins().of(one).isOfWorker());
  }

  /** The former offsets that are missing. A mirror copies none for a partition without records. */
  List<Fall> lackingOf(KnownPositions former) {
    var lacking =
        second.partitions().entrySet().stream()
            .filter(one -> !withOffset.contains(one.getKey()))
            .filter(one -> one.getValue().logEnd().toOptional().orElse(0) > 0)
            .map(one -> one.getKey().toString())
            .collect(Collectors.toSet());
    return former.byPlace().entrySet().stream()
        .filter(one -> one.getValue().offset() > 0)
        .filter(one -> !hasAnyOffset() || lacking.contains(one.getKey()))
        .map(one -> new Fall(one.getKey(), one.getValue().offset(), -1))
        .toList();
  }
}

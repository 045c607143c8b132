package io.hamstring.operator.telemetry;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks a consumer group's committed offsets, to detect when they may expire or have vanished.
 * Immutable.
 *
 * @param id the {@link StageRetention#offsetsId} that this history belongs to, or null
 * @param unusedSince since when a group with offsets has had no members and no workers, or null
 * @param vanished partitions that had an offset and have none now
 */
public record OffsetHistory(
    String id, Map<Partition, KnownOffset> known, Instant unusedSince, List<Partition> vanished) {

  /**
   * The last committed offset of a partition.
   *
   * @param since when the operator first saw any offset in the partition
   */
  public record KnownOffset(long offset, Instant since) {}

  static OffsetHistory of(PersistedWindow memory) {
    return new OffsetHistory(memory.offsetsId(), Map.of(), memory.unusedSince(), List.of());
  }

  OffsetHistory plus(StageObservation observation) {
    var newId = observation.retention().offsetsId();
    if (newId == null
        || observation.partitions().isEmpty()
        || !observation.group().isKnown()
        || !observation.partitions().values().stream()
            .allMatch(offsets -> offsets.committed().isKnown())) {
      return this;
    }
    if (!newId.equals(id)) {
      return new OffsetHistory(newId, Map.of(), null, List.of()).plus(observation);
    }
    var next = nextKnown(observation);
    return new OffsetHistory(
        id,
        next,
        next.isEmpty() ? null : nextUnusedSince(observation),
        next.keySet().stream()
            .filter(partition -> observation.partitions().get(partition).committed().value() < 0)
            .sorted()
            .toList());
  }

  private Map<Partition, KnownOffset> nextKnown(StageObservation observation) {
    // Detect that all offsets vanished while the operator was down. After a restart, it knows only
    // that the group had offsets, not their values.
    var lostAll =
        known.isEmpty()
            && unusedSince != null
            && observation.partitions().values().stream()
                .allMatch(offsets -> offsets.committed().value() < 0);
    var next = new HashMap<Partition, KnownOffset>();
    observation
        .partitions()
        .forEach(
            (partition, offsets) -> {
              var before = lostAll ? new KnownOffset(1, unusedSince) : known.get(partition);
              // A shorter log belongs to a new topic, which has no offsets to lose.
              var isSameLog =
                  before != null
                      && offsets.logEnd().toOptional().orElse(Long.MAX_VALUE) >= before.offset();
              long committed = offsets.committed().value();
              if (committed > 0) {
                next.put(
                    partition,
                    new KnownOffset(committed, isSameLog ? before.since() : observation.at()));
              } else if (isSameLog) {
                next.put(partition, before);
              }
            });
    return Map.copyOf(next);
  }

  private Instant nextUnusedSince(StageObservation observation) {
    if (!observation.group().members().isEmpty()
        || observation.workers().stream().anyMatch(WorkerObservation::hasStarted)) {
      return null;
    }
    return unusedSince == null ? observation.at() : unusedSince;
  }
}

package io.hamstring.operator.symptom;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Knows which symptoms follow from others, so that users read the cause first. */
public final class SymptomCauses {

  /** These say that records wait, but not why. */
  private static final Set<SymptomType> CONSEQUENCES =
      Set.of(
          SymptomType.INPUT_WITHOUT_OUTPUT,
          SymptomType.PARTITION_STALLED,
          SymptomType.ABORTS_WHILE_LAG_GROWS);

  /** These keep records waiting, whatever their reason is. */
  private static final Set<SymptomType> CAUSES =
      Set.of(
          SymptomType.SINK_UNAVAILABLE,
          SymptomType.PROCESSOR_UNAVAILABLE,
          SymptomType.DEAD_LETTER_UNAVAILABLE);

  /** Other symptoms do so only with these reasons, or if they stop their stage. */
  private static final Set<String> CAUSING_REASONS =
      Set.of(
          "WorkersDisconnected",
          "WorkersNotAuthorized",
          "WorkerSettingsRejected",
          "WorkersWaitForTopic",
          "InstanceFenced",
          "TooFewInSyncReplicas",
          "OffsetsNotStable",
          "PartitionsUnavailable",
          "PartitionBlocked");

  private SymptomCauses() {}

  /** The worst of the active symptoms that explains {@code type}; empty if none does. */
  public static Optional<SymptomType> causeOf(
      SymptomType type, Map<SymptomType, ObservedCondition> active) {
    if (!CONSEQUENCES.contains(type)) {
      return Optional.empty();
    }
    return active.keySet().stream()
        .filter(other -> !CONSEQUENCES.contains(other))
        .filter(
            other ->
                CAUSES.contains(other)
                    || CAUSING_REASONS.contains(active.get(other).reason())
                    || active.get(other).stopsStage())
        .sorted()
        .findFirst();
  }
}

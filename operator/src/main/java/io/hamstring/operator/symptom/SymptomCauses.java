package io.hamstring.operator.symptom;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Knows which symptoms follow from others, so that users read the cause first. */
public final class SymptomCauses {

  /** These say that records wait, but not why. */
  private static final Set<SymptomType> CONSEQUENCES =
      Set.of(
          SymptomType.INPUT_WITHOUT_OUTPUT,
          SymptomType.PARTITION_STALLED,
          SymptomType.ABORTS_WHILE_LAG_GROWS,
          SymptomType.FALLING_BEHIND);

  /** These keep records waiting, whatever their reason is. */
  private static final Set<SymptomType> CAUSES =
      Set.of(
          SymptomType.SINK_UNAVAILABLE,
          SymptomType.PROCESSOR_UNAVAILABLE,
          SymptomType.DEAD_LETTER_UNAVAILABLE);

  /** With these reasons, a worker runs but is outside its group, and so is not ready. */
  private static final Set<String> OUTSIDE_THE_GROUP =
      Set.of(
          "WorkersDisconnected",
          "WorkersNotAuthorized",
          "WorkerSettingsRejected",
          "WorkersWaitForTopic",
          "InstanceFenced");

  /**
   * Other symptoms keep records waiting only with those reasons or these, or if they stop their
   * stage.
   */
  private static final Set<String> CAUSING_REASONS =
      Set.of(
          "TooFewInSyncReplicas", "OffsetsNotStable", "PartitionsUnavailable", "PartitionBlocked");

  private SymptomCauses() {}

  /** The worst of the active symptoms that explains {@code type}; empty if none does. */
  public static Optional<SymptomType> causeOf(
      SymptomType type, Map<SymptomType, ObservedCondition> active) {
    if (type == SymptomType.WORKERS_NOT_READY) {
      return active.keySet().stream()
          .filter(other -> explainsUnreadyWorkers(other, active.get(other)))
          .sorted()
          .findFirst();
    }
    if (!CONSEQUENCES.contains(type)) {
      return Optional.empty();
    }
    return active.keySet().stream()
        .filter(other -> !CONSEQUENCES.contains(other))
        .filter(
            other ->
                CAUSES.contains(other)
                    || keepsRecordsWaiting(active.get(other).reason())
                    || active.get(other).stopsStage())
        .sorted()
        .findFirst()
        .or(() -> type == SymptomType.FALLING_BEHIND ? standstillIn(active) : Optional.empty());
  }

  /** Whether records wait with this reason, even if the rest of the stage continues. */
  public static boolean keepsRecordsWaiting(String reason) {
    return OUTSIDE_THE_GROUP.contains(reason) || CAUSING_REASONS.contains(reason);
  }

  private static Optional<SymptomType> standstillIn(Map<SymptomType, ObservedCondition> active) {
    return Stream.of(SymptomType.INPUT_WITHOUT_OUTPUT, SymptomType.PARTITION_STALLED)
        .filter(active::containsKey)
        .findFirst();
  }

  private static boolean explainsUnreadyWorkers(SymptomType type, ObservedCondition symptom) {
    return OUTSIDE_THE_GROUP.contains(symptom.reason())
        || symptom.stopsStage() && (CAUSES.contains(type) || type == SymptomType.MISCONFIGURED);
  }
}

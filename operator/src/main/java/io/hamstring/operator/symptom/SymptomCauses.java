package io.hamstring.operator.symptom;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Determines which symptoms are consequences of others, so that users read the root cause first.
 */
public final class SymptomCauses {

  /**
   * These symptoms block individual partitions, which does not explain why the other partitions are
   * too slow.
   */
  private static final Set<SymptomType> OF_SINGLE_PARTITIONS =
      Set.of(
          SymptomType.STATE_DEGRADED,
          SymptomType.PARTITION_STALLED,
          SymptomType.BLOCKED_BY_TRANSACTION,
          SymptomType.DEAD_LETTER_UNAVAILABLE,
          SymptomType.POISON_RECORDS);

  private SymptomCauses() {}

  /**
   * The root cause of the {@code type} symptom among the {@code active} symptoms; empty if none
   * explains it. If there are several root causes, the most severe one is returned. A symptom that
   * only reports unprocessed records ranks last.
   */
  public static Optional<SymptomType> causeOf(
      SymptomType type, Map<SymptomType, ObservedCondition> active) {
    boolean isOverload =
        type == SymptomType.FALLING_BEHIND
            && active.containsKey(type)
            && LagRules.isOverload(active.get(type));
    return active.keySet().stream()
        .filter(other -> !(isOverload && OF_SINGLE_PARTITIONS.contains(other)))
        .filter(other -> explains(other, active.get(other), type))
        .filter(other -> !isConsequenceOf(type, other, active))
        .map(cause -> causeOf(cause, active).orElse(cause))
        .min(
            Comparator.comparing(ProblemEffect.WAITING_RECORDS::includes)
                .thenComparing(Comparator.naturalOrder()));
  }

  /**
   * Whether {@code cause} is active and explains {@code other}. This prevents circular
   * explanations. For example, if aborted transactions make workers unready, the unready workers
   * are not reported as the cause of the aborts.
   */
  private static boolean isConsequenceOf(
      SymptomType cause, SymptomType other, Map<SymptomType, ObservedCondition> active) {
    return active.containsKey(cause)
        && ProblemReason.explains(cause, active.get(cause).reason(), other);
  }

  /** Whether a problem with this reason blocks records, even if the rest of the stage continues. */
  public static boolean keepsRecordsWaiting(SymptomType type, String reason) {
    return ProblemReason.explains(type, reason, SymptomType.INPUT_WITHOUT_OUTPUT);
  }

  /**
   * Whether this symptom of {@code type} explains {@code other}. A symptom that stops a stage also
   * explains the symptoms that only report unprocessed records.
   */
  private static boolean explains(SymptomType type, ObservedCondition symptom, SymptomType other) {
    return ProblemReason.explains(type, symptom.reason(), other)
        || symptom.stopsStage()
            && !ProblemEffect.WAITING_RECORDS.includes(type)
            && ProblemEffect.WAITING_RECORDS.includes(other);
  }
}

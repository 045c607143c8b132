package io.hamstring.contract.report;

import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * What the workers of a stage must know during a rollout. The operator keeps it in a ConfigMap that
 * each pod mounts.
 *
 * @param accepted hash of the pod template that is known to work; workers with another one are on
 *     trial. Empty if no worker is
 * @param blocked records at which workers with the accepted template are blocked, as {@link
 *     #recordId}; they say nothing about a new version
 */
public record RolloutState(String accepted, SortedSet<String> blocked) {

  private static final String ACCEPTED = "accepted";
  private static final String BLOCKED = "blocked";

  public RolloutState {
    blocked = Collections.unmodifiableSortedSet(new TreeSet<>(blocked));
  }

  /** The state without a rollout. */
  public static RolloutState accepting(String template) {
    return new RolloutState(template, new TreeSet<>());
  }

  /**
   * Reads the entries of the ConfigMap.
   *
   * @param entries returns the text of an entry, or an empty one
   */
  public static RolloutState read(UnaryOperator<String> entries) {
    return new RolloutState(
        entries.apply(ACCEPTED).strip(), new TreeSet<>(entries.apply(BLOCKED).lines().toList()));
  }

  /** The entries of the ConfigMap. */
  public Map<String, String> entries() {
    return blocked.isEmpty()
        ? Map.of(ACCEPTED, accepted)
        : new TreeMap<>(Map.of(ACCEPTED, accepted, BLOCKED, String.join("\n", blocked)));
  }

  /** Whether workers with this template need no trial. */
  public boolean accepts(String template) {
    return accepted.isEmpty() || template.isEmpty() || accepted.equals(template);
  }

  /** The record that blocks a partition, if there is one. */
  public static Optional<String> recordId(PartitionReport partition) {
    return partition.waitsFor(WaitReason.POISON_RECORD) && partition.waiting().cause() == null
            || partition.waitsFor(WaitReason.DEAD_LETTER_TOPIC)
        ? Optional.of(
            partition.topic() + "-" + partition.partition() + "@" + partition.waiting().offset())
        : Optional.empty();
  }
}

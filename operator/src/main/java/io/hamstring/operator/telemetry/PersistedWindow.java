package io.hamstring.operator.telemetry;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;

/**
 * The part of a stage's {@link ObservationWindow} that survives a restart of the operator, in
 * {@code status.memory}.
 *
 * @param noCommitSince since when records have waited and nothing was committed, or null
 * @param losses lost memberships, the oldest first: the ids of the workers with the time
 * @param committedSum sum of the committed offsets while nothing is committed, or null
 * @param unusedSince since when the group has had offsets but no members and no workers, or null
 * @param offsetsId identifies the unused offsets, or null
 * @param stall the partition that has waited longest, or null if none has waited for long
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record PersistedWindow(
    Instant noCommitSince,
    List<String> losses,
    Long committedSum,
    Instant unusedSince,
    String offsetsId,
    Stall stall) {

  /** A partition whose records wait, and whose committed offset has not moved since. */
  public record Stall(String topic, int partition, long committed, Instant since) {}

  public static final PersistedWindow EMPTY = new PersistedWindow(null, List.of(), null);

  public PersistedWindow {
    losses = losses == null ? List.of() : losses;
  }

  public PersistedWindow(Instant noCommitSince, List<String> losses, Long committedSum) {
    this(noCommitSince, losses, committedSum, null, null, null);
  }

  /** Whether there is nothing to remember. */
  @JsonIgnore
  public boolean isEmpty() {
    return noCommitSince == null && losses.isEmpty() && unusedSince == null && stall == null;
  }

  /** The same with the latest losses only. */
  public PersistedWindow withLosses(int most) {
    return new PersistedWindow(
        noCommitSince,
        losses.subList(Math.max(0, losses.size() - most), losses.size()),
        committedSum,
        unusedSince,
        offsetsId,
        stall);
  }
}

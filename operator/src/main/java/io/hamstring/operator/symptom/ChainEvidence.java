package io.hamstring.operator.symptom;

import io.hamstring.contract.settings.SortSettings;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the rules know of a stage's place in a sorted chain. The stage's own polls do not show it.
 *
 * @param inputs the stage's regular input topics; empty outside a chain
 * @param sort the settings of a {@code sort} stage
 * @param waitingSorts the sorts that wait for the stage's time, which can include the stage itself;
 *     empty if they and the stage are all stopped
 * @param upstreamTimes for each input that a stage writes, the time of that stage, if it is known
 * @param stop why the stage is meant to have no workers; empty if it should run
 */
public record ChainEvidence(
    List<String> inputs,
    Optional<SortSettings> sort,
    List<String> waitingSorts,
    Map<String, Optional<Instant>> upstreamTimes,
    Optional<Stop> stop,
    TimeHistory history) {

  /** Why a stage has no workers. */
  public enum Stop {
    SUSPENDED,
    REPLAY,
    MISSING_OFFSETS,
    NO_REPLICAS
  }

  /** The evidence of a stage outside any sorted chain. */
  public static final ChainEvidence NONE =
      new ChainEvidence(
          List.of(), Optional.empty(), List.of(), Map.of(), Optional.empty(), TimeHistory.EMPTY);
}

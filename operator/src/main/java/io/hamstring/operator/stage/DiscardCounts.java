package io.hamstring.operator.stage;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;

/**
 * How many records the proven version's workers had discarded (dead-lettered or skipped) before a
 * canary failed on a record. If the counts rise afterwards, the record may be bad, so the canary is
 * not blamed. The counts are stored, so that they survive an operator restart.
 *
 * @param discards the count per worker process; null until the workers are observed
 * @param discardedAt when a count last increased, or null
 */
public record DiscardCounts(SortedMap<String, Long> discards, Instant discardedAt) {

  static final DiscardCounts UNOBSERVED = new DiscardCounts(null, null);

  /**
   * The minimum time between updates of the stored counts, because each update rewrites the
   * ConfigMap.
   *
   * <p>A discard up to this long before a canary's failure can therefore look as if it came after
   * the failure. In that case, the canary is not blamed for the failure.
   */
  private static final Duration UPDATE_INTERVAL = Duration.ofSeconds(30);

  boolean areObserved() {
    return discards != null;
  }

  boolean areExceededBy(Map<String, Long> current) {
    return current.entrySet().stream()
        .anyMatch(
            entry ->
                entry.getValue() > (areObserved() ? discards.getOrDefault(entry.getKey(), 0L) : 0));
  }

  boolean includeExitedProcess(Map<String, Long> current) {
    return areObserved() && !current.keySet().containsAll(discards.keySet());
  }

  boolean areRecent(Map<String, Long> current, PlanningContext context) {
    return discardedAt != null
        && !context.hasLasted(discardedAt, UPDATE_INTERVAL)
        && current.keySet().equals(discards.keySet());
  }

  DiscardCounts updatedTo(SortedMap<String, Long> current, Instant now) {
    return new DiscardCounts(current, areObserved() && areExceededBy(current) ? now : discardedAt);
  }
}

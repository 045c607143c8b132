package io.hamstring.operator.stage.runtime;

import io.hamstring.operator.stage.runtime.Drain.FormerTopic;
import io.hamstring.operator.telemetry.Partition;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Establishes that topics are drained: their writers have stopped, and two later polls find them
 * empty, with the same end offsets. The first of these polls can have begun while a pod was
 * writing, but the second cannot.
 *
 * @param checkedUntil only polls that end after this time count; null while a pod may be writing
 * @param ends the end offsets in the last poll that counted; null unless the topics were empty
 */
record DrainCheck(Instant checkedUntil, Map<Partition, Long> ends, boolean hasPassed) {

  static final DrainCheck START = new DrainCheck(null, null, false);
  static final DrainCheck PASSED = new DrainCheck(null, null, true);

  /**
   * The check after a snapshot in which no pod can write to the topics.
   *
   * @param endsIfEmpty is called only if the reader of each topic has been polled
   */
  DrainCheck after(
      PipelineSnapshot snapshot,
      Set<FormerTopic> topics,
      Supplier<Optional<Map<Partition, Long>>> endsIfEmpty) {
    if (checkedUntil == null) {
      return new DrainCheck(snapshot.now(), null, false);
    }
    var polls =
        topics.stream()
            .map(former -> snapshot.windowOf(former.stage()))
            .map(window -> window.map(polled -> polled.latest().at()).orElse(Instant.MIN))
            .toList();
    if (!Collections.min(polls).isAfter(checkedUntil)) {
      return this;
    }
    var seen = endsIfEmpty.get().orElse(null);
    return new DrainCheck(Collections.max(polls), seen, seen != null && seen.equals(ends));
  }
}

package io.hamstring.operator.stage.runtime;

import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.Partition;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The progress of draining the topics that an edit has removed from a pipeline. They are drained
 * when no outdated pod is left and two later polls find them empty, with the same end offsets. The
 * first of these polls can have begun while an outdated pod was writing, but the second cannot.
 *
 * @param checkedUntil only polls that end after this time count; null while pods may be outdated
 * @param ends the end offsets in the last poll that counted; null unless the topics were empty
 */
public record Drain(
    Set<FormerTopic> topics, Instant checkedUntil, Map<Partition, Long> ends, boolean isDone) {

  public static final Drain NONE = new Drain(Set.of(), null, null, true);

  /** A topic that a stage only reads until no record waits there. */
  public record FormerTopic(String stage, String topic) {}

  /** This drain if it covers the {@code former} topics of a spec, otherwise a new one. */
  Drain continuedFor(Set<FormerTopic> former) {
    if (former.isEmpty()) {
      return NONE;
    }
    var covers = isDone ? topics.containsAll(former) : topics.equals(former);
    return covers ? this : new Drain(Set.copyOf(former), null, null, false);
  }

  /**
   * The progress according to a snapshot.
   *
   * @param applied the pipeline with its removed stages. Its objects must have been written before
   *     the snapshot was taken, because only then are the pods of the previous spec outdated.
   */
  public Drain after(PipelineSnapshot snapshot, Pipeline applied) {
    if (isDone) {
      return this;
    }
    // A pod that an edit replaces may still write to a former topic.
    if (snapshot.objects().hasOutdatedPods(applied)) {
      return new Drain(topics, null, null, false);
    }
    if (checkedUntil == null) {
      return new Drain(topics, snapshot.now(), null, false);
    }
    var polls =
        topics.stream()
            .map(former -> snapshot.windowOf(former.stage()))
            .map(window -> window.map(polled -> polled.latest().at()).orElse(Instant.MIN))
            .toList();
    if (!Collections.min(polls).isAfter(checkedUntil)) {
      return this;
    }
    var seen = endsIfEmpty(snapshot).orElse(null);
    return new Drain(topics, Collections.max(polls), seen, seen != null && seen.equals(ends));
  }

  /** The end offsets of all topics; empty if a record waits or the lag is unknown. */
  private Optional<Map<Partition, Long>> endsIfEmpty(PipelineSnapshot snapshot) {
    var found = new HashMap<Partition, Long>();
    for (var former : topics) {
      var latest = snapshot.windowOf(former.stage()).map(ObservationWindow::latest).orElseThrow();
      var partitions =
          latest.partitions().keySet().stream()
              .filter(partition -> partition.topic().equals(former.topic()))
              .toList();
      if (partitions.isEmpty()) {
        return Optional.empty();
      }
      for (var partition : partitions) {
        var offsets = latest.partitions().get(partition);
        if (latest.lagOf(partition).toOptional().orElse(1) > 0
            || offsets.blockedByTransaction().toOptional().orElse(1) > 0) {
          return Optional.empty();
        }
        found.put(partition, offsets.logEnd().value());
      }
    }
    return Optional.of(Map.copyOf(found));
  }
}

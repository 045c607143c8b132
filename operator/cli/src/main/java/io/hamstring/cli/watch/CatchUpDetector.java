package io.hamstring.cli.watch;

import io.hamstring.contract.settings.WorkerSettings.Stage;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Detects when all stages have processed the records that were in the input topics at the first
 * snapshot. This works even while other producers keep writing.
 *
 * <p>The detector works in rounds. A round begins by recording the end offsets of every stage's
 * input topics, and ends when all stages have committed those offsets. Not thread-safe.
 */
public final class CatchUpDetector {

  private final List<Stage> stages;
  private final Collection<String> inputTopics;
  private Map<TopicPartition, Long> firstInputEnds;
  private Map<TopicPartition, Long> target;
  private int rounds;

  /** Watches these stages, which get their records from {@code inputTopics}. */
  public CatchUpDetector(List<Stage> stages, Collection<String> inputTopics) {
    this.stages = stages;
    this.inputTopics = inputTopics;
  }

  /**
   * Evaluates the next snapshot, and returns whether the pipeline has caught up. The snapshot's end
   * offsets must have been read after its committed offsets.
   */
  public boolean update(PipelineProgressSnapshot snapshot) {
    var ends = ends(snapshot, stages.stream().flatMap(stage -> stage.inputs().stream()).toList());
    if (target == null) {
      firstInputEnds = ends(snapshot, inputTopics);
      target = ends;
    }
    if (!stages.stream().allMatch(stage -> hasReachedTarget(stage, snapshot))) {
      return false;
    }
    rounds++;
    boolean isIdle = ends.equals(target);
    target = ends;
    // The pipeline has caught up if no record arrived during this round. If producers keep writing,
    // wait for as many rounds as there are stages: each round moves the original records at least
    // one stage downstream.
    return isIdle || rounds >= stages.size() && !ends(snapshot, inputTopics).equals(firstInputEnds);
  }

  private boolean hasReachedTarget(Stage stage, PipelineProgressSnapshot snapshot) {
    var committed = snapshot.committed().getOrDefault(stage.name(), Map.of());
    return target.entrySet().stream()
        .filter(end -> stage.inputs().contains(end.getKey().topic()))
        .allMatch(end -> committed.getOrDefault(end.getKey(), 0L) >= end.getValue());
  }

  private static Map<TopicPartition, Long> ends(
      PipelineProgressSnapshot snapshot, Collection<String> topics) {
    var ends = new HashMap<>(snapshot.logEnds());
    ends.keySet().removeIf(partition -> !topics.contains(partition.topic()));
    return ends;
  }
}

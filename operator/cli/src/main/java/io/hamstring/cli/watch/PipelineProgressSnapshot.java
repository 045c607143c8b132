package io.hamstring.cli.watch;

import io.hamstring.contract.settings.WorkerSettings.Stage;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The offsets of a pipeline's topics and consumer groups. They are not read at the same moment, so
 * one snapshot does not prove that the pipeline is complete; see {@link CompletionDetector}.
 *
 * @param ends log end and last stable offset of each partition
 * @param committed committed offsets of each stage's group, by stage and partition
 */
public record PipelineProgressSnapshot(
    Map<TopicPartition, End> ends, Map<String, Map<TopicPartition, Long>> committed) {

  /**
   * The end offsets of a partition.
   *
   * @param lastStable offset of the first open transaction, or the log end
   */
  public record End(long logEnd, long lastStable) {}

  public PipelineProgressSnapshot {
    ends = Map.copyOf(ends);
    committed = Map.copyOf(committed);
  }

  /**
   * Returns the number of stable offsets that a stage has not committed, including control records.
   */
  public long lag(Stage stage) {
    var offsets = committed.getOrDefault(stage.name(), Map.of());
    return ends.entrySet().stream()
        .filter(end -> stage.inputs().contains(end.getKey().topic()))
        .mapToLong(
            end ->
                Math.max(0, end.getValue().lastStable() - offsets.getOrDefault(end.getKey(), 0L)))
        .sum();
  }

  Map<TopicPartition, Long> logEnds() {
    return ends.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, end -> end.getValue().logEnd()));
  }

  public boolean hasCommitted(String stage) {
    return committed.getOrDefault(stage, Map.of()).values().stream().anyMatch(offset -> offset > 0);
  }

  /** Whether all stages have committed all of their input and no transaction is open. */
  public boolean isComplete(List<Stage> stages) {
    return !hasOpenTransaction()
        && stages.stream().allMatch(stage -> inputsExist(stage) && lag(stage) == 0);
  }

  public boolean hasOpenTransaction() {
    return ends.values().stream().anyMatch(end -> end.lastStable() < end.logEnd());
  }

  private boolean inputsExist(Stage stage) {
    return stage.inputs().stream()
        .allMatch(
            topic -> ends.keySet().stream().anyMatch(partition -> partition.topic().equals(topic)));
  }
}

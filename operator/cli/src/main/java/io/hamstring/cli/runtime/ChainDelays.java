package io.hamstring.cli.runtime;

import io.hamstring.contract.settings.SortSettings;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.SortedChains;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Calculates how far the time of each stage in a sorted chain stays behind the time of the sources,
 * and therefore whether a source time has passed through the whole chain.
 */
record ChainDelays(SortedChains chains) {

  /** The largest sum of {@code lateness} values on a path; zero without a sort. */
  Duration longest() {
    return longestOf(chains.sorts().stream());
  }

  private Duration longestOf(Stream<PipelineStage> stages) {
    return stages.map(this::of).max(Comparator.naturalOrder()).orElse(Duration.ZERO);
  }

  private Duration of(PipelineStage stage) {
    var upstream =
        longestOf(stage.inputTopics().stream().map(chains::writerOf).flatMap(Optional::stream));
    return SortedChains.isSort(stage)
        ? upstream.plus(SortSettings.of(stage.settings().stage().config()).lateness())
        : upstream;
  }

  /**
   * Describes each stage that has not yet done all work that is due at {@code sourceTime}.
   *
   * @param partitions the existing partitions, which include those of the stages' inputs
   * @param times the committed times in epoch milliseconds, by stage and partition
   */
  List<String> stagesBehind(
      Instant sourceTime,
      Collection<TopicPartition> partitions,
      Map<String, Map<TopicPartition, Long>> times) {
    return chains.members().stream()
        .flatMap(
            stage -> {
              var goal = sourceTime.minus(of(stage));
              var committed = times.getOrDefault(stage.name(), Map.of());
              return partitions.stream()
                  .filter(partition -> stage.inputTopics().contains(partition.topic()))
                  .filter(partition -> committed.getOrDefault(partition, -1L) < goal.toEpochMilli())
                  .min(Comparator.comparing(TopicPartition::toString))
                  .map(
                      partition ->
                          "the time of stage %s has not reached %s in %s"
                              .formatted(stage.name(), goal, partition))
                  .stream();
            })
        .toList();
  }
}

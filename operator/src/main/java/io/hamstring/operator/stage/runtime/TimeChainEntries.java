package io.hamstring.operator.stage.runtime;

import io.hamstring.contract.settings.TimeChain;
import io.hamstring.contract.settings.TimeChain.Upstream;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.SortedChains;
import io.hamstring.operator.spec.TopicFlow;
import io.hamstring.operator.stage.runtime.Drain.FormerTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Computes the {@link TimeChain} entry of each stage's rollout ConfigMap.
 *
 * <p>The spec no longer says who wrote a topic that is only drained, so its reader keeps following
 * the stage in its stored entry. As a source, the topic would move the time past unread records.
 */
final class TimeChainEntries {

  private final Function<String, TimeChain> stored;
  private final Drain drain;
  private final SortedChains chains;

  /**
   * @param stages including the removed stages and former topics that are draining
   * @param stored the entry that the workers of the stage with this name have been given
   */
  TimeChainEntries(List<PipelineStage> stages, Function<String, TimeChain> stored, Drain drain) {
    this.stored = stored;
    this.drain = drain;
    var running = stages.stream().map(this::withAllInputs).toList();
    this.chains = new SortedChains(running, formerOutputs(running));
  }

  /** The workers of a removed stage keep reading all its inputs, not only those that drain. */
  private PipelineStage withAllInputs(PipelineStage stage) {
    if (!stage.isDraining()) {
      return stage;
    }
    var inputs = stored.apply(stage.name()).inputs().stream();
    return stage.withInputs(
        Stream.concat(stage.inputTopics().stream(), inputs).distinct().sorted().toList());
  }

  private Map<String, List<String>> formerOutputs(List<PipelineStage> stages) {
    var outputs = new HashMap<String, List<String>>();
    var flow = new TopicFlow(stages);
    stages.stream()
        .flatMap(this::formerWritersOf)
        .filter(former -> flow.writersOf(former.topic()).isEmpty())
        .forEach(
            former ->
                stages.stream()
                    .filter(stage -> stage.group().equals(former.group()))
                    .map(stage -> outputs.computeIfAbsent(stage.name(), _ -> new ArrayList<>()))
                    .forEach(topics -> topics.add(former.topic())));
    return outputs;
  }

  private Stream<Upstream> formerWritersOf(PipelineStage reader) {
    return stored.apply(reader.name()).upstream().stream()
        .filter(writer -> reader.inputTopics().contains(writer.topic()))
        .filter(writer -> drain.topics().contains(new FormerTopic(reader.name(), writer.topic())));
  }

  /** The entries of the stages that are part of a chain, by stage name. */
  Map<String, TimeChain> byStage() {
    var entries = new HashMap<String, TimeChain>();
    chains.members().forEach(stage -> entries.put(stage.name(), entryOf(stage)));
    return entries;
  }

  private TimeChain entryOf(PipelineStage stage) {
    var sources = new ArrayList<String>();
    var upstream = new ArrayList<Upstream>();
    for (var topic : stage.inputTopics()) {
      chains
          .writerOf(topic)
          .map(
              writer ->
                  new Upstream(
                      writer.name(),
                      writer.group(),
                      writer.inputTopics(),
                      topic,
                      SortedChains.isSort(writer)))
          .or(() -> deletedWriterOf(stage, topic))
          .ifPresentOrElse(upstream::add, () -> sources.add(topic));
    }
    // In a topic with two writers, only the time of the one that the readers follow is true.
    var outputs =
        chains.timedOutputsOf(stage).stream()
            .filter(topic -> chains.writerOf(topic).orElseThrow().name().equals(stage.name()))
            .toList();
    return new TimeChain(
        sources, upstream, outputs, chains.allowanceOf(stage), drains(stage), OptionalLong.empty());
  }

  /**
   * A deleted stage's time stands still. Once its topic has ended, it must not pace the reader's
   * other inputs any longer, or the rollout that the drain waits for could not finish.
   */
  private Optional<Upstream> deletedWriterOf(PipelineStage reader, String topic) {
    return formerWritersOf(reader)
        .filter(writer -> writer.topic().equals(topic) && !hasEnded(reader, topic))
        .findFirst();
  }

  /** The stored flag counts too, because a restarted operator begins its checks again. */
  private boolean drains(PipelineStage stage) {
    return stage.isDraining()
        && SortedChains.isSort(stage)
        && (stored.apply(stage.name()).drains()
            || stage.inputTopics().stream().allMatch(topic -> hasEnded(stage, topic)));
  }

  private boolean hasEnded(PipelineStage reader, String topic) {
    return drain.ended().contains(new FormerTopic(reader.name(), topic));
  }
}

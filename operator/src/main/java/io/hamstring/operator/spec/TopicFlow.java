package io.hamstring.operator.spec;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/** Follows records through the input and output topics of stages. Dead letters do not count. */
public record TopicFlow(List<PipelineStage> stages) {

  /** The stage's outputs, and the topics that are derived from them. */
  public SortedSet<String> downstreamOf(PipelineStage stage) {
    return downstreamOf(stage.outputTopics());
  }

  /** These topics, and the topics that are derived from them. */
  public SortedSet<String> downstreamOf(Collection<String> topics) {
    return follow(topics, PipelineStage::inputTopics, PipelineStage::outputTopics);
  }

  /** The topics that no stage writes, and from which the records of these topics originate. */
  public SortedSet<String> sourcesOf(Collection<String> topics) {
    var upstream = follow(topics, PipelineStage::outputTopics, PipelineStage::inputTopics);
    upstream.removeIf(topic -> !writersOf(topic).isEmpty());
    return upstream;
  }

  /** Whether two sets of topics have a source in common. */
  public boolean sharesSource(Collection<String> topics, TopicFlow other, Collection<String> its) {
    return !Collections.disjoint(sourcesOf(topics), other.sourcesOf(its));
  }

  public List<PipelineStage> writersOf(String topic) {
    return stages.stream().filter(stage -> stage.outputTopics().contains(topic)).toList();
  }

  private SortedSet<String> follow(
      Collection<String> start,
      Function<PipelineStage, List<String>> from,
      Function<PipelineStage, List<String>> to) {
    var found = new TreeSet<String>();
    var unvisited = new ArrayDeque<>(start);
    while (!unvisited.isEmpty()) {
      var topic = unvisited.remove();
      if (found.add(topic)) {
        stages.stream()
            .filter(stage -> from.apply(stage).contains(topic))
            .forEach(stage -> unvisited.addAll(to.apply(stage)));
      }
    }
    return found;
  }
}

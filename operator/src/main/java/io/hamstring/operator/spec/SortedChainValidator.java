package io.hamstring.operator.spec;

import static java.util.stream.Collectors.joining;

import io.hamstring.contract.settings.Feeder;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.SortSettings;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.operator.spec.StageGraph.Node;
import java.util.List;

/**
 * Refuses the chains in which a sort could not know that it has all earlier records. {@link
 * StageValidator} refuses cycles, and {@link BuiltInStageSettings} a malformed {@code config}.
 */
record SortedChainValidator(StageGraph graph, SortedChains chains, ProblemCollector problems) {

  void validate() {
    for (var stage : chains.members()) {
      sleep(stage);
      chains.timedOutputsOf(stage).forEach(this::singleWriter);
      if (SortedChains.isSort(stage)) {
        singleInput(stage);
        lateRecords(stage);
      }
      if (SortedChains.isSort(stage) || !chains.sortsDownstreamOf(stage).isEmpty()) {
        stage.inputTopics().forEach(topic -> input(stage, topic));
      }
    }
    if (!chains.sorts().isEmpty()) {
      chains.stages().forEach(this::lookupTables);
    }
  }

  private void sleep(PipelineStage stage) {
    var scaling = nodeOf(stage).spec().autoscaling;
    if (scaling != null && scaling.minReplicas == 0) {
      problems.add(
          pathOf(stage) + ".autoscaling.minReplicas",
          "is 0, but stage '%s' is part of a sorted chain, whose time stops while a stage sleeps"
              .formatted(stage.name()),
          "set it to 1");
    }
  }

  private void singleWriter(String topic) {
    var writers = new TopicFlow(chains.stages()).writersOf(topic);
    if (writers.size() > 1) {
      problems.add(
          pathOf(writers.getLast()),
          "stages %s write to topic '%s', but each topic of a sorted chain must have one writer"
              .formatted(namesOf(writers), topic),
          "give each of them its own topic in outputs.topics, and list these topics in the"
              + " inputs.topics of a stage of type repartition, instead of the stages in inputs.stages");
    }
  }

  private void singleInput(PipelineStage sort) {
    if (sort.inputTopics().size() > 1) {
      problems.add(
          pathOf(sort) + ".inputs",
          "has %d topics, but a sort orders each partition of one topic"
              .formatted(sort.inputTopics().size()),
          "merge the topics in a stage of type repartition, and let the sort read that stage");
    }
  }

  private void lateRecords(PipelineStage sort) {
    var settings = sort.settings().stage();
    try {
      if (SortSettings.of(settings.config()).late() == SortSettings.Late.REJECT
          && settings.onPoison().deadLetterTopic() == null
          && settings.onPoison().then() != OnPoison.Then.SKIP) {
        problems.add(
            pathOf(sort) + ".config.late",
            "is reject, but the stage has no dead-letter topic for late records",
            "set onPoison.deadLetterTopic, or set onPoison.then to skip, which discards them");
      }
    } catch (InvalidSettingsException _) {
      // BuiltInStageSettings reports it.
    }
  }

  private void input(PipelineStage stage, String topic) {
    if (graph.nodes().stream().anyMatch(node -> node.hasDeadLetterTopic(topic))) {
      problems.add(
          pathOf(stage) + ".inputs.topics",
          "has the dead-letter topic '%s', whose records would be late at the sort"
              .formatted(topic),
          "read that topic in a stage outside the sorted chain");
    }
    chains
        .writerOf(topic)
        .filter(_ -> stage.setsTimestampOf(topic))
        .ifPresent(
            writer ->
                problems.add(
                    pathOf(stage) + ".config",
                    ("sets the timestamp of the records of stage '%s', but only the first stage of"
                            + " a sorted chain can set it")
                        .formatted(writer.name()),
                    "take the timestamp in a stage of type repartition that reads the source topic."
                        + " For another input of this stage, set it in config.topics"));
  }

  /** A reader waits until its feeders have committed their input, which a sort only buffers. */
  private void lookupTables(PipelineStage reader) {
    var feeders = new FeederGraph(chains.stages()).feedersOf(reader);
    var tables = reader.settings().stage().lookupTables();
    for (int i = 0; i < tables.size(); i++) {
      var table = tables.get(i);
      var awaited =
          feeders.stream()
              .filter(feeder -> feeder.topic().equals(table.topic()))
              .map(Feeder::stage)
              .toList();
      var sorts = chains.sorts().stream().filter(sort -> awaited.contains(sort.name())).toList();
      if (!sorts.isEmpty() && !reader.tablesWithoutWait().contains(table.name())) {
        problems.add(
            "%s.lookupTables[%d]".formatted(pathOf(reader), i),
            "is fed through the sort %s, and a record cannot wait for rows that a sort buffers"
                .formatted(namesOf(sorts)),
            "feed the table without a sort, or set waitForFeeder: false, with which records miss"
                + " the rows that are still on their way");
      }
    }
  }

  private static String namesOf(List<PipelineStage> stages) {
    return stages.stream().map(stage -> "'" + stage.name() + "'").collect(joining(" and "));
  }

  private String pathOf(PipelineStage stage) {
    return nodeOf(stage).path();
  }

  private Node nodeOf(PipelineStage stage) {
    return graph.named(stage.name()).orElseThrow();
  }
}

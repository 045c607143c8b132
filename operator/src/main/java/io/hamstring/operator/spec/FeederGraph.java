package io.hamstring.operator.spec;

import io.hamstring.contract.settings.Feeder;
import io.hamstring.contract.settings.LookupTableSettings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Determines for which stages of a pipeline the reader of a lookup table waits. */
public record FeederGraph(List<PipelineStage> stages) {

  /**
   * For each of the reader's tables, the stages that write it, each after the stages upstream of
   * it. A writer that depends on the reader is left out, because both would wait for each other.
   */
  public List<Feeder> feedersOf(PipelineStage reader) {
    return awaitedTables(reader).flatMap(table -> feedersOf(reader, table.topic())).toList();
  }

  private Stream<Feeder> feedersOf(PipelineStage reader, String topic) {
    var feeders = new ArrayList<Feeder>();
    var visited = new HashSet<String>();
    writersOf(topic)
        .filter(writer -> !dependsOn(writer, reader, new HashSet<>()))
        .forEach(writer -> addWithUpstream(writer, topic, visited, feeders));
    return feeders.stream();
  }

  /**
   * The feeders for all workers of a stage, including those whose tables are no longer in the spec:
   * the workers of an older version, and those of a removed stage that is draining.
   *
   * @param listed the feeders that the workers have been given so far
   */
  public List<Feeder> feedersForWorkersOf(
      PipelineStage reader, List<Feeder> listed, boolean mayRunOlderVersion) {
    var topics = listed.stream().map(Feeder::topic).distinct();
    if (reader.isDraining()) {
      return topics.flatMap(topic -> feedersOf(reader, topic)).toList();
    }
    var ofRemovedTables =
        topics
            .filter(topic -> mayRunOlderVersion && !reader.lookupTopics().contains(topic))
            .flatMap(topic -> feedersOfRemovedTable(reader, topic, listed));
    return Stream.concat(feedersOf(reader).stream(), ofRemovedTables).toList();
  }

  /**
   * If the feeder was removed with its table, the old workers still wait for it, and so leave the
   * records that could miss a row to the new version.
   */
  private Stream<Feeder> feedersOfRemovedTable(
      PipelineStage reader, String topic, List<Feeder> listed) {
    return writersOf(topic).findAny().isPresent()
        ? feedersOf(reader, topic)
        : listed.stream().filter(feeder -> feeder.topic().equals(topic));
  }

  /**
   * The names of the stages that can delay a waiting reader: its feeders, and those of each feeder
   * that is waiting too.
   */
  public Set<String> awaitedBy(PipelineStage reader, Predicate<PipelineStage> isWaiting) {
    var awaited = new TreeSet<String>();
    addAwaited(reader, isWaiting, awaited);
    return awaited;
  }

  private void addAwaited(
      PipelineStage reader, Predicate<PipelineStage> isWaiting, Set<String> awaited) {
    if (isWaiting.test(reader)) {
      for (var feeder : feedersOf(reader)) {
        if (awaited.add(feeder.stage())) {
          named(feeder.stage()).forEach(stage -> addAwaited(stage, isWaiting, awaited));
        }
      }
    }
  }

  private Stream<PipelineStage> named(String name) {
    return stages.stream().filter(stage -> stage.name().equals(name));
  }

  /** The stages that wait for this one. */
  public List<PipelineStage> readersOf(String stage) {
    return stages.stream()
        .filter(reader -> feedersOf(reader).stream().anyMatch(one -> one.stage().equals(stage)))
        .toList();
  }

  /** The input topics of all feeders. Those that fill a feeder's own tables come before its own. */
  public List<String> inputsOfFeeders() {
    var topics = new LinkedHashSet<String>();
    var visited = new HashSet<String>();
    stages.forEach(stage -> addInputsOfFeeders(stage, visited, topics));
    return List.copyOf(topics);
  }

  private void addInputsOfFeeders(PipelineStage reader, Set<String> visited, Set<String> topics) {
    if (visited.add(reader.name())) {
      for (var feeder : feedersOf(reader)) {
        named(feeder.stage()).forEach(stage -> addInputsOfFeeders(stage, visited, topics));
        topics.addAll(feeder.inputs());
      }
    }
  }

  private void addWithUpstream(
      PipelineStage stage, String topic, Set<String> visited, List<Feeder> feeders) {
    if (visited.add(stage.name())) {
      stage.inputTopics().stream()
          .flatMap(this::writersOf)
          .forEach(upstream -> addWithUpstream(upstream, topic, visited, feeders));
      feeders.add(new Feeder(stage.name(), stage.group(), stage.inputTopics(), topic));
    }
  }

  /** Whether the stage is {@code other}, or requires its output through inputs or tables. */
  private boolean dependsOn(PipelineStage stage, PipelineStage other, Set<String> visited) {
    return stage.name().equals(other.name())
        || (visited.add(stage.name())
            && Stream.concat(
                    stage.inputTopics().stream(),
                    awaitedTables(stage).map(LookupTableSettings::topic))
                .flatMap(this::writersOf)
                .anyMatch(upstream -> dependsOn(upstream, other, visited)));
  }

  private static Stream<LookupTableSettings> awaitedTables(PipelineStage stage) {
    return stage.settings().stage().lookupTables().stream()
        .filter(table -> !stage.tablesWithoutWait().contains(table.name()));
  }

  private Stream<PipelineStage> writersOf(String topic) {
    return stages.stream()
        .filter(
            stage ->
                stage.outputTopics().contains(topic)
                    || topic.equals(stage.settings().stage().onPoison().deadLetterTopic()));
  }
}

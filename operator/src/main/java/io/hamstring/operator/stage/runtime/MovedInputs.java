package io.hamstring.operator.stage.runtime;

import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.PipelineStage;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds edits that separate a stateful stage from its state, such as a new topic prefix or a rename
 * without {@code topicName}. State belongs to an input topic, so it is lost if that topic is
 * replaced by one that lacks the earlier records.
 *
 * @param pipeline the edited pipeline
 * @param running the stages as their Deployments run them, including removed ones
 * @param hasState whether a running stage has state that it cannot rebuild
 */
record MovedInputs(
    Pipeline pipeline, List<PipelineStage> running, Predicate<PipelineStage> hasState) {

  /** A stage that does not read the topic to which the state of its predecessor belongs. */
  private record Move(PipelineStage stage, PipelineStage former, String topic) {}

  /** The validation errors, except for the groups that the user has confirmed. */
  List<String> problems(PipelineAnnotations annotations) {
    var incomplete = topicsWithoutEarlierRecords();
    var moves =
        pipeline.stages().stream()
            .filter(stage -> !Collections.disjoint(stage.inputTopics(), incomplete))
            .flatMap(stage -> moveOf(stage).stream())
            .toList();
    var groups = moves.stream().map(move -> move.stage().group()).collect(Collectors.joining(","));
    return moves.stream()
        .filter(move -> !annotations.confirmsGroup(move.stage().group()))
        .map(move -> describe(move, groups))
        .toList();
  }

  /**
   * The new topics that an existing group writes, because it continues at its offsets, and the new
   * topics downstream of them. A new group that reads an existing topic starts that topic anew.
   */
  private Set<String> topicsWithoutEarlierRecords() {
    var groups = running.stream().map(PipelineStage::group).toList();
    var existing =
        running.stream()
            .flatMap(
                stage -> Stream.concat(stage.inputTopics().stream(), stage.outputTopics().stream()))
            .collect(Collectors.toSet());
    var found = new HashSet<String>();
    List<String> written;
    do {
      written =
          pipeline.stages().stream()
              .filter(
                  stage ->
                      groups.contains(stage.group())
                          || !Collections.disjoint(stage.inputTopics(), found))
              .flatMap(stage -> stage.outputTopics().stream())
              .filter(topic -> !existing.contains(topic))
              .toList();
    } while (found.addAll(written));
    return found;
  }

  private Optional<Move> moveOf(PipelineStage stage) {
    return predecessorsOf(stage)
        .filter(hasState)
        .flatMap(
            former -> former.inputTopics().stream().map(topic -> new Move(stage, former, topic)))
        .filter(move -> !stage.inputTopics().contains(move.topic()))
        .findFirst();
  }

  /** The stage as it runs or, for a new name, the removed stages with its group or its class. */
  private Stream<PipelineStage> predecessorsOf(PipelineStage stage) {
    if (hasName(running, stage)) {
      return running.stream().filter(former -> former.name().equals(stage.name()));
    }
    return running.stream()
        .filter(former -> !hasName(pipeline.stages(), former))
        .filter(former -> former.group().equals(stage.group()) || hasSameClass(former, stage));
  }

  private static boolean hasName(List<PipelineStage> stages, PipelineStage stage) {
    return stages.stream().anyMatch(one -> one.name().equals(stage.name()));
  }

  /** Sidecars have no class, so any two of them match. */
  private static boolean hasSameClass(PipelineStage one, PipelineStage other) {
    return one.type() == other.type()
        && Objects.equals(one.settings().stage().className(), other.settings().stage().className());
  }

  private String describe(Move move, String groups) {
    return ("spec.stages[%d]: this edit drops the state of stage '%s', because the state belongs to"
            + " the input topic %s, which stage '%s' does not read; to keep the state, keep that topic"
            + " as operator/docs/rename.md describes. If the state is not required, confirm with the"
            + " annotation %s=%s")
        .formatted(
            pipeline.stages().indexOf(move.stage()),
            move.former().name(),
            move.topic(),
            move.stage().name(),
            PipelineAnnotations.NEW_GROUP,
            groups);
  }
}

package io.hamstring.operator.stage.runtime;

import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.PipelineStage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds edits that separate a stateful stage from its state, such as a new topic prefix or a rename
 * without {@code topicName}. State belongs to an input topic, and an upstream stage that switches
 * to another topic continues at its offsets, so nothing rebuilds the state there. A new upstream
 * stage or group is not such a case, because it starts its input anew.
 *
 * @param pipeline the edited pipeline
 * @param running the stages as their Deployments run them, including removed ones
 * @param hasState whether a running stage has state that it cannot rebuild
 */
record MovedInputs(
    Pipeline pipeline, List<PipelineStage> running, Predicate<PipelineStage> hasState) {

  /** The validation errors, except for the groups that the user has confirmed. */
  List<String> problems(PipelineAnnotations annotations) {
    var problems = new ArrayList<String>();
    for (int i = 0; i < pipeline.stages().size(); i++) {
      var stage = pipeline.stages().get(i);
      var field = "spec.stages[%d]: ".formatted(i);
      if (!annotations.confirmsGroup(stage.group())) {
        predecessorsOf(stage)
            .flatMap(
                former ->
                    abandonedInput(former, stage).filter(topic -> hasState.test(former)).stream())
            .findFirst()
            .ifPresent(topic -> problems.add(field + describe(stage, topic)));
      }
    }
    return problems;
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

  /** A former input whose writer would send the stage its further records through a new topic. */
  private Optional<String> abandonedInput(PipelineStage former, PipelineStage stage) {
    var gained = without(stage.inputTopics(), former.inputTopics());
    var left = without(former.inputTopics(), stage.inputTopics());
    var groupsOfWriters =
        pipeline.stages().stream()
            .filter(writer -> !Collections.disjoint(writer.outputTopics(), gained))
            .map(PipelineStage::group)
            .toList();
    return running.stream()
        .filter(writer -> groupsOfWriters.contains(writer.group()))
        .flatMap(writer -> writer.outputTopics().stream())
        .filter(left::contains)
        .sorted()
        .findFirst();
  }

  private static List<String> without(List<String> topics, List<String> others) {
    return topics.stream().filter(topic -> !others.contains(topic)).toList();
  }

  private static String describe(PipelineStage stage, String topic) {
    return ("stage '%s' would continue with empty state, because the state belongs to the input"
            + " topic %s, which this edit replaces; keep that topic, with the former"
            + " spec.kafka.topics.prefix and the stage's topicName (see operator/docs/rename.md)."
            + " The annotation %s=%s confirms the start without state")
        .formatted(stage.name(), topic, PipelineAnnotations.NEW_GROUP, stage.group());
  }
}

package io.hamstring.operator.continuity;

import io.hamstring.operator.spec.ExclusiveResources;
import io.hamstring.operator.spec.NewGroupEntries;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A spec that has not been applied yet, and what runs meanwhile.
 *
 * @param wanted without the stages that only drain
 * @param running empty for a new resource
 * @param others supplies the running pipelines of the operator. It is called only if they can
 *     change the verdict.
 */
public record Edit(
    Pipeline wanted,
    List<RunningStage> running,
    NewGroupEntries confirmations,
    Supplier<Stream<Pipeline>> others) {

  List<PipelineStage> runningStages() {
    return running.stream().map(RunningStage::stage).toList();
  }

  /** The running stages at the wanted Kafka address. */
  List<RunningStage> runningHere() {
    return running.stream().filter(former -> isHere(former.stage())).toList();
  }

  /** Whether a stage of any pipeline uses the wanted Kafka address. */
  boolean isHere(PipelineStage stage) {
    return !Collections.disjoint(
        ExclusiveResources.brokersOf(wanted.kafka(), wanted.namespace()),
        ExclusiveResources.brokersOf(stage.settings().kafka(), stage.settings().namespace()));
  }

  /** The stages for which the user has not decided yet. */
  Stream<PipelineStage> unconfirmed() {
    return wanted.stages().stream().filter(stage -> !confirmations.confirms(stage.group()));
  }

  /** The stage as it runs or, for a new name, the removed stages. */
  Stream<RunningStage> formersOf(PipelineStage stage) {
    return hasName(runningStages(), stage)
        ? running.stream().filter(former -> former.stage().name().equals(stage.name()))
        : running.stream().filter(former -> !hasName(wanted.stages(), former.stage()));
  }

  /**
   * Whether the stage's group has never been allowed to start at the wanted address. A used
   * confirmation has allowed that, even if no worker has become ready since.
   */
  boolean isNew(PipelineStage stage) {
    var wasConfirmed =
        confirmations.entriesOf(stage.group()).anyMatch(confirmations.used()::contains);
    return runningHere().stream()
        .filter(former -> former.stage().group().equals(stage.group()))
        .noneMatch(former -> wasConfirmed || former.hasStarted());
  }

  /** The stage's position in the spec, for messages. */
  String pathOf(PipelineStage stage) {
    return "spec.stages[%d]".formatted(wanted.stages().indexOf(stage));
  }

  private static boolean hasName(List<PipelineStage> stages, PipelineStage stage) {
    return stages.stream().anyMatch(one -> one.name().equals(stage.name()));
  }
}

package io.hamstring.operator.continuity;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.NewGroupCheck;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.PipelineStage;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells the workers of a new {@code sql} group to look for other groups' rows in their database,
 * which the operator cannot read.
 */
public record SqlGroupChecks(List<RunningStage> running, PipelineAnnotations annotations) {

  /** The pipeline with the workers' setting. Call it for every spec that is planned. */
  public Pipeline addTo(Pipeline pipeline) {
    return pipeline.with(
        pipeline.stages().stream()
            .map(stage -> stage.type() == StageType.SQL ? withCheck(stage, pipeline) : stage)
            .toList());
  }

  /** A running group keeps its setting, so that changes of other stages restart no worker. */
  private PipelineStage withCheck(PipelineStage stage, Pipeline pipeline) {
    if (annotations.confirmsGroup(stage.group())) {
      return stage;
    }
    var formers = running.stream().map(RunningStage::stage).toList();
    var same = formers.stream().filter(former -> former.group().equals(stage.group())).findFirst();
    var excused =
        Stream.concat(pipeline.stages().stream(), formers.stream())
            .filter(other -> other.type() == StageType.SQL && !other.name().equals(stage.name()))
            .map(PipelineStage::group)
            .distinct()
            .sorted()
            .toList();
    var check =
        same.isPresent()
            ? same.get().settings().stage().newGroupCheck()
            : new NewGroupCheck(excused);
    return stage.with(stage.settings().with(stage.settings().stage().withNewGroupCheck(check)));
  }
}

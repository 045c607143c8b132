package io.hamstring.operator.spec;

import io.hamstring.api.v1alpha1.HamstringPipelineSpec;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code suspend: true} fields of a spec. They also apply to the running spec while theirs is
 * refused, so that workers can always be stopped. {@code false} applies only with an accepted spec,
 * because a migration changes the Kafka address and resumes in one edit.
 */
public record Suspension(boolean ofPipeline, Set<String> ofStages) {

  public static final Suspension NONE = new Suspension(false, Set.of());

  /** Reads a spec that can be invalid or null. */
  public static Suspension in(HamstringPipelineSpec spec) {
    if (spec == null) {
      return NONE;
    }
    return new Suspension(
        Boolean.TRUE.equals(spec.suspend),
        Stream.ofNullable(spec.stages)
            .flatMap(List::stream)
            .filter(stage -> stage != null && stage.name != null)
            .filter(stage -> Boolean.TRUE.equals(stage.suspend))
            .map(stage -> stage.name)
            .collect(Collectors.toUnmodifiableSet()));
  }

  /** Sets the fields in a valid spec. */
  public void addTo(HamstringPipelineSpec spec) {
    if (ofPipeline) {
      spec.suspend = true;
    }
    spec.stages.stream()
        .filter(stage -> ofStages.contains(stage.name))
        .forEach(stage -> stage.suspend = true);
  }

  /** The same for a spec that cannot be resolved again, for example without its Secrets. */
  public Pipeline addTo(Pipeline pipeline) {
    return new Pipeline(
        pipeline.identity(),
        pipeline.suspend() || ofPipeline,
        pipeline.kafka(),
        pipeline.access(),
        pipeline.timeouts(),
        pipeline.createTopics(),
        pipeline.topics(),
        pipeline.stages().stream().map(this::addTo).toList(),
        pipeline.alerts(),
        pipeline.fencing(),
        pipeline.labels(),
        pipeline.serviceAccountAnnotations(),
        pipeline.replays(),
        pipeline.confirmations());
  }

  private PipelineStage addTo(PipelineStage stage) {
    return new PipelineStage(
        stage.settings(),
        stage.replicaPolicy(),
        stage.standby(),
        stage.template(),
        stage.secretsHash(),
        stage.secretFiles(),
        stage.trialDuration(),
        stage.isDraining(),
        stage.suspend() || ofStages.contains(stage.name()),
        stage.maxWait(),
        stage.tablesWithoutWait());
  }
}

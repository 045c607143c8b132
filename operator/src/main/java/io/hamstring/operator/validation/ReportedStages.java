package io.hamstring.operator.validation;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.StageStatus;
import io.hamstring.operator.resources.AppliedSpec;
import io.hamstring.operator.spec.ExclusiveResources;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineIdentity;
import io.hamstring.operator.spec.SpecResolver;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Determines the running stages from a status that has no applied spec, as written by earlier
 * releases.
 */
final class ReportedStages {

  private ReportedStages() {}

  private static List<StageStatus> of(HamstringPipeline resource) {
    var status = resource.getStatus();
    if (status == null || status.stages == null || AppliedSpec.isStoredIn(status)) {
      return List.of();
    }
    // A paused pipeline without ready workers counts as not running, because earlier releases also
    // list the stages of a pipeline that has been paused since its creation.
    var hasWorkers =
        status.stages.stream()
            .anyMatch(stage -> stage.readyReplicas != null && stage.readyReplicas > 0);
    var isPaused = AppliedSpec.reasonsOf(resource).anyMatch("Paused"::equals);
    return isPaused && !hasWorkers ? List.of() : status.stages;
  }

  /** Whether the status lists a running stage. */
  static boolean exist(HamstringPipeline resource) {
    return !of(resource).isEmpty();
  }

  /**
   * The latest spec reduced to the running stages; empty unless it contains all of them with the
   * same consumer groups.
   */
  static Optional<Pipeline> within(Pipeline latest, HamstringPipeline resource) {
    var reported = of(resource);
    var running =
        latest.stages().stream()
            .filter(
                stage ->
                    reported.stream()
                        .anyMatch(
                            status ->
                                stage.name().equals(status.name)
                                    && stage.group().equals(status.group)))
            .toList();
    return running.size() == reported.size() ? Optional.of(latest.with(running)) : Optional.empty();
  }

  /**
   * The names that the running stages own exclusively: those of their Deployments and their
   * consumer groups. The groups' Kafka address is taken from the latest spec, even if that spec is
   * otherwise invalid.
   */
  static Set<String> exclusiveNames(HamstringPipeline resource) {
    var names = new HashSet<String>();
    if (!exist(resource)
        || AppliedSpec.reasonsOf(resource).anyMatch("UsedByAnotherPipeline"::equals)) {
      return names;
    }
    var metadata = resource.getMetadata();
    var identity = new PipelineIdentity(metadata.getNamespace(), metadata.getName(), "");
    for (var stage : of(resource)) {
      // Build the smallest valid spec that has these names.
      var spec = JsonNodeFactory.instance.objectNode();
      spec.putObject("kafka")
          .put(
              "bootstrapServers",
              resource.getSpec().toJson().at("/kafka/bootstrapServers").asText());
      spec.putArray("stages")
          .addObject()
          .put("name", stage.name)
          .put("type", "alerter")
          .put("group", stage.group)
          .putObject("inputs")
          .putArray("topics")
          .add("any");
      SpecResolver.resolve(spec, identity)
          .pipeline()
          .map(ExclusiveResources::of)
          .ifPresent(names::addAll);
    }
    return names;
  }
}

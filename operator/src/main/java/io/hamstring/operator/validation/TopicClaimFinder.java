package io.hamstring.operator.validation;

import io.hamstring.operator.spec.ExclusiveResources;
import io.hamstring.operator.telemetry.ClusterIds;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.TopicClaims;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Finds out whether another pipeline owns a topic, including pipelines that have not been
 * reconciled yet. If another pipeline uses the same topic name and its Kafka cluster does not
 * respond, the result stays {@code UNKNOWN} without a time limit. The reason is that adding
 * partitions, unlike starting a pipeline, cannot be undone.
 *
 * @param hasAllPipelines whether the operator's cache has the pipelines of all watched namespaces
 */
public record TopicClaimFinder(
    ConflictDetector conflicts, ClusterIds clusterIds, BooleanSupplier hasAllPipelines)
    implements TopicClaims {

  @Override
  public Claim ofOthers(PipelineKey asking, String topic, String clusterId) {
    if (!hasAllPipelines.getAsBoolean()) {
      return Claim.UNKNOWN;
    }
    var theirClusters =
        conflicts.claimantsOf(ExclusiveResources.ofTopic(topic)).stream()
            .filter(claimant -> !claimant.equals(asking))
            .map(clusterIds::ofRunning)
            .toList();
    if (clusterId != null && theirClusters.contains(Optional.of(clusterId))) {
      return Claim.CLAIMED;
    }
    var areElsewhere = theirClusters.stream().allMatch(id -> id.isPresent() && clusterId != null);
    // Check again, because an operator that began to shut down in the meantime has emptied its
    // cache.
    return areElsewhere && hasAllPipelines.getAsBoolean() ? Claim.NONE : Claim.UNKNOWN;
  }
}

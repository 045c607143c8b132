package io.hamstring.operator.kafka;

import io.hamstring.operator.spec.RequiredTopic;
import io.hamstring.operator.telemetry.TopicClaims;
import io.hamstring.operator.telemetry.TopicClaims.Claim;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.TopicDescription;

/**
 * Prevents a pipeline from adding partitions to another pipeline's intermediate topic, which would
 * move keys away from their state.
 *
 * @param clusterId the ID of the polled Kafka cluster, or null
 */
public record ClaimedTopics(TopicClaims claims, String clusterId, Consumer<TopicWarning> warnings) {

  /**
   * Returns the managed topics of the pipelines. A topic that lacks partitions is left out, with a
   * warning, if it may belong to another pipeline.
   */
  public List<RequiredTopic> topicsToProvision(
      Collection<PipelinePollConfig> pipelines, Map<String, TopicDescription> described) {
    var allowed = new ArrayList<RequiredTopic>();
    for (var pipeline : pipelines) {
      for (var topic : pipeline.managedTopics()) {
        var existing = described.get(topic.name());
        int partitions = existing == null ? topic.partitions() : existing.partitions().size();
        var claim =
            topic.mayGrow() && partitions < topic.partitions()
                ? claims.ofOthers(pipeline.key(), topic.name(), clusterId)
                : Claim.NONE;
        if (claim == Claim.NONE) {
          allowed.add(topic);
        } else {
          warnings.accept(
              claim == Claim.CLAIMED
                  ? TopicWarning.claimed(topic, partitions)
                  : TopicWarning.claimsUnknown(topic, partitions));
        }
      }
    }
    return allowed;
  }
}

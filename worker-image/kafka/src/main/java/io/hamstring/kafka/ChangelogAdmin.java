package io.hamstring.kafka;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;

/**
 * Checks the changelog topics of a stage, and creates them where no operator does.
 *
 * @param user the worker's Kafka principal, for messages
 */
record ChangelogAdmin(Admin admin, WorkerSettings.Stage stage, String user) {

  private static final int TIMEOUT_MILLIS = 5_000;

  /** See {@link ChangelogReader#check}. */
  String check(Partition changelog) {
    var topic =
        describe(changelog.topic())
            .filter(found -> changelog.number() < found.partitions().size())
            .orElseThrow(() -> missing(changelog.topic(), null));
    var allowed = topic.authorizedOperations();
    if (allowed != null
        && !allowed.isEmpty()
        && !allowed.containsAll(Set.of(AclOperation.READ, AclOperation.WRITE))) {
      throw forbidden(changelog.topic(), null);
    }
    return topic.topicId().toString();
  }

  /** Creates the topic, or adds the partitions that its input topic has got. */
  void provide(String changelog) {
    int partitions =
        describe(inputOf(changelog))
            .orElseThrow(() -> missing(changelog, null))
            .partitions()
            .size();
    boolean exists = describe(changelog).isPresent();
    var topic =
        new NewTopic(changelog, Optional.of(partitions), Optional.empty())
            .configs(ChangelogTopics.CONFIG);
    try {
      KafkaOffsetReader.await(
          exists
              ? admin
                  .createPartitions(Map.of(changelog, NewPartitions.increaseTo(partitions)))
                  .all()
              : admin.createTopics(List.of(topic)).all());
    } catch (KafkaException refused) {
      // If another instance was faster, the next check finds the topic.
      throw missing(changelog, refused);
    }
  }

  long highWatermark(TopicPartition partition) {
    var options = new ListOffsetsOptions(IsolationLevel.READ_UNCOMMITTED).timeoutMs(TIMEOUT_MILLIS);
    var answer = admin.listOffsets(Map.of(partition, OffsetSpec.latest()), options);
    return KafkaOffsetReader.await(answer.partitionResult(partition)).offset();
  }

  void close() {
    admin.close(Duration.ZERO);
  }

  private Optional<TopicDescription> describe(String topic) {
    var options =
        new DescribeTopicsOptions().timeoutMs(TIMEOUT_MILLIS).includeAuthorizedOperations(true);
    try {
      return Optional.of(
          KafkaOffsetReader.await(
              admin.describeTopics(List.of(topic), options).topicNameValues().get(topic)));
    } catch (KafkaException failed) {
      if (AuthorizationHints.isTopicAuthorizationFailure(failed)) {
        throw forbidden(topic, failed);
      }
      if (KafkaErrorClassifier.isMissingOrForbiddenTopic(failed)) {
        return Optional.empty();
      }
      throw failed;
    }
  }

  private String inputOf(String changelog) {
    return stage.inputs().stream()
        .filter(input -> ChangelogTopics.name(stage.group(), input).equals(changelog))
        .findFirst()
        .orElseThrow();
  }

  private KafkaCallException missing(String changelog, KafkaException refusal) {
    var detail =
        "the changelog topic %s is missing or has too few partitions; it needs cleanup.policy=compact and as many partitions as %s"
            .formatted(changelog, inputOf(changelog));
    return new KafkaCallException(
        FailureKind.TOPIC_MISSING,
        refusal == null ? detail : detail + "; creating it failed: " + refusal.getMessage(),
        refusal);
  }

  private KafkaCallException forbidden(String topic, RuntimeException cause) {
    return new KafkaCallException(
        FailureKind.NOT_AUTHORIZED,
        "the worker may not use its changelog; grant Describe, Read and Write on topic %s to %s"
            .formatted(topic, user),
        cause);
  }
}

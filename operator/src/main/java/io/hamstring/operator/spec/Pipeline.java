package io.hamstring.operator.spec;

import io.hamstring.contract.settings.WorkerSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A complete and valid pipeline with all defaults.
 *
 * @param suspend whether all workers are stopped
 * @param createTopics whether the operator creates missing topics and partitions
 * @param topics all topics that the pipeline reads or writes, by name, except lookup tables that
 *     none of its stages writes
 * @param stages in the order of the spec
 * @param labels of the objects that all stages share
 * @param confirmations the entries of the {@code hamstring.io/new-group} annotation
 */
public record Pipeline(
    PipelineIdentity identity,
    boolean suspend,
    WorkerSettings.Kafka kafka,
    KafkaAccess access,
    WorkerSettings.Timeouts timeouts,
    boolean createTopics,
    List<RequiredTopic> topics,
    List<PipelineStage> stages,
    AlertSettings alerts,
    FencingSettings fencing,
    Map<String, String> labels,
    Map<String, String> serviceAccountAnnotations,
    List<ReplayRequest> replays,
    List<String> confirmations) {

  public Pipeline {
    topics = List.copyOf(topics);
    stages = List.copyOf(stages);
    replays = List.copyOf(replays);
    labels = Map.copyOf(labels);
    serviceAccountAnnotations = Map.copyOf(serviceAccountAnnotations);
  }

  /**
   * Thresholds from {@code spec.alerts}.
   *
   * @param membershipLosses number of lost memberships of a stage within {@code
   *     membershipLossWindow}
   * @param outputSilence time without a commit while records wait
   * @param lagGrowthWindow time over which the lag grows while transactions are aborted, or while
   *     records wait
   * @param hangingTransaction how long an open transaction may block consumers
   * @param deadLetterPercent share of a stage's records that may become dead letters without a
   *     condition
   */
  public record AlertSettings(
      int membershipLosses,
      Duration membershipLossWindow,
      Duration outputSilence,
      Duration lagGrowthWindow,
      Duration hangingTransaction,
      int deadLetterPercent) {}

  /**
   * Settings from {@code spec.fencing}.
   *
   * @param enabled whether the operator fences dead workers and removes them from their groups
   * @param unresponsiveAfter a worker that does not answer and does not commit for this long counts
   *     as frozen
   * @param lostNodes whether workers on a lost node count as dead
   * @param membersToRemove members whose pods the operator has never seen, and that a user has
   *     asked it to remove
   */
  public record FencingSettings(
      boolean enabled, Duration unresponsiveAfter, boolean lostNodes, Set<String> membersToRemove) {

    public FencingSettings {
      membersToRemove = Set.copyOf(membersToRemove);
    }
  }

  Pipeline annotated(Set<String> membersToRemove, List<String> newGroups) {
    return new Pipeline(
        identity,
        suspend,
        kafka,
        access,
        timeouts,
        createTopics,
        topics,
        stages,
        alerts,
        new FencingSettings(
            fencing.enabled, fencing.unresponsiveAfter, fencing.lostNodes, membersToRemove),
        labels,
        serviceAccountAnnotations,
        replays,
        newGroups);
  }

  public Pipeline with(List<PipelineStage> others) {
    return with(access, others);
  }

  Pipeline with(KafkaAccess otherAccess, List<PipelineStage> others) {
    return new Pipeline(
        identity,
        suspend,
        kafka,
        otherAccess,
        timeouts,
        createTopics,
        topics,
        others,
        alerts,
        fencing,
        labels,
        serviceAccountAnnotations,
        replays,
        confirmations);
  }

  /** The minimum number of partitions per topic; 0 without topics. */
  public int partitions() {
    return topics.stream().mapToInt(RequiredTopic::partitions).max().orElse(0);
  }

  /** Whether the stage is suspended, individually or with the whole pipeline. */
  public boolean isSuspended(PipelineStage stage) {
    return suspend || stage.suspend();
  }

  public String namespace() {
    return identity.namespace();
  }

  public String name() {
    return identity.name();
  }

  public String uid() {
    return identity.uid();
  }
}

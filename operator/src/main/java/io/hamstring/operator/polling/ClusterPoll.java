package io.hamstring.operator.polling;

import io.hamstring.contract.offsets.CommitMetadata;
import io.hamstring.operator.kafka.AdminErrorClassifier;
import io.hamstring.operator.kafka.ChangelogProvisioner;
import io.hamstring.operator.kafka.ChangelogSettingsCheck;
import io.hamstring.operator.kafka.ClaimedTopics;
import io.hamstring.operator.kafka.PartialResults;
import io.hamstring.operator.kafka.PartitionIncrease;
import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.kafka.PipelinePollConfig.StagePollConfig;
import io.hamstring.operator.kafka.StaleBrokerGuard;
import io.hamstring.operator.kafka.StaleBrokerGuard.Verdict;
import io.hamstring.operator.kafka.StatefulInputs;
import io.hamstring.operator.kafka.TopicProvisioner;
import io.hamstring.operator.kafka.TopicProvisioner.TopicFailure;
import io.hamstring.operator.kafka.TopicProvisioner.TopicFailure.Operation;
import io.hamstring.operator.kafka.TopicWarning;
import io.hamstring.operator.spec.RequiredTopic;
import io.hamstring.operator.telemetry.ClusterConnectivity;
import io.hamstring.operator.telemetry.FencingStatus;
import io.hamstring.operator.telemetry.GroupMembers;
import io.hamstring.operator.telemetry.GroupMembers.GroupMember;
import io.hamstring.operator.telemetry.MaybeUnknownLong;
import io.hamstring.operator.telemetry.OffsetOrigins;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PartitionOffsets;
import io.hamstring.operator.telemetry.SharedName;
import io.hamstring.operator.telemetry.StageChangelogs;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.StageRetention;
import io.hamstring.operator.telemetry.StageTransactions;
import io.hamstring.operator.telemetry.TopicClaims;
import io.hamstring.operator.telemetry.TopicProblem;
import io.hamstring.operator.telemetry.TopicProblem.Role;
import io.hamstring.operator.telemetry.WorkerObservation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * One poll of a Kafka cluster. It uses a few batched requests, so its cost depends on the number of
 * groups and partitions, not of pipelines. No thread waits for their answers, except while topics
 * are changed.
 */
final class ClusterPoll {

  private static final MaybeUnknownLong NOTHING_COMMITTED = MaybeUnknownLong.of(-1);

  private final Admin admin;
  private final StaleBrokerGuard staleGuard;
  private final Scope scope;
  private final BlockingTransactionFinder transactions;
  private final RetentionPoller retentions;
  private final StaleLogEndFilter staleLogEndFilter;
  private final ClusterCapabilities capabilities;
  private final ChangelogProvisioner changelogs;
  private final ChangelogSettingsCheck changelogSettings;

  ClusterConnectivity connectivity = ClusterConnectivity.REACHABLE;
  private PartialResults<String, TopicDescription> topics;
  private final Map<String, TopicFailure> topicFailures = new HashMap<>();
  String clusterId;
  Set<String> createdTopics = Set.of();
  List<PartitionIncrease> partitionIncreases = List.of();
  final List<TopicWarning> topicWarnings = new ArrayList<>();
  private PartialResults<String, Map<TopicPartition, OffsetAndMetadata>> committed;
  private PartialResults<String, ConsumerGroupDescription> groups;
  private PartialResults<TopicPartition, ListOffsetsResultInfo> logStarts;
  private PartialResults<TopicPartition, ListOffsetsResultInfo> lastStableOffsets;
  private PartialResults<TopicPartition, ListOffsetsResultInfo> logEnds;

  /** Which of the pipelines with these credentials a poll covers. */
  enum Scope {
    ALL,
    /** It leaves what depends on the others, such as adding partitions, to the next poll of all. */
    CHANGED
  }

  ClusterPoll(
      PollClient client,
      Scope scope,
      BlockingTransactionFinder transactions,
      RetentionPoller retentions,
      StaleLogEndFilter staleLogEndFilter,
      ClusterCapabilities capabilities,
      ChangelogProvisioner changelogs,
      ChangelogSettingsCheck changelogSettings) {
    this.admin = client.admin();
    this.staleGuard = client.staleGuard();
    this.scope = scope;
    this.transactions = transactions;
    this.retentions = retentions;
    this.staleLogEndFilter = staleLogEndFilter;
    this.capabilities = capabilities;
    this.changelogs = changelogs;
    this.changelogSettings = changelogSettings;
  }

  /**
   * Polls the cluster. If it does not answer, only {@link #connectivity} is valid.
   *
   * @param threads for the steps that may block
   */
  CompletableFuture<Void> run(
      Collection<PipelinePollConfig> pipelines, TopicClaims claims, Executor threads, Instant now) {
    var stages = pipelines.stream().flatMap(pipeline -> pipeline.stages().stream()).toList();
    var managed = pipelines.stream().flatMap(one -> one.managedTopics().stream()).toList();
    var groupIds = stages.stream().map(StagePollConfig::group).collect(Collectors.toSet());
    var topicNames =
        Stream.of(
                managed.stream().map(RequiredTopic::name),
                changelogs.names(),
                stages.stream().flatMap(stage -> stage.topics().stream()),
                pipelines.stream().flatMap(one -> one.lookupTopics().stream()))
            .flatMap(names -> names)
            .collect(Collectors.toSet());
    staleGuard.reset();
    // All requests are sent before the first answer is awaited.
    var askedCluster = admin.describeCluster();
    var askedTopics = admin.describeTopics(topicNames).topicNameValues();
    var allPartitions = new ListConsumerGroupOffsetsSpec();
    var askedOffsets =
        admin.listConsumerGroupOffsets(
            groupIds.stream().collect(Collectors.toMap(group -> group, group -> allPartitions)));
    var askedGroups = admin.describeConsumerGroups(groupIds).describedGroups();

    var described =
        CompletableFuture.allOf(
            PartialResults.collectOne(askedCluster.clusterId())
                .thenAccept(id -> clusterId = id.orElse(null)),
            PartialResults.collect(askedTopics).thenAccept(answer -> topics = answer));
    var groupsRead =
        CompletableFuture.allOf(
            PartialResults.collect(groupIds, askedOffsets::partitionsToOffsetAndMetadata)
                .thenAccept(answer -> committed = answer),
            PartialResults.collect(askedGroups).thenAccept(answer -> groups = answer));
    return PartialResults.collect(Map.of("nodes", askedCluster.nodes()))
        .thenCompose(
            nodes -> {
              if (nodes.failureOf("nodes").isPresent()) {
                staleGuard.onUnreachable();
                connectivity =
                    AdminErrorClassifier.connectivityAfter(nodes.failureOf("nodes").get());
                return CompletableFuture.completedFuture(null);
              }
              var brokers = nodes.succeeded().get("nodes");
              return described
                  .thenRunAsync(
                      () -> provision(withSizedTopics(pipelines), claims, brokers), threads)
                  .thenCompose(done -> groupsRead)
                  .thenCompose(done -> readOffsets(stages, now))
                  .thenCompose(done -> checkResponders(brokers))
                  .thenCompose(verdict -> useOrDiscard(verdict, stages, brokers, now))
                  .thenCompose(done -> capabilities.refresh(admin, now));
            });
  }

  private CompletableFuture<Verdict> checkResponders(Collection<Node> brokers) {
    return staleGuard.check(brokers, () -> admin.describeCluster().nodes());
  }

  /**
   * A doubtful offset counts as none, so that no rule takes it for an idle stage or a restore. The
   * checks that span several polls skip this one.
   */
  private CompletableFuture<Void> useOrDiscard(
      Verdict verdict, List<StagePollConfig> stages, Collection<Node> brokers, Instant now) {
    if (verdict == Verdict.CURRENT) {
      return verifyLogEnds(stages, brokers).thenCompose(done -> refreshChecks(stages, now));
    }
    var unverified = new KafkaException(MaybeUnknownLong.UNVERIFIED);
    committed = committed.withAllFailed(unverified);
    logStarts = logStarts.withAllFailed(unverified);
    lastStableOffsets = lastStableOffsets.withAllFailed(unverified);
    logEnds = logEnds.withAllFailed(unverified);
    transactions.skipPoll();
    // Fencing requires the members, and an outdated list alone removes none of them.
    if (verdict == Verdict.STALE) {
      groups = groups.withAllFailed(unverified);
    }
    return CompletableFuture.completedFuture(null);
  }

  private List<PipelinePollConfig> withSizedTopics(Collection<PipelinePollConfig> pipelines) {
    Predicate<String> isMissing =
        topic -> topics.failureOf(topic).filter(AdminErrorClassifier::isMissingTopic).isPresent();
    return pipelines.stream()
        .map(
            one ->
                one.withManagedTopics(
                    one.sortedTopics().sized(one.managedTopics(), this::partitionCount, isMissing)))
        .toList();
  }

  /** Includes the partitions that this poll has added. */
  private Optional<Integer> partitionCount(String topic) {
    return partitionIncreases.stream()
        .filter(increase -> increase.topic().equals(topic))
        .map(PartitionIncrease::to)
        .findFirst()
        .or(() -> topics.of(topic).map(description -> description.partitions().size()));
  }

  private void provision(
      Collection<PipelinePollConfig> pipelines, TopicClaims claims, Collection<Node> brokers) {
    topics
        .failed()
        .forEach(
            (topic, failure) ->
                topicFailures.put(topic, new TopicFailure(Operation.DESCRIBE, failure)));
    var provisioner = new TopicProvisioner(admin, topicWarnings::add, new HashSet<>());
    var provisioned =
        scope == Scope.CHANGED
            ? pipelines.stream()
                .flatMap(one -> one.managedTopics().stream())
                .filter(topic -> topics.of(topic.name()).isEmpty())
                .toList()
            : withoutHarmfulGrowth(pipelines, claims, brokers);
    partitionIncreases =
        provisioner.provision(provisioned, topics.succeeded(), topicFailures, brokers.size());
    changelogs.provision(provisioner, topics.succeeded(), topicFailures, brokers.size());
    createdTopics = provisioner.created();
  }

  private List<RequiredTopic> withoutHarmfulGrowth(
      Collection<PipelinePollConfig> pipelines, TopicClaims claims, Collection<Node> brokers) {
    var unclaimed =
        new ClaimedTopics(claims, clusterId, topicWarnings::add)
            .topicsToProvision(pipelines, topics.succeeded());
    return new StatefulInputs(
            admin,
            changelogs.names().collect(Collectors.toSet()),
            () -> checkResponders(brokers).join() == Verdict.CURRENT,
            topicWarnings::add)
        .topicsToProvision(unclaimed, pipelines, topics.succeeded());
  }

  private CompletableFuture<Void> readOffsets(List<StagePollConfig> stages, Instant now) {

    var inputs = partitionsOf(stages.stream().flatMap(stage -> stage.inputs().stream()));
    var watched = new HashSet<>(inputs);
    if (scope == Scope.ALL) {
      watched.addAll(
          transactions.dueAmong(partitionsOf(stages.stream().flatMap(this::writtenBy)), now));
    }
    var askedStarts = offsets(inputs, OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
    var askedStable = offsets(watched, OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
    var askedEnds = offsets(watched, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
    return CompletableFuture.allOf(
        PartialResults.collect(inputs, askedStarts::partitionResult)
            .thenAccept(answer -> logStarts = answer),
        PartialResults.collect(watched, askedStable::partitionResult)
            .thenAccept(answer -> lastStableOffsets = answer),
        PartialResults.collect(watched, askedEnds::partitionResult)
            .thenAccept(answer -> logEnds = answer));
  }

  private CompletableFuture<Void> verifyLogEnds(
      List<StagePollConfig> stages, Collection<Node> brokers) {
    var reported = new HashMap<TopicPartition, LeaderOffsets>();
    var highest = new HashMap<TopicPartition, Long>();
    for (var stage : stages) {
      for (var partition : partitionsOf(stage.inputs().stream())) {
        highest.merge(
            partition,
            committedOffset(stage.group(), partition).toOptional().orElse(-1),
            Math::max);
        logEnds
            .of(partition)
            .map(end -> LeaderOffsets.of(lastStableOffsets.of(partition).orElse(end), end))
            .ifPresent(offsets -> reported.put(partition, offsets));
      }
    }
    if (scope == Scope.ALL
        && topics.failed().values().stream().noneMatch(AdminErrorClassifier::isTimeout)) {
      staleLogEndFilter.retain(highest.keySet());
    }
    return staleLogEndFilter
        .verify(reported, highest, brokers)
        .thenAccept(
            suspects ->
                suspects.forEach(
                    (partition, offsets) -> {
                      replace(lastStableOffsets, partition, offsets.map(LeaderOffsets::lastStable));
                      replace(logEnds, partition, offsets.map(LeaderOffsets::logEnd));
                    }));
  }

  private static void replace(
      PartialResults<TopicPartition, ListOffsetsResultInfo> results,
      TopicPartition partition,
      Optional<Long> verified) {
    if (verified.isPresent()) {
      results
          .succeeded()
          .put(partition, new ListOffsetsResultInfo(verified.get(), -1, Optional.empty()));
    } else {
      results.succeeded().remove(partition);
      results
          .failed()
          .put(
              partition,
              new KafkaException(
                  "the leader may be stale, and no other broker has verified its log end"));
    }
  }

  /** These checks forget the topics that a poll does not name. */
  private CompletableFuture<Void> refreshChecks(List<StagePollConfig> stages, Instant now) {
    if (scope == Scope.CHANGED) {
      return CompletableFuture.completedFuture(null);
    }
    var existing = topics.succeeded().keySet();
    return transactions
        .poll(admin, lastStableOffsets.succeeded(), logEnds.succeeded(), now)
        .thenCompose(done -> retentions.poll(admin, existing, laggingPartitions(stages), now))
        .thenCompose(done -> changelogs.checkSettings(changelogSettings, admin, existing, now));
  }

  private Stream<String> writtenBy(StagePollConfig stage) {
    return Stream.concat(stage.outputs().stream(), changelogs.namesOf(stage.key()).stream());
  }

  /** The topics whose open transactions a stage reports. Between two stages, the reader does. */
  private Set<String> watchedBy(PipelinePollConfig pipeline, StagePollConfig stage) {
    var watched = writtenBy(stage).collect(Collectors.toCollection(HashSet::new));
    pipeline.stages().forEach(reader -> reader.inputs().forEach(watched::remove));
    watched.addAll(stage.inputs());
    return watched;
  }

  /** The partitions in which records wait for a stage, with their log ends. */
  private Map<TopicPartition, Long> laggingPartitions(List<StagePollConfig> stages) {
    var lagging = new HashMap<TopicPartition, Long>();
    for (var stage : stages) {
      stage.inputs().stream()
          .flatMap(topic -> partitionsOf(topic).stream())
          .forEach(
              partition ->
                  logEnds
                      .of(partition)
                      .filter(
                          end ->
                              end.offset()
                                  > Math.max(0, committedOffset(stage.group(), partition).value()))
                      .ifPresent(end -> lagging.put(partition, end.offset())));
    }
    return lagging;
  }

  private ListOffsetsResult offsets(
      Set<TopicPartition> partitions, OffsetSpec spec, IsolationLevel isolation) {
    return admin.listOffsets(
        partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> spec)),
        new ListOffsetsOptions(isolation));
  }

  private Set<TopicPartition> partitionsOf(Stream<String> names) {
    return names.flatMap(topic -> partitionsOf(topic).stream()).collect(Collectors.toSet());
  }

  private List<TopicPartition> partitionsOf(String topic) {
    return topics.of(topic).stream()
        .flatMap(description -> description.partitions().stream())
        .map(info -> new TopicPartition(topic, info.partition()))
        .toList();
  }

  StageObservation observationOf(
      PipelinePollConfig pipeline,
      StagePollConfig stage,
      List<WorkerObservation> workers,
      List<SharedName> sharedNames,
      Instant now) {
    if (!connectivity.isReachable()) {
      return new StageObservation(
          now,
          connectivity,
          stage.offsetReset(),
          new TreeMap<>(),
          OffsetOrigins.UNKNOWN,
          new TreeMap<>(),
          false,
          List.of(),
          GroupMembers.unknown(connectivity.detail()),
          workers,
          StageTransactions.NONE,
          FencingStatus.NOTHING_FOUND,
          StageRetention.UNKNOWN,
          StageChangelogs.NOTHING_FOUND,
          List.of(),
          sharedNames);
    }
    var problem =
        capabilities.incompatibilityWith(pipeline.groupProtocol(), pipeline.transactionTimeout());
    var offsets = offsetsOf(stage);
    return new StageObservation(
        now,
        problem.isEmpty()
            ? ClusterConnectivity.REACHABLE
            : new ClusterConnectivity(ClusterConnectivity.State.INCOMPATIBLE, problem),
        stage.offsetReset(),
        offsets,
        originsOf(stage),
        topicProblems(pipeline, stage),
        stage.topics().stream().anyMatch(createdTopics::contains),
        missingPermissions(stage),
        membersOf(stage.group()),
        workers,
        transactions.transactionsOf(stage.key(), watchedBy(pipeline, stage)),
        FencingStatus.NOTHING_FOUND,
        retentions.of(pipeline, stage, offsets.keySet(), capabilities.offsetsRetention()),
        changelogs.problemsOf(stage.key(), topicFailures, changelogSettings),
        Stream.of(
                transactions.unavailableFeature(),
                capabilities.unavailableFeature(),
                retentions.unavailableFeature(stage))
            .flatMap(Optional::stream)
            .toList(),
        sharedNames);
  }

  /**
   * The offsets of a group in its input topics, including deleted partitions for which it has
   * committed offsets.
   */
  private TreeMap<Partition, PartitionOffsets> offsetsOf(StagePollConfig stage) {
    var group = stage.group();
    var withCommits =
        committed.of(group).stream()
            .flatMap(offsets -> offsets.keySet().stream())
            .filter(partition -> stage.inputs().contains(partition.topic()));
    var offsets = new TreeMap<Partition, PartitionOffsets>();
    Stream.concat(
            stage.inputs().stream().flatMap(topic -> partitionsOf(topic).stream()), withCommits)
        .distinct()
        .forEach(
            partition ->
                offsets.put(
                    new Partition(partition.topic(), partition.partition()),
                    new PartitionOffsets(
                        committedOffset(group, partition),
                        logStarts.numberOf(partition, ListOffsetsResultInfo::offset),
                        lastStableOffsets.numberOf(partition, ListOffsetsResultInfo::offset),
                        logEnds.numberOf(partition, ListOffsetsResultInfo::offset))));
    return offsets;
  }

  /** Kafka leaves out the offsets of a topic that the operator may not describe. */
  private OffsetOrigins originsOf(StagePollConfig stage) {
    var group = stage.group();
    if (committed.failureOf(group).isPresent() && !isMissing(committed, group)
        || stage.inputs().stream()
            .flatMap(topic -> topics.failureOf(topic).stream())
            .anyMatch(AdminErrorClassifier::isNotAuthorized)) {
      return OffsetOrigins.UNKNOWN;
    }
    var topicIds = new HashMap<String, String>();
    stage.inputs().stream()
        .flatMap(topic -> topics.of(topic).stream())
        .filter(topic -> topic.topicId() != null && !Uuid.ZERO_UUID.equals(topic.topicId()))
        .forEach(topic -> topicIds.put(topic.name(), topic.topicId().toString()));
    var metadata = new HashMap<Partition, CommitMetadata>();
    // Most partitions have equal values, and the latest poll of each stage stays in memory.
    var shared = new HashMap<CommitMetadata, CommitMetadata>();
    var members = membersOf(group);
    var isUnused = members.isKnown() && members.members().isEmpty();
    var unusedMetadata = new HashMap<Partition, String>();
    committed
        .of(group)
        .orElse(Map.of())
        .forEach(
            (partition, offset) -> {
              if (offset != null && stage.inputs().contains(partition.topic())) {
                var input = new Partition(partition.topic(), partition.partition());
                metadata.put(
                    input,
                    shared.computeIfAbsent(
                        CommitMetadata.parse(offset.metadata()), first -> first));
                if (isUnused) {
                  unusedMetadata.put(input, offset.metadata());
                }
              }
            });
    return new OffsetOrigins(clusterId, topicIds, metadata, group, unusedMetadata);
  }

  private MaybeUnknownLong committedOffset(String group, TopicPartition partition) {
    if (committed.failureOf(group).isPresent()) {
      return isMissing(committed, group)
          ? NOTHING_COMMITTED
          : MaybeUnknownLong.unknown(committed.failureMessage(group));
    }
    var offset = committed.succeeded().get(group).get(partition);
    return offset == null ? NOTHING_COMMITTED : MaybeUnknownLong.of(offset.offset());
  }

  private static boolean isMissing(PartialResults<String, ?> results, String group) {
    return results.failureOf(group).filter(AdminErrorClassifier::isUnknownGroup).isPresent();
  }

  /** The members of a group; none if the group does not exist. */
  private GroupMembers membersOf(String group) {
    if (isMissing(groups, group)) {
      return GroupMembers.of(List.of());
    }
    // A member that the coordinator lists twice appears twice.
    return groups
        .of(group)
        .map(found -> GroupMembers.of(found.members().stream().map(ClusterPoll::member).toList()))
        .orElseGet(() -> GroupMembers.unknown(groups.failureMessage(group)));
  }

  private static GroupMember member(MemberDescription member) {
    return new GroupMember(
        member.consumerId(),
        member.groupInstanceId().orElse(""),
        member.clientId(),
        member.host(),
        member.assignment().topicPartitions().stream()
            .map(partition -> new Partition(partition.topic(), partition.partition()))
            .collect(Collectors.toSet()));
  }

  private SortedMap<String, TopicProblem> topicProblems(
      PipelinePollConfig pipeline, StagePollConfig stage) {
    var problems = new TreeMap<String, TopicProblem>();
    for (var topic : stage.outputs()) {
      pipeline
          .sortedTopics()
          .problemOf(topic, this::partitionCount, retentions.usesAppendTime(topic))
          .map(text -> new TopicProblem(TopicProblem.Kind.UNFIT_FOR_SORTING, Role.OUTPUT, text))
          .ifPresent(problem -> problems.put(topic, problem));
    }
    for (var topic : stage.topics()) {
      var failure = topicFailures.get(topic);
      var kind = failure == null ? null : kindOf(failure);
      if (kind != null) {
        problems.put(
            topic,
            new TopicProblem(
                kind,
                stage.inputs().contains(topic) ? Role.INPUT : Role.OUTPUT,
                AdminErrorClassifier.messageOf(failure.cause())));
      }
    }
    return problems;
  }

  /** Null if the topic is usable. Other conditions report missing permissions and outages. */
  private static TopicProblem.Kind kindOf(TopicFailure failure) {
    if (failure.operation() == Operation.ALTER) {
      return AdminErrorClassifier.isRejectedRequest(failure.cause())
          ? TopicProblem.Kind.PARTITIONS_NOT_ADDED
          : null;
    }
    if (failure.operation() == Operation.CREATE && !failure.isNotAuthorized()) {
      return TopicProblem.Kind.NOT_CREATED;
    }
    return AdminErrorClassifier.isMissingTopic(failure.cause())
        ? TopicProblem.Kind.MISSING
        : TopicProblem.Kind.NO_ANSWER;
  }

  private List<String> missingPermissions(StagePollConfig stage) {
    var permissions = new ArrayList<String>();
    if (Stream.of(committed, groups)
        .flatMap(results -> results.failureOf(stage.group()).stream())
        .anyMatch(AdminErrorClassifier::isNotAuthorized)) {
      permissions.add("Describe on group " + stage.group());
    }
    for (var topic : stage.topics()) {
      var failure = topicFailures.get(topic);
      if (failure != null && failure.isNotAuthorized()) {
        permissions.add(failure.operation().permission + " on topic " + topic);
      }
    }
    return permissions;
  }
}

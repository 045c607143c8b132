package io.hamstring.operator.replay.runtime;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.operator.kafka.AdminErrorClassifier;
import io.hamstring.operator.kafka.FencingRequests;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.kafka.VerifiedReader;
import io.hamstring.operator.replay.ReplayException;
import io.hamstring.operator.replay.StageGroup;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.TopicRetention;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Accesses a stage's consumer group through a dedicated admin client. All calls block.
 *
 * <p>It reads the offsets with and without {@code requireStable}, because the admin client leaves
 * out a partition with a pending offset, as if it had none.
 */
public final class KafkaStageGroup implements StageGroup {

  private final Pipeline pipeline;
  private final PipelineStage stage;
  private final Predicate<String> isOwnPod;
  private final VerifiedReader kafka;
  private final Admin admin;

  /**
   * Creates the client.
   *
   * @param isOwnPod whether a pod of the stage has or had this name in this Kubernetes cluster
   */
  public KafkaStageGroup(
      KafkaCluster cluster, Pipeline pipeline, PipelineStage stage, Predicate<String> isOwnPod) {
    this.isOwnPod = isOwnPod;
    this.pipeline = pipeline;
    this.stage = stage;
    this.kafka =
        new VerifiedReader(
            cluster,
            "hamstring-operator-replay",
            (cause, message) ->
                cause == VerifiedReader.Cause.TEMPORARY
                    ? ReplayException.temporary(message)
                    : ReplayException.permanent(message));
    this.admin = kafka.admin();
  }

  @Override
  public SortedMap<Partition, Log> logs(List<String> topics) {
    var described =
        kafka.read(
            "describe " + String.join(", ", topics),
            () -> admin.describeTopics(topics).allTopicNames());
    var partitions = VerifiedReader.partitionsOf(described.values());
    var starts = kafka.offsets(partitions, OffsetSpec.earliest());
    var ends = kafka.offsets(partitions, OffsetSpec.latest());
    var logs = new TreeMap<Partition, Log>();
    for (var partition : partitions) {
      var id = described.get(partition.topic()).topicId().toString();
      logs.put(
          partition, new Log(id, starts.get(partition).offset(), ends.get(partition).offset()));
    }
    return logs;
  }

  @Override
  public Map<String, TopicRetention> retentions(Collection<String> topics) {
    return kafka.retentions(topics);
  }

  @Override
  public Map<Partition, Long> offsetsAt(Set<Partition> partitions, Instant time) {
    return kafka
        .offsets(partitions, OffsetSpec.forTimestamp(time.toEpochMilli()))
        .entrySet()
        .stream()
        .filter(found -> found.getValue().offset() >= 0)
        .collect(Collectors.toMap(Map.Entry::getKey, found -> found.getValue().offset()));
  }

  @Override
  public Map<Partition, Offset> committed() {
    return committed(new ListConsumerGroupOffsetsOptions());
  }

  private Map<Partition, Offset> committed(ListConsumerGroupOffsetsOptions options) {
    var committed = new HashMap<Partition, Offset>();
    kafka
        .committed(stage.group(), options)
        .forEach(
            (partition, stored) ->
                committed.put(partition, new Offset(stored.offset(), stored.metadata())));
    return committed;
  }

  /**
   * Reads the offsets with and without {@code requireStable}, and compares the results. With that
   * option, the admin client omits a partition whose offset is pending, as if the partition had no
   * offset.
   */
  @Override
  public Map<Partition, Offset> stableOffsets() {
    var stable = committed(new ListConsumerGroupOffsetsOptions().requireStable(true));
    if (!stable.equals(committed())) {
      throw ReplayException.temporary(
          "an open transaction may still change the offsets of group " + stage.group());
    }
    return stable;
  }

  @Override
  public void requireOnlyOwnMembers() {
    ownMembers();
  }

  @Override
  public void fenceWorkers() {
    var requests = new FencingRequests(admin, null);
    var removals =
        ownMembers().stream()
            .map(member -> member.groupInstanceId().orElseThrow())
            .map(
                id -> requests.removeMember(stage.group(), id, "the stage is stopped for a replay"))
            .toList();
    removals.forEach(removal -> kafka.await("remove workers from group " + stage.group(), removal));
    for (var transaction : openTransactions()) {
      var id = transaction.transactionalId();
      if (Incarnation.ofTransactionalId(id).filter(this::isOfThisStage).isPresent()) {
        kafka.await("fence the transactional id " + id, requests.fenceProducer(id));
      }
    }
  }

  /**
   * Lists the open transactions, or none if the brokers do not support listing them. In that case
   * the transactions time out, and {@link #stableOffsets} fails until they have.
   */
  private Collection<TransactionListing> openTransactions() {
    var ongoing = new ListTransactionsOptions().filterStates(List.of(TransactionState.ONGOING));
    return kafka.read(
        "list transactions",
        () ->
            emptyOn(
                AdminErrorClassifier::isUnsupported,
                admin.listTransactions(ongoing).all().toCompletionStage()));
  }

  private static <T> Future<Collection<T>> emptyOn(
      Predicate<Throwable> isExpected, CompletionStage<Collection<T>> response) {
    return response
        .exceptionallyCompose(
            failure ->
                isExpected.test(failure)
                    ? CompletableFuture.completedStage(List.of())
                    : CompletableFuture.failedStage(failure))
        .toCompletableFuture();
  }

  private Collection<MemberDescription> ownMembers() {
    var members = members();
    var foreign = members.stream().filter(member -> !isWorker(member)).findFirst();
    if (foreign.isPresent()) {
      throw ReplayException.permanent(
          ("the client %s at %s is a member of group %s, but is not a worker of this stage in"
                  + " this Kubernetes cluster, so it must leave the group first (the GhostMember"
                  + " condition explains how to remove a dead worker)")
              .formatted(foreign.get().clientId(), foreign.get().host(), stage.group()));
    }
    return members;
  }

  private Collection<MemberDescription> members() {
    var group = stage.group();
    Supplier<CompletionStage<Collection<MemberDescription>>> members =
        () ->
            admin
                .describeConsumerGroups(List.of(group))
                .describedGroups()
                .get(group)
                .toCompletionStage()
                .thenApply(ConsumerGroupDescription::members);
    return kafka.read(
        "describe group " + group,
        () -> emptyOn(AdminErrorClassifier::isUnknownMember, members.get()));
  }

  private boolean isWorker(MemberDescription member) {
    return member
        .groupInstanceId()
        .flatMap(Incarnation.GroupInstanceId::of)
        .filter(id -> id.namespace().equals(pipeline.namespace()) && isOwnPod.test(id.pod()))
        .isPresent();
  }

  private boolean isOfThisStage(Incarnation worker) {
    return worker.namespace().equals(pipeline.namespace())
        && worker.pipeline().equals(pipeline.name())
        && worker.stage().equals(stage.name())
        && isOwnPod.test(worker.pod());
  }

  @Override
  public void commit(Map<Partition, Offset> offsets) {
    var request = new HashMap<TopicPartition, OffsetAndMetadata>();
    offsets.forEach(
        (partition, next) ->
            request.put(
                VerifiedReader.toKafka(partition),
                new OffsetAndMetadata(next.offset(), next.metadata())));
    kafka.await(
        "commit the offsets of group " + stage.group(),
        admin.alterConsumerGroupOffsets(stage.group(), request).all());
  }

  @Override
  public void close() {
    kafka.close();
  }
}

package io.hamstring.recovery.partition;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.context.ConsumerHolder;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.RecoveryTracker;
import io.hamstring.recovery.partition.PartitionSeeker.Response;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Requests the offsets that {@link PartitionSeeker} needs, and regularly checks for recreated
 * topics. Used by the loop thread only.
 *
 * <p>The requests run on another thread, so that the other partitions continue. The consumer would
 * request all offsets together, so one open transaction would block all partitions. It only
 * confirms those that are stable.
 */
public final class StartOffsetResolver {

  private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration MAX_TIMEOUT = Duration.ofSeconds(10);

  /** Short at first, because the open transaction of a dead worker usually ends at once. */
  private static final Duration FIRST_RETRY_DELAY = Duration.ofMillis(50);

  private static final Duration MAX_RETRY_DELAY = Duration.ofMillis(500);

  /** After this time without a confirmation, the partitions are reported as waiting. */
  private static final Duration ORDINARY_CONFIRMATION = Duration.ofMillis(200);

  /** After this time, the offsets are read again, because one of them may be unstable. */
  private static final Duration MAX_CONFIRMATION = Duration.ofSeconds(1);

  /**
   * How often the topic IDs are compared, because a topic can be recreated at any time. Idle
   * offsets are committed again after that, because brokers can expire them after as little as a
   * minute.
   */
  private static final Duration TOPIC_CHECK_INTERVAL = Duration.ofSeconds(30);

  /** After a pause of this length, nothing is processed before the topic IDs were compared. */
  private static final Duration LONG_PAUSE = Duration.ofSeconds(2);

  private final LoopContext context;
  private final AssignedPartitions partitions;
  private final RecoveryTracker recoveryTracker;
  private final ConsumerHolder consumerHolder;
  private final PartitionSeeker seeker;

  private final Map<String, String> latestTopicIds = new HashMap<>();

  /** Number of the latest request. Answers to earlier ones are ignored. */
  private long requestNumber;

  /** The latest answer while the member's coordinator is asked about it; otherwise null. */
  private Response unconfirmed;

  private long answeredAt;
  private boolean isWaitingForAnswer;
  private boolean mustCheckTopics;
  private long nextRequestAt;
  private long nextTopicCheckAt;
  private long lastUsedAt;
  private Duration timeout = FIRST_TIMEOUT;
  private Duration retryDelay = FIRST_RETRY_DELAY;

  public StartOffsetResolver(
      WorkerSettings settings,
      LoopContext context,
      AssignedPartitions partitions,
      RecoveryTracker recoveryTracker,
      ConsumerHolder consumerHolder) {
    this.context = context;
    this.partitions = partitions;
    this.recoveryTracker = recoveryTracker;
    this.consumerHolder = consumerHolder;
    this.seeker =
        new PartitionSeeker(settings.kafka().offsetReset(), context, partitions, recoveryTracker);
    this.nextRequestAt = context.nanos();
    this.nextTopicCheckAt = context.nanos();
    this.lastUsedAt = context.nanos();
  }

  public void partitionsAssigned() {
    cancelRequest();
  }

  /** Whether partitions wait for their position, or for a comparison of the topic IDs. */
  public boolean isPending() {
    return seeker.awaitsPositions()
        || partitions.all().stream().anyMatch(state -> state.admission.hasUncheckedRecords());
  }

  /** Whether nothing may be processed before the topic IDs were compared. */
  public boolean mustCheckTopics() {
    return mustCheckTopics;
  }

  /** Whether the consumer ignores the leader of a partition, and a new one would not. */
  public boolean mustReplaceConsumer() {
    return seeker.mustReplaceConsumer();
  }

  public void clear() {
    cancelRequest();
    mustCheckTopics = false;
    seeker.clear();
  }

  private void cancelRequest() {
    requestNumber++;
    unconfirmed = null;
    isWaitingForAnswer = false;
    nextRequestAt = context.nanos();
    retryDelay = FIRST_RETRY_DELAY;
  }

  /**
   * Notes the partitions whose position no longer exists. It also holds back records that may come
   * from a recreated topic, because a stage could pass them on under the old topic's ID.
   */
  public void polled(ConsumerClient consumer, PollResult result) {
    result
        .outOfRange()
        .forEach(
            (partition, offset) ->
                partitions
                    .find(partition)
                    .ifPresent(state -> seeker.positionLost(consumer, state, offset)));
    if (!partitions.settings.isBlocking()) {
      return;
    }
    result
        .records()
        .forEach(
            (partition, records) -> {
              if (!records.isEmpty() && consumer.mayBeRecreated(partition.topic())) {
                partitions
                    .find(partition)
                    .ifPresent(state -> state.admission.uncheckedFrom(records.get(0).offset()));
              }
            });
  }

  /** Moves a partition back to records that it has read before. */
  public void readAgain(Partition partition, Position position) {
    partitions.find(partition).ifPresent(seeker::forgetLostPosition);
    consumerHolder.consumer().ifPresent(consumer -> consumer.seek(partition, position));
  }

  /** Asks the brokers if partitions wait for their position, or if a topic check is due. */
  public void requestIfNeeded(ConsumerClient consumerClient, long now) {
    boolean hasPartitions = !partitions.all().isEmpty();
    if (now - lastUsedAt > LONG_PAUSE.toNanos() && hasPartitions) {
      cancelRequest();
      mustCheckTopics = true;
    }
    lastUsedAt = now;
    if (unconfirmed != null) {
      consumerHolder.useConsumer(this::confirm);
      return;
    }
    boolean isNeeded = mustCheckTopics || isPending() || now - nextTopicCheckAt >= 0;
    if (isWaitingForAnswer || !isNeeded || !hasPartitions || now - nextRequestAt < 0) {
      return;
    }
    isWaitingForAnswer = true;
    long number = ++requestNumber;
    var requested = partitions.partitions();
    var limit = timeout;
    var fetchedUpTo = new HashMap<PartitionState, Position>();
    partitions.all().forEach(state -> fetchedUpTo.put(state, state.position()));
    var suspects = seeker.suspects();
    context.request(
        () ->
            new Response(
                consumerClient.readOffsets(requested, limit),
                suspects.isEmpty() ? Map.of() : consumerClient.verifiedLogEnds(suspects)),
        (response, failure) ->
            consumerHolder.useConsumer(
                consumer -> {
                  if (number == requestNumber) {
                    offsetsRead(consumer, response, failure, fetchedUpTo);
                  }
                }));
  }

  private void offsetsRead(
      ConsumerClient consumer,
      Response response,
      KafkaCallException failure,
      Map<PartitionState, Position> fetchedUpTo) {
    isWaitingForAnswer = false;
    answeredAt = context.nanos();
    nextRequestAt = answeredAt + retryDelay.toNanos();
    retryDelay = longer(retryDelay, MAX_RETRY_DELAY);
    if (failure != null) {
      if (failure.kind() != FailureKind.TRANSPORT_LOST) {
        throw failure;
      }
      // The brokers may need longer than the timeout.
      timeout = longer(timeout, MAX_TIMEOUT);
      return;
    }
    timeout = FIRST_TIMEOUT;
    mustCheckTopics = false;
    var snapshot = response.snapshot();
    checkTopicIds(snapshot);
    releaseCheckedRecords(consumer, fetchedUpTo);
    refreshOffsetsIfDue(snapshot);
    reportLosses(seeker.apply(consumer, response));
    unconfirmed = response;
    confirm(consumer);
  }

  private void confirm(ConsumerClient consumer) {
    var response = unconfirmed;
    unconfirmed = null;
    long waited = context.nanos() - answeredAt;
    var losses =
        seeker.startConfirmed(consumer, response, waited > ORDINARY_CONFIRMATION.toNanos());
    if (losses.isEmpty() && waited < MAX_CONFIRMATION.toNanos()) {
      unconfirmed = response;
    }
    if (!seeker.awaitsPositions()) {
      // The delay is for partitions without an answer, not for the next comparison.
      retryDelay = FIRST_RETRY_DELAY;
      nextRequestAt = context.nanos();
    }
    losses.ifPresent(this::reportLosses);
  }

  private void reportLosses(List<String> lostOffsets) {
    if (!lostOffsets.isEmpty()) {
      recoveryTracker.fail(FailureKind.OFFSETS_LOST, String.join("; ", lostOffsets));
    }
  }

  /** The answer confirms the records that were fetched before the request, or even all. */
  private void releaseCheckedRecords(
      ConsumerClient consumer, Map<PartitionState, Position> fetchedUpTo) {

    fetchedUpTo.forEach(
        (state, position) -> {
          boolean confirmsAll = !consumer.mayBeRecreated(state.partition.topic());
          if (confirmsAll || position != null) {
            state.admission.checkedUpTo(confirmsAll ? Long.MAX_VALUE : position.offset());
          }
        });
  }

  /** A commit for a topic that no longer exists would delay all partitions. */
  private void refreshOffsetsIfDue(OffsetSnapshot snapshot) {
    if (context.nanos() - nextTopicCheckAt >= 0) {
      nextTopicCheckAt = context.nanos() + TOPIC_CHECK_INTERVAL.toNanos();
      partitions.all().stream()
          .filter(state -> snapshot.topics().containsKey(state.partition.topic()))
          .forEach(state -> state.commits.refresh(snapshot.committed().get(state.partition)));
    }
  }

  private static Duration longer(Duration duration, Duration max) {
    var twice = duration.multipliedBy(2);
    return twice.compareTo(max) < 0 ? twice : max;
  }

  /** The clients cannot continue with a recreated topic, so they are replaced. */
  private void checkTopicIds(OffsetSnapshot snapshot) {
    var recreated = new TreeSet<String>();
    snapshot
        .topics()
        .forEach(
            (name, topic) -> {
              seeker.topicSeen(name, topic.id());
              var before = latestTopicIds.put(name, topic.id());
              if (before != null && !before.equals(topic.id())) {
                recreated.add(name);
              }
            });
    if (!recreated.isEmpty()) {
      throw new KafkaCallException(
          FailureKind.TOPIC_RECREATED,
          "somebody deleted and recreated the topic "
              + String.join(", ", recreated)
              + "; the worker reads it from its beginning",
          null);
    }
  }
}

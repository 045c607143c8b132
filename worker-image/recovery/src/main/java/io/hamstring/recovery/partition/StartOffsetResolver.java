package io.hamstring.recovery.partition;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.client.AdaptiveTimeout;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.client.ReadLimits;
import io.hamstring.recovery.context.ConsumerHolder;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.RecoveryTracker;
import io.hamstring.recovery.partition.PartitionSeeker.Response;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Requests the offsets that {@link PartitionSeeker} needs, and regularly checks for recreated
 * topics and added partitions. Used by the loop thread only.
 *
 * <p>The requests run on another thread, so that the other partitions continue. The consumer would
 * request all offsets together, so one open transaction would block all partitions. It only
 * confirms those that are stable. A response counts as of when its request was sent, so it is
 * ignored after an assignment, a long pause or a newly lost position.
 */
public final class StartOffsetResolver {

  private static final Duration MIN_TIMEOUT = Duration.ofSeconds(1);

  /** How long a partition whose leader does not respond delays the others. */
  private static final Duration LEADER_WAIT = Duration.ofSeconds(1);

  /** Short at first, because the open transaction of a dead worker usually ends at once. */
  private static final Duration FIRST_RETRY_DELAY = Duration.ofMillis(50);

  private static final Duration MAX_RETRY_DELAY = Duration.ofMillis(500);

  /** Brokers that need longer than this are slow, so it is worth parking partitions for them. */
  private static final Duration QUICK_RESPONSE = Duration.ofMillis(200);

  /**
   * After this time without a confirmation, or longer with slow brokers, the offsets are also read
   * again, because one of them may be unstable.
   */
  private static final Duration ORDINARY_CONFIRMATION = Duration.ofSeconds(1);

  /**
   * How often the topic IDs are compared, because a topic can be recreated at any time. Idle
   * offsets are committed again after that, because brokers can expire them after as little as a
   * minute.
   */
  private static final Duration TOPIC_CHECK_INTERVAL = Duration.ofSeconds(30);

  /** How often a stateful stage reads the partition counts while it processes records. */
  private static final Duration PARTITION_CHECK_INTERVAL = Duration.ofSeconds(1);

  /** After a pause of this length, nothing is processed before the topic IDs were compared. */
  private static final Duration LONG_PAUSE = Duration.ofSeconds(2);

  private final LoopContext context;
  private final AssignedPartitions partitions;
  private final RecoveryTracker recoveryTracker;
  private final ConsumerHolder consumerHolder;
  private final PartitionSeeker seeker;

  /** Number of the latest request. Answers to earlier ones are ignored. */
  private long requestNumber;

  /** The latest answer while the member's coordinator is asked about it; otherwise null. */
  private Response unconfirmed;

  private final UnansweredRequest unanswered;

  /** Requests from before this time say nothing about the present partitions and positions. */
  private volatile long validFrom;

  private long answeredAt;
  private boolean isWaitingForAnswer;
  private boolean mustCheckTopics;
  private long nextRequestAt;
  private long nextTopicCheckAt;
  private long requestedAt;
  private long lastUsedAt;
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
    this.unanswered = new UnansweredRequest(context, partitions);
    this.validFrom = context.nanos();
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

  /** Whether each call of {@link #requestIfNeeded} briefly waits for the coordinator. */
  public boolean awaitsCoordinator() {
    return unconfirmed != null;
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
    ignoreEarlierRequests();
    unconfirmed = null;
    unanswered.clear();
    nextRequestAt = context.nanos();
    retryDelay = FIRST_RETRY_DELAY;
  }

  private void ignoreEarlierRequests() {
    requestNumber++;
    isWaitingForAnswer = false;
    validFrom = context.nanos();
  }

  private void positionLost(ConsumerClient consumer, PartitionState state, long offset) {
    if (seeker.positionLost(consumer, state, offset)) {
      ignoreEarlierRequests();
      unconfirmed = state.isNew() ? null : unconfirmed;
    }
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
                    .ifPresent(state -> positionLost(consumer, state, offset)));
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
    noteLongPause(now);
    unanswered.report();
    if (unconfirmed != null) {
      consumerHolder.useConsumer(this::confirm);
      if (unconfirmed == null || !isConfirmationOverdue(consumerClient)) {
        return;
      }
    }
    boolean isNeeded =
        mustCheckTopics || isPending() || now - nextTopicCheckAt >= 0 || isPartitionCheckDue(now);
    if (!isWaitingForAnswer
        && isNeeded
        && !partitions.all().isEmpty()
        && now - nextRequestAt >= 0) {
      request(consumerClient);
    }
  }

  private boolean isPartitionCheckDue(long now) {
    return partitions.settings.checksPartitionCount()
        && now - requestedAt >= PARTITION_CHECK_INTERVAL.toNanos()
        && partitions.all().stream()
            .anyMatch(state -> !state.waits.isWaiting() && !state.queue().isEmpty());
  }

  private void noteLongPause(long now) {
    if (now - lastUsedAt > LONG_PAUSE.toNanos() && !partitions.all().isEmpty()) {
      cancelRequest();
      seeker.forgetConfirmations();
      mustCheckTopics = true;
    }
    lastUsedAt = now;
  }

  private void request(ConsumerClient consumerClient) {
    isWaitingForAnswer = true;
    requestedAt = context.nanos();
    if (unconfirmed == null) {
      unanswered.awaitOffsets();
    }
    long number = ++requestNumber;
    // Comparing the topic IDs alone takes one round trip instead of three.
    boolean needsOffsets = seeker.awaitsPositions() || context.nanos() - nextTopicCheckAt >= 0;
    var requested = needsOffsets ? partitions.partitions() : Set.<Partition>of();
    var fetchedUpTo = new HashMap<PartitionState, Position>();
    partitions.all().forEach(state -> fetchedUpTo.put(state, state.input.position()));
    var suspects = seeker.suspects();
    context.request(
        () ->
            new Response(
                consumerClient.readOffsets(requested, limits(consumerClient)),
                suspects.isEmpty() ? Map.of() : consumerClient.verifiedLogEnds(suspects)),
        (response, failure) ->
            consumerHolder.useConsumer(
                consumer -> {
                  noteLongPause(context.nanos());
                  if (number == requestNumber) {
                    offsetsRead(consumer, response, failure, fetchedUpTo, needsOffsets);
                  }
                }));
  }

  /** Called on the thread for requests, when the previous read has ended. */
  private ReadLimits limits(ConsumerClient consumer) {
    return new ReadLimits(
        AdaptiveTimeout.after(consumer.lastReadTime(), MIN_TIMEOUT),
        LEADER_WAIT,
        Duration.ofNanos(context.nanos() - validFrom));
  }

  private void offsetsRead(
      ConsumerClient consumer,
      Response response,
      KafkaCallException failure,
      Map<PartitionState, Position> fetchedUpTo,
      boolean hasOffsets) {
    isWaitingForAnswer = false;
    nextRequestAt = context.nanos() + retryDelay.toNanos();
    retryDelay = longer(retryDelay, MAX_RETRY_DELAY);
    if (failure != null) {
      if (failure.kind() != FailureKind.TRANSPORT_LOST) {
        throw failure;
      }
      return;
    }
    answeredAt = context.nanos();
    mustCheckTopics = false;
    var snapshot = response.snapshot();
    checkTopicIds(snapshot);
    partitions.all().forEach(state -> state.partitionCount.seen(snapshot));
    releaseCheckedRecords(consumer, fetchedUpTo);
    if (hasOffsets) {
      refreshOffsetsIfDue(snapshot);
    }
    var merged = withKnownRanges(response);
    reportLosses(seeker.apply(consumer, merged));
    unconfirmed = merged;
    confirm(consumer);
  }

  /** A slow leader that misses the repeated read must not interrupt the confirmation. */
  private Response withKnownRanges(Response repeated) {
    if (unconfirmed == null) {
      return repeated;
    }
    var starting =
        partitions.all().stream()
            .filter(PartitionState::isNew)
            .map(state -> state.partition)
            .collect(Collectors.toSet());
    return new Response(
        repeated.snapshot().withMissingRanges(starting, unconfirmed.snapshot()),
        repeated.verifiedEnds());
  }

  /**
   * Keeps asking until the coordinator responds, also while the offsets are read again, because a
   * response between two calls can be lost.
   */
  private void confirm(ConsumerClient consumer) {
    var response = unconfirmed;
    unconfirmed = null;
    boolean isSlow =
        context.nanos() - answeredAt + consumer.lastReadTime().toNanos() > QUICK_RESPONSE.toNanos();
    // Parking drops the fetched records, which costs further round trips.
    boolean mustPark =
        isConfirmationOverdue(consumer)
            || (isSlow && seeker.competesWithPolls(response.snapshot()));
    var losses = seeker.startConfirmed(consumer, response, mustPark);
    if (losses.isEmpty()) {
      unconfirmed = response;
      unanswered.awaitConfirmation();
    } else {
      unanswered.clear();
    }
    if (!seeker.awaitsPositions()) {
      // The delay is for partitions without an answer, not for the next comparison.
      retryDelay = FIRST_RETRY_DELAY;
      nextRequestAt = context.nanos();
    }
    losses.ifPresent(this::reportLosses);
  }

  private boolean isConfirmationOverdue(ConsumerClient consumer) {
    long waited = context.nanos() - answeredAt;
    return waited > Math.max(ORDINARY_CONFIRMATION.toNanos(), consumer.lastReadTime().toNanos());
  }

  private void reportLosses(List<PositionChange.Loss> losses) {
    var detail = losses.stream().map(PositionChange.Loss::detail).collect(Collectors.joining("; "));
    losses.stream()
        .map(PositionChange.Loss::code)
        .min(Comparator.naturalOrder())
        .ifPresent(code -> recoveryTracker.fail(FailureKind.OFFSETS_LOST, code, detail));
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
              if (seeker.topics.update(name, topic, snapshot.clusterId())) {
                recreated.add(name);
              }
            });
    if (!recreated.isEmpty()) {
      throw new KafkaCallException(
          FailureKind.TOPIC_RECREATED,
          "somebody deleted and recreated the topic "
              + String.join(", ", recreated)
              + ", or replaced the cluster",
          null);
    }
  }
}

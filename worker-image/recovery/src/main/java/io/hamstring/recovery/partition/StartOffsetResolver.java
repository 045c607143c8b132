package io.hamstring.recovery.partition;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.contract.report.OffsetJump;
import io.hamstring.contract.report.OffsetJump.Kind;
import io.hamstring.contract.report.ReportPhrase;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.context.ConsumerHolder;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.RecoveryTracker;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the position from which each partition is read: the committed offset, the start that the
 * reset policy says, or the nearest offset that still exists. The brokers are asked on another
 * thread, so that the other partitions continue. Used by the loop thread only.
 *
 * <p>The consumer would ask for all partitions at once, so one open transaction would stop all of
 * them. A log counts as truncated only by its high watermark or leader epoch, because an open
 * transaction holds the last stable offset back. A leader with a higher epoch can tell the consumer
 * where the log was truncated, and the partition continues there.
 */
public final class StartOffsetResolver {

  private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration MAX_TIMEOUT = Duration.ofSeconds(10);

  /** Short at first, because the open transaction of a dead worker usually ends at once. */
  private static final Duration FIRST_RETRY_DELAY = Duration.ofMillis(50);

  private static final Duration MAX_RETRY_DELAY = Duration.ofMillis(500);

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
  private final OffsetReset reset;

  /** The position that the log lacks, or after a truncation, up to where the log is unchanged. */
  private final Map<PartitionState, Long> outOfRange = new HashMap<>();

  /** Log ends below a partition's position, until the partition has acted on a verified one. */
  private final Map<PartitionState, LogEnd> suspectEnds = new HashMap<>();

  /** Partitions whose consumer may still report a truncation based on another client's epoch. */
  private final Set<PartitionState> foreignEpochs = new HashSet<>();

  /** The first known ID of each topic. */
  private final Map<String, String> firstTopicIds = new HashMap<>();

  private final Map<String, String> latestTopicIds = new HashMap<>();

  /** Number of the latest request. Answers to earlier ones are ignored. */
  private long requestNumber;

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
    this.reset = settings.kafka().offsetReset();
    this.nextRequestAt = context.nanos();
    this.nextTopicCheckAt = context.nanos();
    this.lastUsedAt = context.nanos();
  }

  public void partitionsAssigned() {
    cancelRequest();
  }

  /** Whether partitions wait for their position, or for a comparison of the topic IDs. */
  public boolean isPending() {
    return awaitsPositions()
        || partitions.all().stream().anyMatch(state -> state.admission.hasUncheckedRecords());
  }

  private boolean awaitsPositions() {
    return !outOfRange.isEmpty()
        || !suspectEnds.isEmpty()
        || partitions.all().stream().anyMatch(PartitionState::isNew);
  }

  /** Whether nothing may be processed before the topic IDs were compared. */
  public boolean mustCheckTopics() {
    return mustCheckTopics;
  }

  public void clear() {
    cancelRequest();
    mustCheckTopics = false;
    outOfRange.clear();
    suspectEnds.clear();
    foreignEpochs.clear();
  }

  private void cancelRequest() {
    requestNumber++;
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

  private void positionLost(ConsumerClient consumer, PartitionState state, long offset) {
    if (foreignEpochs.remove(state) && offset < state.position().offset()) {
      // After the seek, the consumer reports the truncation again if it is real.
      consumer.seek(state.partition, state.position());
    } else {
      outOfRange.put(state, offset);
    }
  }

  /** Moves a partition back to records that it has read before. */
  public void readAgain(Partition partition, Position position) {
    partitions.find(partition).ifPresent(outOfRange::remove);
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
    var suspects =
        suspectEnds.keySet().stream().map(state -> state.partition).collect(Collectors.toSet());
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

  private record Response(OffsetSnapshot snapshot, Map<Partition, LogEnd> verifiedEnds) {}

  private void offsetsRead(
      ConsumerClient consumer,
      Response response,
      KafkaCallException failure,
      Map<PartitionState, Position> fetchedUpTo) {
    isWaitingForAnswer = false;
    nextRequestAt = context.nanos() + retryDelay.toNanos();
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
    var lostOffsets = new Answer(consumer, response).apply();
    if (!awaitsPositions()) {
      // The delay is for partitions without an answer, not for the next comparison.
      retryDelay = FIRST_RETRY_DELAY;
      nextRequestAt = context.nanos();
    }
    if (lostOffsets.length() > 0) {
      recoveryTracker.fail(FailureKind.OFFSETS_LOST, lostOffsets.toString());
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
              firstTopicIds.putIfAbsent(name, topic.id());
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

  /** Moves the partitions to where the brokers' answer says. */
  private final class Answer {

    private final ConsumerClient consumer;
    private final Map<Partition, LogEnd> verifiedEnds;
    private OffsetSnapshot snapshot;

    /** Descriptions of lost records. */
    private final StringJoiner lostOffsets = new StringJoiner("; ");

    Answer(ConsumerClient consumer, Response response) {
      this.consumer = consumer;
      this.snapshot = response.snapshot();
      this.verifiedEnds = response.verifiedEnds();
    }

    StringJoiner apply() {
      outOfRange.keySet().retainAll(partitions.all());
      suspectEnds.keySet().retainAll(partitions.all());
      foreignEpochs.retainAll(partitions.all());
      for (var state : List.copyOf(partitions.all())) {
        if (!snapshot.isComplete(state.partition)) {
          if (state.isNew()) {
            park(state);
            boolean isUnstable = snapshot.unstable().contains(state.partition);
            state.waitForOffset(
                isUnstable ? WaitReason.UNSTABLE_OFFSET : WaitReason.LEADER, context.now());
          }
        } else if (state.isNew()) {
          locate(state);
        } else if (outOfRange.containsKey(state) || suspectEnds.containsKey(state)) {
          relocate(state);
        }
      }
      return lostOffsets;
    }

    private void locate(PartitionState state) {
      var committed = snapshot.committed().get(state.partition);
      var lostPosition = outOfRange.remove(state);
      long reached =
          committed == null
              ? vanishedOffset(state.partition).map(KnownOffset::offset).orElse(0L)
              : committed.position().offset();
      if (!verifyLogEnd(state, reached)) {
        park(state);
        state.waitForVerification(suspectEnds.get(state), context.now());
        return;
      }
      // The consumer's position of a waiting partition is not used.
      start(state, state.isWaiting() ? null : lostPosition);
      state.checkpoint.found(committed, snapshot);
      if (!state.isNew()) {
        suspectEnds.remove(state);
      }
    }

    private void relocate(PartitionState state) {
      long position = outOfRange.getOrDefault(state, Long.MAX_VALUE);
      if (suspectEnds.containsKey(state)) {
        // Fetched records may have been dropped during the wait.
        position = Math.min(position, state.position().offset());
      }
      if (verifyLogEnd(state, position)) {
        outOfRange.remove(state);
        suspectEnds.remove(state);
        state.endWaitForOffset();
        moveIntoRange(state, position);
      } else {
        consumer.seek(state.partition, Position.at(position));
        pause(state);
        state.waitForVerification(suspectEnds.get(state), context.now());
      }
    }

    /** Corrects a suspect log end in the snapshot. Returns false while it is not verified. */
    private boolean verifyLogEnd(PartitionState state, long reached) {
      var reported = snapshot.logEnd(state.partition);
      if (reported.offset() >= reached && !suspectEnds.containsKey(state)) {
        return true;
      }
      var verified = verifiedEnds.get(state.partition);
      var latest = verified == null ? reported : reported.followedBy(verified);
      snapshot =
          snapshot.withLogEnd(
              state.partition, suspectEnds.merge(state, latest, LogEnd::followedBy));
      return verified != null;
    }

    /**
     * Lets a partition wait for its offset. The client fetches nothing, from any partition, before
     * each partition has a position. So this one is paused and gets a position that is not used.
     */
    private void park(PartitionState partitionState) {
      var partition = partitionState.partition;
      if (!partitionState.isWaiting()) {
        consumer.seek(partition, Position.at(0));
        pause(partitionState);
        partitionState.dropFetched();
      }
    }

    /**
     * Pauses at once, because the next poll can come before the pauses are updated. A second pause
     * could make the consumer forget the partition's position.
     */
    private void pause(PartitionState partitionState) {
      if (!partitionState.isPaused()) {
        consumer.pause(Set.of(partitionState.partition));
        partitionState.setPaused(true);
      }
    }

    /**
     * @param lostPosition what the consumer has said about the committed offset, or null
     */
    private void start(PartitionState partitionState, Long lostPosition) {
      var partition = partitionState.partition;
      var range = snapshot.ranges().get(partition);
      var topic = snapshot.topic(partition.topic());
      var committed = snapshot.committed().get(partition);
      if (committed != null) {
        continueFrom(partitionState, committed, lostPosition);
      } else if (vanishedOffset(partition).isEmpty()
          && !topic.id().isEmpty()
          && !topic.id().equals(firstTopicIds.get(partition.topic()))) {
        // Brokers delete the committed offsets with a topic.
        startRecreated(partitionState, range, topic);
      } else {
        int count = topic.partitions();
        boolean startsAtBeginning = false;
        if (reset != OffsetReset.EARLIEST) {
          count = initialPartitionCount(partition.topic()).orElse(count);
          startsAtBeginning = count > 0 && partition.number() >= count;
        }
        long offset = offsetWithoutCommit(partition, range, startsAtBeginning);
        startAt(
            partitionState,
            offset,
            OffsetMetadata.NONE.withTopic(snapshot.clusterId(), topic.id(), count));
      }
    }

    private Optional<KnownOffset> vanishedOffset(Partition partition) {
      var topicId = snapshot.topic(partition.topic()).id();
      return partitions.formerOffset(partition).filter(known -> known.topicId().equals(topicId));
    }

    /** An offset that was committed once proves that all records before it were processed. */
    private long offsetWithoutCommit(
        Partition partition, OffsetSnapshot.Range range, boolean isAdded) {
      long offset = isAdded ? range.start() : resetOffset(partition, range);
      var vanished = vanishedOffset(partition);
      if (vanished.isPresent()) {
        offset = range.nearest(vanished.get().offset());
        reportJump(Kind.OFFSET_VANISHED, partition, vanished.get().offset(), offset);
      } else if (offset > 0 && (isAdded || reset == OffsetReset.EARLIEST)) {
        reportJump(Kind.DELETED_BEFORE_FIRST_READ, partition, 0, offset);
      } else {
        reportJump(Kind.NO_COMMITTED_OFFSET, partition, -1, offset);
      }
      return offset;
    }

    private void reportJump(Kind kind, Partition partition, long from, long to) {
      recoveryTracker.offsetJumped(
          new OffsetJump(kind, partition.topic(), partition.number(), from, to, context.now()));
    }

    private void startAt(PartitionState partitionState, long offset, OffsetMetadata metadata) {
      consumer.seek(partitionState.partition, Position.at(offset));
      partitionState.startAt(Position.at(offset), metadata);
    }

    private void startRecreated(
        PartitionState partitionState, OffsetSnapshot.Range range, OffsetSnapshot.Topic topic) {
      startAt(
          partitionState,
          range.start(),
          OffsetMetadata.NONE.withTopic(snapshot.clusterId(), topic.id(), topic.partitions()));
      reportJump(Kind.TOPIC_RECREATED, partitionState.partition, -1, range.start());
      lostOffsets.add(
          partitionState.partition
              + " "
              + ReportPhrase.TOPIC_RECREATED.text()
              + " and continues at offset "
              + range.start());
    }

    /** How many partitions the topic had when the group first started, if it started before. */
    private OptionalInt initialPartitionCount(String topic) {
      var committed = new TreeMap<Partition, CommittedOffset>(snapshot.committed());
      committed.keySet().removeIf(sibling -> !sibling.topic().equals(topic));
      var stored =
          committed.values().stream()
              .mapToInt(offset -> OffsetMetadata.parse(offset.metadata()).initialPartitionCount())
              .filter(count -> count > 0)
              .min();
      return stored.isPresent()
          ? stored
          : committed.keySet().stream().mapToInt(partition -> partition.number() + 1).max();
    }

    private long resetOffset(Partition partition, OffsetSnapshot.Range range) {
      return switch (reset) {
        case EARLIEST -> range.start();
        case LATEST -> range.end();
        case NONE ->
            throw new KafkaCallException(
                FailureKind.MISCONFIGURED,
                partition
                    + " has no committed offset and autoOffsetReset is none; set it to earliest or"
                    + " latest, or commit an offset for the group",
                null);
      };
    }

    private void continueFrom(
        PartitionState partitionState, CommittedOffset committed, Long lostPosition) {
      var partition = partitionState.partition;
      var range = snapshot.ranges().get(partition);
      var topic = snapshot.topic(partition.topic());
      var stored = OffsetMetadata.parse(committed.metadata());
      boolean isOwn =
          !stored.topicId().isEmpty() && !stored.isOfAnotherCluster(snapshot.clusterId());
      var position = isOwn ? committed.position() : Position.at(committed.position().offset());
      boolean dropsEpoch = !position.equals(committed.position());
      if (dropsEpoch) {
        foreignEpochs.add(partitionState);
      }
      if (stored.isOfAnotherTopic(snapshot.clusterId(), topic.id())) {
        startRecreated(partitionState, range, topic);
        return;
      }
      var metadata = stored.inTopic(snapshot.clusterId(), topic.id(), topic.partitions());
      boolean leaderKnows = hasLaterLeader(partition, position);
      long unchanged = leaderKnows && lostPosition != null ? lostPosition : position.offset();
      long to = range.nearest(unchanged);
      boolean isTruncated = to < position.offset();
      if (isTruncated && (!leaderKnows || lostPosition != null)) {
        var start = to == unchanged ? divergence(to, position) : Position.at(to);
        consumer.seek(partition, Position.at(to));
        partitionState.startAt(start, metadata);
        reportLoss(partition, position.offset(), to, to == unchanged);
        return;
      }
      if (partitionState.isWaiting() || (dropsEpoch && partitionState.position() == null)) {
        consumer.seek(partition, position);
      }
      // A look-back moves the consumer, and only fetched records show that it has asked before.
      boolean mayHideTruncation =
          partitions.settings.hasLookBack()
              && partitionState.position() == null
              && range.end() > position.offset();
      if (leaderKnows && lostPosition == null && (isTruncated || mayHideTruncation)) {
        // It stays new until the consumer has asked the leader about this position.
        partitionState.endWaitForOffset();
      } else {
        partitionState.continueFrom(position, metadata, range.end());
      }
    }

    /** Its epoch shows that it follows the outdated position, although its offset is lower. */
    private static Position divergence(long offset, Position outdated) {
      return new Position(offset, outdated.leaderEpoch() + 1);
    }

    /** A restored broker can use an epoch again, so only a higher one proves anything. */
    private boolean hasLaterLeader(Partition partition, Position position) {
      return position.leaderEpoch() >= 0
          && snapshot.leaderEpoch(partition) > position.leaderEpoch();
    }

    private void moveIntoRange(PartitionState partitionState, long position) {
      var partition = partitionState.partition;
      var fetched = partitionState.position();
      long to = snapshot.ranges().get(partition).nearest(position);
      long from = Math.max(position, fetched.offset());
      consumer.seek(partition, Position.at(to));
      boolean isDivergence = to == position && to < from && hasLaterLeader(partition, fetched);
      if (to < from) {
        pause(partitionState);
        partitionState.moveBackTo(isDivergence ? divergence(to, fetched) : Position.at(to));
      } else {
        partitionState.moveTo(Position.at(to));
      }
      if (from != to) {
        reportLoss(partition, from, to, isDivergence);
      }
    }

    /**
     * @param isDivergence whether the leader has said that the log is unchanged up to {@code to}
     */
    private void reportLoss(Partition partition, long from, long to, boolean isDivergence) {
      reportJump(to > from ? Kind.RECORDS_DELETED : Kind.LOG_TRUNCATED, partition, from, to);
      var truncation =
          isDivergence
              ? ReportPhrase.LOG_DIVERGENCE.text()
              : ReportPhrase.LOG_END.text()
                  + ", and new records before this offset may have been skipped";
      lostOffsets.add(
          partition
              + " continues at offset "
              + to
              + " instead of "
              + from
              + ": "
              + (to > from ? (to - from) + " offsets no longer exist" : truncation));
    }
  }
}

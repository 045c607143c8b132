package io.hamstring.recovery.partition;

import io.hamstring.contract.report.OffsetJump;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.RecoveryTracker;
import io.hamstring.recovery.partition.StartDecision.Reset;
import io.hamstring.recovery.partition.StartDecision.Resume;
import io.hamstring.recovery.partition.StartDecision.Validate;
import io.hamstring.stage.Partition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Applies the decisions of {@link StartOffsetPolicy} to the consumer and the partitions. Used by
 * the loop thread only.
 *
 * <p>A new partition is blocked until this member's group coordinator has confirmed its committed
 * offset. A partition is also blocked if the reported log end or leader epoch is lower than
 * expected, until other brokers have verified the log end.
 */
final class PartitionSeeker {

  private final StartOffsetPolicy policy;
  private final OffsetConfirmation confirmation;
  private final LoopContext context;
  private final AssignedPartitions partitions;
  private final RecoveryTracker recoveryTracker;

  /**
   * Per partition, the out-of-range position, or after a truncation, the offset at which the log
   * diverges.
   */
  private final Map<PartitionState, Long> outOfRange = new HashMap<>();

  /**
   * The log ends that a broker reported below a partition's position. Each is kept until a verified
   * log end has been applied.
   */
  private final Map<PartitionState, LogEnd> suspectEnds = new HashMap<>();

  /**
   * The partitions whose committed leader epoch might not belong to this log, for example because
   * another client committed it. The consumer may report a false truncation for them.
   */
  private final Set<PartitionState> foreignEpochs = new HashSet<>();

  /**
   * Partitions whose leader the consumer ignores because it has seen a higher epoch. The value is
   * whether the committed offset had that epoch when the partition started.
   */
  private final Map<PartitionState, Boolean> ignoredLeaders = new HashMap<>();

  /**
   * New partitions whose confirmed position the consumer is checking for a truncation. They are not
   * passed to {@link #park} merely because a slow leader missed an offset request, since that would
   * restart the check.
   */
  private final Set<PartitionState> validating = new HashSet<>();

  final SeenTopics topics = new SeenTopics();

  /**
   * The brokers' response, including the log ends of those {@link #suspects} that they verified.
   */
  record Response(OffsetSnapshot snapshot, Map<Partition, LogEnd> verifiedEnds) {}

  PartitionSeeker(
      OffsetReset reset,
      LoopContext context,
      AssignedPartitions partitions,
      RecoveryTracker recoveryTracker) {
    this.policy = new StartOffsetPolicy(reset, partitions.settings.hasLookBack());
    this.confirmation = new OffsetConfirmation(policy);
    this.context = context;
    this.partitions = partitions;
    this.recoveryTracker = recoveryTracker;
  }

  boolean awaitsPositions() {
    return !outOfRange.isEmpty()
        || !suspectEnds.isEmpty()
        || partitions.all().stream().anyMatch(PartitionState::isNew);
  }

  /** The partitions whose log ends the next request must verify. */
  Set<Partition> suspects() {
    return suspectEnds.keySet().stream().map(state -> state.partition).collect(Collectors.toSet());
  }

  void clear() {
    outOfRange.clear();
    suspectEnds.clear();
    foreignEpochs.clear();
    validating.clear();
    ignoredLeaders.clear();
  }

  void forgetConfirmations() {
    confirmation.clear();
  }

  /**
   * Whether the consumer must be replaced. A consumer ignores a partition's leader after seeing a
   * higher leader epoch. If the higher epoch came from the committed offset, a new consumer would
   * read it again. In that case, the replacement waits until this worker has committed a new
   * offset.
   */
  boolean mustReplaceConsumer() {
    ignoredLeaders.keySet().removeIf(state -> !partitions.all().contains(state));
    return ignoredLeaders.entrySet().stream()
        .anyMatch(entry -> !entry.getValue() || entry.getKey().commits.hasCommittedOffset());
  }

  /**
   * Records that the consumer's position is out of range. Returns true if {@code offset} was newly
   * recorded, in which case the responses to earlier offset requests are outdated.
   */
  boolean positionLost(ConsumerClient consumer, PartitionState state, long offset) {
    if (foreignEpochs.remove(state) && offset < state.input.position().offset()) {
      // The truncation may be false, because the committed leader epoch might not be from this log.
      // Seek to the current position; the consumer reports a real truncation again.
      consumer.seek(state.partition, state.input.position());
      return false;
    }
    return !Objects.equals(outOfRange.put(state, offset), offset);
  }

  void forgetLostPosition(PartitionState state) {
    outOfRange.remove(state);
  }

  /**
   * Repositions the partitions whose position is out of range, and pauses the new partitions for
   * which the response is incomplete. Returns the lost records.
   */
  List<PositionChange.Loss> apply(ConsumerClient consumer, Response response) {
    outOfRange.keySet().retainAll(partitions.all());
    suspectEnds.keySet().retainAll(partitions.all());
    foreignEpochs.retainAll(partitions.all());
    validating.retainAll(partitions.all());
    var snapshot = response.snapshot();
    validating.removeIf(state -> snapshot.unstable().contains(state.partition));
    var losses = new ArrayList<PositionChange.Loss>();
    for (var state : List.copyOf(partitions.all())) {
      if (!state.isNew()) {
        relocate(consumer, state, response)
            .flatMap(change -> report(state.partition, change))
            .ifPresent(losses::add);
      } else if (!snapshot.isComplete(state.partition) && !validating.contains(state)) {
        park(consumer, state);
        boolean isUnstable = snapshot.unstable().contains(state.partition);
        state.waits.waitForOffset(
            isUnstable ? WaitReason.UNSTABLE_OFFSET : WaitReason.LEADER, context.now());
      }
    }
    return losses;
  }

  /**
   * Starts the new partitions whose offsets the member's coordinator confirms.
   *
   * @param mustPark whether to {@link #park} the partitions that still have no response, and report
   *     them as waiting; see {@link #competesWithPolls}
   * @return the lost records; empty if the coordinator has not responded
   */
  Optional<List<PositionChange.Loss>> startConfirmed(
      ConsumerClient consumer, Response response, boolean mustPark) {
    var snapshot = response.snapshot();
    var starting =
        partitions.all().stream()
            .filter(state -> state.isNew() && snapshot.isComplete(state.partition))
            .toList();
    confirmation.retain(state -> starting.contains(state) || validating.contains(state));
    boolean hasResponse = confirmation.request(consumer, starting, snapshot);
    var losses = new ArrayList<PositionChange.Loss>();
    for (var state : starting) {
      if (!confirmation.isConfirmed(state, snapshot)) {
        if (confirmation.hasResponse(state)) {
          park(consumer, state);
          state.waits.waitForMatchingOffsets(context.now());
        } else if (mustPark) {
          park(consumer, state);
          state.waits.waitForConfirmation();
        }
      } else if (hasResponse) {
        locate(consumer, state, response)
            .flatMap(change -> report(state.partition, change))
            .ifPresent(losses::add);
      }
    }
    return hasResponse ? Optional.of(losses) : Optional.empty();
  }

  /**
   * Whether the consumer's polls and the {@link OffsetConfirmation} may request committed offsets
   * for different sets of partitions. A consumer with the classic group protocol keeps only one
   * such request pending, so each request replaces the other. This continues until {@link #park}
   * gives the partitions a position, after which the polls stop requesting their offsets.
   */
  boolean competesWithPolls(OffsetSnapshot snapshot) {
    return partitions.all().stream()
        .filter(PartitionState::isNew)
        .map(state -> state.partition)
        .anyMatch(
            partition ->
                !snapshot.isComplete(partition) || !snapshot.committed().containsKey(partition));
  }

  private Optional<PositionChange.Loss> report(Partition partition, PositionChange change) {
    recoveryTracker.offsetJumped(
        new OffsetJump(
            change.kind(),
            partition.topic(),
            partition.number(),
            change.from(),
            change.to().offset(),
            context.now()));
    return change.loss(partition);
  }

  private Optional<PositionChange> locate(
      ConsumerClient consumer, PartitionState state, Response response) {
    var snapshot = response.snapshot();
    var local = localView(state, snapshot);
    outOfRange.remove(state);
    var committed = snapshot.committed().get(state.partition);
    long reached =
        committed == null ? local.formerOffset().orElse(0L) : committed.position().offset();
    int seenEpoch = consumer.highestEpochSeen(state.partition);
    var verified = withVerifiedEnd(state, new Position(reached, seenEpoch), response);
    if (verified.isEmpty()) {
      park(consumer, state);
      state.waits.waitForVerification(suspectEnds.get(state), context.now());
      return Optional.empty();
    }
    if (StartOffsetPolicy.hasForeignEpoch(state.partition, verified.get())) {
      foreignEpochs.add(state);
    }
    var decision = policy.decide(state.partition, verified.get(), local);
    start(consumer, state, decision, verified.get().ranges().get(state.partition).end());
    state.checkpoint.found(committed, snapshot);
    state.partitionCount.found(snapshot);
    state.progress.found(
        committed, snapshot.clusterId(), snapshot.topic(state.partition.topic()).id());
    if (!state.isNew()) {
      suspectEnds.remove(state);
    }
    checkEpoch(state, seenEpoch, verified.get());
    return decision instanceof Reset reset ? Optional.of(reset.change()) : Optional.empty();
  }

  private void checkEpoch(PartitionState state, int seenEpoch, OffsetSnapshot verified) {
    if (verified.logEnd(state.partition).isOfLeaderBefore(seenEpoch)) {
      ignoredLeaders.put(state, verified.hasEpochAboveLeader(state.partition));
      state.requestCommit();
    }
  }

  /**
   * Collects what the worker knows about a partition. An out-of-range report is ignored while the
   * partition is waiting, because its position is then only the placeholder set by {@link #park}.
   */
  private StartOffsetPolicy.LocalView localView(PartitionState state, OffsetSnapshot snapshot) {
    var topic = state.partition.topic();
    return new StartOffsetPolicy.LocalView(
        topics.firstId(topic),
        topics.wasInOtherCluster(state.partition),
        partitions
            .formerOffset(state.partition)
            .filter(known -> known.topicId().equals(snapshot.topic(topic).id()))
            .map(KnownOffset::offset),
        state.waits.isWaiting() ? Optional.empty() : Optional.ofNullable(outOfRange.get(state)),
        state.input.position() != null);
  }

  private void start(
      ConsumerClient consumer, PartitionState state, StartDecision decision, long readableEnd) {
    validating.remove(state);
    switch (decision) {
      case Reset reset -> {
        consumer.seek(state.partition, Position.at(reset.change().to().offset()));
        state.startAt(reset.change().to(), reset.metadata());
      }
      case Resume resume -> {
        if (state.waits.isWaiting()
            || (foreignEpochs.contains(state) && state.input.position() == null)) {
          consumer.seek(state.partition, resume.position());
        }
        state.continueFrom(resume.position(), resume.metadata(), readableEnd);
      }
      case Validate validate -> {
        validating.add(state);
        if (state.waits.isWaiting()) {
          consumer.seek(state.partition, validate.position());
          state.waits.endWaitForOffset();
        }
      }
    }
  }

  private Optional<PositionChange> relocate(
      ConsumerClient consumer, PartitionState state, Response response) {
    boolean isSuspect = suspectEnds.containsKey(state);
    if (!(isSuspect || outOfRange.containsKey(state))
        || !response.snapshot().isComplete(state.partition)) {
      return Optional.empty();
    }
    long reported = outOfRange.getOrDefault(state, Long.MAX_VALUE);
    // The partition's position can be below the reported offset, because fetched records may have
    // been dropped while the log end was being verified.
    long lost = isSuspect ? Math.min(reported, state.input.position().offset()) : reported;
    var verified = withVerifiedEnd(state, Position.at(lost), response);
    if (verified.isEmpty()) {
      consumer.seek(state.partition, Position.at(lost));
      pause(consumer, state);
      state.waits.waitForVerification(suspectEnds.get(state), context.now());
      return Optional.empty();
    }
    outOfRange.remove(state);
    suspectEnds.remove(state);
    state.waits.endWaitForOffset();
    long from = Math.max(lost, state.input.position().offset());
    var change =
        StartOffsetPolicy.intoRange(state.partition, verified.get(), state.input.position(), lost);
    var to = change.map(PositionChange::to).orElse(Position.at(from));
    consumer.seek(state.partition, Position.at(to.offset()));
    if (to.offset() < from) {
      pause(consumer, state);
      state.input.moveBackTo(to);
    } else {
      state.input.moveTo(to);
    }
    return change;
  }

  /**
   * Returns the snapshot with a trustworthy log end for the partition. Empty if the reported log
   * end or leader epoch is below {@code reached} and other brokers have not verified that yet.
   */
  private Optional<OffsetSnapshot> withVerifiedEnd(
      PartitionState state, Position reached, Response response) {
    var snapshot = response.snapshot();
    var reported = snapshot.logEnd(state.partition);
    if (!isBehind(reported, reached) && !suspectEnds.containsKey(state)) {
      return Optional.of(snapshot);
    }
    var verified = response.verifiedEnds().get(state.partition);
    var latest = verified == null ? reported : reported.followedBy(verified);
    var end = suspectEnds.merge(state, latest, LogEnd::followedBy);
    return verified == null && isBehind(end, reached)
        ? Optional.empty()
        : Optional.of(snapshot.withLogEnd(state.partition, end));
  }

  private static boolean isBehind(LogEnd end, Position reached) {
    return end.offset() < reached.offset() || end.isOfLeaderBefore(reached.leaderEpoch());
  }

  /**
   * Pauses a partition at a placeholder position, because the consumer fetches from no partition
   * until all of them have a position.
   */
  private void park(ConsumerClient consumer, PartitionState state) {
    validating.remove(state);
    if (!state.waits.isWaiting()) {
      consumer.seek(state.partition, Position.at(0));
      pause(consumer, state);
      state.input.dropFetched();
    }
  }

  /**
   * Pauses the partition immediately, because the next poll can come before the regular update of
   * paused partitions. Skips a partition that is already paused, because pausing it twice could
   * make the consumer forget its position.
   */
  private static void pause(ConsumerClient consumer, PartitionState state) {
    if (!state.input.isPaused()) {
      consumer.pause(Set.of(state.partition));
      state.input.setPaused(true);
    }
  }
}

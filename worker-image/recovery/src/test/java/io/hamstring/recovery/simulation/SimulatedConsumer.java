package io.hamstring.recovery.simulation;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.GroupMembership;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.client.ReadLimits;
import io.hamstring.recovery.client.RebalanceListener;
import io.hamstring.recovery.client.TimeReader;
import io.hamstring.recovery.simulation.ResponseTimes.Request;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** A consumer. A poll returns some of the available records of each partition, or none. */
final class SimulatedConsumer implements ConsumerClient {

  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

  private final SimulatedClientFactory client;
  private final SimulatedKafka kafka;
  private final Map<Partition, Position> fetchFrom = new TreeMap<>();

  /** Kafka's consumer names a truncation once, and again only after its request timeout. */
  private final Map<Partition, Long> truncationReportedAt = new HashMap<>();

  /** Kafka's consumer ignores a leader whose epoch is below one of a committed offset. */
  private final Map<Partition, Integer> highestEpochs = new HashMap<>();

  private final Set<Partition> paused = new HashSet<>();
  private final SlowOffsetReads slowReads;
  private final Map<Partition, Long> fetchedEnds = new HashMap<>();
  private long nextFetchAt;
  private RebalanceListener listener;
  private SimulatedGroupCoordinator.Member member;

  SimulatedConsumer(SimulatedClientFactory client) {
    this.client = client;
    this.kafka = client.kafka;
    this.slowReads = new SlowOffsetReads(client);
    this.nextFetchAt = kafka.now();
    highestEpochs.putAll(client.epochsOfNextConsumer);
    client.epochsOfNextConsumer.clear();
  }

  @Override
  public void subscribe(RebalanceListener newListener) {
    client.subscribed(this);
    listener = newListener;
  }

  void heartbeat() {
    if (member != null && client.group().knows(member)) {
      member.seenAt = kafka.now();
    }
  }

  @Override
  public PollResult poll(Duration timeout) {
    client.polledWhilePaused |= !paused.isEmpty() && !timeout.isZero();
    client.waitedForRecords |= !timeout.isZero();
    client.longestPoll = timeout.compareTo(client.longestPoll) > 0 ? timeout : client.longestPoll;
    kafka.runOtherActivity();
    if (client.isCutOff()) {
      return PollResult.EMPTY;
    }
    if (member != null && !client.group().knows(member)) {
      if (!member.replaced && kafka.random.nextInt(4) == 0) {
        // A request of the removed member may fail before the consumer learns that it was removed.
        throw new KafkaCallException(FailureKind.MEMBERSHIP_LOST, "unknown member", null);
      }
      var lost = Set.copyOf(member.owned);
      var replaced = member.replaced;
      member = null;
      fetchFrom.clear();
      paused.clear();
      if (replaced) {
        throw new KafkaCallException(
            FailureKind.INSTANCE_FENCED, "another took this instance id", null);
      }
      listener.onPartitionsLost(lost);
      return PollResult.EMPTY;
    }
    if (member == null) {
      member = client.group().join(client.incarnation().instanceId(), client.inputs, kafka.now());
    }
    member.seenAt = kafka.now();
    client.group().serve(member, new PositionUpdater());
    return client.group().knows(member) ? fetch() : PollResult.EMPTY;
  }

  @Override
  public boolean mustJoinAgain() {
    return member != null && client.group().knows(member) && client.joinsAgain();
  }

  @Override
  public void joinAgain() {
    client.joinedAgain = true;
    fetchFrom.forEach(
        (partition, offset) -> {
          if (!paused.contains(partition) && kafka.offset(partition).isEmpty()) {
            throw new AssertionError(
                "joins again before the start of " + partition + " at " + offset + " is committed");
          }
        });
    if (client.group().knows(member)) {
      if (!member.owned.isEmpty()) {
        new PositionUpdater().onPartitionsRevoked(Set.copyOf(member.owned));
      }
      member.leaveForAMoment();
    }
  }

  /** Updates the fetch positions when the assignment changes. */
  private final class PositionUpdater implements RebalanceListener {
    @Override
    public void onPartitionsAssigned(Set<Partition> added) {
      slowReads.assignmentChanged();
      listener.onPartitionsAssigned(added);
    }

    @Override
    public void onPartitionsRevoked(Set<Partition> revoked) {
      long startedAt = kafka.now();
      client.revoking = revoked;
      listener.onPartitionsRevoked(revoked);
      client.revoking = Set.of();
      client.onRevoked.accept(revoked, Duration.ofNanos(kafka.now() - startedAt));
      fetchFrom.keySet().removeAll(revoked);
      paused.removeAll(revoked);
    }

    @Override
    public void onPartitionsLost(Set<Partition> lost) {
      throw new AssertionError("a current member cannot lose partitions");
    }
  }

  private PollResult fetch() {
    if (!client.lateTruncations.isEmpty()) {
      var late = new PollResult(Map.of(), Map.of(), Map.copyOf(client.lateTruncations));
      client.lateTruncations.clear();
      return late;
    }
    if (kafka.now() < nextFetchAt) {
      return PollResult.EMPTY;
    }
    nextFetchAt = kafka.now() + kafka.responseTimes.of(Request.FETCH).toNanos();
    var records = new HashMap<Partition, List<InputRecord>>();
    var positions = new HashMap<Partition, Position>();
    var outOfRange = new TreeMap<Partition, Long>();
    if (areOffsetsUnstable()) {
      // Kafka's consumer fetches nothing before each partition has a position.
      return PollResult.EMPTY;
    }
    for (var partition : member.owned) {
      if (!fetchFrom.containsKey(partition)) {
        var committedOffset = kafka.transactions.committed().get(partition);
        if (committedOffset == null) {
          continue;
        }
        fetchFrom.put(partition, committedOffset.position());
        noteEpoch(partition, committedOffset);
        truncationReportedAt.remove(partition);
      }
      if (highestEpochSeen(partition) > kafka.topics.log(partition).leaderEpoch()) {
        continue;
      }
      long from = fetchFrom.get(partition).offset();
      var log = kafka.topics.log(partition);
      long unchanged = log.unchangedUpTo(fetchFrom.get(partition));
      if (unchanged < from) {
        if (reportsTruncation(partition)) {
          outOfRange.put(partition, unchanged);
        }
        continue;
      }
      // Reported for paused partitions too, because a fetch may have been sent before the pause.
      if (!log.contains(from)) {
        outOfRange.put(partition, from);
        continue;
      }
      if (paused.contains(partition) || kafka.random.nextInt(3) == 0) {
        continue;
      }
      long to = Math.min(log.range().end(), from + kafka.random.nextInt(kafka.maxFetchRecords));
      if (to > from) {
        to = Math.max(to, log.endOfCorruptBatch(to - 1));
        fetchFrom.put(partition, log.positionAt(to));
        positions.put(partition, log.positionAt(to));
        records.put(partition, log.read(from, to));
        fetchedEnds.put(partition, log.range().end());
      }
    }
    return new PollResult(records, positions, outOfRange);
  }

  /** The leader's answer can come before or after that of {@link #readOffsets}. */
  private boolean reportsTruncation(Partition partition) {
    var last = truncationReportedAt.get(partition);
    boolean isDue = last == null || kafka.now() - last > REQUEST_TIMEOUT.toNanos();
    if (!isDue || kafka.random.nextInt(3) > 0) {
      return false;
    }
    truncationReportedAt.put(partition, kafka.now());
    return true;
  }

  private boolean areOffsetsUnstable() {
    return member.owned.stream()
        .anyMatch(
            partition ->
                !fetchFrom.containsKey(partition)
                    && kafka.transactions.pending().contains(partition));
  }

  @Override
  public GroupMembership membership() {
    return member == null
        ? new GroupMembership("group", -1, "", client.incarnation().instanceId(), null)
        : new GroupMembership("group", member.epoch, member.id, member.instanceId, null);
  }

  @Override
  public void pause(Set<Partition> partitions) {
    kafka.pauses++;
    paused.addAll(partitions);
  }

  @Override
  public void resume(Set<Partition> partitions) {
    paused.removeAll(partitions);
  }

  @Override
  public void seek(Partition partition, Position position) {
    truncationReportedAt.remove(partition);
    var before = fetchFrom.put(partition, position);
    if (before != null
        && before.offset() > position.offset()
        && position.offset() > kafka.committed(partition)) {
      client.repeatedReads++;
    }
  }

  @Override
  public OffsetSnapshot readOffsets(Set<Partition> requested, ReadLimits limits) {
    client.call();
    client.hasNewMetadata = false;
    var topics = new TreeMap<String, OffsetSnapshot.Topic>();
    for (var topic : client.inputs) {
      kafka
          .topics
          .id(topic)
          .ifPresent(
              id ->
                  topics.put(
                      topic,
                      new OffsetSnapshot.Topic(
                          id, kafka.topics.partitions(List.of(topic)).size())));
    }
    var ranges = new TreeMap<Partition, OffsetSnapshot.Range>();
    var leaderEpochs = new TreeMap<Partition, Integer>();
    for (var partition : requested) {
      if (kafka.topics.has(partition.topic())) {
        var range = kafka.topics.log(partition).range();
        var end =
            kafka.staleLeaders.staleEnd(partition).orElse(kafka.staleLeaders.inputEnd(partition));
        ranges.put(
            partition,
            new OffsetSnapshot.Range(
                range.start(), Math.min(range.end(), end.offset()), end.offset()));
        leaderEpochs.put(partition, end.leaderEpoch());
      }
    }
    var offsets = kafka.staleCoordinator.respondToAdmin();
    var current =
        new OffsetSnapshot(
            kafka.clusterId(),
            kafka.describesTopics ? topics : Map.of(),
            offsets.committed(),
            offsets.unstable(),
            ranges,
            leaderEpochs);
    return slowReads.deliver(current, limits);
  }

  @Override
  public Duration lastReadTime() {
    return slowReads.lastReadTime();
  }

  @Override
  public Optional<Map<Partition, CommittedOffset>> committedOffsets(Set<Partition> partitions) {
    return slowReads.askCoordinator(partitions, () -> respondToMember(partitions));
  }

  private Optional<Map<Partition, CommittedOffset>> respondToMember(Set<Partition> partitions) {
    if (client.isCutOff()
        || partitions.stream().anyMatch(kafka.transactions.pending()::contains)
        || !kafka.staleCoordinator.membersGetResponse.getAsBoolean()) {
      return Optional.empty();
    }
    var offsets = new TreeMap<>(kafka.transactions.committed());
    offsets.keySet().retainAll(partitions);
    offsets.forEach(this::noteEpoch);
    return Optional.of(offsets);
  }

  private void noteEpoch(Partition partition, CommittedOffset offset) {
    highestEpochs.merge(partition, offset.position().leaderEpoch(), Math::max);
  }

  @Override
  public int highestEpochSeen(Partition partition) {
    return highestEpochs.getOrDefault(partition, -1);
  }

  @Override
  public Map<Partition, LogEnd> verifiedLogEnds(Set<Partition> partitions) {
    client.awaitResponse(Request.LOG_END_VERIFICATION);
    return client.isCutOff()
        ? Map.of()
        : kafka.staleLeaders.verify(partitions, kafka.staleLeaders::inputEnd);
  }

  @Override
  public TimeReader timeReader() {
    return new SimulatedTimeReader(client);
  }

  @Override
  public boolean mayBeRecreated(String topic) {
    return client.hasNewMetadata;
  }

  @Override
  public Duration timeSinceLastResponse() {
    return client.silence();
  }

  @Override
  public void keepConnectionsOpen(Duration timeout) {}

  @Override
  public void wakeUp() {}

  @Override
  public void searchReleasedPartitions() {}

  @Override
  public OptionalLong lag(Partition partition) {
    return OptionalLong.empty();
  }

  @Override
  public OptionalLong knownEnd(Partition partition) {
    var end = fetchedEnds.get(partition);
    return end == null ? OptionalLong.empty() : OptionalLong.of(end);
  }

  @Override
  public Optional<WorkerProblem> problem() {
    return Optional.empty();
  }

  @Override
  public void close(Duration timeout) {
    if (member != null && client.group().knows(member)) {
      listener.onPartitionsRevoked(Set.copyOf(member.owned));
      // During an outage the request to leave is lost.
      if (!client.isCutOff()) {
        client.group().remove(member);
      }
    }
    member = null;
    client.closed(this);
  }
}

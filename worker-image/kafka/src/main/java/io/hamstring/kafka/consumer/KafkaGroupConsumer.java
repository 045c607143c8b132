package io.hamstring.kafka.consumer;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.kafka.admin.KafkaOffsetReader;
import io.hamstring.kafka.common.AuthorizationHints;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.common.KafkaOperation;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.kafka.leader.CurrentLogEndReader;
import io.hamstring.kafka.leader.StaleLeaderWatch;
import io.hamstring.recovery.client.AdaptiveTimeout;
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
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Kafka consumer of a worker. Not thread-safe. */
public final class KafkaGroupConsumer implements ConsumerClient {

  private static final Logger LOG = LoggerFactory.getLogger(KafkaGroupConsumer.class);

  /**
   * How many records per partition a new worker reads to warm up, and in how many polls at most.
   */
  private static final int WARM_UP_RECORDS = 100;

  private static final int WARM_UP_POLLS = 5;
  private static final Duration WARM_UP_POLL_TIMEOUT = Duration.ofMillis(50);
  private static final Duration COORDINATOR_TIMEOUT = Duration.ofMillis(500);

  private final BoundedConsumer consumer;
  private final MemberOffsetReader memberOffsets;
  private final KafkaOffsetReader offsetReader;
  private final OffsetSnapshotReader snapshots;
  private final CurrentLogEndReader currentLogEnds;
  private final AuthorizationHints authorizationHints;
  private final Runnable closeMetrics;
  private final CorruptBatches corruptBatches;
  private final FailedFetches failedFetches;
  private final FetchTimeouts fetchTimeouts;
  private final StaleLeaderWatch staleLeaders;
  private final TimeReader timeReader;
  private final FetchCrashes crashes;
  private final FirstFetches firstFetches;
  private final OversizedBatches oversizedBatches;
  private final InputTopicIds topicIds;
  private final PausedPartitions pausedPartitions;
  private final int maxPollRecords;
  private final Map<TopicPartition, Partition> partitions = new HashMap<>();
  private final UnstableOffsetListener unstableOffsets;

  /** Assigned partitions whose offset has not been stable yet. Another thread reads the offsets. */
  private final Set<Partition> notStarted = ConcurrentHashMap.newKeySet();

  private final Metric incomingBytes;
  private double lastIncomingBytes;
  private long lastResponseNanos = System.nanoTime();
  private volatile RebalanceListenerAdapter listenerAdapter;

  /** As of the latest assignment. */
  private volatile String memberId = "";

  private ReleasedPartitions releasedPartitions;
  private boolean joinsAgain;

  /** Learns which newly assigned partitions wait for a transaction, and when none does. */
  public interface UnstableOffsetListener {
    void partitionsWait(String memberId, Set<Partition> partitions);
  }

  /**
   * @param offsetReader is closed with this consumer
   * @param snapshots is closed with this consumer
   * @param staleLeaders is closed with this consumer
   * @param scans is closed with this consumer
   * @param batchwiseReader is closed with this consumer
   * @param maxKeptResponses how many responses the client may keep for paused partitions
   */
  public KafkaGroupConsumer(
      BoundedConsumer consumer,
      KafkaOffsetReader offsetReader,
      OffsetSnapshotReader snapshots,
      CurrentLogEndReader currentLogEnds,
      StaleLeaderWatch staleLeaders,
      FetchCrashes crashes,
      BatchScans scans,
      BatchwiseReader batchwiseReader,
      InputTopicIds topicIds,
      int maxPollRecords,
      int maxKeptResponses,
      Duration requestTimeout,
      AuthorizationHints authorizationHints,
      UnstableOffsetListener unstableOffsets,
      Runnable closeMetrics) {
    this.unstableOffsets = unstableOffsets;
    this.consumer = consumer;
    this.memberOffsets = new MemberOffsetReader(consumer);
    this.offsetReader = offsetReader;
    this.snapshots = snapshots;
    this.currentLogEnds = currentLogEnds;
    this.staleLeaders = staleLeaders;
    this.timeReader =
        new KafkaTimeReader(
            offsetReader.admin(), staleLeaders.confirmedLogEnds(), authorizationHints.user());
    this.authorizationHints = authorizationHints;
    this.closeMetrics = closeMetrics;
    this.corruptBatches = new CorruptBatches(consumer);
    this.pausedPartitions = new PausedPartitions(consumer, maxKeptResponses);
    this.failedFetches = new FailedFetches(consumer, pausedPartitions);
    this.crashes = crashes;
    this.firstFetches = new FirstFetches(crashes);
    this.oversizedBatches =
        new OversizedBatches(
            consumer, pausedPartitions, crashes, scans, batchwiseReader, this::toPolled);
    this.fetchTimeouts = new FetchTimeouts(requestTimeout, System.nanoTime());
    this.topicIds = topicIds;
    this.maxPollRecords = maxPollRecords;
    this.incomingBytes =
        consumer.metrics().values().stream()
            .filter(metric -> metric.metricName().group().equals("consumer-metrics"))
            .filter(metric -> metric.metricName().name().equals("incoming-byte-total"))
            .findFirst()
            .orElseThrow();
  }

  /** The partitions of all input topics that exist. */
  public Set<Partition> inputPartitions(KafkaOperation operation, Duration timeout) {
    return callKafka(
        operation,
        () ->
            offsetReader.topics().stream()
                .flatMap(topic -> Stream.ofNullable(consumer.partitionsFor(topic, timeout)))
                .flatMap(List::stream)
                .map(info -> new Partition(info.topic(), info.partition()))
                .collect(Collectors.toSet()));
  }

  @Override
  public void keepConnectionsOpen(Duration timeout) {
    var all = inputPartitions(KafkaOperation.READ_OFFSETS, timeout);
    var limits = new ReadLimits(AdaptiveTimeout.after(lastReadTime(), timeout), timeout);
    useConsumerConnections(all, readOffsets(all, limits), timeout);
  }

  /**
   * Sends requests to the group coordinator and all leaders. It does not ask the coordinator for an
   * offset that is unstable, or whose epoch would make the consumer ignore the leader.
   */
  private void useConsumerConnections(
      Set<Partition> all, OffsetSnapshot snapshot, Duration timeout) {
    var harmless =
        all.stream()
            .filter(one -> snapshot.isComplete(one) && !snapshot.hasEpochAboveLeader(one))
            .collect(Collectors.toSet());
    runKafka(
        KafkaOperation.READ_OFFSETS,
        () -> {
          memberOffsets.readOnce(harmless, COORDINATOR_TIMEOUT);
          consumer.endOffsets(KafkaTypeConverter.toKafka(all), timeout);
        });
  }

  /**
   * Runs the code that a member runs for each record and discards the results, so that the classes
   * are loaded. It only reads the latest records from the brokers.
   */
  public void warmUp(Duration timeout) {
    ClassPreloader.loadAll();
    var all = inputPartitions(KafkaOperation.READ_OFFSETS, timeout);
    readLatestRecords(all, readOffsets(all, new ReadLimits(AdaptiveTimeout.MAX, timeout)), timeout);
  }

  /**
   * Like {@link #warmUp}, but reads no records if the brokers need longer than {@code limit}. The
   * admin client then opens its connections while the consumer joins.
   */
  public void warmUpIfQuick(Duration limit, Duration timeout) {
    ClassPreloader.loadAll();
    var all = inputPartitions(KafkaOperation.READ_OFFSETS, limit);
    callKafka(KafkaOperation.READ_OFFSETS, () -> snapshots.readIfQuick(all, limit, timeout))
        .ifPresent(snapshot -> readLatestRecords(all, snapshot, limit));
  }

  private void readLatestRecords(Set<Partition> all, OffsetSnapshot snapshot, Duration timeout) {
    useConsumerConnections(all, snapshot, timeout);
    if (crashes.hasAny()) {
      // One of the latest records may be too large for the heap.
      return;
    }
    crashes.riskBegins();
    var ranges = snapshot.ranges();
    var read = KafkaTypeConverter.toKafka(ranges.keySet());
    runKafka(KafkaOperation.READ_OFFSETS, () -> consumer.assign(read));
    ranges.forEach(
        (partition, range) -> {
          long start = Math.max(range.start(), range.end() - WARM_UP_RECORDS);
          long afterSkip = Math.min(range.end(), afterLastSkip(snapshot, partition));
          seek(partition, Position.at(Math.max(start, afterSkip)));
        });
    try {
      boolean awaitsRecords = ranges.values().stream().anyMatch(one -> one.start() < one.end());
      for (int polls = 0; awaitsRecords && polls < WARM_UP_POLLS; polls++) {
        awaitsRecords = poll(WARM_UP_POLL_TIMEOUT).records().isEmpty();
      }
    } finally {
      runKafka(KafkaOperation.READ_OFFSETS, consumer::unsubscribe);
      // A search for the end of a corrupt batch must not go on after the consumer has joined.
      forget(read);
      crashes.riskEnds();
    }
  }

  /** A skipped record may be too large for the heap, so the warm-up starts after it. */
  private static long afterLastSkip(OffsetSnapshot snapshot, Partition partition) {
    var committed = snapshot.committed().get(partition);
    return committed == null ? 0 : OffsetMetadata.parse(committed.metadata()).lookBackFrom();
  }

  @Override
  public void subscribe(RebalanceListener listener) {
    topicIds.clear();
    listenerAdapter = new RebalanceListenerAdapter(listener, this);
    releasedPartitions = new ReleasedPartitions(offsetReader::describeGroup);
    runKafka(
        KafkaOperation.OPEN_CONSUMER,
        () -> consumer.subscribe(offsetReader.topics(), listenerAdapter));
  }

  @Override
  public void searchReleasedPartitions() {
    releasedPartitions.memberRemoved();
  }

  @Override
  public boolean mustJoinAgain() {
    return releasedPartitions.mustJoinAgain(
        consumer.groupMetadata().memberId(), consumer::assignment);
  }

  /**
   * A static member that unsubscribes keeps its share of the partitions. When it joins again, the
   * broker answers at once with all of them that are free, and the other members notice nothing.
   */
  @Override
  public void joinAgain() {
    if (releasedPartitions.isClassic()) {
      consumer.enforceRebalance();
      return;
    }
    joinsAgain = true;
    runKafka(
        KafkaOperation.POLL,
        () -> {
          // The client would call the listener itself, but only after 100 ms.
          consumer.subscribe(offsetReader.topics());
          listenerAdapter.onPartitionsRevoked(consumer.assignment());
          consumer.unsubscribe();
          consumer.subscribe(offsetReader.topics(), listenerAdapter);
        });
  }

  @Override
  public PollResult poll(Duration timeout) {
    long now = System.nanoTime();
    fetchTimeouts.update(consumer.metrics(), now);
    runKafka(KafkaOperation.POLL, () -> staleLeaders.update(consumer, now));
    var polled = failedFetches.update(pollClient(oversizedBatches.pollTimeout(timeout)));
    var result = callKafka(KafkaOperation.POLL, () -> oversizedBatches.update(polled));
    if (oversizedBatches.isScanning()) {
      firstFetches.begin(now);
    }
    firstFetches.polled(now, this::hasNoLag);
    result
        .positions()
        .forEach((partition, next) -> staleLeaders.movedTo(partition, next.offset(), now));
    return result;
  }

  private boolean hasNoLag() {
    return consumer.assignment().stream().allMatch(one -> lag(partition(one)).orElse(1) == 0);
  }

  private boolean concernsOnePartition(RuntimeException failure) {
    return callKafka(
        KafkaOperation.POLL,
        () ->
            failedFetches.isMoved(failure)
                || corruptBatches.handle(failure)
                || failedFetches.handle(failure));
  }

  private PollResult pollClient(Duration timeout) {
    try {
      boolean isWarmUp = releasedPartitions == null;
      var fetched = consumer.poll(isWarmUp ? timeout : releasedPartitions.pollTimeout(timeout));
      var pollResult = toPolled(fetched);
      pausedPartitions.polled(
          fetched.partitions(), consumer.hasReachedLimit() || fetched.count() >= maxPollRecords);
      return corruptBatches.update(pollResult);
    } catch (OutOfMemoryError fatal) {
      crashes.ranOutOfMemory();
      throw fatal;
    } catch (NoOffsetForPartitionException noOffset) {
      // The recovery core chooses the start of these partitions and moves the consumer there.
      return PollResult.EMPTY;
    } catch (OffsetOutOfRangeException lost) {
      return new PollResult(Map.of(), Map.of(), KafkaTypeConverter.outOfRange(lost));
    } catch (RuntimeException failure) {
      // The recovery core lets a partition with an unstable offset wait, and reports it.
      if (KafkaErrorClassifier.isWakeUp(failure)
          || KafkaErrorClassifier.isUnstableOffset(failure)
          || concernsOnePartition(failure)) {
        return PollResult.EMPTY;
      }
      var failed = authorizationHints.toFailedCall(KafkaOperation.POLL, failure);
      if (joinsAgain && failed.kind() == FailureKind.INSTANCE_FENCED) {
        // The request to leave was lost, so the broker still has the previous membership.
        throw new KafkaCallException(FailureKind.MEMBERSHIP_LOST, failed.getMessage(), failure);
      }
      throw failed;
    }
  }

  @Override
  public void wakeUp() {
    consumer.wakeup();
  }

  @Override
  public GroupMembership membership() {
    var metadata = consumer.groupMetadata();
    return new GroupMembership(
        metadata.groupId(),
        metadata.generationId(),
        metadata.memberId(),
        metadata.groupInstanceId().orElse(null),
        metadata);
  }

  @Override
  public OptionalLong lag(Partition partition) {
    try {
      // A paused partition can have a position behind its end, see PausedPartitions.
      var lag = consumer.currentLag(KafkaTypeConverter.toKafka(partition));
      return lag.orElse(0) < 0 ? OptionalLong.empty() : lag;
    } catch (IllegalStateException | KafkaException unknown) {
      // The partition was just taken away, or the next poll reports the failure.
      return OptionalLong.empty();
    }
  }

  @Override
  public OptionalLong knownEnd(Partition partition) {
    try {
      var name = KafkaTypeConverter.toKafka(partition);
      long position = retryAfterWakeup(() -> consumer.position(name, Duration.ZERO));
      return lag(partition).stream().map(lag -> position + lag).findAny();
    } catch (IllegalStateException | KafkaException unknown) {
      // The partition has no position, or the next poll reports the failure.
      return OptionalLong.empty();
    }
  }

  @Override
  public boolean mayBeRecreated(String topic) {
    return topicIds.isUnconfirmed(topic);
  }

  @Override
  public void pause(Set<Partition> toPause) {
    runKafka(
        KafkaOperation.POLL, () -> oversizedBatches.pause(KafkaTypeConverter.toKafka(toPause)));
  }

  @Override
  public void resume(Set<Partition> toResume) {
    runKafka(
        KafkaOperation.POLL, () -> oversizedBatches.resume(KafkaTypeConverter.toKafka(toResume)));
  }

  @Override
  public void seek(Partition partition, Position position) {
    staleLeaders.movedTo(partition, position.offset(), System.nanoTime());
    runKafka(
        KafkaOperation.READ_OFFSETS,
        () -> {
          corruptBatches.forget(Set.of(KafkaTypeConverter.toKafka(partition)));
          failedFetches.forget(Set.of(KafkaTypeConverter.toKafka(partition)));
          oversizedBatches.startAnew(Set.of(KafkaTypeConverter.toKafka(partition)));
          pausedPartitions.seek(
              KafkaTypeConverter.toKafka(partition), KafkaTypeConverter.toKafka(position, ""));
        });
  }

  @Override
  public OffsetSnapshot readOffsets(Set<Partition> requested, ReadLimits limits) {
    try {
      var snapshot = topicIds.readOffsets(() -> snapshots.read(requested, limits));
      if (listenerAdapter != null) {
        // A poll reads the offsets of each new partition, even if it is revoked before it starts.
        memberOffsets.noteEpochs(requested, snapshot.committed());
        snapshot
            .committed()
            .forEach(
                (partition, offset) ->
                    staleLeaders.startsAt(partition, offset.position().offset()));
      }
      notStarted.removeIf(one -> requested.contains(one) && !snapshot.unstable().contains(one));
      unstableOffsets.partitionsWait(
          memberId, requested.stream().filter(notStarted::contains).collect(Collectors.toSet()));
      return snapshot;
    } catch (RuntimeException failure) {
      throw authorizationHints.toFailedCall(KafkaOperation.READ_OFFSETS, failure);
    }
  }

  @Override
  public Duration lastReadTime() {
    return snapshots.lastReadTime();
  }

  @Override
  public Optional<Map<Partition, CommittedOffset>> committedOffsets(Set<Partition> requested) {
    return callKafka(KafkaOperation.READ_OFFSETS, () -> memberOffsets.poll(requested));
  }

  @Override
  public int highestEpochSeen(Partition partition) {
    return memberOffsets.highestEpoch(partition);
  }

  @Override
  public Map<Partition, LogEnd> verifiedLogEnds(Set<Partition> requested) {
    return currentLogEnds.verify(requested);
  }

  @Override
  public TimeReader timeReader() {
    return timeReader;
  }

  /**
   * The time since any broker sent data. Fetches and heartbeats bring data every few seconds. The
   * time since the last heartbeat is not enough, because a member of a classic group also sends
   * heartbeats to a coordinator that does not respond.
   */
  @Override
  public Duration timeSinceLastResponse() {
    var now = System.nanoTime();
    if (incomingBytes.metricValue() instanceof Double bytes && bytes != lastIncomingBytes) {
      lastIncomingBytes = bytes;
      lastResponseNanos = now;
    }
    return Duration.ofNanos(now - lastResponseNanos);
  }

  @Override
  public Optional<WorkerProblem> problem() {
    return fetchTimeouts.problem();
  }

  @Override
  public void close(Duration timeout) {
    try {
      consumer.close(
          CloseOptions.timeout(timeout)
              .withGroupMembershipOperation(GroupMembershipOperation.LEAVE_GROUP));
    } catch (RuntimeException failure) {
      // The connections are closed even if this fails.
      LOG.debug("closing the consumer", failure);
    } finally {
      topicIds.clear();
      offsetReader.close();
      snapshots.close();
      staleLeaders.close();
      oversizedBatches.close();
      crashes.riskEnds();
      closeMetrics.run();
    }
  }

  private PollResult toPolled(ConsumerRecords<byte[], byte[]> fetched) {
    var next = fetched.nextOffsets();
    if (fetched.isEmpty() && next.isEmpty()) {
      return PollResult.EMPTY;
    }
    var positions = new HashMap<Partition, Position>();
    next.forEach(
        (partition, offset) -> {
          if (!pausedPartitions.isDropped(partition)) {
            positions.put(partition(partition), KafkaTypeConverter.position(offset));
          }
        });
    var records = new HashMap<Partition, List<InputRecord>>();
    for (var partition : fetched.partitions()) {
      if (pausedPartitions.isDropped(partition)) {
        continue;
      }
      var converted = partition(partition);
      var topicId = topicIds.idForRecords(partition.topic());
      var fetchedRecords = fetched.records(partition);
      var wrapped = new ArrayList<InputRecord>(fetchedRecords.size());
      for (var record : fetchedRecords) {
        wrapped.add(new KafkaInputRecord(converted, topicId, record));
      }
      records.put(converted, wrapped);
    }
    return new PollResult(records, positions, Map.of());
  }

  private void forget(Collection<TopicPartition> reassigned) {
    memberOffsets.endTurn();
    pausedPartitions.forget(reassigned);
    oversizedBatches.forget(reassigned);
    corruptBatches.forget(reassigned);
    failedFetches.forget(reassigned);
    staleLeaders.forget(KafkaTypeConverter.fromKafka(reassigned));
    if (notStarted.removeAll(KafkaTypeConverter.fromKafka(reassigned)) && notStarted.isEmpty()) {
      unstableOffsets.partitionsWait(memberId, Set.of());
    }
  }

  private Partition partition(TopicPartition partition) {
    return partitions.computeIfAbsent(partition, KafkaTypeConverter::fromKafka);
  }

  /**
   * Repeats a call that was interrupted by a late {@code wakeup()}, which was meant for the last
   * poll.
   */
  private static <T> T retryAfterWakeup(Supplier<T> request) {
    try {
      return request.get();
    } catch (RuntimeException failure) {
      if (KafkaErrorClassifier.isWakeUp(failure)) {
        return request.get();
      }
      throw failure;
    }
  }

  private void runKafka(KafkaOperation operation, Runnable request) {
    callKafka(
        operation,
        () -> {
          request.run();
          return null;
        });
  }

  private <T> T callKafka(KafkaOperation operation, Supplier<T> request) {
    try {
      return retryAfterWakeup(request);
    } catch (RuntimeException failure) {
      throw authorizationHints.toFailedCall(operation, failure);
    }
  }

  /**
   * Forwards the consumer's rebalance callbacks to the recovery core. By default, Kafka treats lost
   * partitions as revoked, and the worker would commit offsets of partitions that it has lost.
   */
  private record RebalanceListenerAdapter(RebalanceListener listener, KafkaGroupConsumer consumer)
      implements ConsumerRebalanceListener {

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
      consumer.forget(partitions);
      if (!partitions.isEmpty()) {
        consumer.firstFetches.begin(System.nanoTime());
        consumer.oversizedBatches.startAnew(partitions);
      }
      consumer.joinsAgain = false;
      consumer.memberId = consumer.membership().memberId();
      consumer.notStarted.addAll(KafkaTypeConverter.fromKafka(partitions));
      listener.onPartitionsAssigned(KafkaTypeConverter.fromKafka(partitions));
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
      listener.onPartitionsRevoked(KafkaTypeConverter.fromKafka(partitions));
      consumer.forget(partitions);
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
      listener.onPartitionsLost(KafkaTypeConverter.fromKafka(partitions));
      consumer.forget(partitions);
    }
  }
}

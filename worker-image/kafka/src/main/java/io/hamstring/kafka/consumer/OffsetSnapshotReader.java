package io.hamstring.kafka.consumer;

import static io.hamstring.kafka.admin.KafkaOffsetReader.await;
import static io.hamstring.kafka.admin.LeaderWaits.endsBy;

import io.hamstring.kafka.admin.KafkaOffsetReader;
import io.hamstring.kafka.admin.LeaderWaits;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.recovery.client.AdaptiveTimeout;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.ReadLimits;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads {@link OffsetSnapshot}s. Thread-safe.
 *
 * <p>A worker that takes over a partition has to wait for this read. The reader therefore sends its
 * requests all at once. An admin client has only one request in flight per broker, so a second
 * client asks the partition leaders.
 *
 * <p>A slow leader does not hold up the snapshot. Its request continues, and a later read can use
 * the response.
 */
public final class OffsetSnapshotReader implements AutoCloseable {

  /**
   * How long a read waits for the offsets of a partition that has no leader according to the
   * metadata, in case one is being elected.
   */
  private static final Duration ELECTION_WAIT = Duration.ofSeconds(1);

  /**
   * The number of requests that a read sends to each partition leader. A leader answers them one
   * after another, whereas the requests for topic metadata and group offsets can run in parallel.
   * The wait for the leaders is therefore at least this multiple of the time that the parallel
   * requests took.
   */
  private static final int LEADER_REQUESTS = 3;

  private final KafkaOffsetReader reader;
  private final KafkaOffsetReader leaders;
  private final InputTopicDescriber describer;
  private final LeaderWaits slowLeaders = new LeaderWaits();

  /** The latest request for each partition, until a read has used its response. */
  private final Map<Partition, RangeRequest> openRequests = new ConcurrentHashMap<>();

  private volatile Duration lastReadTime = Duration.ZERO;

  private record GroupOffsets(Map<Partition, CommittedOffset> committed, Set<Partition> unstable) {}

  private record LeaderResponse(OffsetSnapshot.Range range, Optional<Integer> epoch) {}

  /**
   * A request to the leader of one partition.
   *
   * @param topics the description of the input topics at the time of the request
   */
  private record RangeRequest(
      CompletableFuture<LeaderResponse> response,
      CompletableFuture<InputTopics> topics,
      long sentAt,
      Duration timeout) {

    boolean isUsable(long notBefore) {
      return sentAt - notBefore >= 0 && !response.isCompletedExceptionally();
    }

    /**
     * Whether the request still applies. A response for a since recreated topic is wrong, and a
     * former leader may never respond.
     */
    boolean fits(Partition partition, InputTopics current) {
      return topics.getNow(InputTopics.NONE).hasSameLeader(partition, current);
    }

    Duration nextTimeout() {
      return response.isCompletedExceptionally()
          ? AdaptiveTimeout.after(timeout, timeout)
          : timeout;
    }
  }

  /**
   * The requests of one read.
   *
   * @param ended completes when the topics and offsets have arrived or failed
   */
  private record Read(
      long sentAt,
      CompletableFuture<InputTopics> topics,
      CompletableFuture<GroupOffsets> offsets,
      CompletableFuture<Duration> ended,
      Map<Partition, RangeRequest> ranges) {}

  /**
   * @param leaderAdmin the client for requests to partition leaders; is closed with this reader
   */
  public OffsetSnapshotReader(KafkaOffsetReader reader, Admin leaderAdmin) {
    this.reader = reader;
    this.leaders = new KafkaOffsetReader(leaderAdmin, reader.group(), reader.topics());
    this.describer = new InputTopicDescriber(reader.admin(), reader.topics());
  }

  /** How long the latest read took, or took to fail, without the wait for leaders. */
  Duration lastReadTime() {
    return lastReadTime;
  }

  public OffsetSnapshot read(Set<Partition> partitions, ReadLimits limits) {
    return collect(send(partitions, limits), limits);
  }

  /**
   * Reads a snapshot, or returns empty if the brokers need longer than {@code wait}. In that case
   * the requests continue until {@code timeout}, so that the connections are open for the next
   * read.
   */
  Optional<OffsetSnapshot> readIfQuick(Set<Partition> partitions, Duration wait, Duration timeout) {
    var limits = new ReadLimits(timeout, wait);
    lastReadTime = wait;
    var read = send(partitions, limits);
    return endsBy(read.ended, read.sentAt + wait.toNanos())
        ? Optional.of(collect(read, limits))
        : Optional.empty();
  }

  private Read send(Set<Partition> partitions, ReadLimits limits) {
    long now = System.nanoTime();
    int millis = (int) limits.timeout().toMillis();
    var offsets = groupOffsets(partitions, millis);
    var before = describer.latest();
    var topics = describer.describe(millis);
    var ranges = new HashMap<>(openRequests);
    ranges.keySet().retainAll(partitions);
    ranges.values().removeIf(open -> !open.isUsable(now - limits.maxAge().toNanos()));
    var missing = new HashSet<>(partitions);
    missing.removeAll(ranges.keySet());
    ranges.putAll(requestRanges(missing, limits, topics.exceptionally(_ -> before), now));
    var ended =
        CompletableFuture.allOf(topics, offsets)
            .handle((_, _) -> noteReadTime(partitions, Duration.ofNanos(System.nanoTime() - now)));
    return new Read(now, topics, offsets, ended, ranges);
  }

  /**
   * Updates {@link #lastReadTime}, from which callers derive their next timeout. A read without
   * partitions is unusually fast, so it can only raise the value.
   */
  private Duration noteReadTime(Set<Partition> partitions, Duration duration) {
    lastReadTime = partitions.isEmpty() ? longer(lastReadTime, duration) : duration;
    return duration;
  }

  private CompletableFuture<GroupOffsets> groupOffsets(Set<Partition> partitions, int millis) {
    if (partitions.isEmpty()) {
      return CompletableFuture.completedFuture(new GroupOffsets(Map.of(), Set.of()));
    }
    return reader
        .listGroupOffsets(KafkaTypeConverter.toKafka(partitions), true, millis)
        .toCompletionStage()
        .toCompletableFuture()
        .thenCompose(
            stable ->
                offsetsOfOthers(stable, millis)
                    .thenApply(others -> combine(partitions, stable, others)));
  }

  /**
   * Reads the offsets of the group's other partitions if a requested one has no offset, because its
   * start position can depend on them.
   */
  private CompletableFuture<Map<TopicPartition, OffsetAndMetadata>> offsetsOfOthers(
      Map<TopicPartition, OffsetAndMetadata> stable, int millis) {
    if (stable.values().stream().allMatch(offset -> offset != null)) {
      return CompletableFuture.completedFuture(Map.of());
    }
    return reader
        .admin()
        .listConsumerGroupOffsets(
            reader.group(), new ListConsumerGroupOffsetsOptions().timeoutMs(millis))
        .partitionsToOffsetAndMetadata()
        .toCompletionStage()
        .toCompletableFuture();
  }

  /**
   * Merges the offsets of the requested partitions ({@code stable}) with those of the group's other
   * partitions. If a requested partition is missing from {@code stable}, its offset is in an open
   * transaction.
   */
  private static GroupOffsets combine(
      Set<Partition> requested,
      Map<TopicPartition, OffsetAndMetadata> stable,
      Map<TopicPartition, OffsetAndMetadata> others) {
    var unstable = new HashSet<>(requested);
    unstable.removeAll(KafkaTypeConverter.fromKafka(stable.keySet()));
    var all = new HashMap<>(others);
    all.putAll(stable);
    var committed = KafkaTypeConverter.committedIn(all);
    return new GroupOffsets(committed, unstable);
  }

  private Map<Partition, RangeRequest> requestRanges(
      Set<Partition> partitions,
      ReadLimits limits,
      CompletableFuture<InputTopics> topics,
      long now) {
    var timeout = AdaptiveTimeout.after(limits.timeout(), limits.leaderWait());
    timeout = limits.awaitsSlowLeaders() ? longer(timeout, LeaderWaits.MAX) : timeout;
    for (var partition : partitions) {
      var earlier = openRequests.get(partition);
      timeout = earlier == null ? timeout : longer(timeout, earlier.nextTimeout());
    }
    int millis = (int) timeout.toMillis();
    var names = KafkaTypeConverter.toKafka(partitions);
    var starts =
        leaders.listOffsets(names, OffsetSpec.earliest(), IsolationLevel.READ_COMMITTED, millis);
    var ends =
        leaders.listOffsets(names, OffsetSpec.latest(), IsolationLevel.READ_COMMITTED, millis);
    var highWatermarks =
        leaders.listOffsets(names, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED, millis);
    var requests = new HashMap<Partition, RangeRequest>();
    for (var name : names) {
      var start = KafkaOffsetReader.responseOf(starts, name);
      var end = KafkaOffsetReader.responseOf(ends, name);
      var latest = KafkaOffsetReader.responseOf(highWatermarks, name);
      var response =
          CompletableFuture.allOf(start, end, latest)
              .thenApply(_ -> responseOf(start.join(), end.join(), latest.join()));
      var partition = KafkaTypeConverter.fromKafka(name);
      requests.put(
          partition,
          new RangeRequest(slowLeaders.measure(partition, response), topics, now, timeout));
    }
    openRequests.putAll(requests);
    return requests;
  }

  private static LeaderResponse responseOf(
      ListOffsetsResultInfo start, ListOffsetsResultInfo end, ListOffsetsResultInfo latest) {
    long highWatermark = Math.max(end.offset(), latest.offset());
    return new LeaderResponse(
        new OffsetSnapshot.Range(start.offset(), end.offset(), highWatermark),
        latest.leaderEpoch());
  }

  private OffsetSnapshot collect(Read read, ReadLimits limits) {
    var leaderWait = longer(limits.leaderWait(), await(read.ended).multipliedBy(LEADER_REQUESTS));
    var topics = await(read.topics);
    var offsets = await(read.offsets);
    var ranges = new HashMap<Partition, OffsetSnapshot.Range>();
    var leaderEpochs = new HashMap<Partition, Integer>();
    read.ranges.forEach(
        (partition, request) -> {
          boolean hasLeader = topics.hasLeader(partition);
          var wait = hasLeader ? leaderWait : ELECTION_WAIT;
          if (request.sentAt != read.sentAt && !request.fits(partition, topics)) {
            openRequests.remove(partition, request);
          } else if (hasLeader && limits.awaitsSlowLeaders()
              ? slowLeaders.endsInTime(partition, request.response, read.sentAt, wait)
              : endsBy(request.response, read.sentAt + wait.toNanos())) {
            take(partition, request)
                .ifPresent(
                    response -> {
                      ranges.put(partition, response.range);
                      response.epoch.ifPresent(epoch -> leaderEpochs.put(partition, epoch));
                    });
          }
        });
    return new OffsetSnapshot(
        topics.clusterId(),
        topics.summaries(),
        offsets.committed,
        offsets.unstable,
        ranges,
        leaderEpochs);
  }

  /**
   * Returns a leader's response. Empty if the request timed out, the topic is missing, or access to
   * it is denied. A timed-out request stays in {@link #openRequests}, because the partition's next
   * request derives a longer timeout from it.
   */
  private Optional<LeaderResponse> take(Partition partition, RangeRequest request) {
    Optional<LeaderResponse> response = Optional.empty();
    try {
      response = Optional.of(await(request.response));
    } catch (KafkaException failed) {
      if (KafkaErrorClassifier.isTimeout(failed)) {
        return response;
      }
      if (!KafkaErrorClassifier.isMissingOrForbiddenTopic(failed)) {
        throw failed;
      }
    }
    openRequests.remove(partition, request);
    return response;
  }

  @Override
  public void close() {
    leaders.close();
  }

  private static Duration longer(Duration left, Duration right) {
    return Collections.max(List.of(left, right));
  }
}

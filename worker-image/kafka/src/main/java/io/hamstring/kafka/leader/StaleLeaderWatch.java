package io.hamstring.kafka.leader;

import io.hamstring.contract.FailureKind;
import io.hamstring.kafka.admin.KafkaOffsetReader;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.kafka.internals.ClusterView;
import io.hamstring.kafka.internals.ClusterView.Leader;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that the consumer fetches from a leader that is cut off from the controller. Such a
 * broker answers fetches without records or errors. The consumer requests metadata only from
 * brokers to which it is connected, so it may never learn of the new leader, and has to be
 * replaced.
 *
 * <p>Used by the consumer's thread, except for {@link #startsAt}. Brokers are asked on another
 * thread, and only about replicated partitions that have been quiet for {@link #QUIET}.
 */
public final class StaleLeaderWatch {

  private static final Logger LOG = LoggerFactory.getLogger(StaleLeaderWatch.class);

  private static final Duration QUIET = Duration.ofSeconds(10);
  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(3);

  /** Longer than {@link #PROBE_INTERVAL}, because each verification opens new connections. */
  private static final Duration VERIFY_INTERVAL = Duration.ofSeconds(9);

  /** The blocking requests of the watch. They leave out what they cannot find out. */
  interface Brokers {

    /** The metadata of some brokers, which are chosen from {@code candidates} where necessary. */
    List<ClusterView> views(Set<String> topics, Set<Node> candidates);

    /** The log ends at the current leaders, found through these brokers. */
    Map<Partition, LogEnd> verifiedLogEnds(Set<Partition> partitions, List<Node> brokers);

    void close();
  }

  /** Learns from which brokers the next clients should get their first metadata. */
  public interface Listener {
    void staleLeaderFound(List<Node> currentBrokers);
  }

  /**
   * A partition for which the consumer and the newest metadata name different leaders.
   *
   * @param cached the consumer's leader, or -1
   * @param brokers the members of the cluster according to that metadata
   */
  private record Mismatch(int cached, Leader current, List<Node> brokers) {}

  /** The result of a probe. The log ends belong to mismatches that the previous one found too. */
  private record Findings(Map<Partition, Mismatch> mismatches, Map<Partition, LogEnd> logEnds) {}

  private final Brokers brokers;
  private final ExecutorService executor;
  private final Listener listener;

  private final Map<Partition, Long> positions = new ConcurrentHashMap<>();
  private final Map<Partition, Long> activeAt = new HashMap<>();
  private Map<Partition, Mismatch> mismatches = Map.of();
  private Future<Findings> probe;
  private long probedAt;
  private long verifiedAt;

  /** Creates the watch. The single-threaded executor and the brokers are closed with it. */
  public StaleLeaderWatch(Brokers brokers, ExecutorService executor, Listener listener, long now) {
    this.brokers = brokers;
    this.executor = executor;
    this.listener = listener;
    probedAt = now;
    verifiedAt = now;
  }

  /** A check of high watermarks that shares the connections of this watch. */
  public ConfirmedLogEnds confirmedLogEnds() {
    return new ConfirmedLogEnds(brokers, executor);
  }

  /** Notes a committed offset, at which the consumer starts unless it is moved. Thread-safe. */
  public void startsAt(Partition partition, long offset) {
    positions.putIfAbsent(partition, offset);
  }

  /** Notes a partition's position after a fetch or a seek. */
  public void movedTo(Partition partition, long offset, long now) {
    if (!Long.valueOf(offset).equals(positions.put(partition, offset))) {
      activeAt.put(partition, now);
    }
  }

  public void forget(Collection<Partition> partitions) {
    positions.keySet().removeAll(partitions);
    activeAt.keySet().removeAll(partitions);
  }

  /**
   * Starts or evaluates a probe, if one is due. Cheap enough for every poll, and never blocks.
   *
   * @throws KafkaCallException if a newer leader has records that the consumer cannot get
   */
  public void update(Consumer<?, ?> consumer, long now) {
    if (probe != null && probe.isDone()) {
      var done = probe;
      probe = null;
      evaluate(KafkaOffsetReader.await(done), consumer, now);
    }
    if (probe == null && now - probedAt >= PROBE_INTERVAL.toNanos()) {
      probedAt = now;
      startProbe(quietPartitions(consumer, now), now);
    }
  }

  private void startProbe(Map<Partition, PartitionInfo> quiet, long now) {
    Map<Partition, Mismatch> toVerify =
        now - verifiedAt >= VERIFY_INTERVAL.toNanos() ? mismatches : Map.of();
    verifiedAt = toVerify.isEmpty() ? verifiedAt : now;
    mismatches = Map.of();
    if (!quiet.isEmpty()) {
      probe = executor.submit(() -> probe(quiet, toVerify));
    }
  }

  /** The consumer's cached metadata for the unpaused partitions that have long fetched nothing. */
  private Map<Partition, PartitionInfo> quietPartitions(Consumer<?, ?> consumer, long now) {
    var quiet = new HashSet<>(KafkaTypeConverter.fromKafka(consumer.assignment()));
    quiet.removeIf(one -> now - activeAt.computeIfAbsent(one, _ -> now) < QUIET.toNanos());
    quiet.removeAll(KafkaTypeConverter.fromKafka(consumer.paused()));
    quiet.retainAll(positions.keySet());
    var cached = new HashMap<Partition, PartitionInfo>();
    for (var topic : topicsOf(quiet)) {
      try {
        Stream.ofNullable(consumer.partitionsFor(topic, Duration.ZERO))
            .flatMap(List::stream)
            .filter(info -> info.replicas().length > 1)
            .forEach(info -> cached.put(new Partition(topic, info.partition()), info));
      } catch (KafkaException unknown) {
        LOG.debug("the consumer has no metadata for topic {}", topic, unknown);
      }
    }
    cached.keySet().retainAll(quiet);
    return cached;
  }

  /**
   * Compares the leaders, on the executor's thread. After an ordinary election, a mismatch lasts
   * only for a moment, so the log end is read only if two probes in a row have found the same one.
   */
  private Findings probe(Map<Partition, PartitionInfo> quiet, Map<Partition, Mismatch> earlier) {
    var replicas =
        quiet.values().stream()
            .flatMap(info -> Stream.of(info.replicas()))
            .filter(broker -> !broker.isEmpty())
            .collect(Collectors.toSet());
    var views = brokers.views(topicsOf(quiet.keySet()), replicas);
    var found = new HashMap<Partition, Mismatch>();
    quiet.forEach(
        (partition, info) ->
            mismatchOf(partition, leaderOf(info), views)
                .ifPresent(mismatch -> found.put(partition, mismatch)));
    var lasting = new HashMap<>(found);
    lasting
        .entrySet()
        .removeIf(
            one ->
                !earlier.containsKey(one.getKey())
                    || !earlier.get(one.getKey()).current.equals(one.getValue().current));
    return new Findings(
        found,
        lasting.isEmpty()
            ? Map.of()
            : brokers.verifiedLogEnds(
                lasting.keySet(), lasting.values().iterator().next().brokers));
  }

  private static Optional<Mismatch> mismatchOf(
      Partition partition, int cached, List<ClusterView> views) {
    return views.stream()
        .filter(view -> view.leaders().containsKey(partition))
        .map(view -> new Mismatch(cached, view.leaders().get(partition), view.brokers()))
        .max(Comparator.comparingInt(newest -> newest.current.epoch()))
        .filter(newest -> newest.current.broker() >= 0 && newest.current.broker() != cached);
  }

  private void evaluate(Findings findings, Consumer<?, ?> consumer, long now) {
    mismatches = findings.mismatches;
    if (findings.logEnds.isEmpty()) {
      return;
    }
    for (var quiet : quietPartitions(consumer, now).entrySet()) {
      var partition = quiet.getKey();
      var end = findings.logEnds.get(partition);
      var mismatch = mismatches.get(partition);
      long position = positions.get(partition);
      if (end != null
          && end.offset() > position
          && end.leaderEpoch() == mismatch.current.epoch()
          && leaderOf(quiet.getValue()) == mismatch.cached) {
        listener.staleLeaderFound(mismatch.brokers);
        throw new KafkaCallException(
            FailureKind.TRANSPORT_LOST,
            "the consumer has not learned that broker %d now leads %s and has records after offset %d, so it is replaced; check whether the former leader is cut off from the controller"
                .formatted(mismatch.current.broker(), partition, position),
            null);
      }
    }
  }

  private static int leaderOf(PartitionInfo info) {
    return info.leader() == null ? -1 : info.leader().id();
  }

  private static Set<String> topicsOf(Set<Partition> partitions) {
    return partitions.stream().map(Partition::topic).collect(Collectors.toSet());
  }

  /** Interrupts a running probe, and closes the connections without waiting for it. */
  public void close() {
    if (probe != null) {
      probe.cancel(true);
    }
    if (!executor.isShutdown()) {
      executor.execute(brokers::close);
      executor.shutdown();
    }
  }
}

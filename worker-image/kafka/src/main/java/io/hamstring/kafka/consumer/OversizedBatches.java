package io.hamstring.kafka.consumer;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.kafka.internals.BatchScanner.Finding;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.client.UnreadableRecords;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a consumer away from a record that does not fit into the heap. After repeated {@link
 * FetchCrashes}, each partition is held, which means paused in the consumer, until a scan has
 * measured its next records. If the scan finds an oversized one, the partition stays held: a {@link
 * BatchwiseReader} reads the records in front of that batch, and {@link UnreadableRecords} take the
 * batch's place. Without crashes, no partition is held. Not thread-safe.
 */
final class OversizedBatches implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(OversizedBatches.class);

  /** How long a poll waits while there is work for held partitions. */
  private static final Duration STEP = Duration.ofMillis(10);

  /** A step reads no further batch after this many bytes. */
  private static final long STEP_BYTES = 1 << 20;

  private final Consumer<byte[], byte[]> consumer;
  private final PausedPartitions pausedPartitions;
  private final FetchCrashes crashes;
  private final BatchScans scans;
  private final BatchwiseReader reader;
  private final Function<ConsumerRecords<byte[], byte[]>, PollResult> converter;
  private final Map<TopicPartition, Held> held = new HashMap<>();
  private final Set<TopicPartition> pausedByCaller = new HashSet<>();

  /** The progress of a held partition. */
  private static final class Held {

    /** Null until the position and the leader are known. */
    CompletableFuture<Map<Partition, Finding>> scan;

    /** Null until the scan has ended. */
    Finding finding;

    long position;
    boolean isReported;
  }

  /**
   * @param scans is closed with this object
   * @param reader is closed with this object
   */
  OversizedBatches(
      Consumer<byte[], byte[]> consumer,
      PausedPartitions pausedPartitions,
      FetchCrashes crashes,
      BatchScans scans,
      BatchwiseReader reader,
      Function<ConsumerRecords<byte[], byte[]>, PollResult> converter) {
    this.consumer = consumer;
    this.pausedPartitions = pausedPartitions;
    this.crashes = crashes;
    this.scans = scans;
    this.reader = reader;
    this.converter = converter;
  }

  /** Must be called when partitions are assigned, and before they are moved. */
  void startAnew(Collection<TopicPartition> partitions) {
    boolean isHeld = partitions.stream().anyMatch(held::containsKey);
    if (crashes.requiresScan() || isHeld) {
      pausedPartitions.resume(partitions);
      consumer.pause(partitions);
      partitions.forEach(partition -> held.put(partition, new Held()));
    }
  }

  /** Forgets partitions that were reassigned. */
  void forget(Collection<TopicPartition> partitions) {
    held.keySet().removeAll(partitions);
    pausedByCaller.removeAll(partitions);
  }

  void pause(Collection<TopicPartition> partitions) {
    pausedByCaller.addAll(partitions);
    pausedPartitions.pause(notHeld(partitions));
  }

  void resume(Collection<TopicPartition> partitions) {
    pausedByCaller.removeAll(partitions);
    pausedPartitions.resume(notHeld(partitions));
  }

  private Collection<TopicPartition> notHeld(Collection<TopicPartition> partitions) {
    return partitions.stream().filter(one -> !held.containsKey(one)).collect(Collectors.toSet());
  }

  /** Whether a partition waits for its scan, so that its first fetch is still to come. */
  boolean isScanning() {
    return !held.isEmpty() && held.values().stream().anyMatch(one -> one.finding == null);
  }

  /** Shortens the timeout of the consumer's poll while a held partition can continue. */
  Duration pollTimeout(Duration timeout) {
    if (held.isEmpty()) {
      return timeout;
    }
    if (nextToRead().isPresent()) {
      return Duration.ZERO;
    }
    return isScanning() && timeout.compareTo(STEP) > 0 ? STEP : timeout;
  }

  /** Must be called with the result of each poll. Adds the records of a held partition. */
  PollResult update(PollResult polled) {
    if (held.isEmpty()) {
      return polled;
    }
    startScans();
    Map.copyOf(held).forEach(this::checkScan);
    return nextToRead().map(partition -> read(partition, polled)).orElse(polled);
  }

  private void startScans() {
    var byLeader = new HashMap<Node, Map<Partition, Long>>();
    held.forEach(
        (partition, state) -> {
          if (state.scan == null) {
            locate(partition, state)
                .ifPresent(
                    leader ->
                        byLeader
                            .computeIfAbsent(leader, _ -> new HashMap<>())
                            .put(KafkaTypeConverter.fromKafka(partition), state.position));
          }
        });
    byLeader.forEach(
        (leader, offsets) -> {
          var scan = scans.start(leader, offsets, crashes.maxRecordBytes());
          offsets.keySet().forEach(one -> held.get(KafkaTypeConverter.toKafka(one)).scan = scan);
        });
  }

  /** Notes the partition's position, and returns its leader. Empty while either is unknown. */
  private Optional<Node> locate(TopicPartition partition, Held state) {
    try {
      state.position = consumer.position(partition, Duration.ZERO);
      return consumer.partitionsFor(partition.topic(), Duration.ZERO).stream()
          .filter(info -> info.partition() == partition.partition())
          .map(PartitionInfo::leader)
          .filter(Objects::nonNull)
          .findFirst();
    } catch (KafkaException unknown) {
      // The next poll finds the position, or reports why there is none.
      return Optional.empty();
    }
  }

  private void checkScan(TopicPartition partition, Held state) {
    if (state.finding != null || state.scan == null || !state.scan.isDone()) {
      return;
    }
    state.finding = state.scan.join().get(KafkaTypeConverter.fromKafka(partition));
    if (state.finding == null) {
      release(partition);
    } else {
      crashes.explained();
    }
  }

  private void release(TopicPartition partition) {
    held.remove(partition);
    if (pausedByCaller.contains(partition)) {
      pausedPartitions.pause(Set.of(partition));
    } else {
      pausedPartitions.resume(Set.of(partition));
    }
  }

  private Optional<TopicPartition> nextToRead() {
    return held.entrySet().stream()
        .filter(one -> one.getValue().finding != null && !one.getValue().isReported)
        .map(Map.Entry::getKey)
        .filter(partition -> !pausedByCaller.contains(partition))
        .findFirst();
  }

  private PollResult read(TopicPartition name, PollResult polled) {
    var partition = KafkaTypeConverter.fromKafka(name);
    var state = held.get(name);
    var records = new ArrayList<InputRecord>();
    var positions = new HashMap<>(polled.positions());
    try {
      readStep(name, state, records).ifPresent(next -> positions.put(partition, next));
    } catch (KafkaException failure) {
      LOG.debug("the group's consumer continues in {}, and reports the failure", name, failure);
      positions.put(partition, Position.at(state.position));
      consumer.seek(name, state.position);
      release(name);
    }
    if (state.position >= state.finding.readableEnd()) {
      state.isReported = true;
      records.add(unreadable(partition, state.finding));
      positions.put(partition, Position.at(state.finding.endOffset()));
      reader.close();
    }
    var all = new HashMap<>(polled.records());
    if (!records.isEmpty()) {
      all.put(partition, records);
    }
    return new PollResult(all, positions, polled.outOfRange(), polled.failures());
  }

  /** Adds the next readable records to {@code records}, and returns the new position, if any. */
  private Optional<Position> readStep(TopicPartition name, Held state, List<InputRecord> records) {
    var partition = KafkaTypeConverter.fromKafka(name);
    long deadline = System.nanoTime() + STEP.toNanos();
    long bytes = 0;
    Position next = null;
    while (state.position < state.finding.readableEnd()
        && bytes < STEP_BYTES
        && System.nanoTime() - deadline < 0) {
      var batch = converter.apply(reader.poll(name, state.position, STEP));
      for (var record : batch.records().getOrDefault(partition, List.of())) {
        records.add(record);
        bytes += record.size();
      }
      next = batch.positions().getOrDefault(partition, next);
      state.position = next == null ? state.position : next.offset();
    }
    return Optional.ofNullable(next);
  }

  private UnreadableRecords unreadable(Partition partition, Finding finding) {
    return new UnreadableRecords(
        partition,
        finding.offset(),
        finding.endOffset(),
        System.currentTimeMillis(),
        ProblemCode.OVERSIZED_BATCH,
        "the worker crashed repeatedly while fetching, and the batch from offset %d to %d contains a record of %d MiB; increase the worker's memory so that its heap of %d MiB grows to at least %d MiB"
            .formatted(
                finding.offset(),
                finding.endOffset() - 1,
                finding.recordBytes() >> 20,
                crashes.heap() >> 20,
                Math.max(2 * crashes.heap(), 5L * finding.recordBytes()) >> 20));
  }

  @Override
  public void close() {
    try (scans) {
      reader.close();
    }
  }
}

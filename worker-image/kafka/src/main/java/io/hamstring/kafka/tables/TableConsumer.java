package io.hamstring.kafka.tables;

import io.hamstring.kafka.admin.CurrentBrokers;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.kafka.consumer.BoundedConsumer;
import io.hamstring.recovery.client.TableClient.ByTopic;
import io.hamstring.recovery.client.TableClient.Cursor;
import io.hamstring.recovery.client.TableClient.Position;
import io.hamstring.recovery.client.TableClient.PositionLost;
import io.hamstring.recovery.client.TableClient.Read;
import io.hamstring.recovery.client.TableClient.ReadFailed;
import io.hamstring.recovery.client.TableClient.Row;
import io.hamstring.recovery.client.TableClient.Rows;
import io.hamstring.recovery.client.TableUnavailableException;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the topics of all lookup tables with one consumer that belongs to no group. Used by one
 * thread at a time, except for {@link #follow}, {@link #wakeUp} and {@link #close}.
 */
final class TableConsumer {

  private static final Logger LOG = LoggerFactory.getLogger(TableConsumer.class);

  private static final Duration POLL = Duration.ofSeconds(5);

  /**
   * The poll timeout while the position of a partition is still unknown. It is short, because a
   * poll does not return early when the consumer finds the beginning of an empty partition.
   */
  private static final Duration LOCATING_POLL = Duration.ofMillis(50);

  /** The position of a partition whose first offset is not known yet. */
  private static final Position BEGINNING = new Position(-1, -1);

  private static final Comparator<Position> BY_OFFSET = Comparator.comparingLong(Position::offset);

  private final Supplier<Map<String, Object>> properties;
  private final Function<Set<String>, ByTopic<String>> topicIds;

  /**
   * Set by each metadata update. The topic IDs are then checked, because the consumer would keep
   * its old positions in a recreated topic. No check is required between updates: the consumer
   * fetches by topic ID, and learns a new ID only from an update.
   */
  private final AtomicBoolean hasNewMetadata = new AtomicBoolean();

  /** The IDs that were requested since the latest metadata update, by topic. */
  private final Map<String, String> currentIds = new HashMap<>();

  private final Function<RuntimeException, TableUnavailableException> failures;

  /** Set while the consumer is in use, so that it is never closed during a call. */
  private final AtomicBoolean inUse = new AtomicBoolean();

  /** Remembers a wake-up, because there may be no consumer yet to receive it. */
  private final AtomicBoolean isWoken = new AtomicBoolean();

  /** The consumer's position in each assigned partition. */
  private final Map<Partition, Position> positions = new HashMap<>();

  /** The partitions in which the consumer has ever had a position. */
  private final Set<Partition> located = new HashSet<>();

  /** The successors of departed leaders, until the next read. */
  private final Map<Partition, Node> newLeaders = new ConcurrentHashMap<>();

  /** Null before the first read and after a failure. */
  private volatile KafkaConsumer<byte[], byte[]> consumer;

  private volatile boolean isClosed;

  TableConsumer(
      Supplier<Map<String, Object>> properties,
      Function<Set<String>, ByTopic<String>> topicIds,
      Function<RuntimeException, TableUnavailableException> failures) {
    this.properties = properties;
    this.topicIds = topicIds;
    this.failures = failures;
  }

  Map<Cursor, Read> read(Set<Cursor> cursors) {
    if (!inUse.compareAndSet(false, true)) {
      // The consumer is being closed.
      return each(cursors, TableConsumer::unchanged);
    }
    try {
      return isClosed ? each(cursors, TableConsumer::unchanged) : fetch(cursors);
    } catch (RuntimeException failure) {
      var affected = topicsOf(failure);
      // Close the consumer. Its replacement reloads the credentials, and fetches the records of the
      // failed call again.
      disconnect();
      Read failed =
          failure instanceof OffsetOutOfRangeException
              ? new PositionLost()
              : new ReadFailed(failures.apply(failure));
      return each(
          cursors,
          cursor ->
              affected.isEmpty() || affected.contains(cursor.topic()) ? failed : unchanged(cursor));
    } finally {
      inUse.set(false);
      disconnectIfClosed();
    }
  }

  /** The topics that a failure names. If it names none, it concerns all. */
  private Set<String> topicsOf(RuntimeException failure) {
    if (failure instanceof OffsetOutOfRangeException lost) {
      return lost.partitions().stream().map(TopicPartition::topic).collect(Collectors.toSet());
    }
    var assigned = Set.copyOf(KafkaTypeConverter.toKafka(positions.keySet()));
    return KafkaErrorClassifier.partitionOf(failure, assigned)
        .map(partition -> Set.of(partition.topic()))
        .orElseGet(() -> KafkaErrorClassifier.unauthorizedTopics(failure));
  }

  private static Map<Cursor, Read> each(Set<Cursor> cursors, Function<Cursor, Read> result) {
    return cursors.stream().collect(Collectors.toMap(Function.identity(), result));
  }

  private static Read unchanged(Cursor cursor) {
    return new Rows(List.of(), cursor.positions(), false);
  }

  private Map<Cursor, Read> fetch(Set<Cursor> cursors) {
    seek(cursors);
    var before = Map.copyOf(positions);
    var fetched = poll();
    var advanced =
        positions.keySet().stream()
            .filter(partition -> !positions.get(partition).equals(before.get(partition)))
            .map(Partition::topic)
            .collect(Collectors.toSet());
    var unidentified = identify(advanced);
    return each(
        cursors,
        cursor -> {
          var topic = cursor.topic();
          if (unidentified.containsKey(topic)) {
            return new ReadFailed(unidentified.get(topic));
          }
          return advanced.contains(topic) && !currentIds.get(topic).equals(cursor.topicId())
              ? new PositionLost()
              : rows(cursor, fetched);
        });
  }

  /** Returns the next records of each partition, and advances the positions. */
  private Map<Partition, List<Row>> poll() {
    var wait = positions.containsValue(BEGINNING) ? LOCATING_POLL : POLL;
    var timeout = isWoken.getAndSet(false) ? Duration.ZERO : wait;
    var polled = unlessCutShort(() -> consumer.poll(timeout)).orElse(ConsumerRecords.empty());
    var fetched = new HashMap<Partition, List<Row>>();
    for (var name : polled.partitions()) {
      var records = polled.records(name);
      var rows = new ArrayList<Row>(records.size());
      // With an iterator, the OpenTelemetry agent would add a span to the trace of each row.
      for (int i = 0; i < records.size(); i++) {
        var record = records.get(i);
        rows.add(
            new Row(
                record.partition(),
                record.offset(),
                record.timestamp(),
                record.key(),
                record.value()));
      }
      var partition = KafkaTypeConverter.fromKafka(name);
      var last = records.getLast();
      fetched.put(partition, rows);
      positions.put(partition, new Position(last.offset() + 1, last.leaderEpoch().orElse(-1)));
    }
    positions.replaceAll(this::pastSkippedRecords);
    return fetched;
  }

  /** The position after any markers, aborted records and gaps that the consumer has skipped. */
  private Position pastSkippedRecords(Partition partition, Position known) {
    var position =
        unlessCutShort(
                () -> consumer.position(KafkaTypeConverter.toKafka(partition), Duration.ZERO))
            .filter(offset -> offset > known.offset())
            .map(offset -> new Position(offset, -1))
            .orElse(known);
    if (!position.equals(BEGINNING)) {
      located.add(partition);
    }
    return position;
  }

  /** Completes {@link #currentIds} for these topics, and returns the failures by topic. */
  private Map<String, TableUnavailableException> identify(Set<String> topics) {
    if (hasNewMetadata.getAndSet(false)) {
      currentIds.clear();
    }
    var unknown = new HashSet<>(topics);
    unknown.removeAll(currentIds.keySet());
    var unidentified = new HashMap<String, TableUnavailableException>();
    if (!unknown.isEmpty()) {
      var ids = topicIds.apply(unknown);
      for (var topic : unknown) {
        try {
          currentIds.put(topic, ids.of(topic));
        } catch (TableUnavailableException failure) {
          unidentified.put(topic, failure);
        }
      }
    }
    return unidentified;
  }

  /** Runs a consumer call, and returns empty if the call times out or is woken up. */
  private static <T> Optional<T> unlessCutShort(Supplier<T> query) {
    try {
      return Optional.of(query.get());
    } catch (KafkaException failure) {
      if (KafkaErrorClassifier.isTimeout(failure) || KafkaErrorClassifier.isWakeUp(failure)) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  /** The fetched records from the cursor on. It can be ahead if two tables have the same topic. */
  private Rows rows(Cursor cursor, Map<Partition, List<Row>> fetched) {
    var rows = new ArrayList<Row>();
    var next = new HashMap<>(cursor.positions());
    for (var partition : cursor.partitions()) {
      long from = next.getOrDefault(partition, BEGINNING).offset();
      for (var row : fetched.getOrDefault(partition, List.of())) {
        if (row.offset() >= from) {
          rows.add(row);
        }
      }
      if (positions.get(partition).offset() > from) {
        next.put(partition, positions.get(partition));
      }
    }
    int count =
        unlessCutShort(() -> consumer.partitionsFor(cursor.topic(), Duration.ZERO).size())
            .orElse(0);
    return new Rows(rows, next, count > cursor.partitions().size());
  }

  /**
   * Assigns the cursors' partitions, each at the position of the cursor that is furthest behind.
   */
  private void seek(Set<Cursor> cursors) {
    var wanted = new HashMap<Partition, Position>();
    for (var cursor : cursors) {
      for (var partition : cursor.partitions()) {
        var position = cursor.positions().getOrDefault(partition, BEGINNING);
        wanted.merge(partition, position, BinaryOperator.minBy(BY_OFFSET));
      }
    }
    connect(wanted);
    if (!wanted.keySet().equals(positions.keySet())) {
      consumer.assign(KafkaTypeConverter.toKafka(wanted.keySet()));
      positions.keySet().retainAll(wanted.keySet());
    }
    wanted.forEach(
        (partition, position) -> {
          var current = positions.get(partition);
          if (current == null || current.offset() != position.offset()) {
            seek(KafkaTypeConverter.toKafka(partition), position);
            positions.put(partition, position);
          }
        });
  }

  private void seek(TopicPartition partition, Position position) {
    if (position.equals(BEGINNING)) {
      consumer.seekToBeginning(List.of(partition));
    } else {
      var epoch = Optional.of(position.leaderEpoch()).filter(known -> known >= 0);
      consumer.seek(partition, new OffsetAndMetadata(position.offset(), epoch, ""));
    }
  }

  /**
   * Replaces the consumer if it can be waiting for a departed leader, or if a table starts over,
   * because the consumer remembers the leader epochs of the former log.
   */
  private void connect(Map<Partition, Position> wanted) {
    var successors = new HashSet<Node>();
    for (var partition : wanted.keySet()) {
      Optional.ofNullable(newLeaders.remove(partition)).ifPresent(successors::add);
    }
    if (!successors.isEmpty()
        || located.stream().anyMatch(partition -> BEGINNING.equals(wanted.get(partition)))) {
      disconnect();
    }
    if (consumer == null) {
      var settings =
          successors.isEmpty()
              ? properties.get()
              : CurrentBrokers.withBootstrap(properties.get(), List.copyOf(successors));
      consumer =
          new BoundedConsumer(
              settings, BoundedConsumer.DEFAULT_POLL_BYTES, () -> hasNewMetadata.set(true));
    }
  }

  /** Makes the next read of these partitions begin at their new leaders. */
  void follow(Map<Partition, Node> successors) {
    newLeaders.putAll(successors);
    wakeUp();
  }

  void wakeUp() {
    isWoken.set(true);
    Optional.ofNullable(consumer).ifPresent(KafkaConsumer::wakeup);
  }

  void close() {
    isClosed = true;
    wakeUp();
    disconnectIfClosed();
  }

  private void disconnectIfClosed() {
    if (isClosed && inUse.compareAndSet(false, true)) {
      try {
        disconnect();
      } finally {
        inUse.set(false);
      }
    }
  }

  @SuppressWarnings("deprecation") // Older clients have only close(Duration).
  private void disconnect() {
    var closing = consumer;
    consumer = null;
    positions.clear();
    located.clear();
    try {
      if (closing != null) {
        closing.close(Duration.ZERO);
      }
    } catch (KafkaException interrupted) {
      LOG.debug("closing the consumer of the lookup tables", interrupted);
    }
  }
}

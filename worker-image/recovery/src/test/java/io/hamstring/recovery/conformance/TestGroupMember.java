package io.hamstring.recovery.conformance;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.recovery.client.ClientFactory;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.GroupMembership;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.client.ProducerClient;
import io.hamstring.recovery.client.ReadLimits;
import io.hamstring.recovery.client.RebalanceListener;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A consumer and a producer that a test controls step by step, with everything they received. */
public final class TestGroupMember implements RebalanceListener, AutoCloseable {

  private static final Duration POLL_TIMEOUT = Duration.ofMillis(20);
  private static final Duration MAX_WAIT = Duration.ofSeconds(40);

  private final Consumer<Duration> advanceTime;
  public final Incarnation incarnation;
  public final ClientFactory clientFactory;
  public final Set<Partition> assigned = new TreeSet<>();
  public final List<String> events = new ArrayList<>();
  public final List<InputRecord> fetched = new ArrayList<>();
  public final Map<Partition, Position> positions = new TreeMap<>();
  public final Map<Partition, Long> outOfRange = new HashMap<>();

  /** Assigned partitions that may have no committed offset. */
  private final Set<Partition> newPartitions = new TreeSet<>();

  public ConsumerClient consumer;
  public ProducerClient producer;

  /**
   * @param advanceTime lets time pass if it is simulated
   */
  public TestGroupMember(Consumer<Duration> advanceTime, TestCluster.TestWorker testWorker) {
    this.advanceTime = advanceTime;
    this.incarnation = testWorker.incarnation();
    this.clientFactory = testWorker.clientFactory();
  }

  /** Opens the producer and then the consumer. */
  public TestGroupMember open() {
    openProducer();
    consumer = open(() -> clientFactory.openConsumer(this));
    return this;
  }

  public void openProducer() {
    producer = open(clientFactory::openProducer);
  }

  /** Tries again if the timeout is too short for a slow machine. */
  private static <T> T open(Supplier<T> client) {
    while (true) {
      try {
        return client.get();
      } catch (KafkaCallException late) {
        if (late.kind() != FailureKind.TRANSPORT_LOST) {
          throw late;
        }
      }
    }
  }

  /**
   * Polls once. Partitions without an offset start at 0. If the member was removed while it fetched
   * its offsets, this poll fails and the next one reports the lost partitions.
   */
  public void poll() {
    advanceTime.accept(POLL_TIMEOUT);
    PollResult pollResult;
    try {
      pollResult = consumer.poll(POLL_TIMEOUT);
    } catch (KafkaCallException failed) {
      if (failed.kind() != FailureKind.MEMBERSHIP_LOST) {
        throw failed;
      }
      return;
    }
    pollResult.records().values().forEach(fetched::addAll);
    positions.putAll(pollResult.positions());
    outOfRange.putAll(pollResult.outOfRange());
    if (!newPartitions.isEmpty()) {
      startNewPartitions();
    }
  }

  private void startNewPartitions() {
    var offsets = readOffsets();
    for (var partition : Set.copyOf(newPartitions)) {
      if (offsets.isComplete(partition)) {
        newPartitions.remove(partition);
        if (!offsets.committed().containsKey(partition)) {
          consumer.seek(partition, Position.at(0));
        }
      }
    }
  }

  public void pollUntil(BooleanSupplier done) {
    pollUntil(done, this);
  }

  /** Polls all members in turn until {@code done}. */
  public static void pollUntil(BooleanSupplier done, TestGroupMember... members) {
    long began = System.nanoTime();
    while (!done.getAsBoolean()) {
      if (System.nanoTime() - began > MAX_WAIT.toNanos()) {
        var seen = new StringBuilder("the expected state was not reached within " + MAX_WAIT);
        for (var testGroupMember : members) {
          seen.append("; ").append(testGroupMember);
        }
        throw new AssertionError(seen);
      }
      for (var testGroupMember : members) {
        testGroupMember.poll();
      }
    }
  }

  /** Polls until it fails and returns the failure. */
  public static KafkaCallException pollToFailure(TestGroupMember... members) {
    try {
      pollUntil(() -> false, members);
      throw new AssertionError("polling did not fail");
    } catch (KafkaCallException failed) {
      return failed;
    }
  }

  /** Polls until there are {@code count} records. */
  public void fetch(int count) {
    pollUntil(() -> fetched.size() >= count);
  }

  /** Begins a transaction, copies all records to {@code topic} and adds the offsets. */
  public void copyAll(String topic) {
    producer.beginTransaction();
    fetched.forEach(record -> producer.send(copy(topic, record, record.value())));
    sendOffsets(consumer.membership());
  }

  /** Adds the current positions to the transaction. */
  public void sendOffsets(GroupMembership groupMembership) {
    var offsets = new HashMap<Partition, CommittedOffset>();
    positions.forEach(
        (partition, position) -> offsets.put(partition, new CommittedOffset(position, "")));
    producer.sendOffsets(offsets, groupMembership);
  }

  /** A copy of a record for {@code topic}. */
  public static OutputRecord copy(String topic, InputRecord source, byte[] value) {
    return new OutputRecord(topic, null, value, List.of(), source, 0);
  }

  /** What the brokers say about the assigned partitions. */
  public OffsetSnapshot readOffsets() {
    return consumer.readOffsets(assigned, new ReadLimits(MAX_WAIT, MAX_WAIT));
  }

  /** The values of the fetched records. */
  public List<String> values() {
    return values(fetched.stream());
  }

  /** The values of the fetched records of a partition. */
  public List<String> values(Partition partition) {
    return values(fetched.stream().filter(record -> record.partition().equals(partition)));
  }

  private static List<String> values(Stream<InputRecord> records) {
    return records
        .map(InputRecord::value)
        .map(value -> value == null ? null : new String(value, StandardCharsets.UTF_8))
        .toList();
  }

  @Override
  public void onPartitionsAssigned(Set<Partition> added) {
    assigned.addAll(added);
    newPartitions.addAll(added);
    events.add("assigned " + added.size());
  }

  @Override
  public void onPartitionsRevoked(Set<Partition> revoked) {
    removed(revoked);
    events.add("revoked " + revoked.size());
  }

  @Override
  public void onPartitionsLost(Set<Partition> removed) {
    removed(removed);
    events.add("lost " + removed.size());
  }

  private void removed(Set<Partition> removed) {
    assigned.removeAll(removed);
    newPartitions.removeAll(removed);
    positions.keySet().removeAll(removed);
    fetched.removeIf(record -> removed.contains(record.partition()));
  }

  @Override
  public String toString() {
    return incarnation.instanceId() + " " + events + " " + positions + " " + values();
  }

  @Override
  public void close() {
    if (consumer != null) {
      consumer.close(Duration.ofSeconds(10));
      consumer = null;
    }
    if (producer != null) {
      producer.close(Duration.ZERO);
      producer = null;
    }
  }
}

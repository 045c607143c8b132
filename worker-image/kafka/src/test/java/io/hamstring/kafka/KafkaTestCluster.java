package io.hamstring.kafka;

import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.kafka.factory.KafkaClientFactory;
import io.hamstring.kafka.membership.RestartCounter;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.conformance.TestCluster;
import io.hamstring.recovery.conformance.TestCluster.TestTimeouts;
import io.hamstring.recovery.conformance.TestGroupMember;
import io.hamstring.stage.Partition;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs the conformance tests with a real broker and its own consumer group. */
public final class KafkaTestCluster implements TestCluster {

  private static final AtomicInteger GROUPS = new AtomicInteger();

  private final TestKafka kafka;
  private final Group kind;
  private final Path folder;
  private final String group;
  private final Map<String, Integer> sizes = new HashMap<>();
  private int pods;

  /**
   * The properties of the group.
   *
   * @param forgivesOlderEpochs whether the broker accepts commits with an older member epoch if the
   *     partition's own epoch matches
   */
  public record Group(GroupProtocol protocol, boolean isEager, boolean acceptsOlderEpochs) {}

  public KafkaTestCluster(TestKafka kafka, Group kind, Path folder) {
    this(kafka, kind, folder, "group-" + GROUPS.incrementAndGet());
  }

  KafkaTestCluster(TestKafka kafka, Group kind, Path folder, String group) {
    this.group = group;
    this.kafka = kafka;
    this.kind = kind;
    this.folder = folder;
  }

  /** The settings of the group's workers. */
  TestWorkerSettings settings(TestTimeouts testTimeouts, List<String> inputs) {
    var settings =
        TestWorkerSettings.readingFrom(
                kafka.broker().bootstrapServers(), kind.protocol(), inputs.toArray(String[]::new))
            .withGroup(group)
            // Only a missing topic of the settings is a failure of the whole worker.
            .withDeadLetterTopic("no-such-topic")
            .withTimeouts(timeouts(testTimeouts));
    return kind.isEager()
        ? settings.withConsumer(
            Map.of(
                "partition.assignment.strategy", "org.apache.kafka.clients.consumer.RangeAssignor"))
        : settings;
  }

  private static Timeouts timeouts(TestTimeouts testTimeouts) {
    var patient = TestWorkerSettings.LONG_TIMEOUTS;
    var message = testTimeouts.call().plusSeconds(1);
    return new Timeouts(
        patient.maxPollInterval(),
        patient.session(),
        testTimeouts.transaction(),
        testTimeouts.call(),
        message.compareTo(testTimeouts.transaction()) < 0 ? message : testTimeouts.transaction(),
        patient.commitRetry(),
        patient.shutdown());
  }

  @Override
  public TestWorker worker(
      String name, long restart, TestTimeouts testTimeouts, List<String> inputs) {
    var settings = settings(testTimeouts, inputs).settings();
    var restartCounter = restartCounter(folder.resolve("pod-" + ++pods), restart);
    return worker(name, settings, restartCounter);
  }

  private static TestWorker worker(
      String name, WorkerSettings settings, RestartCounter restartCounter) {
    var incarnation = TestWorkerSettings.incarnation(name).withRestart(restartCounter.current());
    return new TestWorker(
        incarnation,
        new KafkaClientFactory(settings, incarnation, restartCounter, new SimpleMeterRegistry()));
  }

  /** The member of a single worker, without open clients. */
  static TestGroupMember member(TestWorkerSettings settings, RestartCounter restartCounter) {
    return new TestGroupMember(time -> {}, worker("pod", settings.settings(), restartCounter));
  }

  private static RestartCounter restartCounter(Path state, long restart) {
    try {
      var restartCounter = RestartCounter.openAndIncrement(state, Instant.EPOCH);
      while (restartCounter.current() < restart) {
        restartCounter = RestartCounter.openAndIncrement(state, Instant.EPOCH);
      }
      return restartCounter;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Real time passes by itself. */
  @Override
  public void advanceTime(Duration time) {}

  @Override
  public void awaitArrival(Partition partition) {
    kafka.awaitWritten(partition.topic(), partition.number(), 1);
  }

  @Override
  public boolean acceptsOlderEpochs() {
    return kind.acceptsOlderEpochs();
  }

  @Override
  public boolean isEager() {
    return kind.isEager();
  }

  @Override
  public String createTopic(int partitions) {
    return named(kafka.createTopic(partitions), partitions);
  }

  @Override
  public String createTopicWithRecordLimit(int maxRecordBytes) {
    return named(
        kafka.createTopic(1, Map.of("max.message.bytes", Integer.toString(maxRecordBytes))), 1);
  }

  private String named(String topic, int partitions) {
    sizes.put(topic, partitions);
    return topic;
  }

  @Override
  public void recreateTopic(String topic) {
    kafka.recreateTopic(topic, sizes.get(topic));
  }

  @Override
  public void addPartitions(String topic, int partitions) {
    kafka.addPartitions(topic, partitions);
  }

  @Override
  public void write(Partition partition, String... values) {
    kafka.write(partition.topic(), partition.number(), values);
  }

  @Override
  public void writeBatch(Partition partition, String... values) {
    kafka.writeBatch(partition.topic(), partition.number(), values);
  }

  @Override
  public void corruptBatch(Partition partition, long offset, long endOffset) {
    kafka.corruptBatch(partition.topic(), partition.number(), offset);
  }

  @Override
  public OpenTransaction writeInOpenTransaction(Partition partition, String... values) {
    var writer = kafka.beginTransaction(partition.topic(), partition.number(), values);
    return committed -> {
      try (writer) {
        if (committed) {
          writer.commitTransaction();
        } else {
          writer.abortTransaction();
        }
      }
    };
  }

  @Override
  public void deleteRecordsBefore(Partition partition, long offset) {
    kafka.deleteRecordsBefore(partition.topic(), partition.number(), offset);
  }

  @Override
  public void removeStaticMember(String instanceId) {
    kafka.removeMember(group, instanceId);
  }

  @Override
  public void fenceProducer(String transactionalId) {
    kafka.fenceProducer(transactionalId);
  }

  @Override
  public void setOffset(Partition partition, long offset) {
    kafka.setCommittedOffset(group, partition.topic(), partition.number(), offset);
  }

  @Override
  public List<String> values(String topic) {
    return kafka.values(topic);
  }

  @Override
  public Optional<CommittedOffset> committedOffset(Partition partition) {
    return Optional.ofNullable(
            kafka.committedOffsets(group, partition.topic()).get(partition.number()))
        .map(offset -> new CommittedOffset(KafkaTypeConverter.position(offset), offset.metadata()));
  }

  @Override
  public void setOutage(boolean now) {
    if (now) {
      kafka.broker().pause();
    } else {
      kafka.broker().resume();
    }
  }

  @Override
  public void close() {
    kafka.broker().resume();
  }
}

package io.hamstring.bench.support;

import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A broker process, and the client calls that measurements need. */
public final class BenchBroker implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private final BrokerProcess process;
  private final Admin admin;
  private final Map<String, Integer> partitionCounts = new HashMap<>();
  private int numberedTopics;

  private BenchBroker(BrokerProcess process) {
    this.process = process;
    admin = Admin.create(Map.of("bootstrap.servers", servers(), "retry.backoff.ms", 10));
  }

  public static BenchBroker start(BrokerOptions options) {
    return new BenchBroker(BrokerProcess.start(options));
  }

  public String servers() {
    return process.bootstrapServers();
  }

  public long pid() {
    return process.pid();
  }

  /**
   * Kills the broker, calls {@code change} with its data directory, and starts the broker again.
   */
  public void restartAround(Consumer<Path> change) {
    process.kill();
    change.accept(process.dataFolder());
    process.start();
  }

  /** Creates a topic whose name is {@code prefix} and a new number. */
  public String newTopic(String prefix, int partitions) {
    var name = prefix + "-" + ++numberedTopics;
    createTopic(name, partitions);
    return name;
  }

  public void createTopic(String name, int partitions) {
    createTopic(name, partitions, Map.of());
  }

  /**
   * Creates a topic, and waits until the broker leads all partitions. Otherwise the broker could
   * reject a producer's first batch but accept the second, and the producer would retry the first
   * until its delivery timeout.
   */
  public void createTopic(String name, int partitions, Map<String, String> config) {
    var topic = new NewTopic(name, partitions, (short) 1).configs(config);
    join(admin.createTopics(List.of(topic)).all());
    partitionCounts.put(name, partitions);
    await()
        .pollInSameThread()
        .pollInterval(POLL_INTERVAL)
        .atMost(TIMEOUT)
        .ignoreExceptionsMatching(failure -> failure.getCause() instanceof RetriableException)
        .until(() -> highWatermarks(name).size() == partitions);
  }

  public void deleteTopics(Collection<String> names) {
    join(admin.deleteTopics(names).all());
  }

  /** The names of all topics that begin with {@code prefix}. */
  public List<String> topics(String prefix) {
    return join(admin.listTopics().names()).stream().filter(n -> n.startsWith(prefix)).toList();
  }

  /** The size of all partitions on the disk. */
  public long storedBytes() {
    var brokers = join(admin.describeCluster().nodes()).stream().map(Node::id).toList();
    return join(admin.describeLogDirs(brokers).allDescriptions()).values().stream()
        .flatMap(folders -> folders.values().stream())
        .flatMap(folder -> folder.replicaInfos().values().stream())
        .mapToLong(ReplicaInfo::size)
        .sum();
  }

  /** The committed offsets of a group; empty while the group is not known. */
  public Map<TopicPartition, Long> committedOffsets(String group) {
    var offsets = new HashMap<TopicPartition, Long>();
    committed(group)
        .forEach(
            (partition, committed) ->
                offsets.put(partition, committed == null ? 0 : committed.offset()));
    return offsets;
  }

  /** Like {@link #committedOffsets}, with the metadata of each offset. */
  public Map<TopicPartition, OffsetAndMetadata> committed(String group) {
    return join(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
  }

  /** Sets an offset of a group without members, as Kafka's tools do. */
  public void setOffset(String group, TopicPartition partition, long offset) {
    var offsets = Map.of(partition, new OffsetAndMetadata(offset));
    join(admin.alterConsumerGroupOffsets(group, offsets).all());
  }

  /**
   * The number of transactions that the producers of a topic have committed or aborted. It is the
   * sum of the producer epochs, because each transaction increments its producer's epoch (KIP-890).
   */
  public long transactions(String topic) {
    var epochs = new HashMap<Long, Integer>();
    for (var partition : join(admin.describeProducers(partitions(topic)).all()).values()) {
      for (ProducerState producer : partition.activeProducers()) {
        epochs.merge(producer.producerId(), producer.producerEpoch(), Math::max);
      }
    }
    return epochs.values().stream().mapToLong(Integer::longValue).sum();
  }

  /** Writes the records with the numbers from 0 to {@code count} - 1. */
  public void write(int count, IntFunction<ProducerRecord<byte[], byte[]>> records) {
    var failure = new AtomicReference<Exception>();
    try (var producer = producer(20)) {
      for (int i = 0; i < count; i++) {
        producer.send(records.apply(i), (_, thrown) -> failure.compareAndSet(null, thrown));
      }
    }
    if (failure.get() != null) {
      throw new IllegalStateException("cannot write the input", failure.get());
    }
  }

  public KafkaProducer<byte[], byte[]> producer(int lingerMillis) {
    return producer(lingerMillis, 128 * 1024);
  }

  public KafkaProducer<byte[], byte[]> producer(int lingerMillis, int batchBytes) {
    return new KafkaProducer<>(
        Map.of("bootstrap.servers", servers(), "linger.ms", lingerMillis, "batch.size", batchBytes),
        new ByteArraySerializer(),
        new ByteArraySerializer());
  }

  /** Reads all committed records of a topic, and waits for transactions that are still open. */
  public void read(String topic, Consumer<ConsumerRecord<byte[], byte[]>> action) {
    try (var reader = reader(topic, POLL_INTERVAL)) {
      readToEnd(topic, reader, action);
    }
  }

  /** Like {@link #read}, from the position of a {@link #reader}. */
  public void readToEnd(
      String topic,
      KafkaConsumer<byte[], byte[]> reader,
      Consumer<ConsumerRecord<byte[], byte[]>> action) {
    var ends = highWatermarks(topic).entrySet();
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (ends.stream().anyMatch(end -> reader.position(end.getKey()) < end.getValue())) {
      if (System.nanoTime() - deadline > 0) {
        throw new IllegalStateException("cannot read " + topic + " to its end in " + TIMEOUT);
      }
      reader.poll(POLL_INTERVAL).forEach(action);
    }
  }

  /**
   * A {@code read_committed} consumer at the beginning of a topic.
   *
   * @param fetchWait the {@code fetch.max.wait.ms}; closing the consumer can take this long too
   */
  public KafkaConsumer<byte[], byte[]> reader(String topic, Duration fetchWait) {
    var reader =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers",
                servers(),
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                (int) fetchWait.toMillis(),
                "max.poll.records",
                5_000),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer());
    reader.assign(partitions(topic));
    return reader;
  }

  public Map<TopicPartition, Long> highWatermarks(String topic) {
    var request = new HashMap<TopicPartition, OffsetSpec>();
    partitions(topic).forEach(partition -> request.put(partition, OffsetSpec.latest()));
    var ends = new HashMap<TopicPartition, Long>();
    join(admin.listOffsets(request).all())
        .forEach((partition, end) -> ends.put(partition, end.offset()));
    return ends;
  }

  public int partitionCount(String topic) {
    return partitionCounts.get(topic);
  }

  private List<TopicPartition> partitions(String topic) {
    return IntStream.range(0, partitionCount(topic))
        .mapToObj(number -> new TopicPartition(topic, number))
        .toList();
  }

  private static <T> T join(KafkaFuture<T> answer) {
    try {
      return answer.toCompletionStage().toCompletableFuture().join();
    } catch (CompletionException failed) {
      throw new IllegalStateException("a request to the broker failed", failed.getCause());
    }
  }

  @Override
  public void close() {
    try (process) {
      admin.close(Duration.ZERO);
    }
  }

  /** The sum of the group's committed offsets. */
  public long committedRecords(String group) {
    return committedOffsets(group).values().stream().mapToLong(Long::longValue).sum();
  }
}

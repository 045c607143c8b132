package io.hamstring.bench.candidate;

import io.hamstring.bench.workload.Work;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.processor.api.FixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorContext;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/**
 * Kafka Streams with {@code exactly_once_v2} and the same Kafka client settings as Hamstring's
 * library.
 */
public record StreamsCandidate(
    String name, int threads, Duration commitInterval, Step step, ClientSettings clients)
    implements Candidate {

  /** The name prefix of all Streams candidates. */
  public static final String PREFIX = "streams";

  private static final String STORE = "counts";
  private static final int LARGE_BATCH_BYTES = 256 << 10;

  /** The part of the topology between the input and the output topic. */
  public interface Step {
    KStream<byte[], byte[]> add(StreamsBuilder builder, KStream<byte[], byte[]> input);
  }

  public static Step mapping(UnaryOperator<byte[]> function) {
    return (_, input) -> input.mapValues(value -> function.apply(value));
  }

  /**
   * Counts the records of each key in an in-memory store with a changelog, and writes a result for
   * each.
   *
   * @param cached whether a cache combines the changelog records of a key until the commit
   * @param result makes the output from the record's value and the count
   */
  public static Step counting(boolean cached, BinaryOperator<byte[]> result) {
    return (builder, input) -> {
      var store =
          Stores.keyValueStoreBuilder(
              Stores.inMemoryKeyValueStore(STORE), Serdes.Bytes(), Serdes.ByteArray());
      builder.addStateStore(cached ? store.withCachingEnabled() : store);
      return input.processValues(() -> new Counter(result), STORE);
    };
  }

  /**
   * Four variants of this candidate: with Hamstring's producer settings, with the Kafka Streams
   * default of 100 for {@code linger.ms}, with a larger {@code batch.size}, and with both changes.
   * Which variant is fastest depends on the workload.
   */
  public List<Candidate> withEachSetting() {
    var ownLinger = clients.withoutLinger();
    return List.of(
        this,
        with("-linger", ownLinger),
        with("-batch", clients.withBatchSize(LARGE_BATCH_BYTES)),
        with("-linger-batch", ownLinger.withBatchSize(LARGE_BATCH_BYTES)));
  }

  private Candidate with(String suffix, ClientSettings settings) {
    return new StreamsCandidate(name + suffix, threads, commitInterval, step, settings);
  }

  @Override
  public RunningTask start(CopyTask task) {
    var builder = new StreamsBuilder();
    step.add(builder, builder.stream(task.inputTopic())).to(task.outputTopic());
    var streams = new KafkaStreams(builder.build(), properties(task));
    streams.start();
    return new RunningTask() {
      @Override
      public boolean isBalanced() {
        return streams.state() == KafkaStreams.State.RUNNING
            && streams.metadataForLocalThreads().stream()
                .noneMatch(thread -> thread.activeTasks().isEmpty());
      }

      @Override
      public void close() {
        if (!streams.close(Duration.ofMinutes(1))
            || streams.state() != KafkaStreams.State.NOT_RUNNING) {
          throw new IllegalStateException("it failed or does not stop");
        }
      }
    };
  }

  private Properties properties(CopyTask task) {
    var properties = new Properties();
    properties.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, task.bootstrapServers());
    properties.put(StreamsConfig.APPLICATION_ID_CONFIG, task.group());
    properties.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
    properties.put(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, commitInterval.toMillis());
    properties.put(StreamsConfig.NUM_STREAM_THREADS_CONFIG, threads);
    properties.put(StreamsConfig.STATE_DIR_CONFIG, task.folder().toString());
    properties.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.ByteArraySerde.class);
    properties.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.ByteArraySerde.class);
    properties.put(StreamsConfig.METRIC_REPORTER_CLASSES_CONFIG, "");
    clients.consumer().forEach((n, v) -> properties.put(StreamsConfig.mainConsumerPrefix(n), v));
    clients.producer().forEach((n, v) -> properties.put(StreamsConfig.producerPrefix(n), v));
    // Streams requires this setting as a top-level boolean, and passes it on to its clients.
    var push = StreamsConfig.ENABLE_METRICS_PUSH_CONFIG;
    properties.remove(StreamsConfig.mainConsumerPrefix(push));
    properties.remove(StreamsConfig.producerPrefix(push));
    properties.put(push, false);
    return properties;
  }

  private static final class Counter implements FixedKeyProcessor<byte[], byte[], byte[]> {

    private final BinaryOperator<byte[]> result;
    private FixedKeyProcessorContext<byte[], byte[]> context;
    private KeyValueStore<Bytes, byte[]> store;

    Counter(BinaryOperator<byte[]> result) {
      this.result = result;
    }

    @Override
    public void init(FixedKeyProcessorContext<byte[], byte[]> given) {
      context = given;
      store = given.getStateStore(STORE);
    }

    @Override
    public void process(FixedKeyRecord<byte[], byte[]> record) {
      var key = Bytes.wrap(record.key());
      var count = Work.increment(store.get(key));
      store.put(key, count);
      context.forward(record.withValue(result.apply(record.value(), count)));
    }
  }
}

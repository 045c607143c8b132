package io.hamstring.kafka;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Writes about 100 records per second to a topic, one partition after the other, until it is
 * stopped, even during outages. A record's key is the number of its partition, and its value begins
 * with a number that grows with each record. Both together are the record's ID, which stays unique
 * if the topic is recreated.
 */
public final class RecordFeed implements AutoCloseable {

  private static final Duration PAUSE = Duration.ofMillis(10);

  private final String servers;
  private final String topic;
  private final int partitions;
  private final Duration pause;
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final Thread thread = new Thread(this::write, "feed");
  private KafkaProducer<byte[], byte[]> producer;
  private long written;
  private volatile boolean stopped;

  private RecordFeed(String servers, String topic, int partitions, Duration pause) {
    this.pause = pause;
    this.servers = servers;
    this.topic = topic;
    this.partitions = partitions;
    this.producer = newProducer();
  }

  private KafkaProducer<byte[], byte[]> newProducer() {
    return new KafkaProducer<>(
        Map.<String, Object>of(
            "bootstrap.servers", servers,
            "max.block.ms", "120000",
            "linger.ms", "5",
            "batch.size", "500000"),
        new ByteArraySerializer(),
        new ByteArraySerializer());
  }

  public static RecordFeed into(String servers, String topic, int partitions) {
    return into(servers, topic, partitions, PAUSE);
  }

  /** A feed with another pause between its records. */
  public static RecordFeed into(String servers, String topic, int partitions, Duration pause) {
    var recordFeed = new RecordFeed(servers, topic, partitions, pause);
    recordFeed.thread.setDaemon(true);
    recordFeed.thread.start();
    return recordFeed;
  }

  /** The IDs of the records acknowledged since the last call of {@link #drain}. */
  public Set<String> acknowledged() {
    return acknowledged;
  }

  /** The IDs of the records acknowledged since the last call. */
  public Set<String> drain() {
    var ids = Set.copyOf(acknowledged);
    acknowledged.removeAll(ids);
    return ids;
  }

  /** Waits until all records are acknowledged, and writes no others while {@code action} runs. */
  public synchronized void pauseWhile(Runnable action) {
    producer.flush();
    action.run();
    // A producer may need long to find out that its topic was recreated.
    producer.close(Duration.ZERO);
    producer = newProducer();
  }

  /** Writes {@code records} records of {@code size} bytes to each partition of a range. */
  public synchronized void writeBacklog(
      int firstPartition, int endPartition, int records, int size) {
    for (int partition = firstPartition; partition < endPartition; partition++) {
      for (int i = 0; i < records; i++) {
        send(partition, size);
      }
    }
    producer.flush();
  }

  /** Stops writing and waits until all records are acknowledged. */
  public void stop() {
    stopped = true;
    try {
      thread.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    producer.flush();
  }

  @Override
  public void close() {
    stopped = true;
    producer.close(Duration.ZERO);
  }

  private void write() {
    for (int count = 0; !stopped; count++) {
      synchronized (this) {
        send(count % partitions, 0);
      }
      LockSupport.parkNanos(pause.toNanos());
    }
  }

  private void send(int partition, int minSize) {
    long number = ++written;
    var value = bytes(number + " ");
    producer.send(
        new ProducerRecord<>(
            topic,
            partition,
            bytes(String.valueOf(partition)),
            Arrays.copyOf(value, Math.max(value.length, minSize))),
        (metadata, failure) -> {
          if (failure == null) {
            acknowledged.add(OutputAudit.id(partition, number));
          }
        });
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}

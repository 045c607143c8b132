package io.hamstring.broker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Sends lines to a topic and shows its records, for users who try a pipeline. */
record TopicConsole(String bootstrapServers, String topic, Format format) {

  /** What each line represents. */
  enum Format {
    /** The value of a record. */
    LINES,
    /** A whole record, as {@link RecordJson}. */
    RECORDS
  }

  private static final Duration POLL_TIMEOUT = Duration.ofMillis(200);

  /**
   * How long {@link #show} waits for another record before it stops. The results of one input can
   * arrive in several transactions.
   */
  private static final Duration QUIET_PERIOD = Duration.ofSeconds(2);

  /** Sends each line that is not blank as a record, and returns their number. */
  long send(InputStream input, Consumer<String> notes) throws IOException {
    var settings =
        Map.<String, Object>of(
            "bootstrap.servers",
            bootstrapServers,
            "buffer.memory",
            "4194304",
            // A new partition may refuse the first batch, and the second must not overtake it.
            "max.in.flight.requests.per.connection",
            "1");
    var failure = new AtomicReference<Exception>();
    long sent = 0;
    try (var consumer = consumer();
        var producer =
            new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      partitions(consumer);
      // ISO 8859-1 preserves every byte.
      var lines = new BufferedReader(new InputStreamReader(input, ISO_8859_1)).lines();
      for (var next = lines.filter(line -> !line.isBlank()).iterator();
          failure.get() == null && next.hasNext();
          sent++) {
        var line = next.next().getBytes(ISO_8859_1);
        if (sent == 0 && format == Format.LINES && RecordJson.looksLikeRecord(line)) {
          notes.accept(
              "the first line has the fields key and value, but each whole line becomes a value without a key; add --format records");
        }
        producer.send(record(line, sent), (_, refusal) -> failure.compareAndSet(null, refusal));
      }
    } catch (KafkaException e) {
      failure.compareAndSet(null, e);
    }
    if (failure.get() != null) {
      throw new IOException(
          "not all lines were sent: " + failure.get().getMessage(), failure.get());
    }
    if (sent == 0) {
      throw new IOException("the standard input has no lines; kubectl exec needs the option -i");
    }
    return sent;
  }

  private ProducerRecord<byte[], byte[]> record(byte[] line, long sent) throws IOException {
    try {
      return format == Format.LINES
          ? new ProducerRecord<>(topic, line)
          : RecordJson.parse(topic, line);
    } catch (IllegalArgumentException invalid) {
      throw new IOException(
          "%d records were sent, but the next line is invalid: %s"
              .formatted(sent, invalid.getMessage()),
          invalid);
    }
  }

  private byte[] line(ConsumerRecord<byte[], byte[]> record) {
    if (format == Format.RECORDS) {
      return RecordJson.format(record).getBytes(UTF_8);
    }
    return record.value() == null ? "null".getBytes(UTF_8) : record.value();
  }

  /**
   * Prints all committed records, each in a line, until no more arrive.
   *
   * @param firstRecordTimeout how long to wait for the first record
   */
  void show(OutputStream out, Duration firstRecordTimeout) throws IOException {
    long shown = 0;
    try (var consumer = consumer()) {
      consumer.assign(partitions(consumer));
      long end = System.nanoTime() + firstRecordTimeout.toNanos();
      while (System.nanoTime() - end < 0) {
        for (var record : consumer.poll(POLL_TIMEOUT)) {
          out.write(line(record));
          out.write('\n');
          shown++;
          end = System.nanoTime() + QUIET_PERIOD.toNanos();
        }
        out.flush();
      }
    } catch (KafkaException e) {
      throw new IOException("cannot read " + topic + ": " + e.getMessage(), e);
    }
    if (shown == 0) {
      throw new IOException(
          "%s has no committed record after %d s; see: kubectl describe hpl"
              .formatted(topic, firstRecordTimeout.toSeconds()));
    }
  }

  private KafkaConsumer<byte[], byte[]> consumer() {
    return new KafkaConsumer<>(
        Map.of(
            "bootstrap.servers", bootstrapServers,
            "isolation.level", "read_committed",
            "auto.offset.reset", "earliest",
            // A response can decompress to a thousand times its size.
            "max.poll.records", "1",
            "fetch.max.bytes", "4194304"),
        new ByteArrayDeserializer(),
        new ByteArrayDeserializer());
  }

  private List<TopicPartition> partitions(KafkaConsumer<byte[], byte[]> consumer)
      throws IOException {
    var topics = consumer.listTopics();
    if (!topics.containsKey(topic)) {
      var names = new TreeSet<>(topics.keySet());
      names.removeIf(name -> name.startsWith("__"));
      throw new IOException(
          "there is no topic %s, only %s; the operator creates the topics of a pipeline"
              .formatted(topic, names));
    }
    return topics.get(topic).stream()
        .map(partition -> new TopicPartition(topic, partition.partition()))
        .toList();
  }
}

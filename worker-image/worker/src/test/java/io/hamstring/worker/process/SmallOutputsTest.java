package io.hamstring.worker.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.TestWorkerSettings;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs a stage whose outputs need far more memory than their content, with the default heap. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("nightly")
class SmallOutputsTest {

  private static final int RECORDS = 10_000;
  private static final int RECORD_SIZE = 500;

  @TempDir Path folder;
  private final TestKafka kafka;

  SmallOutputsTest(TestKafka kafka) {
    this.kafka = kafka;
  }

  @Test
  void aStageThatSplitsABacklogIntoSingleBytesWritesEachOfThemOnce() throws Exception {
    var in = kafka.createTopic(1);
    var out = kafka.createTopic(1);
    var bytes = new byte[RECORDS * RECORD_SIZE];
    new Random(1).nextBytes(bytes);
    write(in, bytes);
    var settings =
        TestWorkerSettings.readingFrom(kafka.broker().bootstrapServers(), GroupProtocol.CLASSIC, in)
            .writingTo(out)
            .withProcessor(Splitter.class);

    var written = new ByteArrayOutputStream();
    try (var worker = TestWorkerProcess.of("w-0", folder, settings.settings()).start();
        var reader = reader(out)) {
      var deadline = Instant.now().plus(Duration.ofMinutes(5));
      while (written.size() < bytes.length) {
        if (!worker.process().isAlive() || Instant.now().isAfter(deadline)) {
          throw new AssertionError(written.size() + " outputs; the log:\n" + worker.output());
        }
        reader.poll(Duration.ofMillis(100)).forEach(output -> written.writeBytes(output.value()));
      }
    }

    assertThat(Arrays.mismatch(written.toByteArray(), bytes)).as("first difference").isNegative();
  }

  private void write(String topic, byte[] bytes) {
    var properties = Map.<String, Object>of("bootstrap.servers", kafka.broker().internalServers());
    try (var producer =
        new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (int from = 0; from < bytes.length; from += RECORD_SIZE) {
        producer.send(
            new ProducerRecord<>(topic, Arrays.copyOfRange(bytes, from, from + RECORD_SIZE)));
      }
    }
  }

  private KafkaConsumer<byte[], byte[]> reader(String topic) {
    var properties =
        Map.<String, Object>of(
            "bootstrap.servers",
            kafka.broker().internalServers(),
            "isolation.level",
            "read_committed",
            "auto.offset.reset",
            "earliest");
    var reader =
        new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    reader.assign(List.of(new TopicPartition(topic, 0)));
    return reader;
  }

  /** Writes one output for each byte. */
  public static final class Splitter implements RecordProcessor {

    @Override
    public void process(InputRecord record, RecordOutput output) {
      for (byte each : record.value()) {
        output.send(null, new byte[] {each});
      }
    }
  }
}

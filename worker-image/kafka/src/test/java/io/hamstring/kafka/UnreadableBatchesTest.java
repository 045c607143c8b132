package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.OnPoison.Then;
import io.hamstring.kafka.internals.BatchScanner.Finding;
import io.hamstring.kafka.internals.BrokerConnection;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordProcessor;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a worker passes no unreadable record, unless it is corrupt and may be skipped. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class UnreadableBatchesTest {

  private static final int LENGTH_POSITION = 8;
  private static final int CHECKSUM_POSITION = 17;
  private static final int ATTRIBUTES_POSITION = 21;
  private static final short NO_CODEC = 0;
  private static final short GZIP = 1;

  @TempDir Path folder;
  private final TestKafka kafka;
  private final String in;
  private final String out;
  private final String dead;

  UnreadableBatchesTest(TestKafka kafka) {
    this.kafka = kafka;
    this.in = kafka.createTopic(2);
    this.out = kafka.createTopic(1);
    this.dead = kafka.createTopic(1);
  }

  @ParameterizedTest
  @EnumSource
  void onlyItsPartitionWaitsWhileTheCodecFails(GroupProtocol protocol) throws IOException {
    kafka.writeBatch(in, 0, "before");
    kafka.writeBatch(in, 0, "a", "b", "c");
    setCodecOfSecondBatch(GZIP);
    try (var worker = RunningWorker.copying(settings(protocol), folder)) {
      var report =
          worker.awaitReport(
              one -> unreadable(one).isPresent() || one.counters().deadLettered() > 0);
      assertThat(report.counters().deadLettered()).isZero();
      assertThat(unreadable(report).orElseThrow().offset()).isEqualTo(1);
      assertThat(unreadable(report).orElseThrow().detail()).contains("ZipException");
      worker.awaitRecordsIn(1);
      kafka.write(in, 1, "other");
      worker.awaitRecordsIn(2);

      setCodecOfSecondBatch(NO_CODEC);

      assertThat(unreadable(worker.awaitRecordsIn(5))).isEmpty();
    }
    assertThat(kafka.values(out)).containsExactly("before", "other", "a", "b", "c");
  }

  @Test
  void goodRecordsBetweenTwoCorruptBatchesAreProcessed() throws IOException {
    kafka.writeBatch(in, 0, "0", "1", "2", "3");
    kafka.writeBatch(in, 0, "good");
    kafka.writeBatch(in, 0, "5", "6", "7", "8", "9", "10", "11");
    kafka.writeBatch(in, 0, "last");
    kafka.corruptBatch(in, 0, 0);
    kafka.corruptBatch(in, 0, 5);
    try (var worker = RunningWorker.copying(settings(GroupProtocol.CONSUMER), folder)) {
      assertThat(awaitWait(worker, ProblemCode.CORRUPT_BATCH))
          .returns(0L, PartitionWait::offset)
          .returns(4L, PartitionWait::endOffset);
    }
    var skipping =
        settings(GroupProtocol.CONSUMER).builder().onPoison(new OnPoison(3, null, Then.SKIP));
    try (var worker =
        new RunningWorker(
            skipping.build(),
            in,
            folder,
            (record, output) -> output.send(record.key(), record.value()))) {
      worker.awaitReport(
          report -> report.partitions().stream().anyMatch(one -> one.committed() == 13));
    }

    assertThat(kafka.values(out)).containsExactly("good", "last");
    assertThat(kafka.records(dead)).isEmpty();
  }

  @Test
  void aCompressedRecordAboveTheRequestSizeBlocksUntilItsDeadLetterFits() throws IOException {
    var value = "x".repeat(1_800_000);
    var large = Map.of("compression.type", "gzip", "max.request.size", "2000000");
    var properties = new HashMap<String, Object>(large);
    properties.put("bootstrap.servers", kafka.broker().internalServers());
    try (var producer =
        new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>(in, 0, "key", value));
    }
    RecordProcessor rejecting = (record, output) -> output.reject("not an order");

    try (var worker = new RunningWorker(settings(GroupProtocol.CONSUMER), folder, rejecting)) {
      assertThat(awaitWait(worker, ProblemCode.DEAD_LETTER_REFUSED).detail())
          .contains("not an order", "max.request.size is 1048576", dead);
    }
    var raised = settings(GroupProtocol.CONSUMER).withProducer(large);
    try (var worker = new RunningWorker(raised, folder, rejecting)) {
      worker.awaitRecordsIn(1);
    }

    assertThat(kafka.values(dead)).containsExactly(value);
  }

  @Test
  void aScanFindsOnlyACommittedBatchWithAnOversizedRecord() {
    var large = "x".repeat(2_000);
    kafka.writeBatch(in, 0, "a", "b");
    try (var producer = kafka.beginTransaction(in, 0, large)) {
      producer.abortTransaction();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(in, 0, null, TestKafka.bytes(large)));
      producer.commitTransaction();
    }
    kafka.awaitWritten(in, 0, 6);
    kafka.writeBatch(in, 0, "c", large, "d");
    var settings = Map.<String, Object>of("bootstrap.servers", kafka.broker().internalServers());
    var partition = new Partition(in, 0);

    try (var consumer =
            new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        var connection =
            new BrokerConnection(
                settings, consumer.partitionsFor(in).get(0).leader(), Duration.ofSeconds(30))) {
      var scanner = connection.batchScanner();
      assertThat(scanner.scan(partition, 0, 1_000).orElseThrow())
          .returns(4L, Finding::offset)
          .returns(5L, Finding::endOffset);
      assertThat(scanner.scan(partition, 8, 1_000).orElseThrow())
          .returns(8L, Finding::offset)
          .returns(9L, Finding::endOffset);
      assertThat(scanner.scan(partition, 0, 3_000)).isEmpty();
    }
  }

  /** If this fails, a consumer may be able to find the end of a batch without the scan. */
  @Test
  void aConsumerAllocatesARecordEvenIfItStartsAfterItInTheSameBatch() {
    int large = 20_000_000;
    var settings = new HashMap<String, Object>();
    settings.put("bootstrap.servers", kafka.broker().internalServers());
    var batching = new HashMap<>(settings);
    batching.putAll(Map.of("compression.type", "zstd", "linger.ms", 60_000));
    batching.putAll(Map.of("batch.size", large + large / 2, "max.request.size", 2 * large));
    try (var producer =
        new KafkaProducer<>(batching, new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>(in, 0, null, "x".repeat(large)));
      producer.send(new ProducerRecord<>(in, 0, null, "small"));
    }
    var partition = new TopicPartition(in, 0);
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    try (var consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(partition));
      consumer.seek(partition, 1);
      long before = threads.getCurrentThreadAllocatedBytes();
      var records = consumer.poll(Duration.ofSeconds(30));

      assertThat(threads.getCurrentThreadAllocatedBytes() - before).isGreaterThan(large);
      assertThat(records).extracting(ConsumerRecord::value).containsExactly("small");
    }
  }

  private static PartitionWait awaitWait(RunningWorker worker, ProblemCode cause) {
    return waitFor(cause, worker.awaitReport(report -> waitFor(cause, report).isPresent()))
        .orElseThrow();
  }

  private static Optional<PartitionWait> unreadable(WorkerReport report) {
    return waitFor(ProblemCode.UNREADABLE_RECORDS, report);
  }

  private static Optional<PartitionWait> waitFor(ProblemCode cause, WorkerReport report) {
    return report.partitions().stream()
        .map(PartitionReport::waiting)
        .filter(wait -> wait != null && wait.cause() == cause)
        .findFirst();
  }

  private TestWorkerSettings settings(GroupProtocol protocol) {
    return TestWorkerSettings.readingFrom(kafka.broker().bootstrapServers(), protocol, in)
        .writingTo(out)
        .withDeadLetterTopic(dead)
        .withConsumer(Map.of("fetch.max.wait.ms", "20"));
  }

  /** The checksum stays right, so the client fails in the codec, as it does without its library. */
  private void setCodecOfSecondBatch(short codec) throws IOException {
    var file = kafka.broker().dataFolder().resolve(in + "-0/00000000000000000000.log");
    var log = ByteBuffer.wrap(Files.readAllBytes(file));
    int start = LENGTH_POSITION + Integer.BYTES + log.getInt(LENGTH_POSITION);
    log.putShort(start + ATTRIBUTES_POSITION, codec);
    var checksum = new CRC32C();
    checksum.update(log.duplicate().position(start + ATTRIBUTES_POSITION));
    log.putInt(start + CHECKSUM_POSITION, (int) checksum.getValue());
    Files.write(file, log.array(), StandardOpenOption.WRITE);
  }
}

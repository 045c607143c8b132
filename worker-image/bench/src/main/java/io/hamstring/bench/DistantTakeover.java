package io.hamstring.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.hamstring.bench.support.BenchBroker;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.ExactlyOnceProcessor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Measures how a stateless worker with high network latency repeatedly takes over the partitions of
 * a member that leaves. A takeover lasts from the assignment until each new partition's first
 * record is processed. The output is checked at the end.
 */
final class DistantTakeover {

  private static final int PARTITIONS = 4;
  private static final Duration RECORD_INTERVAL = Duration.ofMillis(50);

  private final BenchBroker kafka;
  private final GroupProtocol protocol;
  private final Path folder;
  private final String input;
  private final String output;

  /** For each partition, the times at which the distant worker processed a record. */
  private final List<? extends NavigableSet<Instant>> calls =
      Stream.generate(ConcurrentSkipListSet<Instant>::new).limit(PARTITIONS).toList();

  private KafkaProducer<byte[], byte[]> producer;
  private int written;

  /**
   * The measured times.
   *
   * @param firstStart from the start of the worker in a new group until its first records
   */
  record Times(Duration firstStart, List<Duration> takeovers) {}

  DistantTakeover(BenchBroker kafka, GroupProtocol protocol, Path folder) {
    this.kafka = kafka;
    this.protocol = protocol;
    this.folder = folder;
    this.input = kafka.newTopic("in", PARTITIONS);
    this.output = kafka.newTopic("out", 1);
  }

  Times measure(String distantServers, int rounds) throws IOException {
    producer = kafka.producer(0);
    var takeovers = new ArrayList<Duration>();
    var startedAt = Instant.now();
    try (var distant =
        start(distantServers, "distant", partition -> calls.get(partition).add(Instant.now()))) {
      writeUntil(() -> calls.stream().noneMatch(NavigableSet::isEmpty));
      var allStarted = calls.stream().map(NavigableSet::first).max(Comparator.naturalOrder());
      for (int round = 0; round < rounds; round++) {
        takeovers.add(takeOver(distant));
      }
      checkOutput();
      return new Times(Duration.between(startedAt, allStarted.orElseThrow()), takeovers);
    } finally {
      producer.close();
    }
  }

  private Duration takeOver(ExactlyOnceProcessor distant) throws IOException {
    Instant leftAt;
    try (var other = start(kafka.servers(), "other", _ -> {})) {
      writeUntil(
          () -> other.report().counters().recordsIn() > 0 && runsHalf(other) && runsHalf(distant));
      leftAt = Instant.now();
    }
    writeUntil(() -> takeoverTime(distant, leftAt).isPresent());
    return takeoverTime(distant, leftAt).orElseThrow();
  }

  private static boolean runsHalf(ExactlyOnceProcessor worker) {
    var partitions = worker.report().partitions();
    return partitions.size() == PARTITIONS / 2
        && partitions.stream().allMatch(partition -> partition.committed() >= 0);
  }

  /**
   * The takeover time; empty until the worker has processed a record of each partition since its
   * assignment.
   */
  private Optional<Duration> takeoverTime(ExactlyOnceProcessor distant, Instant leftAt) {
    var partitions = distant.report().partitions();
    if (partitions.size() < PARTITIONS
        || partitions.stream().anyMatch(partition -> firstCall(partition) == null)) {
      return Optional.empty();
    }
    return partitions.stream()
        .filter(partition -> partition.assignedAt().isAfter(leftAt))
        .map(partition -> Duration.between(partition.assignedAt(), firstCall(partition)))
        .max(Comparator.naturalOrder());
  }

  private Instant firstCall(PartitionReport partition) {
    return calls.get(partition.partition()).ceiling(partition.assignedAt());
  }

  private void writeUntil(Callable<Boolean> condition) {
    await()
        .pollInSameThread()
        .pollInterval(RECORD_INTERVAL)
        .atMost(Duration.ofMinutes(3))
        .until(
            () -> {
              for (int partition = 0; partition < PARTITIONS; partition++) {
                var value = Integer.toString(written++).getBytes(UTF_8);
                producer.send(new ProducerRecord<>(input, partition, null, value));
              }
              return condition.call();
            });
  }

  private void checkOutput() {
    await().atMost(Duration.ofMinutes(1)).until(() -> kafka.committedRecords(input) == written);
    var values = new ArrayList<Integer>();
    kafka.read(output, record -> values.add(Integer.valueOf(new String(record.value(), UTF_8))));
    if (!values.stream().sorted().toList().equals(IntStream.range(0, written).boxed().toList())) {
      throw new IllegalStateException("the output does not contain each record exactly once");
    }
  }

  private ExactlyOnceProcessor start(String servers, String name, IntConsumer onRecord)
      throws IOException {
    return ExactlyOnceProcessor.builder(servers, input)
        .from(input)
        .to(output)
        .clientProperties(Map.of("group.protocol", protocol.id()))
        .stateFolder(folder.resolve(input + "-" + name))
        .start(
            (record, results) -> {
              onRecord.accept(record.partition().number());
              results.send(null, record.text());
            });
  }
}

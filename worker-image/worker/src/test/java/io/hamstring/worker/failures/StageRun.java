package io.hamstring.worker.failures;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.names.ChangelogSettings;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.records.DeadLetterHeaders;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.kafka.TestKafka;
import io.hamstring.worker.failures.Workers.Worker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;

/**
 * One stage with its topics, workers and service. Records are numbered from 0 as they are written,
 * and that number is their value.
 */
final class StageRun {

  private static final Duration PATIENCE =
      Duration.ofSeconds(Long.getLong("hamstring.failures.patience", 90));

  /** What all runs share. The database is null if none is installed. */
  record Servers(
      TestKafka kafka, Admin admin, Producer<String, String> producer, Database database) {}

  private record Written(int partition, String key) {}

  private final Servers servers;
  private final Service service;
  private final Workers workers;
  private final List<Worker> started = new ArrayList<>();
  private final List<Written> written = new ArrayList<>();

  StageRun(Servers servers, StageKind kind, RunSettings settings, Path folder) throws Exception {
    this.servers = servers;
    var kafka = servers.kafka();
    var topics =
        new Workers.Topics(
            kafka.createTopic(settings.partitions()), kafka.createTopic(1), kafka.createTopic(1));
    workers =
        new Workers(
            kind, settings, kafka.broker().bootstrapServers(), topics, servers.database(), folder);
    if (workers.count() && kind != StageKind.LIBRARY && kind != StageKind.SQL) {
      // In a pipeline, the operator does this.
      var name = ChangelogTopics.name(topics.input(), topics.input());
      var changelog =
          new NewTopic(name, settings.partitions(), (short) 1)
              .configs(ChangelogSettings.PREFERRED.values());
      servers.admin().createTopics(List.of(changelog)).all().get();
    }
    service = new Service(folder.resolve("service"));
  }

  StageKind kind() {
    return workers.kind();
  }

  int partitions() {
    return workers.settings().partitions();
  }

  Workers.Topics topics() {
    return workers.topics();
  }

  TestKafka kafka() {
    return servers.kafka();
  }

  Duration tolerance() {
    return workers.settings().tolerance();
  }

  Service service() {
    return service;
  }

  /** Writes records whose keys follow from their numbers. */
  void write(int partition, int count, IntFunction<String> keys) {
    write(record -> partition, count, keys);
  }

  /** Writes records with a few keys to all partitions in turn. */
  void spread(int count) {
    write(record -> record % partitions(), count, record -> "key" + record % 7);
  }

  private void write(IntUnaryOperator partitions, int count, IntFunction<String> keys) {
    for (int i = 0; i < count; i++) {
      int partition = partitions.applyAsInt(written.size());
      var key = partition + "-" + keys.apply(written.size());
      var record =
          new ProducerRecord<>(workers.topics().input(), partition, key, "" + written.size());
      record.headers().add("service", service.socket().getBytes(UTF_8));
      record.headers().add("busy", service.busyUrl().getBytes(UTF_8));
      servers.producer().send(record);
      written.add(new Written(partition, key));
    }
    servers.producer().flush();
  }

  Worker startWorker() throws IOException {
    started.add(workers.start("w" + started.size()));
    return started.get(started.size() - 1);
  }

  /** A failure shows what the workers report. */
  void await(String what, Callable<Boolean> condition) {
    await(what, PATIENCE, condition);
  }

  void await(String what, Duration patience, Callable<Boolean> condition) {
    try {
      patiently().atMost(patience).until(condition);
    } catch (ConditionTimeoutException late) {
      var reports = started.stream().map(worker -> summary(worker.report().get())).toList();
      throw new AssertionError(
          "not within %s: %s; after %d calls: %s"
              .formatted(patience, what, service.calls().size(), reports),
          late);
    }
  }

  /** Waits until a worker reports this committed offset. */
  void awaitCommitted(int partition, long offset) {
    await(
        "partition %d reaches offset %d".formatted(partition, offset),
        () -> reportsOf(partition).stream().anyMatch(report -> report.committed() >= offset));
  }

  /** Waits until a worker names the record at which a partition waits. */
  void awaitBlocked(int partition, long offset) {
    await(
        "partition %d waits at offset %d".formatted(partition, offset),
        () ->
            reportsOf(partition).stream()
                .filter(report -> report.waitsFor(WorkerReport.WaitReason.POISON_RECORD))
                .anyMatch(report -> report.waiting().offset() == offset));
  }

  /** Waits for all records. These must be dead letters, and each other one must have its result. */
  void assertEndsWith(IntPredicate isDeadLetter) {
    for (int partition = 0; partition < partitions(); partition++) {
      int number = partition;
      long end = written.stream().filter(record -> record.partition() == number).count();
      if (end > 0) {
        awaitCommitted(partition, end);
      }
    }
    assertResults(isDeadLetter.negate(), isDeadLetter);
  }

  /** Also checks the count of each result, which shows that no failure has changed the state. */
  void assertResults(IntPredicate hasResult, IntPredicate isDeadLetter) {
    var counts = new HashMap<String, Integer>();
    var results =
        numbers(hasResult).mapToObj(record -> "[" + record + "," + count(record, counts) + "]");
    var expected = results.toList();
    var deadLetters = numbers(isDeadLetter).mapToObj(String::valueOf).toList();
    // Readers see a transaction a little later than its worker.
    patiently()
        .atMost(PATIENCE.dividedBy(3))
        .untilAsserted(
            () -> {
              assertThat(servers.kafka().values(workers.topics().deadLetters()))
                  .as("dead letters")
                  .containsExactlyInAnyOrderElementsOf(deadLetters);
              assertThat(results()).as("results").containsExactlyInAnyOrderElementsOf(expected);
            });
  }

  /** A header of the first dead letter, named without its prefix; null if it is missing. */
  String deadLetterHeader(String name) {
    var first = servers.kafka().records(workers.topics().deadLetters()).get(0);
    var header = first.headers().lastHeader(DeadLetterHeaders.PREFIX + name);
    return header == null ? null : new String(header.value(), UTF_8);
  }

  void close() throws Exception {
    service.ends(call -> Service.Ending.OK);
    service.takes(call -> Duration.ZERO);
    try (service) {
      for (var worker : started) {
        worker.stop().close();
      }
    }
  }

  private int count(int record, Map<String, Integer> counts) {
    return workers.count() ? counts.merge(written.get(record).key(), 1, Integer::sum) : 0;
  }

  private IntStream numbers(IntPredicate which) {
    return IntStream.range(0, written.size()).filter(which);
  }

  private List<String> results() throws Exception {
    return kind() == StageKind.SQL
        ? servers.database().results(workers.topics().input())
        : servers.kafka().values(workers.topics().output());
  }

  private List<PartitionReport> reportsOf(int partition) {
    return started.stream()
        .flatMap(worker -> worker.report().get().partitions().stream())
        .filter(report -> report.partition() == partition)
        .toList();
  }

  private static String summary(WorkerReport report) {
    var partitions =
        report.partitions().stream()
            .map(one -> "%d at %d, %s".formatted(one.partition(), one.committed(), one.waiting()));
    return report.state() + " " + report.recovery() + " " + partitions.toList();
  }

  private static ConditionFactory patiently() {
    return Awaitility.await()
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollInterval(Duration.ofMillis(50))
        .atMost(PATIENCE);
  }
}

package io.hamstring.bench.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.support.StageSettings;
import io.hamstring.bench.support.WorkerJvm;
import io.hamstring.bench.support.WorkerProcess;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.settings.StateMemory;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** The topics and consumer group of one {@link Deduplicate} stage with a single partition. */
public final class DeduplicationStage {

  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final int EVENTS_PER_MILLISECOND = 2;

  private final BenchBroker kafka;
  private final Path folder;

  /** The name of both the input topic and the group. */
  private final String name;

  private final String output;
  private final String changelog;
  private final long firstTimestamp = Instant.now().minus(Duration.ofHours(1)).toEpochMilli();
  private long inputRecords;

  /** The cost of a worker process, from its start until it has committed all input. */
  record Cost(double cpuSeconds, double seconds) {}

  DeduplicationStage(BenchBroker kafka, Path parent) {
    this.kafka = kafka;
    this.name = kafka.newTopic("events", 1);
    this.output = kafka.newTopic("unique", 1);
    this.changelog = ChangelogTopics.name(name, name);
    this.folder = parent.resolve(name);
    kafka.createTopic(changelog, 1, Map.of("cleanup.policy", "compact"));
  }

  /** A random 36-byte ID that depends only on the event's number. */
  public static byte[] id(int event) {
    var random = new SplittableRandom(event);
    return new UUID(random.nextLong(), random.nextLong()).toString().getBytes(UTF_8);
  }

  /** Sends the events numbered from 0, so a second call sends duplicates. */
  void send(int events) {
    kafka.write(
        events,
        i ->
            new ProducerRecord<>(
                name, 0, firstTimestamp + i / EVENTS_PER_MILLISECOND, id(i), new byte[0]));
    inputRecords += events;
  }

  /**
   * Creates a stage that looks as if this one had been rewound: it starts at offset 0, but has a
   * copy of this stage's changelog. Its worker must clear that state.
   */
  DeduplicationStage rewoundCopy() {
    var copy = new DeduplicationStage(kafka, folder.getParent());
    try (var producer = kafka.producer(20)) {
      kafka.read(
          changelog,
          record ->
              producer.send(new ProducerRecord<>(copy.changelog, record.key(), record.value())));
    }
    kafka.setOffset(copy.name, new TopicPartition(copy.name, 0), 0);
    return copy;
  }

  long changelogEnd() {
    return kafka.highWatermarks(changelog).get(new TopicPartition(changelog, 0));
  }

  /** Runs a new worker until it has committed all input. */
  Cost process(WorkerJvm jvm) throws IOException {
    long start = System.nanoTime();
    try (var worker = start(jvm, StateMemory.DEFAULT)) {
      awaitWhileAlive(worker, () -> committed() == inputRecords);
      var cpu =
          ProcessHandle.of(worker.pid()).flatMap(process -> process.info().totalCpuDuration());
      var cost = new Cost(cpu.orElseThrow().toMillis() / 1e3, (System.nanoTime() - start) / 1e9);
      worker.stop();
      return cost;
    }
  }

  /** Runs a new worker until its state is full, and returns the number of committed events. */
  long fill(WorkerJvm jvm, StateMemory share) throws IOException {
    try (var worker = start(jvm, share)) {
      worker.awaitPartitions(1);
      awaitWhileAlive(
          worker,
          () ->
              worker
                  .report()
                  .at("/partitions/0/waiting/cause")
                  .asText()
                  .equals(ProblemCode.STATE_MEMORY.name()));
      worker.stop();
      return committed();
    }
  }

  /** Fails unless the output contains exactly the first {@code events} IDs, in order. */
  void requireOutput(long events) {
    var count = new AtomicInteger();
    kafka.read(
        output,
        record -> {
          if (!Arrays.equals(record.key(), id(count.getAndIncrement()))) {
            throw new IllegalStateException(
                "unexpected ID in " + output + " at offset " + record.offset());
          }
        });
    if (count.get() != events) {
      throw new IllegalStateException(
          "%s contains %s events instead of %d".formatted(output, count, events));
    }
  }

  private long committed() {
    return kafka.committedOffsets(name).getOrDefault(new TopicPartition(name, 0), 0L);
  }

  private static void awaitWhileAlive(WorkerProcess worker, Callable<Boolean> condition) {
    await()
        .pollInSameThread()
        .atMost(TIMEOUT)
        .failFast("the worker exited", () -> !worker.isAlive())
        .until(condition);
  }

  private WorkerProcess start(WorkerJvm jvm, StateMemory share) throws IOException {
    var stage = StageSettings.custom(Deduplicate.class, name, name, output);
    return WorkerProcess.start(
        jvm,
        folder,
        StageSettings.of(kafka.servers(), stage.withStateMemory(share), Audit.OFF),
        Map.of());
  }
}

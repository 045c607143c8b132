package io.hamstring.bench.newworker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.hamstring.bench.state.Deduplicate;
import io.hamstring.bench.state.DeduplicationStage;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.support.StageSettings;
import io.hamstring.bench.support.WorkerImage;
import io.hamstring.bench.support.WorkerProcess;
import io.hamstring.contract.names.ChangelogSettings;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import org.apache.kafka.clients.producer.ProducerRecord;

/** One new worker of a {@link Deduplicate} stage, with a group and an output topic of its own. */
final class EventStage implements AutoCloseable {

  static final int PARTITIONS = 6;

  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private final BenchBroker kafka;
  private final String output;
  private final String group;
  private final long startedAt;
  private final WorkerProcess worker;

  EventStage(BenchBroker kafka, Path folder, String input, WorkerImage image) throws IOException {
    this.kafka = kafka;
    output = kafka.newTopic("unique", PARTITIONS);
    group = "group-" + output;
    kafka.createTopic(
        ChangelogTopics.name(group, input), PARTITIONS, ChangelogSettings.PREFERRED.values());
    var stage = StageSettings.custom(Deduplicate.class, group, input, output);
    startedAt = System.nanoTime();
    worker =
        WorkerProcess.start(
            image, folder.resolve(group), StageSettings.of(kafka.servers(), stage, Audit.OFF));
  }

  /** An event with a random 36-byte ID and its number as a 100-byte value. */
  static ProducerRecord<byte[], byte[]> event(String topic, int number) {
    return new ProducerRecord<>(
        topic,
        number % PARTITIONS,
        DeduplicationStage.id(number),
        "%0100d".formatted(number).getBytes(UTF_8));
  }

  long pid() {
    return worker.pid();
  }

  /** Waits until this many records are committed, and returns the worker's age in seconds. */
  double awaitCommitted(long records) {
    await()
        .pollInSameThread()
        .atMost(TIMEOUT)
        .failFast("the worker exited", () -> !worker.isAlive())
        .until(() -> kafka.committedRecords(group) == records);
    return (System.nanoTime() - startedAt) / 1e9;
  }

  /**
   * Stops the worker, and fails unless its output contains exactly the events numbered from 0 to
   * {@code events} - 1, once each.
   */
  void finish(int events) {
    worker.stop();
    var seen = new BitSet();
    kafka.read(
        output,
        record -> {
          int number = Integer.parseInt(new String(record.value(), UTF_8));
          if (number >= events
              || seen.get(number)
              || !Arrays.equals(record.key(), DeduplicationStage.id(number))) {
            throw new IllegalStateException("unexpected event " + number + " in " + output);
          }
          seen.set(number);
        });
    if (seen.cardinality() != events) {
      throw new IllegalStateException(
          "%s contains %d events instead of %d".formatted(output, seen.cardinality(), events));
    }
  }

  @Override
  public void close() {
    worker.close();
  }
}

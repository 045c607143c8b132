package io.hamstring.bench.measure;

import io.hamstring.bench.candidate.Candidate;
import io.hamstring.bench.candidate.Candidate.RunningTask;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.workload.Input;
import io.hamstring.bench.workload.Merchants;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Counts how often a lookup misses a table row that was written before the input record. For each
 * new row, an order that needs it is sent immediately after the row is acknowledged or committed.
 * All candidates read the same two topics at the same time.
 *
 * @param merchants a table whose topic is still empty
 */
public record TableRaceMeasurement(
    BenchBroker broker, Path folder, Input input, Merchants merchants, boolean isTransactional) {

  /** The number of misses per candidate, in the order of the candidates. */
  public List<Long> measure(List<Candidate> candidates) throws IOException {
    var topic = broker.newTopic("input", Input.PARTITIONS);
    var runs = new ArrayList<CandidateRun>();
    var running = new ArrayList<RunningTask>();
    try (var rows = writer(isTransactional);
        var orders = writer(false)) {
      for (var candidate : candidates) {
        var run = CandidateRun.prepare(broker, candidate, topic, folder);
        runs.add(run);
        running.add(run.start());
      }
      for (int number = 0; number < merchants.rows(); number++) {
        write(rows, merchants.rowFor(number), isTransactional);
        write(orders, input.record(topic, number), false);
        // Wait until every candidate has committed the first order. A candidate that is still
        // starting would load the rows at startup, and so could not miss them.
        if (number == 0) {
          awaitCommits(runs, 1);
        }
      }
      awaitCommits(runs, merchants.rows());
    } finally {
      running.forEach(RunningTask::close);
    }
    return runs.stream().map(this::missesOf).toList();
  }

  private static void awaitCommits(List<CandidateRun> runs, int records) {
    CandidateRun.awaitThat(
        "all have committed " + records + " records",
        () -> runs.stream().allMatch(run -> run.committedRecords() == records));
  }

  private long missesOf(CandidateRun run) {
    var outputs = new ArrayList<byte[]>();
    broker.read(run.task().outputTopic(), record -> outputs.add(record.value()));
    if (outputs.size() != merchants.rows()) {
      throw new IllegalStateException(
          "%s has %d outputs for %d orders"
              .formatted(run.candidate().name(), outputs.size(), merchants.rows()));
    }
    return outputs.stream().filter(Merchants::isMiss).count();
  }

  private KafkaProducer<byte[], byte[]> writer(boolean usesTransactions) {
    var settings =
        new HashMap<String, Object>(
            Map.of("bootstrap.servers", broker.servers(), "linger.ms", 0, "retry.backoff.ms", 1));
    if (usesTransactions) {
      settings.put("transactional.id", merchants.topic());
    }
    var writer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    if (usesTransactions) {
      writer.initTransactions();
    }
    return writer;
  }

  /** Returns when the record is acknowledged, or committed in its own transaction. */
  private static void write(
      KafkaProducer<byte[], byte[]> writer,
      ProducerRecord<byte[], byte[]> record,
      boolean inTransaction) {
    if (inTransaction) {
      writer.beginTransaction();
      writer.send(record);
      writer.commitTransaction();
      return;
    }
    var failure = new AtomicReference<Exception>();
    writer.send(record, (_, thrown) -> failure.set(thrown));
    writer.flush();
    if (failure.get() != null) {
      throw new IllegalStateException("cannot write to " + record.topic(), failure.get());
    }
  }
}

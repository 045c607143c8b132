package io.hamstring.bench.time;

import io.hamstring.bench.support.BenchBroker;
import java.time.Duration;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/** Reads and checks the output of a chain while it runs, and samples the {@code sort}'s buffer. */
final class SortedOutput implements AutoCloseable {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(100);
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

  private final BenchBroker kafka;
  private final SortedChain chain;
  private final SortCheck check;
  private final KafkaConsumer<byte[], byte[]> reader;
  private long peakBufferBytes;
  private long stateLimitBytes;

  SortedOutput(BenchBroker kafka, SortedChain chain, Events events) {
    this.kafka = kafka;
    this.chain = chain;
    check = new SortCheck(events);
    reader = kafka.reader(chain.sort().output(), SAMPLE_INTERVAL);
  }

  /**
   * Reads until each event has its output.
   *
   * @param timestamps receives the timestamp of each output as soon as it is visible
   * @param samples receives the number of outputs so far, ten times per second
   */
  void readAll(LongConsumer timestamps, IntConsumer samples) {
    long lastSample = System.nanoTime();
    long lastOutput = lastSample;
    while (!check.isComplete()) {
      var records = reader.poll(POLL_INTERVAL);
      for (var record : records) {
        check.accept(record);
        timestamps.accept(record.timestamp());
      }
      long now = System.nanoTime();
      lastOutput = records.isEmpty() ? lastOutput : now;
      if (now - lastOutput > STALL_TIMEOUT.toNanos()) {
        throw stalled();
      }
      if (now - lastSample >= SAMPLE_INTERVAL.toNanos()) {
        lastSample = now;
        sample();
        samples.accept(check.count());
      }
    }
  }

  private void sample() {
    chain.repartition().requireAlive();
    chain.sort().requireAlive();
    for (var report : chain.sort().reports()) {
      var state = report.at("/diagnostics/state");
      peakBufferBytes = Math.max(peakBufferBytes, state.path("bytes").asLong());
      stateLimitBytes = Math.max(stateLimitBytes, state.path("limit").asLong());
    }
  }

  private IllegalStateException stalled() {
    return new IllegalStateException(
        "no sorted output for %d s; %s%nrepartition reports %s%nsort reports %s"
            .formatted(
                STALL_TIMEOUT.toSeconds(),
                check.describeMissing(),
                chain.repartition().reports(),
                chain.sort().reports()));
  }

  /**
   * Stops the {@code sort} stage, and checks that nothing follows the last event.
   *
   * @return the checksum of each partition
   */
  Map<Integer, Long> finish() {
    chain.sort().stop();
    kafka.readToEnd(chain.sort().output(), reader, check::accept);
    return check.checksums();
  }

  long peakBufferBytes() {
    return peakBufferBytes;
  }

  /** The state memory that the {@code sort} worker reports. */
  long stateLimitBytes() {
    return stateLimitBytes;
  }

  @Override
  public void close() {
    reader.close();
  }
}

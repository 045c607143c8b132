package io.hamstring.bench.time;

import static org.awaitility.Awaitility.await;

import io.hamstring.bench.time.Events.Spread;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;

/** Sorts an uneven backlog of three hours that is a multiple of a worker's state memory. */
public final class BacklogRuns {

  /** The smallest size of a value in bytes. */
  public static final int MIN_SIZE = Events.MIN_SIZE;

  private static final Duration SPAN = Duration.ofHours(3);
  private static final Duration LATENESS = Duration.ofSeconds(30);
  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final int PARTITIONS = Spread.UNEVEN.partitions;
  private static final double MEBIBYTE = 1 << 20;

  private final Testbed testbed;
  private final Events events;
  private final String source;

  /**
   * The result of a run whose output was exact.
   *
   * @param peakBufferBytes the highest sample of the {@code sort} worker's state
   * @param stateLimitBytes the state memory that this worker reported
   */
  public record Sorted(
      int events, long bytes, long peakBufferBytes, long stateLimitBytes, int kills) {

    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "%,d events (%,.0f MiB, %.1f times the state memory) exactly sorted through %d kills, none lost, duplicated"
              + " or late; peak buffer %.1f of %.1f MiB",
          events,
          bytes / MEBIBYTE,
          (double) bytes / stateLimitBytes,
          kills,
          peakBufferBytes / MEBIBYTE,
          stateLimitBytes / MEBIBYTE);
    }
  }

  /** Writes the backlog, whose values have {@code size} bytes each. */
  public BacklogRuns(Testbed testbed, int timesStateMemory, int size) {
    this.testbed = testbed;
    int count = Math.toIntExact(Math.ceilDiv(timesStateMemory * testbed.stateMemoryBytes(), size));
    var start = Instant.now().minus(SPAN).minus(LATENESS);
    events = new Events(count, size, start, SPAN, LATENESS, Spread.UNEVEN);
    source = testbed.backlog(events);
  }

  /**
   * Runs the chain with one {@code sort} worker, kills the workers of both stages, and throws
   * {@link IllegalStateException} unless the output is exact.
   */
  public Sorted sortWithKills(int repartitionWorkers, int killsPerStage) throws IOException {
    try (var chain = testbed.chain(source, PARTITIONS, LATENESS);
        var output = new SortedOutput(testbed.kafka(), chain, events)) {
      var kills = new Kills(testbed.kafka(), chain, events.count(), killsPerStage);
      chain.repartition().start(repartitionWorkers);
      chain.sort().start(1);
      output.readAll(_ -> {}, kills);
      output.finish();
      kills.requireAll();
      return new Sorted(
          events.count(),
          (long) events.count() * events.size(),
          output.peakBufferBytes(),
          output.stateLimitBytes(),
          chain.repartition().kills() + chain.sort().kills());
    }
  }

  /**
   * Repartitions the backlog once. A new {@code sort} worker and a new {@link CountPerKey} worker
   * then take turns on the result, and the output of each is checked afterwards.
   */
  public void throughput(int rounds) throws IOException {
    try (var first = testbed.chain(source, PARTITIONS, LATENESS)) {
      var repartition = first.repartition();
      System.out.printf(
          Locale.ROOT, "throughput: repartition %,.0f records/s%n", rate(repartition));
      for (int round = 0; round < rounds; round++) {
        double sort = sortRate(repartition);
        double count = countRate(repartition.output());
        System.out.printf(
            Locale.ROOT,
            "throughput: sort %,.0f records/s, count %,.0f records/s, ratio %.2f (%,d records of %,d bytes)%n",
            sort,
            count,
            sort / count,
            events.count(),
            events.size());
      }
    }
  }

  private double sortRate(StageWorkers repartition) throws IOException {
    try (var sort = testbed.sort(repartition, PARTITIONS, LATENESS)) {
      double rate = rate(sort);
      sort.stop();
      var check = new SortCheck(events);
      testbed.kafka().read(sort.output(), check::accept);
      if (!check.isComplete()) {
        throw new IllegalStateException(check.describeMissing());
      }
      return rate;
    }
  }

  private double countRate(String input) throws IOException {
    try (var count = testbed.count(input, PARTITIONS)) {
      double rate = rate(count);
      count.stop();
      var counts = new HashMap<ByteBuffer, Long>();
      testbed
          .kafka()
          .read(
              count.output(),
              record -> {
                long expected = counts.merge(ByteBuffer.wrap(record.key()), 1L, Long::sum);
                if (ByteBuffer.wrap(record.value()).getLong() != expected) {
                  throw new IllegalStateException("wrong count in " + count.output());
                }
              });
      return rate;
    }
  }

  /** Starts a worker, and times it from its assignment until it has committed its last output. */
  private double rate(StageWorkers stage) {
    stage.start(1);
    stage.awaitPartitions(PARTITIONS);
    long start = System.nanoTime();
    await(stage.name() + " has written all outputs")
        .pollInSameThread()
        .atMost(TIMEOUT)
        .failFast(stage::requireAlive)
        .until(() -> stage.sum("/counters/recordsOut") >= events.count());
    return events.count() * 1e9 / (System.nanoTime() - start);
  }
}

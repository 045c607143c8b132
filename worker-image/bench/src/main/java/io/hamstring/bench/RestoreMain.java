package io.hamstring.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.hamstring.bench.candidate.Candidate;
import io.hamstring.bench.candidate.LibraryCandidate;
import io.hamstring.bench.candidate.OtherBuild;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.broker.BrokerRelay;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures how long a new group member on a slow network takes to restore many partitions with one
 * key each, and to commit one record per partition. This build and the optional baseline build use
 * the same group, and continue each other's counts.
 */
@Command(
    name = "restore",
    description = "Measures the restore of many small stores on a slow network.")
final class RestoreMain extends BenchCommand {

  private static final String INPUT = "in";
  private static final String OUTPUT = "out";
  private static final String GROUP = "counts";

  @Option(names = "--partitions", description = "Number of input partitions.")
  private int partitions = 200;

  @Option(names = "--round-trip", description = "Delay of each request in milliseconds.")
  private int roundTripMillis = 30;

  @Option(
      names = "--baseline",
      paramLabel = "FOLDER",
      description = "Another compiled checkout, whose library is measured too.")
  private Path baseline;

  private Path folder;
  private long round;

  @Override
  public Integer call() throws Exception {
    var other = baseline == null ? null : new OtherBuild(baseline).counting();
    return withBroker(
        BenchCommand::testBroker, (kafka, temporary) -> measure(kafka, temporary, other));
  }

  private boolean measure(BenchBroker kafka, Path temporary, Candidate other) throws IOException {
    var delay = BrokerRelay.slowNetwork(Duration.ofMillis(roundTripMillis));
    var threads = Executors.newCachedThreadPool();
    folder = temporary;
    try (var relay = new BrokerRelay(kafka.servers(), null, delay, threads)) {
      kafka.createTopic(INPUT, partitions);
      kafka.createTopic(OUTPUT, 1);
      secondsOfRound(kafka, other == null ? LibraryCandidate.counting() : other, kafka.servers());
      double ours = secondsOfRound(kafka, LibraryCandidate.counting(), relay.bootstrapServers());
      System.out.printf(Locale.ROOT, "restore: %.1f s for %d partitions%n", ours, partitions);
      if (other != null) {
        double theirs = secondsOfRound(kafka, other, relay.bootstrapServers());
        System.out.printf(
            Locale.ROOT, "baseline: %.1f s; restore/baseline: %.2f%n", theirs, ours / theirs);
      }
    } finally {
      threads.shutdownNow();
    }
    return true;
  }

  private double secondsOfRound(BenchBroker kafka, Candidate candidate, String servers)
      throws IOException {
    round++;
    kafka.write(
        partitions, i -> new ProducerRecord<>(INPUT, i, ("key-" + i).getBytes(UTF_8), new byte[1]));
    long start = System.nanoTime();
    var member =
        candidate.start(
            new Candidate.CopyTask(servers, INPUT, OUTPUT, GROUP, folder.resolve(GROUP)));
    try (member) {
      await()
          .atMost(Duration.ofMinutes(10))
          .until(
              () ->
                  Collections.frequency(kafka.committedOffsets(GROUP).values(), round)
                      == partitions);
      double seconds = (System.nanoTime() - start) / 1e9;
      checkCounts(kafka);
      return seconds;
    }
  }

  private void checkCounts(BenchBroker kafka) {
    var counts = new ArrayList<Long>();
    kafka.read(OUTPUT, record -> counts.add(ByteBuffer.wrap(record.value()).getLong()));
    var expected = LongStream.range(0, round * partitions).mapToObj(i -> i / partitions + 1);
    if (!counts.equals(expected.toList())) {
      throw new IllegalStateException("the counts of round " + round + " are wrong");
    }
  }
}

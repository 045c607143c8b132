package io.hamstring.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.hamstring.bench.candidate.Candidate;
import io.hamstring.bench.candidate.LibraryCandidate;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.support.CommitMarkers;
import io.hamstring.contract.names.ChangelogTopics;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Measures how long a new member takes to restore a small state whose changelog has many commit
 * markers. This build and the optional baseline build take turns in one consumer group. Correct
 * counts therefore also prove that each build can restore the other's state.
 */
final class AgedTakeover {

  private static final int PARTITIONS = 6;
  private static final int KEYS = 20 * PARTITIONS;
  private static final String INPUT = "in";
  private static final String OUTPUT = "out";
  private static final String GROUP = "counts";
  private static final String CHANGELOG = ChangelogTopics.name(GROUP, INPUT);

  private final BenchBroker kafka;
  private final Path folder;
  private final Candidate ours = LibraryCandidate.counting();
  private final Optional<Candidate> baseline;
  private final Map<String, Long> counts = new HashMap<>();
  private final List<String> expected = new ArrayList<>();

  AgedTakeover(BenchBroker kafka, Path folder, Optional<Candidate> baseline) {
    this.kafka = kafka;
    this.folder = folder;
    this.baseline = baseline;
  }

  void measure(int markers, int rounds) throws IOException {
    kafka.createTopic(INPUT, PARTITIONS);
    kafka.createTopic(OUTPUT, 1);
    // The changelog stays in one segment, so no compaction takes CPU time from the measurement.
    kafka.createTopic(CHANGELOG, PARTITIONS, Map.of("cleanup.policy", "compact"));
    takeOver(baseline.orElse(ours), KEYS);
    takeOver(ours, KEYS);
    for (int round = 0; round < rounds; round++) {
      print("young changelog", ours);
    }
    age(markers);
    for (int round = 0; round < rounds; round++) {
      // A takeover counts as this build's first in round 0, and after each run of the baseline
      // build. That is because a baseline without state snapshots erases the latest snapshot's
      // changelog position from the offset metadata.
      if (round == 0 || baseline.isPresent()) {
        print("old changelog, first takeover of this build", ours);
      }
      print("old changelog, next takeover", ours);
      if (baseline.isPresent()) {
        print("old changelog, baseline", baseline.get());
      }
    }
    takeOver(baseline.orElse(ours), KEYS);
  }

  private void age(int markers) {
    // Read the changelog to its end, which waits until the last commit markers are written.
    kafka.read(CHANGELOG, _ -> {});
    kafka.restartAround(
        data -> {
          for (int number = 0; number < PARTITIONS; number++) {
            CommitMarkers.append(data.resolve(CHANGELOG + "-" + number), markers);
          }
        });
    await("the broker has loaded the markers and the group")
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptions()
        .until(
            () ->
                Collections.min(kafka.highWatermarks(CHANGELOG).values()) > markers
                    && isCommitted());
  }

  /**
   * Prints the duration of one takeover. It updates only one key per partition. The other keys are
   * written to the changelog again only if the worker takes a snapshot of its whole state.
   */
  private void print(String situation, Candidate candidate) throws IOException {
    System.out.printf(Locale.ROOT, "%s: %.2f s%n", situation, takeOver(candidate, PARTITIONS));
  }

  /**
   * Writes one record for each of the first {@code keys} keys, and starts a new group member.
   * Returns the seconds until that member has committed the records.
   */
  private double takeOver(Candidate candidate, int keys) throws IOException {
    kafka.write(keys, this::nextRecord);
    long start = System.nanoTime();
    var member =
        candidate.start(
            new Candidate.CopyTask(kafka.servers(), INPUT, OUTPUT, GROUP, folder.resolve(GROUP)));
    try (member) {
      await()
          .atMost(Duration.ofMinutes(5))
          .pollInterval(Duration.ofMillis(20))
          .until(this::isCommitted);
      double seconds = (System.nanoTime() - start) / 1e9;
      checkCounts();
      return seconds;
    }
  }

  private ProducerRecord<byte[], byte[]> nextRecord(int number) {
    var key = "key-" + number;
    expected.add(key + "=" + counts.merge(key, 1L, Long::sum));
    return new ProducerRecord<>(INPUT, number % PARTITIONS, key.getBytes(UTF_8), new byte[1]);
  }

  private boolean isCommitted() {
    long end = expected.size() / PARTITIONS;
    return Collections.frequency(kafka.committedOffsets(GROUP).values(), end) == PARTITIONS;
  }

  private void checkCounts() {
    var found = new ArrayList<String>();
    kafka.read(
        OUTPUT,
        record ->
            found.add(
                new String(record.key(), UTF_8) + "=" + ByteBuffer.wrap(record.value()).getLong()));
    Collections.sort(found);
    Collections.sort(expected);
    if (!found.equals(expected)) {
      throw new IllegalStateException("the counts are wrong after a takeover");
    }
  }
}

package io.hamstring.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.hamstring.bench.candidate.OtherBuild;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.kafka.ExactlyOnceProcessor;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures how long a new member needs until it has committed a record of each partition, with and
 * without state to restore. Each round checks the restored counts.
 */
@Command(name = "takeover", description = "Measures the takeover of partitions with state.")
final class StateTakeoverMain extends BenchCommand {

  private static final int PARTITIONS = 6;
  private static final int KEYS_PER_RECORD = 100;
  private static final int VALUE_BYTES = 200;

  @Option(names = "--state", description = "Size of all values in MiB.")
  private int mebibytes = 20;

  @Option(names = "--versions", description = "How often each key is in the changelog.")
  private int versions = 2;

  @Option(names = "--tombstones", description = "Number of deleted keys in the changelog.")
  private int tombstones;

  @Option(names = "--rounds", description = "Number of takeovers.")
  private int rounds = 5;

  @ArgGroup(exclusive = false)
  private Age age;

  private Path folder;
  private BenchBroker kafka;

  private static final class Age {
    @Option(
        names = "--markers",
        required = true,
        description =
            "Measures a small state instead, with this many commit markers in each partition; a day has 864000.")
    private int markers;

    @Option(
        names = "--baseline",
        paramLabel = "FOLDER",
        description = "Another compiled checkout, whose library is measured too.")
    private Path baseline;
  }

  @Override
  public Integer call() throws Exception {
    var other =
        age == null || age.baseline == null ? null : new OtherBuild(age.baseline).counting();
    return withBroker(
        BenchCommand::testBroker,
        (started, temporary) -> {
          kafka = started;
          folder = temporary;
          if (age == null) {
            measure();
          } else {
            new AgedTakeover(kafka, folder, Optional.ofNullable(other))
                .measure(age.markers, rounds);
          }
          return true;
        });
  }

  private void measure() throws IOException {
    kafka.createTopic("in", PARTITIONS);
    kafka.createTopic("stateless", 1);
    kafka.createTopic("stateful", 1);
    int records =
        (int)
            Math.ceil(
                mebibytes * (double) (1 << 20) / (PARTITIONS * KEYS_PER_RECORD * VALUE_BYTES));
    var expected = new ArrayList<String>();
    for (int round = 1; round <= versions + rounds; round++) {
      int each = round <= versions ? records : 1;
      kafka.write(
          each * PARTITIONS,
          i ->
              new ProducerRecord<>(
                  "in", i % PARTITIONS, null, String.valueOf(i / PARTITIONS).getBytes(UTF_8)));
      expected.addAll(Collections.nCopies(each * PARTITIONS, String.valueOf(round)));
      long end = expected.size() / PARTITIONS;
      double without = secondsUntil(end, false);
      double with = secondsUntil(end, true);
      var counts = new ArrayList<String>();
      kafka.read("stateful", record -> counts.add(new String(record.value(), UTF_8)));
      if (!counts.equals(expected)) {
        throw new IllegalStateException("the counts of round " + round + " are wrong");
      }
      if (round == versions) {
        writeTombstones();
      }
      if (round > versions) {
        System.out.printf(
            Locale.ROOT,
            "takeover: %.2f s with %d MiB of state, %.2f s without state%n",
            with,
            mebibytes,
            without);
      }
    }
  }

  /**
   * Adds tombstones to the changelog. They simulate keys that expired within the last day, whose
   * tombstones compaction still retains.
   */
  private void writeTombstones() {
    var changelog = ChangelogTopics.name("stateful", "in");
    kafka.write(
        tombstones,
        i ->
            new ProducerRecord<>(
                changelog, i % PARTITIONS, ("kexpired-payment-" + i).getBytes(UTF_8), null));
  }

  private double secondsUntil(long offset, boolean withState) throws IOException {
    var group = withState ? "stateful" : "stateless";
    var builder =
        ExactlyOnceProcessor.builder(kafka.servers(), group)
            .from("in")
            .to(group)
            .stateFolder(folder.resolve(group));
    long start = System.nanoTime();
    var member =
        withState
            ? builder.startWithState(StateTakeoverMain::count)
            : builder.start((record, output) -> output.send(null, record.text()));
    try (member) {
      await()
          .atMost(Duration.ofMinutes(2))
          .pollInterval(Duration.ofMillis(20))
          .until(
              () ->
                  kafka.committedOffsets(group).values().stream()
                          .filter(committed -> committed == offset)
                          .count()
                      == PARTITIONS);
      return (System.nanoTime() - start) / 1e9;
    }
  }

  private static void count(InputRecord record, StateStore store, RecordOutput output) {
    int lowest = Integer.MAX_VALUE;
    for (int i = 0; i < KEYS_PER_RECORD; i++) {
      var key = i + "/" + record.text();
      var known = store.get(key);
      int count = known == null ? 1 : ByteBuffer.wrap(known).getInt() + 1;
      store.put(key, ByteBuffer.allocate(VALUE_BYTES).putInt(count).array());
      lowest = Math.min(lowest, count);
    }
    output.send(null, String.valueOf(lowest));
  }
}

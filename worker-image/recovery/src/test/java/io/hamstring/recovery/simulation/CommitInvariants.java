package io.hamstring.recovery.simulation;

import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Checks that every commit is correct. */
class CommitInvariants {

  private final Set<String> written = new HashSet<>();
  private final Map<String, Long> latest = new TreeMap<>();
  private final Set<String> gaps = new HashSet<>();
  private final Map<Partition, Truncation> truncations = new TreeMap<>();
  private Consumer<OutputRecord> additionalCheck = output -> {};

  /** A committed position whose records from {@code offset} on are gone. */
  private record Truncation(Position outdated, long offset) {}

  /** Checks nothing, for a cluster whose topics and offsets are changed by a test. */
  static final CommitInvariants NONE =
      new CommitInvariants() {
        @Override
        void truncated(Partition partition, long offset, Position committed) {}

        @Override
        void checkCommit(
            List<OutputRecord> records,
            Map<Partition, CommittedOffset> offsets,
            Map<Partition, CommittedOffset> before) {}
      };

  /** Adds a check for each output record of the stage. */
  void alsoCheck(Consumer<OutputRecord> check) {
    additionalCheck = check;
  }

  /** Registers an offset without an output. */
  void addGap(String id) {
    gaps.add(id);
  }

  /** Expects the records from {@code from} to {@code end} again. */
  void rewound(Partition partition, long from, long end) {
    LongStream.range(from, end)
        .forEach(offset -> written.remove(SimulatedKafka.id(partition, offset)));
    latest.keySet().removeIf(key -> key.startsWith(partition + " "));
  }

  /** Expects each record that the log gets from {@code offset} on. */
  void truncated(Partition partition, long offset, Position committed) {
    rewound(partition, offset, committed.offset());
    truncations.put(partition, new Truncation(committed, offset));
  }

  /** Whether a committed offset still lies behind a truncation. */
  boolean hasOutdatedOffset() {
    return !truncations.isEmpty();
  }

  /** Replaces each outdated offset with that of its truncation. */
  private Map<Partition, CommittedOffset> inPresentLog(Map<Partition, CommittedOffset> offsets) {
    var present = new TreeMap<>(offsets);
    truncations.forEach(
        (partition, truncation) ->
            present.computeIfPresent(
                partition,
                (same, offset) ->
                    offset.position().equals(truncation.outdated)
                        ? new CommittedOffset(Position.at(truncation.offset), offset.metadata())
                        : offset));
    return present;
  }

  void checkCommit(
      List<OutputRecord> records,
      Map<Partition, CommittedOffset> offsets,
      Map<Partition, CommittedOffset> before) {
    checkInPresentLog(records, inPresentLog(offsets), inPresentLog(before));
    offsets.forEach(
        (partition, to) ->
            truncations.computeIfPresent(
                partition, (same, known) -> known.outdated.equals(to.position()) ? known : null));
  }

  private void checkInPresentLog(
      List<OutputRecord> records,
      Map<Partition, CommittedOffset> offsets,
      Map<Partition, CommittedOffset> before) {
    for (var output : records) {
      additionalCheck.accept(output);
      for (var source : output.sources()) {
        check(written.add(source.id()), "duplicated: " + source.id());
        // A batch writes its dead letters last.
        inOrder(source, output.topic());
        var committedOffset = before.get(source.partition());
        check(
            committedOffset == null || source.offset() >= committedOffset.position().offset(),
            source.id() + " is before the committed offset " + committedOffset);
        var after = offsets.get(source.partition());
        check(
            after != null && after.position().offset() > source.offset(),
            source.id() + " was written, but its offset was not committed");
      }
    }
    offsets.forEach((partition, to) -> nothingSkipped(partition, before.get(partition), to));
  }

  private void inOrder(InputRecord source, String topic) {
    var before = latest.put(source.partition() + " " + topic, source.offset());
    check(
        before == null || before < source.offset(),
        source.id() + " was written after offset " + before);
  }

  private void nothingSkipped(Partition partition, CommittedOffset before, CommittedOffset to) {
    long from = before == null ? 0 : before.position().offset();
    check(
        to.position().offset() >= from, partition + " goes back from offset " + from + " to " + to);
    for (long offset = from; offset < to.position().offset(); offset++) {
      var id = SimulatedKafka.id(partition, offset);
      check(gaps.contains(id) || written.contains(id), "lost: " + id + ", committed is " + to);
    }
  }

  static void check(boolean condition, String message) {
    if (!condition) {
      throw new AssertionError(message);
    }
  }
}

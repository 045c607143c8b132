package io.hamstring.recovery.loop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.offsets.CopyMark;
import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.context.CopyLimits;
import io.hamstring.recovery.partition.TestPartitions;
import io.hamstring.recovery.simulation.ChangelogWriter;
import io.hamstring.recovery.simulation.SimulatedChangelog;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulStageProcessor;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies of a store into its changelog, which is never compacted here. */
class StateCopyTest extends StateScenario {

  private static final Partition LOG = new Partition(CHANGELOG, 0);
  private static final int OLD_MARKERS = 40_000;
  private static final int LARGE = 5_000;
  private static final long TWO_MEGABYTES = 2_000_000;

  StateCopyTest() {
    start(StatefulStageProcessor.of(StateCopyTest::count));
  }

  /** Counts equal values. {@code +a} stores a large value, and {@code -a} deletes it. */
  private static void count(InputRecord record, StateStore store, RecordOutput output) {
    var text = record.text();
    if (text.startsWith("+")) {
      store.putText(text.substring(1), record.offset() + " ".repeat(LARGE));
    } else if (text.startsWith("-")) {
      store.delete(text.substring(1));
    } else {
      var known = store.getText(text);
      var count = String.valueOf(known == null ? 1 : Long.parseLong(known) + 1);
      store.putText(text, count, Duration.ofDays(1));
      output.sendText(Scenario.OUT, null, text + "=" + count);
    }
  }

  @Test
  void oldChangelogGetsOneCopyWithoutTraffic() {
    process("a", "b", "a", "c", "-c");
    var content = log().contentFrom(0);
    copy();
    long end = log().end();

    assertThat(log().contentFrom(mark().orElseThrow().offset())).isEqualTo(content);
    assertThat(bytesOfNextRestore()).isLessThan(1_000);
    scenario.runFor(Duration.ofMinutes(2));
    assertThat(log().end()).isEqualTo(end);
    assertThat(process("a", "b", "c")).containsExactly("a=3", "b=2", "c=1");
  }

  @Test
  void markersOfSmallCommitsCountAcrossOwners() {
    for (int commit = 1; commit <= 400; commit++) {
      worker.copyLimits = new CopyLimits(20_000, 3, 1_000);
      assertThat(process("a")).containsExactly("a=" + commit);
      if (commit % 50 == 0) {
        assertThat(bytesOfNextRestore()).isLessThan(22_000);
      }
    }

    assertThat(log().bytes(0, log().end())).isGreaterThan(60_000);
  }

  /** New keys arrive in front of the copy, and the oldest ones are deleted. */
  @ParameterizedTest
  @ValueSource(ints = {40, 400})
  void restoreStaysBoundedWhileTheStoreIsReplaced(int keysPerRound) {
    int keys = 400;
    scenario.kafka.maxFetchRecords(1_000);
    process("a");
    fill(keys);
    long bound = TWO_MEGABYTES + 6 * report().bytes();

    for (int next = keys; next < 12 * keys; next += keysPerRound) {
      IntStream.range(next, next + keysPerRound)
          .forEach(key -> scenario.write(0, "-" + name(key - keys), "+" + name(key)));
      while (scenario.kafka.lag() > 0) {
        long lag = scenario.kafka.lag();
        scenario.runUntil(() -> scenario.kafka.lag() < lag);
        assertThat(log().bytes(mark().map(CopyMark::offset).orElse(0L), log().end()))
            .isLessThan(bound);
      }
    }

    assertThat(bytesOfNextRestore()).isLessThan(bound);
    assertThat(report().entries()).isEqualTo(keys + 1);
    assertThat(process("a")).containsExactly("a=2");
  }

  @Test
  void emptyStoreNeedsNoRecordForItsCopy() {
    process("+a");
    process("-a");
    copy();

    assertThat(scenario.kafka.changelog(LOG)).hasSize(2);
    assertThat(bytesOfNextRestore()).isZero();
    assertThat(process("a")).containsExactly("a=1");
  }

  @Test
  void killInTheMiddleOfACopyLeavesTheEarlierOne() {
    process("a");
    fill(200);
    copy();
    var earlier = mark();
    age(0);
    restart();
    scenario.runUntil(
        () ->
            worker.processingLoop.partitions().all().stream().anyMatch(TestPartitions::isCopying));

    assertThat(mark()).isEqualTo(earlier);
    restart();
    assertThat(process("a")).containsExactly("a=2");
    scenario.runUntil(() -> !mark().equals(earlier));
    assertThat(bytesOfNextRestore()).isLessThan(TWO_MEGABYTES);
    assertThat(report().entries()).isEqualTo(201);
  }

  @Test
  void copyThatTheChecksumDoesNotProveIsReplaced() {
    process("a", "b");
    copy();
    long tooLate = mark().orElseThrow().offset() + 1;
    commit(2, text -> text.replaceFirst("(copy=\\S+:)\\d+", "$1" + tooLate));

    assertThat(bytesOfNextRestore()).isGreaterThan(TWO_MEGABYTES);
    assertThat(worker.loggedStateProblems).isEmpty();
    assertThat(bytesOfNextRestore()).isLessThan(1_000);
    assertThat(process("a", "b")).containsExactly("a=2", "b=2");
  }

  /** Any empty part of the log has the checksum of an empty store. */
  @ParameterizedTest
  @ValueSource(strings = {"copy=other:$2", "copy=$1:999999999", "copy=$1:x"})
  void markOfAnotherLogIsIgnored(String replacement) {
    process("+a");
    process("-a");
    copy();
    commit(2, text -> text.replaceFirst("copy=(\\S+):(\\d+)", replacement));

    assertThat(bytesOfNextRestore()).isGreaterThan(TWO_MEGABYTES);
    assertThat(bytesOfNextRestore()).isZero();
  }

  @Test
  void markSurvivesASkipAndACommitBeforeTheRestore() {
    process("a");
    copy();
    commit(2, text -> ReplayMetadata.skipped(text, "id", 1, 2));
    scenario.write(0, "skipped");
    var skipped = scenario.kafka.offset(FIRST).orElseThrow();
    restart();
    worker.restoresHang = true;
    scenario.runUntil(() -> !scenario.kafka.offset(FIRST).orElseThrow().equals(skipped));

    assertThat(bytesOfNextRestore()).isLessThan(1_000);
    assertThat(process("a")).containsExactly("a=2");
  }

  @Test
  void rewindAlsoDeletesKeysFromBeforeTheCopy() {
    process("a", "b");
    new ChangelogWriter(scenario.kafka, LOG).write("kforeign".getBytes(UTF_8), new byte[1]);
    while (mark().isEmpty() && log().end() < 1_000) {
      process("+large");
    }
    assertThat(mark()).isPresent();
    process("-large");
    long last = scenario.kafka.committed(FIRST) - 1;
    commit(last, text -> ReplayMetadata.rewound(text, "id", last, Instant.EPOCH));

    assertThat(mark()).isEmpty();
    restart();
    scenario.runUntilNoLag();
    assertThat(log().contentFrom(0)).isEmpty();
  }

  @Test
  void offsetThatAToolHasMovedStillWaitsForADecision() {
    process("a");
    copy();
    commit(2, UnaryOperator.identity());
    scenario.write(0, "passed");
    long end = log().end();
    restart();

    assertThat(awaitWait(0, ProblemCode.STATE_MISMATCH)).contains("a tool moved");
    assertThat(log().end()).isEqualTo(end);
    commit(2, text -> ReplayMetadata.decided(text, "id", StateDecision.KEEP, 2));
    assertThat(bytesOfNextRestore()).isGreaterThan(TWO_MEGABYTES);
    assertThat(process("a")).containsExactly("a=2");
  }

  @Test
  void markGoesWithItsChangelog() {
    process("a");
    copy();
    var former = mark().orElseThrow().changelogId();
    recreateChangelog();
    scenario.runFor(Duration.ofMinutes(1));

    assertThat(scenario.kafka.offset(FIRST).orElseThrow().metadata()).doesNotContain(former);
    restart();
    assertThat(process("a")).containsExactly("a=2");
  }

  @Test
  void rejectedSliceDelaysOnlyItsOwnCopy() {
    addSecondPartition();
    process("+large");
    processIn(1, List.of("b"));
    scenario.kafka.rejectOutputs(record -> record.size() > LARGE);
    age(0);
    age(1);
    restart();

    for (int count = 1; count <= 30; count++) {
      assertThat(process("a")).containsExactly("a=" + count);
      scenario.runFor(Duration.ofSeconds(5));
    }
    assertThat(worker.loggedStateProblems).isEmpty();
    assertThat(worker.loggedFailures).isEmpty();
    assertThat(Scenario.causes(worker)).containsOnly(FailureKind.RECORD_REJECTED).hasSize(3);
    assertThat(mark()).isEmpty();
    assertThat(SimulatedCopies.markOf(scenario.kafka, Scenario.partition(1))).isPresent();

    scenario.kafka.rejectOutputs(record -> false);
    scenario.runUntil(() -> mark().isPresent());
  }

  @Test
  void slicesShrinkUntilAQuotaAllowsThem() {
    process("a");
    fill(60);
    scenario.kafka.writeQuota(4_000);
    scenario.kafka.whileWaiting(() -> worker.client.heartbeat());
    copy();

    assertThat(Scenario.causes(worker)).containsExactly(FailureKind.TRANSPORT_LOST);
    assertThat(process("a")).containsExactly("a=2");
  }

  /** A whole slice takes less than a second here, so only the quota itself can shrink it. */
  @Test
  void copyUnderAQuotaHardlyDelaysRecords() {
    process("a");
    fill(400);
    scenario.kafka.writeQuota(200_000);
    scenario.kafka.whileWaiting(() -> worker.client.heartbeat());
    age(0);
    restart();
    process("a");

    var latencies = new ArrayList<Duration>();
    while (mark().isEmpty() && latencies.size() < 1_000) {
      long writtenAt = scenario.kafka.now();
      process("a");
      latencies.add(Duration.ofNanos(scenario.kafka.now() - writtenAt));
    }

    assertThat(mark()).isPresent();
    assertThat(latencies.stream().sorted().toList().get(latencies.size() / 2))
        .isLessThan(Duration.ofMillis(500));
  }

  private static String name(int key) {
    return "key%06d".formatted(key);
  }

  private void fill(int keys) {
    processIn(0, IntStream.range(0, keys).mapToObj(key -> "+" + name(key)).toList());
  }

  private void age(int partition) {
    new ChangelogWriter(scenario.kafka, new Partition(CHANGELOG, partition))
        .writeMarkers(OLD_MARKERS);
  }

  /** Lets a new worker find an old changelog. */
  private void copy() {
    age(0);
    restart();
    scenario.runUntil(() -> mark().isPresent());
  }

  private long bytesOfNextRestore() {
    long before = log().bytesRead();
    restart();
    scenario.runFor(Duration.ofSeconds(5));
    assertThat(worker.processingLoop.partitions().all())
        .singleElement()
        .matches(partition -> partition.hasState());
    return log().bytesRead() - before;
  }

  /** Stops the worker, and changes the offset and its metadata. */
  private void commit(long offset, UnaryOperator<String> change) {
    stop();
    var metadata = change.apply(scenario.kafka.offset(FIRST).orElseThrow().metadata());
    scenario.kafka.setOffset(FIRST, new CommittedOffset(Position.at(offset), metadata));
  }

  private Optional<CopyMark> mark() {
    return SimulatedCopies.markOf(scenario.kafka, FIRST);
  }

  private SimulatedChangelog log() {
    return scenario.kafka.changelogPartition(LOG);
  }
}

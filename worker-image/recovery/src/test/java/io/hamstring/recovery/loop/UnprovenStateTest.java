package io.hamstring.recovery.loop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.records.WorkerVersion;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.simulation.ChangelogWriter;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulStageProcessor;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The version {@code old} counts values, and cannot read the counts that later versions store. */
class UnprovenStateTest extends StateScenario {

  private static final WorkerVersion OLD = WorkerVersion.proven("old");
  private static final WorkerVersion ON_TRIAL = new WorkerVersion("new", "old");

  private void count(InputRecord record, StateStore store, RecordOutput output) {
    var isOld = worker.workerVersion.own().equals("old");
    var value = record.text();
    if (value.equals("bad")) {
      output.reject("no version can process it");
    } else if (!value.equals("ignored")) {
      var known = store.getText(value) == null ? "0" : store.getText(value);
      long count = Long.parseLong(isOld ? known : known.replace("#", "")) + 1;
      store.putText(value, (isOld ? "" : "#") + count);
      output.send(Scenario.OUT, null, (value + "=" + count).getBytes(UTF_8));
    }
  }

  @BeforeEach
  void countWithTheOldVersion() {
    start(StatefulStageProcessor.of(this::count));
    worker.workerVersion = OLD;
    process("a", "b");
  }

  @Test
  void olderVersionContinuesButGivesUpNoRecord() {
    run(ON_TRIAL);
    process("a");

    run(OLD);
    assertThat(process("b")).containsExactly("b=2");
    scenario.write(0, "a");

    for (int start = 0; start < 2; start++) {
      scenario.runFor(Duration.ofMinutes(10));
      assertThat(awaitWait(0, ProblemCode.UNPROVEN_STATE)).contains("version new", "NumberFormat");
      run(OLD);
    }
    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();
  }

  @Test
  void trialThatHasNotChangedTheStateChangesNothing() {
    run(ON_TRIAL);
    process("ignored");

    run(OLD);
    process("bad");

    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("bad");
  }

  @Test
  void copyDuringATrialIsNeitherWorkNorAChangeOfTheState() {
    new ChangelogWriter(scenario.kafka, PlantedMismatch.changelogOf(FIRST)).writeMarkers(20_000);
    run(ON_TRIAL);
    scenario.runFor(Duration.ofSeconds(10));

    assertThat(metadata()).contains(" copy=");
    var counters = worker.processingLoop.report().counters();
    assertThat(List.of(counters.recordsIn(), counters.recordsOut(), counters.commits()))
        .containsOnly(0L);
    run(OLD);
    assertThat(process("bad", "a")).containsExactly("a=2");
    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("bad");
  }

  @Test
  void laterProvenVersionContinuesAndGivesUpBadRecords() {
    waitBehindUnprovenState();
    var waiting = worker.processingLoop.report().partitions().get(0);
    assertThat(RolloutState.recordId(waiting))
        .as("a record that the next trial may give up")
        .isEmpty();

    run(WorkerVersion.proven("corrected"));

    assertThat(process("bad")).containsExactly("a=3");
    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("bad");
  }

  @Test
  void keptStateLetsOnPoisonApply() {
    waitBehindUnprovenState();

    request(metadata -> ReplayMetadata.decided(metadata, "id", StateDecision.KEEP, offset()));

    assertThat(process("b")).containsExactly("b=2");
    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("a");
  }

  @Test
  void discardedStateStartsEmpty() {
    waitBehindUnprovenState();

    request(metadata -> ReplayMetadata.decided(metadata, "id", StateDecision.DISCARD, offset()));

    assertThat(process("b", "bad")).containsExactly("a=1", "b=1");
    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("bad");
  }

  @Test
  void noteStaysWithTheStateThatItDescribes() {
    waitBehindUnprovenState();
    var metadata = metadata();

    // Workers of earlier releases repeat this part of the metadata.
    for (var kept :
        List.of(
            ReplayMetadata.requestsIn(metadata), ReplayMetadata.skipped(metadata, "id", 3, 4))) {
      assertThat(ReplayMetadata.unprovenWriterIn(kept)).hasValue(ON_TRIAL);
    }
    assertThat(
            ReplayMetadata.unprovenWriterIn(
                ReplayMetadata.rewound(metadata, "id", 0, Instant.EPOCH)))
        .isEmpty();
  }

  private void waitBehindUnprovenState() {
    run(ON_TRIAL);
    process("a");
    run(OLD);
    scenario.write(0, "a");
    awaitWait(0, ProblemCode.UNPROVEN_STATE);
  }

  /** Kills the worker, so that only its commits can tell the next one anything. */
  private void run(WorkerVersion version) {
    restart();
    worker.workerVersion = version;
  }

  private void request(UnaryOperator<String> change) {
    stop();
    scenario.kafka.setOffset(
        FIRST, new CommittedOffset(Position.at(offset()), change.apply(metadata())));
    run(OLD);
  }

  private long offset() {
    return scenario.kafka.committed(FIRST);
  }

  private String metadata() {
    return scenario.kafka.offset(FIRST).orElseThrow().metadata();
  }
}

package io.hamstring.recovery.loop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.simulation.ChangelogWriter;
import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A changelog that does not match the committed offset stays untouched until a person decides. */
class StateMismatchTest extends StateScenario {

  private static final Partition FIRST_CHANGELOG = new Partition(CHANGELOG, 0);
  private static final byte[] FOREIGN_KEY = "key".getBytes(UTF_8);

  enum Damage {
    WRONG_KEY("another program wrote to it"),
    OFFSET_SET("no state was committed with this offset"),
    OFFSET_MOVED_WITH_METADATA("the state belongs to offset 3"),
    OTHER_CLUSTER("copied it from another cluster"),
    OFFSET_OF_STATELESS_WORKER("a worker without a store");

    final String cause;

    Damage(String cause) {
      this.cause = cause;
    }
  }

  @BeforeEach
  void countAndStop() {
    start(0);
    process("a", "b", "a");
    stop();
  }

  private void cause(Damage damage) {
    scenario.write(0, "-none");
    switch (damage) {
      case WRONG_KEY -> changelogWriter().write(FOREIGN_KEY, new byte[] {1});
      case OFFSET_SET -> setOffset(4, metadata -> "");
      case OFFSET_MOVED_WITH_METADATA -> setOffset(4, metadata -> metadata + " request=old");
      case OTHER_CLUSTER ->
          setOffset(4, metadata -> metadata.replace(SimulatedKafka.CLUSTER, "former"));
      case OFFSET_OF_STATELESS_WORKER -> setOffset(4, metadata -> "of=1 owner=other request=old");
      default -> throw new AssertionError(damage);
    }
    scenario.write(0, "a");
  }

  @ParameterizedTest
  @EnumSource(Damage.class)
  void partitionWaitsThroughRestartsAndWritesNothing(Damage damage) {
    cause(damage);
    var before = List.copyOf(changelog());

    for (int run = 0; run < 2; run++) {
      restart();
      assertThat(awaitWait(0, ProblemCode.STATE_MISMATCH))
          .contains(damage.cause, "keepState", "discardState", "onStateMismatch");
      stop();
    }

    assertThat(changelog()).isEqualTo(before);
    assertThat(scenario.outputs()).hasSize(3);
  }

  @ParameterizedTest
  @EnumSource(Damage.class)
  void keptStateContinues(Damage damage) {
    cause(damage);
    decide(StateDecision.KEEP);
    assertThat(process()).containsExactly("a=3");

    restart();
    assertThat(process("a", "b")).containsExactly("a=4", "b=2");
    assertThat(metadata()).doesNotContain("decision");
  }

  @ParameterizedTest
  @EnumSource(Damage.class)
  void discardedStateStartsEmpty(Damage damage) {
    cause(damage);
    decide(StateDecision.DISCARD);
    assertThat(process()).containsExactly("a=1");
    assertThat(report().lastLoss().wasStored()).isFalse();

    restart();
    assertThat(process("a", "b")).containsExactly("a=2", "b=1");
  }

  @Test
  void decisionSurvivesAnOwnerThatDoesNotGetToRestore() {
    cause(Damage.OFFSET_SET);
    decide(StateDecision.KEEP);
    worker.restoresHang = true;
    scenario.runFor(Duration.ofMinutes(1));
    stop();

    restart();
    assertThat(process()).containsExactly("a=3");
  }

  @Test
  void decisionDoesNotDiscardStateThatMatches() {
    setOffset(3, metadata -> ReplayMetadata.decided(metadata, "id", StateDecision.DISCARD, 3));
    restart();

    assertThat(process("a")).containsExactly("a=3");
  }

  @Test
  void repairedChangelogNeedsNoDecision() {
    cause(Damage.WRONG_KEY);
    restart();
    awaitWait(0, ProblemCode.STATE_MISMATCH);
    changelogWriter().write(FOREIGN_KEY, null);

    assertThat(process()).containsExactly("a=3");
    assertThat(report().changelogProblem()).isNull();
  }

  @Test
  void otherPartitionsContinue() {
    restart();
    addAndAcceptSecondPartition();
    stop();
    cause(Damage.WRONG_KEY);
    scenario.write(1, "c");
    restart();

    awaitWait(0, ProblemCode.STATE_MISMATCH);
    assertThat(scenario.outputs()).endsWith("a=2", "c=1");
  }

  @Test
  void deletedChangelogIsNotTakenForAnEmptyStore() {
    recreateChangelog();
    restart();

    assertThat(awaitWait(0, ProblemCode.STATE_MISMATCH)).contains("the changelog is empty");
  }

  @Test
  void expiredOffsetsDiscardNothingIfTheFirstRecordsAreGone() {
    scenario.kafka.deleteRecordsBefore(FIRST, 3);
    scenario.kafka.expireOffsets(Duration.ZERO);
    restart();
    assertThat(awaitWait(0, ProblemCode.STATE_MISMATCH)).contains("no committed offset");

    decide(StateDecision.KEEP);
    assertThat(process("a")).containsExactly("a=3");
  }

  @ParameterizedTest
  @CsvSource({"KEEP, a=3", "DISCARD, a=1"})
  void missingOffsetWaitsThroughRestartsUntilTheDecision(StateDecision decision, String first) {
    var before = List.copyOf(changelog());
    scenario.kafka.expireOffsets(Duration.ZERO);

    for (int run = 0; run < 2; run++) {
      restart();
      assertThat(awaitWait(0, ProblemCode.STATE_MISMATCH))
          .contains("no committed offset", "twice", "keepState", "discardState");
      stop();
    }
    assertThat(changelog()).isEqualTo(before);
    assertThat(scenario.outputs()).hasSize(3);

    decide(decision);
    assertThat(process()).hasSize(3).startsWith(first);
  }

  @ParameterizedTest
  @CsvSource({"KEEP, a=3", "DISCARD, a=1"})
  void libraryDecidesAboutAMissingOffset(StateDecision decision, String first) {
    scenario.onStateMismatch = decision;
    scenario.kafka.expireOffsets(Duration.ZERO);
    restart();

    assertThat(process()).hasSize(3).startsWith(first);
  }

  @Test
  void requestKeepsTheStateIfItCommitsTheMissingOffsetBeforeAWorker() {
    scenario.kafka.expireOffsets(Duration.ZERO);
    var metadata = ReplayMetadata.decided("", "keep", StateDecision.KEEP, 0);
    scenario.kafka.setOffset(FIRST, new CommittedOffset(Position.at(0), metadata));
    restart();

    assertThat(process()).hasSize(3).startsWith("a=3");
  }

  @Test
  void missingOffsetThatIsSetAgainContinuesExactly() {
    scenario.kafka.expireOffsets(Duration.ZERO);
    restart();
    awaitWait(0, ProblemCode.STATE_MISMATCH);
    stop();
    setOffset(3, metadata -> "");
    decide(StateDecision.KEEP);

    assertThat(process("a")).containsExactly("a=3");
  }

  @Test
  void missingOffsetIsNotHiddenByAnOwnerThatDoesNotGetToRestore() {
    scenario.kafka.expireOffsets(Duration.ZERO);
    restartWithHeap(20);
    awaitWait(0, ProblemCode.STATE_MEMORY);
    stop();
    restartWithHeap(800_000);

    assertThat(awaitWait(0, ProblemCode.STATE_MISMATCH)).contains("no committed offset");
  }

  @Test
  void missingOffsetNeedsNoDecisionIfTheStoreIsEmpty() {
    recreateChangelog();
    scenario.kafka.expireOffsets(Duration.ZERO);
    restart();

    assertThat(process()).containsExactly("a=1", "b=1", "a=2");
  }

  @ParameterizedTest
  @CsvSource({"KEEP, false, a=3", "DISCARD, false, a=1", "KEEP, true, a=3"})
  void recreatedInputWaitsForADecision(StateDecision decision, boolean toolSetsZero, String first) {
    var before = List.copyOf(changelog());
    scenario.kafka.recreateTopic(Scenario.IN);
    if (toolSetsZero) {
      scenario.kafka.setOffset(FIRST, 0);
    }
    scenario.write(0, "a");
    restart();
    assertThat(awaitWait(0, ProblemCode.STATE_MISMATCH))
        .contains("input topic was recreated", "keepState", "discardState");
    assertThat(changelog()).isEqualTo(before);

    decide(decision);

    assertThat(process()).containsExactly(first);
    restart();
    assertThat(process("c")).containsExactly("c=1");
  }

  @Test
  void recreatedInputNeedsNoDecisionIfTheStoreIsEmpty() {
    recreateChangelog();
    scenario.kafka.recreateTopic(Scenario.IN);
    restart();

    assertThat(process("a")).containsExactly("a=1");
  }

  @Test
  void stateDoesNotEndWithAnOffsetThatAMirrorHasTranslatedToZero() {
    var mirrored = metadata().replace(SimulatedKafka.CLUSTER, "former");
    scenario.kafka.recreateTopic(Scenario.IN);
    scenario.kafka.setOffset(FIRST, new CommittedOffset(Position.at(0), mirrored));

    decide(StateDecision.KEEP);

    assertThat(process("a")).containsExactly("a=3");
  }

  @Test
  void offsetZeroNeedsNoDecision() {
    setOffset(0, metadata -> "");
    restart();

    assertThat(process()).containsExactly("a=1", "b=1", "a=2");
  }

  @Test
  void keptStateContinuesInARecreatedInput() {
    scenario.onStateMismatch = StateDecision.KEEP;
    scenario.kafka.recreateTopic(Scenario.IN);
    restart();

    assertThat(process("a")).containsExactly("a=3");
    restart();
    assertThat(process("b")).containsExactly("b=2");
  }

  @Test
  void runningWorkerKeepsItsStateInARecreatedInput() {
    scenario.onStateMismatch = StateDecision.KEEP;
    restart();
    process("b");
    scenario.kafka.recreateTopic(Scenario.IN);
    scenario.runFor(Duration.ofMinutes(2));

    assertThat(process("a", "b")).containsExactly("a=3", "b=3");
  }

  @Test
  void offsetZeroStartsEmptyAlthoughStateIsToBeKept() {
    scenario.onStateMismatch = StateDecision.KEEP;
    setOffset(0, metadata -> "");
    restart();

    assertThat(process()).containsExactly("a=1", "b=1", "a=2");
  }

  @ParameterizedTest
  @CsvSource({"true, a=3", "false, a=1"})
  void changelogOfAnEarlierReleaseIsKeptUnlessAToolHasSetTheOffset(
      boolean recreates, String first) {
    var written = changelog();
    recreateChangelog();
    written.forEach(record -> changelogWriter().write(record.key(), record.value()));
    scenario.onStateMismatch = StateDecision.KEEP;
    if (recreates) {
      scenario.kafka.recreateTopic(Scenario.IN);
    } else {
      setOffset(0, metadata -> "");
    }
    // This owner commits offset 0, but does not get to restore.
    restartWithHeap(20);
    awaitWait(0, ProblemCode.STATE_MEMORY);
    stop();
    restartWithHeap(800_000);

    assertThat(process("a")).startsWith(first);
  }

  @Test
  void emptyChangelogWithoutAMarkNeedsNoDecision() {
    recreateChangelog();
    setOffset(2, metadata -> "");
    restart();

    assertThat(process()).containsExactly("a=1");
  }

  @Test
  void rewindOfAnOlderOperatorNeedsNoDecision() {
    setOffset(2, metadata -> metadata.replaceFirst("( of=1).*", "$1 request=rewind"));
    restart();
    assertThat(process()).containsExactly("a=1");

    restart();
    assertThat(process("a", "b")).containsExactly("a=2", "b=1");
  }

  /** Lets the partition wait, stops the worker and commits the decision, as the operator does. */
  private void decide(StateDecision decision) {
    restart();
    awaitWait(0, ProblemCode.STATE_MISMATCH);
    stop();
    long offset = scenario.kafka.committed(FIRST);
    setOffset(offset, metadata -> ReplayMetadata.decided(metadata, "id", decision, offset));
    restart();
  }

  private void setOffset(long offset, UnaryOperator<String> change) {
    scenario.kafka.setOffset(
        FIRST, new CommittedOffset(Position.at(offset), change.apply(metadata())));
  }

  private String metadata() {
    return scenario.kafka.offset(FIRST).orElseThrow().metadata();
  }

  private List<OutputRecord> changelog() {
    return scenario.kafka.changelog(FIRST_CHANGELOG);
  }

  private ChangelogWriter changelogWriter() {
    return new ChangelogWriter(scenario.kafka, FIRST_CHANGELOG);
  }
}

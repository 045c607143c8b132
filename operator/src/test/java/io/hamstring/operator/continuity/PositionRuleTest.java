package io.hamstring.operator.continuity;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.telemetry.Partition;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stage {@code a} runs in the group {@code old}, and an edit changes its group or address. */
class PositionRuleTest extends EditScenario {

  private static final Partition FIRST = new Partition("in", 0);
  private static final Partition SECOND = new Partition("in", 1);
  private static final String OLD = with("name: a, group: old");
  private static final String NEW = with("name: a, group: new");
  private static final String MOVED = OLD.replace("kafka:9092", "other:9092");
  private static final Answer SILENCE = new Answer.Failed("cannot read: no answer", false);

  private static String with(String fields) {
    return spec(stage(fields + ", inputs: {topics: [in]}", "A"));
  }

  @BeforeEach
  void runTheStage() {
    copyOffsetsTo("old");
    run(OLD);
  }

  private void copyOffsetsTo(String group) {
    commit(group, FIRST, 50);
    commit(group, SECOND, 20);
  }

  @Test
  void groupWithoutOffsetsNeedsAConfirmationThatNamesIt() {
    annotation = "earlier";
    var refusal = refusalOf(NEW);

    assertThat(refusal)
        .contains("spec.stages[0].group: new has no offset in in-0", "(earliest)", "set it to old");
    assertThat(refusalOf(with("name: a"))).as("the default group").contains("has no offset");
    confirmAsPrinted(refusal, NEW);
  }

  @ParameterizedTest
  @ValueSource(strings = {"name: renamed", "name: renamed, group: new"})
  void renamedStageKeepsItsGroupEvenIfTheOffsetsAreCopied(String fields) {
    copyOffsetsTo("new");
    var refusal = refusalOf(with(fields));

    assertThat(refusal).contains("spec.stages[0].group", "set it to old");
    assertAccepted(with("name: renamed, group: old"));
    confirmAsPrinted(refusal, with(fields));
  }

  @Test
  void refusalEndsWhenAllOffsetsAreCopied() {
    commit("new", FIRST, 50);
    assertThat(refusalOf(NEW)).contains("no offset in in-1");

    commit("new", SECOND, 19);
    assertThat(refusalOf(NEW)).contains("new is behind");

    copyOffsetsTo("new");
    assertAccepted(NEW);
  }

  @Test
  void outageOfKafkaDelaysOnlyAChangeOfTheGroup() {
    outage = new Answer.Pending();
    assertThat(judge(NEW)).isInstanceOf(Verdict.Wait.class);

    outage = SILENCE;
    assertAccepted(OLD);
    assertAccepted(with("name: renamed, group: old"));
    assertThat(refusalOf(NEW)).contains("no answer");
  }

  @Test
  void stageThatHasNeverCommittedMayChangeItsGroup() {
    offsets.clear();
    assertAccepted(NEW);
  }

  @Test
  void otherAddressNeedsAnOffsetInEachPartition() {
    offsets.clear();
    assertThat(refusalOf(MOVED)).contains("bootstrapServers", "old has no offset in in,");

    commit("old", FIRST, 1);
    var refusal = refusalOf(MOVED);
    assertThat(refusal).contains("no offset in in-1", "start with an empty state");
    confirmAsPrinted(refusal, MOVED);

    annotation = "";
    commit("old", SECOND, 1);
    assertAccepted(MOVED);
  }

  @Test
  void addressThatDoesNotAnswerIsRefusedUnlessTheStageHasNeverRun() {
    outage = SILENCE;
    assertThat(refusalOf(MOVED)).contains("no answer");
    assertAccepted(OLD.replace("kafka:9092", "kafka:9092,second:9092"));

    offsets.clear();
    run(OLD + "suspend: true");
    assertAccepted(MOVED);
  }

  @Test
  void statefulStageNeedsItsChangelogAtAnotherAddress() {
    stateful = Set.of("a");
    run(OLD);

    var refusal = refusalOf(MOVED);
    assertThat(refusal).contains("the topic old-changelog-in with the stage's state is missing");
    confirmAsPrinted(refusal, MOVED);

    annotation = "";
    fill("old-changelog-in");
    assertAccepted(MOVED);
  }
}

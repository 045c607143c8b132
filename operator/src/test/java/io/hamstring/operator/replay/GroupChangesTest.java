package io.hamstring.operator.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.telemetry.KnownStageState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stage {@code a} runs in the group {@code old}, and an edit gives it another one. */
class GroupChangesTest extends ReplayScenario {

  private final InMemoryGroup newGroup = new InMemoryGroup();
  private final GroupChanges changes = new GroupChanges(this);

  private Map<String, String> annotations = Map.of();
  private KnownStageState known = new KnownStageState(true, Set.of(FIRST, SECOND), false);

  @Test
  void groupWithoutOffsetsNeedsAConfirmationThatNamesIt() {
    var stage = "name: a, group: new";
    annotations = Map.of(PipelineAnnotations.NEW_GROUP, "earlier");
    assertThat(problemsOf(stage))
        .singleElement()
        .asString()
        .contains(
            "spec.stages[0].group: new has no offset in in-0",
            "(earliest)",
            "set it to old",
            "hamstring.io/new-group=new");
    assertThat(changes.hasRefused()).isTrue();

    annotations = Map.of(PipelineAnnotations.NEW_GROUP, "earlier, new");

    assertThat(problemsOf(stage)).isEmpty();
    assertThat(changes.hasRefused()).isFalse();
  }

  @Test
  void defaultGroupIsAnotherGroupToo() {
    assertThat(problemsOf("name: a")).singleElement().asString().contains("has no offset");
  }

  @ParameterizedTest
  @ValueSource(strings = {"name: renamed", "name: renamed, group: new"})
  void renamedStageKeepsItsGroupEvenIfTheOffsetsAreCopied(String stage) {
    newGroup.offsets.putAll(group.offsets);
    var other = pipelineWith(stage).stages().get(0).group();

    assertThat(problemsOf(stage))
        .singleElement()
        .asString()
        .contains("spec.stages[0].group", "set it to old", "hamstring.io/new-group=" + other);

    annotations = Map.of(PipelineAnnotations.NEW_GROUP, other);
    assertThat(problemsOf(stage)).isEmpty();
  }

  @Test
  void refusalEndsWhenAllOffsetsAreCopied() {
    newGroup.offsets.put(FIRST, group.offsets.get(FIRST));
    assertThat(problemsOf("name: a, group: new").toString()).contains("no offset in in-1");

    newGroup.offsets.put(SECOND, new StageGroup.Offset(19, ""));
    now = now.plusSeconds(10);
    assertThat(problemsOf("name: a, group: new").toString()).contains("new is behind");

    newGroup.offsets.putAll(group.offsets);
    now = now.plusSeconds(10);
    assertThat(problemsOf("name: a, group: new")).isEmpty();
  }

  @Test
  void outageOfKafkaDelaysOnlyAChangeOfTheGroup() {
    group.failure = ReplayException.temporary("Kafka did not answer");

    assertThat(problemsOf("name: a, group: old")).isEmpty();
    assertThat(problemsOf("name: renamed, group: old")).isEmpty();
    assertThat(problemsOf("name: a, group: new").toString()).contains("Kafka did not answer");
  }

  @Test
  void stageThatHasNeverCommittedMayChangeItsGroup() {
    group.offsets.clear();

    assertThat(problemsOf("name: a, group: new")).isEmpty();
  }

  @Test
  void otherAddressNeedsTheOffsetsOfTheGroupOrAConfirmation() {
    assertThat(problemsAt("other:9092"))
        .singleElement()
        .asString()
        .contains("spec.kafka.bootstrapServers", "old has no offset in in,", "new-group=old");

    newGroup.offsets.put(FIRST, new StageGroup.Offset(1, ""));
    now = now.plusSeconds(10);
    assertThat(problemsAt("other:9092").toString()).contains("no offset in in-1");
    annotations = Map.of(PipelineAnnotations.NEW_GROUP, "old");
    assertThat(problemsAt("other:9092")).isEmpty();

    annotations = Map.of();
    newGroup.offsets.put(SECOND, new StageGroup.Offset(1, ""));
    assertThat(problemsAt("other:9092")).as("its offsets have other numbers").isEmpty();
  }

  @Test
  void addressThatDoesNotAnswerIsRefusedUnlessTheStageHasNeverRun() {
    newGroup.failure = ReplayException.temporary("Kafka did not answer");

    assertThat(problemsAt("typo:9092").toString()).contains("Kafka did not answer");
    assertThat(problemsAt("kafka:9092,second:9092")).isEmpty();
    known = new KnownStageState(false, Set.of(), false);
    assertThat(problemsAt("corrected:9092")).isEmpty();
  }

  @Test
  void stageCanLeaveAClusterThatIsGone() {
    group.failure = ReplayException.temporary("Kafka did not answer");
    known = new KnownStageState(true, Set.of(), false);
    assertThat(problemsAt("empty:9092")).isNotEmpty();

    newGroup.offsets.putAll(group.offsets);
    assertThat(problemsAt("copy:9092")).isEmpty();
  }

  @Test
  void stageWithStateNeedsItsChangelogAtAnotherAddress() {
    group.failure = ReplayException.temporary("the former cluster is never asked");
    known = new KnownStageState(false, Set.of(), true);
    newGroup.offsets.putAll(group.offsets);

    assertThat(problemsAt("copy:9092"))
        .singleElement()
        .asString()
        .contains(
            "spec.kafka.bootstrapServers",
            "the topic old-changelog-in with the stage's state is missing; copy it there",
            "hamstring.io/new-group=old ",
            "partitions without an offset or changelog start with an empty state");

    newGroup.logs.put("old-changelog-in", new StageGroup.Log("changelog-id", 0, 5));
    now = now.plusSeconds(10);
    assertThat(problemsAt("copy:9092")).isEmpty();
  }

  @Test
  void confirmationLetsAStageStartWithoutItsChangelog() {
    known = new KnownStageState(true, Set.of(FIRST, SECOND), true);
    newGroup.offsets.putAll(group.offsets);
    annotations = Map.of(PipelineAnnotations.NEW_GROUP, "old");

    assertThat(problemsAt("copy:9092")).isEmpty();
  }

  @Test
  void refusalForAnEmptiedPartitionNamesWhatTheConfirmationLoses() {
    newGroup.offsets.put(FIRST, group.offsets.get(FIRST));

    assertThat(problemsAt("copy:9092").toString())
        .contains("no offset in in-1", "start with an empty state");
  }

  private List<String> problemsAt(String address) {
    var spec = SPEC.replace("kafka:9092", address).replace("name: a", "name: a, group: old");
    return problemsOf(TestSpecs.resolve(spec.formatted("")).pipeline().orElseThrow());
  }

  private List<String> problemsOf(String stage) {
    return problemsOf(pipelineWith(stage));
  }

  private List<String> problemsOf(Pipeline edited) {
    return changes.problemsOf(
        edited,
        Map.of(edited.stages().get(0).name(), pipelineWith("name: a, group: old").stages()),
        former -> known,
        PipelineAnnotations.of(annotations));
  }

  private static Pipeline pipelineWith(String stage) {
    return TestSpecs.resolve(SPEC.replace("name: a", stage).formatted("")).pipeline().orElseThrow();
  }

  @Override
  public StageGroup groupOf(Pipeline running, PipelineStage stage) {
    return stage.group().equals("old") && running.kafka().bootstrapServers().equals("kafka:9092")
        ? group
        : newGroup;
  }
}

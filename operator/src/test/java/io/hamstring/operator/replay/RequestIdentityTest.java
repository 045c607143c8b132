package io.hamstring.operator.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineSpec;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.api.v1alpha1.PipelineCondition;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.telemetry.Partition;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An ID runs once, and stands for one request. */
class RequestIdentityTest extends ReplayScenario {

  private static final String MARCH = "id: r, action: fromTime, time: '1970-01-01T00:00:30Z'";

  private boolean isOpenAtFirst;

  @Test
  void recreatedResourceSaysHowManyDeadLettersRemain() {
    run("id: r, action: deadLetters");
    group.offsets.put(new Partition("dead", 0), new StageGroup.Offset(8, ""));
    group.offsets.put(new Partition("dead", 1), new StageGroup.Offset(5, ""));

    assertThat(messageAfterRecreation()).contains("at most 3 dead letters remain", "new id");
    assertThat(deadLetterEnds()).isEmpty();
    run("id: next, action: deadLetters, dryRun: true");
    assertThat(last().records()).isEqualTo(3);

    group.offsets.put(new Partition("dead", 1), new StageGroup.Offset(8, ""));
    assertThat(messageAfterRecreation()).endsWith("no dead letter remains");

    group.offsets.keySet().removeIf(partition -> partition.topic().equals("dead"));
    assertThat(messageAfterRecreation()).contains("a new id would process all of them");
  }

  private String messageAfterRecreation() {
    recreateWith("id: r, action: deadLetters", null);
    return last().message();
  }

  /** A new operator process sees a resource with this request and status. */
  private void recreateWith(String fields, HamstringPipelineStatus stored) {
    var resource = new HamstringPipeline();
    var written = TestSpecs.tree(spec.formatted("{stage: a, " + fields + "}"));
    resource.setSpec(
        new KubernetesSerialization().convertValue(written, HamstringPipelineSpec.class));
    resource.setStatus(stored);
    replays = PipelineReplays.of(resource, now);
    request(fields);
    isOpenAtFirst = replays.hasOpenRequest(pipeline, "a");
    run(fields);
  }

  @Test
  void requestThatComesWithTheResourceRunsOnlyWithANewId() {
    run(MARCH);
    var ofTool = new StageGroup.Offset(70, "");
    group.offsets.replaceAll((partition, offset) -> ofTool);
    wasStopped = false;

    recreateWith(MARCH, null);
    assertThat(isOpenAtFirst).isFalse();
    recreateWith(MARCH, status);

    assertThat(last().phase()).isEqualTo(Replay.Phase.FAILED);
    assertThat(last().message()).contains("created with this request", "give it a new id");
    assertThat(replays.hasWork(pipeline)).isFalse();
    assertThat(wasStopped).isFalse();
    assertThat(group.offsets.values()).containsOnly(ofTool);

    run(MARCH.replace("id: r", "id: next"));
    assertThat(group.offsets.values()).extracting(StageGroup.Offset::offset).containsOnly(30L);
  }

  @Test
  void requestThatKafkaRemembersIsCompletedInANewResource() {
    run(MARCH);

    recreateWith(MARCH, null);

    assertThat(last().phase()).isEqualTo(Replay.Phase.COMPLETED);
    assertThat(group.commits).isOne();
  }

  @Test
  void requestThatIsAddedWhileNoOperatorRunsIsCarriedOut() {
    var ofRefusedSpec = statusWith(List.of(new PipelineCondition()));

    recreateWith(MARCH, ofRefusedSpec);

    assertThat(isOpenAtFirst).isTrue();
    assertThat(group.commits).isOne();
  }

  @Test
  void defaultStatusOfTheCrdBelongsToANewResource() {
    recreateWith(MARCH, statusWith(List.of()));

    assertThat(last().message()).contains("created with this request");
    assertThat(group.commits).isZero();
  }

  private static HamstringPipelineStatus statusWith(List<PipelineCondition> conditions) {
    var notApplied = new HamstringPipelineStatus();
    notApplied.observedGeneration = -1L;
    notApplied.conditions = conditions;
    return notApplied;
  }

  @Test
  void dryRunThatComesWithTheResourceCanBeConfirmed() {
    recreateWith(MARCH + ", dryRun: true", null);
    assertThat(last().phase()).isEqualTo(Replay.Phase.DRY_RUN);

    run(MARCH);

    assertThat(group.commits).isOne();
  }

  @Test
  void recreatedResourceRepeatsNoneOfTheLastTenRequests() {
    IntStream.range(0, 12).forEach(number -> run("id: r" + number + ", action: fromBeginning"));
    wasStopped = false;

    for (int number = 2; number < 12; number++) {
      replays = new PipelineReplays(List.of());
      run("id: r" + number + ", action: fromBeginning");

      assertThat(last().phase()).isEqualTo(Replay.Phase.COMPLETED);
      assertThat(last().message()).contains("has run before");
    }
    assertThat(wasStopped).isFalse();
    assertThat(group.offsets.get(SECOND).metadata()).contains("request=r11").hasSizeLessThan(300);
  }

  /** Workers of b779c243 keep only the key {@code request}. */
  @Test
  void nextRequestRestoresTheHistoryThatOlderWorkersHaveDropped() {
    for (var id : List.of("a", "b")) {
      run("id: " + id + ", action: fromBeginning");
      group.offsets.replaceAll((partition, offset) -> new StageGroup.Offset(40, "request=" + id));
    }
    run("id: c, action: fromBeginning");
    replays = new PipelineReplays(List.of());

    run("id: a, action: fromBeginning");

    assertThat(group.commits).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "action: fromBeginning",
        "action: fromTime, time: '1970-01-01T00:00:20Z'",
        "action: fromTime, time: '1970-01-01T00:00:20Z', dryRun: true"
      })
  void idWithOtherContentFailsUntilTheEditIsUndone(String content) {
    run(MARCH);

    run("id: r, " + content);
    replays = new PipelineReplays(ReplayStatuses.in(status));
    run("id: r, " + content);

    assertThat(status.replays).extracting(one -> one.phase).containsExactly("Failed");
    assertThat(last().message()).contains("another request", "new id");

    run(MARCH);

    assertThat(status.replays).extracting(one -> one.phase).containsExactly("Completed");
    assertThat(last().moves()).extracting(Replay.Move::from).containsExactly(50L, 20L);
    assertThat(group.commits).isOne();
  }

  @Test
  void idWithOtherContentAlsoFailsInARecreatedResource() {
    run(MARCH);
    replays = new PipelineReplays(List.of());

    run("id: r, action: fromBeginning");
    assertThat(last().phase()).isEqualTo(Replay.Phase.FAILED);
    assertThat(last().message()).contains("another request", "new id");

    run(MARCH);
    assertThat(last().phase()).isEqualTo(Replay.Phase.COMPLETED);
    assertThat(group.commits).isOne();
  }

  @Test
  void sameTimeInAnotherZoneIsTheSameRequest() {
    run(MARCH);

    run("id: r, action: fromTime, time: '1970-01-01T01:00:30+01:00'");

    assertThat(last().phase()).isEqualTo(Replay.Phase.COMPLETED);
  }

  @Test
  void reusedIdDoesNotMakeTheNextRequestRepeatDeadLetters() {
    reports = List.of(reportAtEnd(0), reportAtEnd(1));
    run("id: r, action: deadLetters");
    group.offsets.keySet().removeIf(partition -> partition.topic().equals("dead"));
    run("id: r, action: fromBeginning");

    run("id: next, action: deadLetters, dryRun: true");

    assertThat(last().records()).isZero();
  }
}

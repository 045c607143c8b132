package io.hamstring.cli.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.StageSpec;
import io.hamstring.cli.cluster.TestCluster;
import io.hamstring.operator.replay.Replay;
import io.hamstring.operator.spec.ReplayRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReplayCommandTest {

  private static final String REWIND = "--action fromBeginning";
  private static final String REVERT = "spec: {replays: null}";
  private static final String OTHER_STAGE =
      "spec: {replays: [{stage: count, id: theirs, action: fromBeginning}]}";

  private static TestCluster cluster;

  private final Resource<HamstringPipeline> pipeline = cluster.create("shop", "127.0.0.1:9");
  private final SteppedOperator operator = new SteppedOperator(pipeline);
  private ReplayCommand.Pause pause = operator::step;
  private Runnable atQuestion = () -> {};

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    cluster = new TestCluster(folder);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void deletePipeline() {
    pipeline.delete();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      fromBeginning                                   | 0  | process up to 42 records again
      fromTime --time 1970-01-01T01:00:30+01:00       | 30 | process up to 12 records again
      skip --topic in --partition 0 --offset 42       | 43 | skip 1 record
      fromOffsets --topic more --partition 0 --offset 5 --topic in --partition 0 --offset 7 | 7 | process up to 35 records again, and never process up to 5
      """)
  void showsTheDryRunAsksAndFollowsThePhases(String action, long offset, String effect) {
    assertThat(replay(0, "y\n", "--action " + action))
        .containsSubsequence(
            "would " + effect,
            "Warning: ",
            "Continue?",
            "Stopping: ",
            "Committing: ",
            "Completed: ");
    assertThat(operator.moves()).containsExactly(offset);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n\n", "\n", ""})
  void withoutConsentTheSpecIsAsBefore(String answer) {
    replay(0, "y", REWIND);
    var before = spec();

    assertThat(replay(1, answer, REWIND))
        .contains("the same request already completed", "no request was submitted");
    operator.step();

    assertThat(spec()).isEqualTo(before);
    assertThat(operator.isIn(Replay.Phase.STOPPING)).isFalse();
    assertThat(operator.moves()).containsExactly(0L);
  }

  @Test
  void warnsOfUpsertsAndOfAnUnprovenVersion() {
    cluster.patch(
        pipeline, "status: {stages: [{name: parse, version: abc, versionState: OnTrial}]}");
    assertThat(replay(1, "n", "--action deadLetters"))
        .containsSubsequence("overwrites newer upserts", "abc is not proven", "Continue?");

    cluster.patch(
        pipeline,
        "status: {stages: [{name: parse, versionState: Proven}, {name: count, versionState: Failed}]}");
    assertThat(replay(1, "n", "--action deadLetters")).doesNotContain("proven");
    assertThat(spec().has("replays")).isFalse();
  }

  @Test
  void warnsOfTheLatestRowsOnlyBeforeARewindOfAStageWithATable() {
    var warning = "Warning: reprocessed records see the latest rows";
    assertThat(replay(1, "n", REWIND)).doesNotContain(warning);

    var table = new StageSpec.LookupTableSpec();
    table.name = "tiers";
    pipeline.edit(
        resource -> {
          resource.getSpec().stages.get(0).lookupTables = List.of(table);
          return resource;
        });

    assertThat(replay(1, "n", REWIND)).containsSubsequence(warning, "Continue?");
    assertThat(replay(1, "n", "--action skip --topic in --partition 0 --offset 42"))
        .doesNotContain(warning);
  }

  @Test
  void theQuestionNamesTheContextAndTheBroker() {
    assertThat(replay(1, "n", REWIND))
        .containsSubsequence("context " + cluster.context(), "Kafka at 127.0.0.1:9", "Continue?");
  }

  @Test
  void warnsOfLostStateOnlyIfAPartitionMoves() {
    var warning = "Warning: the stage permanently loses";

    assertThat(replay(1, "n", "--action fromTime --time 1970-01-01T00:00:30Z")).contains(warning);
    assertThat(replay(1, "n", "--action fromTime --time 1970-01-01T00:00:42Z"))
        .doesNotContain(warning);
  }

  @Test
  void warnsOfTheTopicOfDeadLettersOnlyWithSeveralInputs() {
    assertThat(replay(1, "n", "--action deadLetters"))
        .containsPattern("Warning: the stage has several inputs.*firstTopic");

    pipeline.edit(
        resource -> {
          resource.getSpec().stages.get(0).inputs.topics = List.of("in");
          return resource;
        });
    assertThat(replay(1, "n", "--action deadLetters"))
        .contains("Continue?")
        .doesNotContain("several inputs");
  }

  /** Ctrl-C has the same effect, but a process that was started in the background ignores it. */
  @Test
  @Tag("slow")
  void aSignalAtTheQuestionRemovesTheDryRun(@TempDir Path folder) throws IOException {
    var output = folder.resolve("output");
    var process =
        cluster
            .process("replay", "shop", "parse", "--action=fromBeginning")
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      await()
          .atMost(Duration.ofMinutes(2))
          .until(
              () -> {
                operator.step();
                return Files.readString(output).contains("Continue?");
              });
      assertThat(spec().findValuesAsText("dryRun")).containsExactly("true");

      // Process.destroy would also close the standard input, which is an answer.
      process.toHandle().destroy();

      assertThat(process.onExit()).succeedsWithin(Duration.ofMinutes(1));
      assertThat(spec().has("replays")).as(Files.readString(output)).isFalse();
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void withoutDeadLettersNoWorkerRestarts() {
    operator.deleteAllRecords();

    assertThat(replay(0, "", "--action deadLetters --yes --id none"))
        .contains("no dead letters to replay");
    assertThat(spec().has("replays")).isFalse();
    assertThat(operator.moves()).isEmpty();
  }

  @Test
  void aRepeatedScriptRewindsOnce() {
    replay(0, "", REWIND + " --yes --id once");

    assertThat(replay(0, "", REWIND + " --yes --id once")).contains("has already completed");
    assertThat(replay(1, "", "--action deadLetters --yes --id once")).contains("choose a new --id");
    assertThat(operator.moves()).containsExactly(0L);
  }

  @Test
  void afterATimeoutTheRequestRemainsAndBlocksAnother() {
    assertThat(replay(3, "y", REWIND + " --id slow --timeout 0s"))
        .contains("It remains in spec.replays");
    assertThat(replay(1, "y", REWIND)).contains("has the unfinished request slow");
    assertThat(spec().findValuesAsText("id")).containsExactly("slow");

    cluster.patch(pipeline, REVERT);
    assertThat(replay(1, "y", REWIND)).contains("has the unfinished request slow");
  }

  @Test
  void aRequestThatTheOperatorHasNotSeenIsUnfinishedButADryRunIsNot() {
    cluster.patch(pipeline, "spec: {replays: [{stage: parse, id: new, action: deadLetters}]}");
    assertThat(replay(1, "y", REWIND)).contains("has the unfinished request new");

    cluster.patch(
        pipeline, "spec: {replays: [{stage: parse, id: new, action: deadLetters, dryRun: true}]}");
    operator.step();
    assertThat(replay(0, "y", REWIND + " --id new")).contains("42 records again");
  }

  @Test
  void withoutADryRunNothingIsRequested() {
    pause = () -> {};
    cluster.patch(
        pipeline,
        "status: {conditions: [{type: Progressing, status: 'False', reason: Paused, message: by you, lastTransitionTime: '2026-01-01T00:00:00Z'}]}");

    assertThat(replay(1, "y", REWIND + " --timeout 0s"))
        .contains("Paused: by you", "no request was submitted");
    assertThat(spec().has("replays")).isFalse();
  }

  @Test
  void aRequestOfAnotherStageSurvivesEvenIfItArrivesDuringThePatch() throws IOException {
    var request =
        new ReplayRequest(
            "parse",
            "ours",
            ReplayRequest.Action.FROM_BEGINNING,
            null,
            List.of(),
            List.of(),
            false);

    new RequestClient(pipeline, "parse")
        .update(
            current -> {
              if (!spec().has("replays")) {
                cluster.patch(pipeline, OTHER_STAGE);
              }
              return StageRequests.entryOf(request);
            });

    assertThat(spec().findValuesAsText("id")).containsExactly("theirs", "ours");
  }

  @ParameterizedTest
  @ValueSource(strings = {"y", "n"})
  void aColleaguesRequestDuringTheQuestionStays(String answer) {
    atQuestion = () -> cluster.patch(pipeline, OTHER_STAGE.replace("count", "parse"));

    replay(1, answer, REWIND);

    assertThat(spec().findValuesAsText("id")).containsExactly("theirs");
  }

  @ParameterizedTest
  @CsvSource({"DRY_RUN, 1, --print, 0", "STOPPING, 1, --print, 0", "COMMITTING, 0, Completed, 1"})
  void aRequestThatGitRemovesIsNotSubmittedAgain(
      Replay.Phase phase, int code, String text, int moves) {
    pause =
        () -> {
          operator.step();
          if (operator.isIn(phase)) {
            cluster.patch(pipeline, REVERT);
          }
        };

    assertThat(replay(code, "y", REWIND)).contains(text);
    assertThat(spec().has("replays")).isFalse();
    assertThat(operator.moves()).hasSize(moves);
  }

  @Test
  void aFailureHasTheOperatorsReason() {
    assertThat(replay(1, "y", "--action skip --topic in --partition 0 --offset 50"))
        .contains("would fail: no record at offset 50")
        .doesNotContain("Continue?");
    assertThat(spec().has("replays")).isFalse();

    atQuestion = operator::letStrangerJoin;
    assertThat(replay(1, "y", REWIND + " --id a"))
        .contains("request failed: the group has a stranger");
    assertThat(replay(1, "y", REWIND + " --id a")).contains("already failed");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      fromBeginning --yes                       | 2 | --yes requires --id
      fromBeginning --id a/b                    | 2 | --id must consist of
      fromBeginning --timeout 5                 | 2 | --timeout must be
      fromBeginning --partition 1               | 2 | are only valid with the skip and fromOffsets
      deadLetters --time 2026-03-01T00:00:00Z   | 2 | --time is only valid with
      rewind                                    | 2 | --action must be
      fromTime --time 2026-03-01                | 2 | requires --time with a time zone
      skip --topic in --partition 0             | 2 | skip requires --topic, --partition and --offset
      skip --topic in --partition 0 --offset -1 | 2 | at least 0
      skip --topic ni --partition 0 --offset 1  | 1 | the stage does not read ni
      skip --topic in --partition 0 --offset 1 --timer 5-0123456789abcdef | 2 | --timer is only valid with
      skipTimer --topic in --partition 0 --offset 1 | 2 | skipTimer requires --topic, --partition and --timer
      skipTimer --topic in --partition 0 --timer unpaid | 2 | --timer must be a timer ID
      skipTimer --topic ni --partition 0 --timer 5-0123456789abcdef | 1 | the stage does not read ni
      fromDatabase                              | 1 | only for a stage of type sql
      """)
  void aMistakeNeverReachesTheSpec(String action, int code, String message) {
    assertThat(replay(code, "y", "--action " + action)).contains(message);
    assertThat(pipeline.get().getMetadata().getGeneration()).isOne();
  }

  @Test
  void thePrintedRequestNeedsNoClusterAndRunsWhenItIsApplied() {
    var yaml =
        replay(
            0,
            "",
            "--action skip --topic in --partition 0 --offset 42 --id 007 --print --kubeconfig absent");

    cluster.patch(pipeline, yaml);
    IntStream.range(0, 3).forEach(phase -> operator.step());

    assertThat(spec().findValuesAsText("id")).containsExactly("007");
    assertThat(operator.moves()).containsExactly(43L);
  }

  @Test
  void theSkipOfATimerIsAValidRequestWithTheTimersId() {
    var options = "--action skipTimer --topic in --partition 0 --timer 5-0123456789abcdef";

    cluster.patch(pipeline, replay(0, "", options + " --id t --print --kubeconfig absent"));

    assertThat(spec().at("/replays/0/timers").toString())
        .isEqualTo("[{\"topic\":\"in\",\"partition\":0,\"id\":\"5-0123456789abcdef\"}]");
  }

  private JsonNode spec() {
    return pipeline.get().getSpec().toJson();
  }

  private String replay(int code, String answer, String options) {
    var in =
        new ByteArrayInputStream(answer.getBytes(UTF_8)) {
          @Override
          public int read(byte[] buffer, int offset, int length) {
            atQuestion.run();
            return super.read(buffer, offset, length);
          }
        };
    return cluster
        .run((out, access) -> new ReplayCommand(in, out, access, pause), "shop parse " + options)
        .exitedWith(code);
  }
}

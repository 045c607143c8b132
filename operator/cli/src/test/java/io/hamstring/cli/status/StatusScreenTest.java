package io.hamstring.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusScreenTest {

  private static final Instant NOW = Instant.parse("2026-12-25T12:00:00Z");
  private static final String HEAD = "metadata: {name: p, namespace: shop, generation: 2}\n";

  @Test
  void eachProblemOfAStoredStatusAppearsOnceAndWhole() throws IOException {
    var stored =
        Path.of("../../operator/src/test/resources/io/hamstring/operator/status")
            .resolve("pipeline-cd58f0ac.json");

    assertThat(screen(Files.readString(stored)))
        .startsWith(
            """
            Pipeline p in namespace security: not ready

            STAGE   WORKERS   LAG   OLDEST   LAST RECOVERY   VERSION
            a       2/2       7     -        2m ago          ?

            Problems
              InputWithoutOutput (NothingCommitted), for 2m
                stage a has committed nothing for 10s while 7 records wait, 7 of them in in-0; the workers report no error; kubectl logs -n security p-a-0 shows what they do
              RepeatedMembershipLoss (MembershipsLost), for 2m
            """)
        .containsOnlyOnce("has committed nothing")
        .contains("the additional workers are idle");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"no customer Smith (Jr", "x; delete the topic (see Fix in the runbook)"})
  void theRemedyBeginsAtItsIndexWhateverTheMessageQuotes(String quote) {
    var cause = "stage a stopped: " + quote;
    var status =
        """
        status:
          conditions: [{type: PoisonRecords, status: "True", message: "%1$s"}]
          stages: [{name: a, problems: [{type: PoisonRecords, status: "True", message: "%1$s"%2$s}]}]
        """;
    var message = cause + "; fix the stage (see PartitionBlocked in the runbook)";

    assertThat(screen(HEAD + status.formatted(message, ", remedyIndex: " + (cause.length() + 2))))
        .contains(
            "    " + cause + "\n    -> fix the stage\n    (see PartitionBlocked in the runbook)");
    assertThat(screen(HEAD + status.formatted(message, ""))).contains(message).doesNotContain("->");
  }

  @Test
  void unknownFieldsAreIgnoredAndMessagesAreOptional() {
    var screen =
        screen(
            HEAD
                + """
                status:
                  observedGeneration: 2
                  memory: {stages: {}}
                  stages: [{name: a, workers: 1/2, standby: 1/1}]
                  conditions: [{type: Ready, status: "True"}, {type: GhostMember, status: "True"}]
                """);

    assertThat(screen)
        .contains("ready, but not healthy", "GhostMember, for ?")
        .doesNotContain("1/2");
  }

  @Test
  void onlyStatefulStagesShowTheirMemoryUsage() {
    var stages =
        "[{name: a, state: {usedBytes: 54525952, limitBytes: 63963136}}, {name: b}, {name: c, state: {}}]";

    assertThat(screen(HEAD + "status: {stages: " + stages + "}"))
        .contains("State memory (fullest worker)\n  stage a: 52 of 61 MiB (85%)")
        .containsOnlyOnce("MiB");
  }

  @Test
  void lookupTablesShowTheirRowsAndBytes() {
    var stages =
        "[{name: a, lookupTables: [{name: merchants, rows: 2000, bytes: 280000}]}, {name: b}]";

    assertThat(screen(HEAD + "status: {stages: " + stages + "}"))
        .contains(
            """
            Lookup tables
              STAGE   TABLE       ROWS   BYTES
              a       merchants   2000   280000\
            """);
  }

  @Test
  void aStageWithTimersShowsThePendingAndTheOverdueOnes() {
    var stages =
        "[{name: a, eventTime: {}}, {name: b, eventTime: {pendingTimers: 45, overdueTimers: 3}}]";

    assertThat(screen(HEAD + "status: {stages: " + stages + "}"))
        .endsWith(
            """
            Timers
              STAGE   PENDING   OVERDUE
              b       45        3\
            """);
  }

  @Test
  void theStagesOfASortedChainShowTheirDelayAndLateRecords() {
    var stages =
        "[{name: a, eventTime: {}}, {name: b, eventTime: {delay: 31s, lateRecords: 4}}, {name: c}]";

    assertThat(screen(HEAD + "status: {stages: " + stages + "}"))
        .endsWith(
            """
            Event time
              STAGE   BEHIND   LATE RECORDS (10m)
              a       ?        -
              b       31s      4\
            """);
  }

  @Test
  void aPipelineWithoutAnOperatorIsNotCalledHealthy() {
    assertThat(screen(HEAD)).contains(": unknown", "No operator has reported a status");
  }

  @Test
  void anInputThatWasNeverWrittenIsANote() {
    var status =
        """
        status:
          conditions:
            - {type: Healthy, status: "True", reason: NoSymptoms, message: "fine; check lgos"}
            - {type: InputWithoutOutput, status: "False", reason: %s, message: x}
        """;

    assertThat(screen(HEAD + status.formatted("InputNeverWritten"))).contains("check lgos");
    assertThat(screen(HEAD + status.formatted("Other"))).doesNotContain("check lgos");
  }

  @Test
  void anInvalidEditIsOneProblemAndItsTextStaysText() {
    var screen =
        screen(
            HEAD
                + """
                status:
                  observedGeneration: 1
                  stages: [{name: "a\\e[2J%s"}]
                  replays: [{id: r1, stage: a, phase: Failed, message: "line\\nbreak"}]
                  conditions:
                    - {type: Ready, status: "False", reason: SpecInvalid, message: x}
                    - {type: Healthy, status: "False", reason: SpecInvalid, message: x}
                    - {type: Stalled, status: "True", reason: SpecInvalid, message: x}
                    - {type: SpecValid, status: "False", reason: SpecInvalid, message: "\\e]0;x (a; b); fix it"}
                """);

    assertThat(screen)
        .contains("has not applied the latest edit", "a\\x1b[2J%s", "line\\nbreak")
        .contains("\\x1b]0;x (a; b); fix it")
        .containsOnlyOnce("SpecInvalid")
        .doesNotContain("\u001b");
  }

  @Test
  void otherStagesAreNoRemedy() {
    var screen =
        screen(
            """
            metadata: {name: p, namespace: security, generation: 1}
            spec: {stages: []}
            status:
              conditions:
                - {type: Ready, status: "False", reason: RolloutInProgress, message: "a: 0/1; b: 0/1"}
                - {type: PoisonRecords, status: "True", reason: RecordsSkipped, message: "a fails; and 1 other stage: b"}
            """);

    assertThat(screen)
        .contains("a fails; and 1 other stage: b", "a: 0/1; b: 0/1")
        .doesNotContain("->");
  }

  @ParameterizedTest
  @CsvSource({"20, for 20s (not ready for 95s)", "95, not ready for 95s"})
  void aRolloutDoesNotGetTheAgeOfAnEarlierProblem(int rolloutSeconds, String expected) {
    var screen =
        screen(
            """
            metadata: {name: p, namespace: security, generation: 1}
            spec: {stages: []}
            status:
              conditions:
                - {type: Ready, status: "False", reason: RolloutInProgress, lastTransitionTime: "%s"}
                - {type: Progressing, status: "True", reason: RolloutInProgress, lastTransitionTime: "%s"}
            """
                .formatted(NOW.minusSeconds(95), NOW.minusSeconds(rolloutSeconds)));

    assertThat(screen).contains("RolloutInProgress, " + expected);
  }

  @Test
  void eachStageHasItsOwnRemedy() {
    var screen =
        screen(
            """
            metadata: {name: p, namespace: security, generation: 1}
            spec: {stages: []}
            status:
              conditions: [{type: PoisonRecords, status: "True", message: "a waits; skip 1; and 1 other stage: b"}]
              stages:
                - {name: a, problems: [{type: PoisonRecords, message: "a waits; skip 1", remedyIndex: 9}]}
                - {name: b, problems: [{type: PoisonRecords, message: "b waits; skip 2", remedyIndex: 9}]}
            """);

    assertThat(screen).containsSubsequence("a waits", "-> skip 1", "b waits", "-> skip 2");
  }

  @Test
  void theStageWithTheWorstReasonComesFirst() {
    var screen =
        screen(
            """
            metadata: {name: p, namespace: security, generation: 1}
            spec: {stages: []}
            status:
              conditions: [{type: PoisonRecords, status: "True", reason: PartitionBlocked}]
              stages:
                - {name: a, problems: [{type: PoisonRecords, reason: RecordsSkipped, message: a skips}]}
                - {name: b, problems: [{type: PoisonRecords, reason: PartitionBlocked, message: b waits}]}
            """);

    assertThat(screen).containsSubsequence("b waits", "a skips");
  }

  private static String screen(String resource) {
    var pipeline = new KubernetesSerialization().unmarshal(resource, HamstringPipeline.class);
    return String.join(
        "\n", new StatusScreen(pipeline, Map.of(), NOW).lines(stage -> Optional.empty()));
  }
}

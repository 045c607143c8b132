package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.records.DeadLetterHeaders;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a worker tells a bad record from an outage and from a fault of the stage. */
class FailingRecordsTest {

  private final List<String> calls = new ArrayList<>();
  private final Scenario scenario = Scenario.of(StageProcessor.of(this::process));
  private boolean databaseIsDown;
  private boolean classIsMissing;

  FailingRecordsTest() {
    scenario.kafka.create(Scenario.IN, 2, 1_000_000);
    scenario.kafka.create(Scenario.DEAD, 1, 100_000);
  }

  private void process(InputRecord record, RecordOutput output) throws SQLException {
    calls.add(record.text());
    if (record.text().equals("irrelevant")) {
      return;
    }
    if (record.text().equals("deleted")) {
      output.send(Scenario.OUT, null, null);
      return;
    }
    if (record.text().equals("invalid")) {
      output.reject("invalid");
      return;
    }
    if (classIsMissing) {
      throw new NoClassDefFoundError("com/google/gson/Gson");
    }
    if (databaseIsDown || record.text().startsWith("bad")) {
      throw new SQLException("no luck");
    }
    output.send(Scenario.OUT, null, record.value());
  }

  @Test
  void anOutageCostsNoRecordAlthoughSomeNeedNoDatabase() {
    var worker = scenario.start("pod");
    scenario.write(0, "before");
    scenario.runUntilNoLag();
    databaseIsDown = true;
    scenario.writeNumbers(0, 50);
    scenario.runFor(Duration.ofSeconds(5));
    scenario.write(1, "irrelevant");
    scenario.runFor(Duration.ofSeconds(25));
    var during = worker.processingLoop.report().diagnostics();

    databaseIsDown = false;
    scenario.runUntilNoLag();
    scenario.runFor(Duration.ofSeconds(1));

    assertThat(scenario.outputs()).hasSize(51);
    assertThat(during.problem(WorkerProblem.Kind.NO_RECORD_SUCCEEDS).orElseThrow().detail())
        .contains("in-0", "SQLException");
    assertThat(worker.processingLoop.report().diagnostics().problems()).isEmpty();
  }

  @Test
  void aTombstoneThatPassesDoesNotDisproveAnOutage() {
    databaseIsDown = true;
    scenario.start("pod");
    scenario.write(0, "good");
    scenario.runFor(Duration.ofSeconds(5));
    scenario.write(1, "deleted");
    scenario.runFor(Duration.ofSeconds(25));

    databaseIsDown = false;
    scenario.runUntilNoLag();

    assertThat(scenario.kafka.outputs(Scenario.DEAD)).isEmpty();
    assertThat(scenario.kafka.outputs(Scenario.OUT)).hasSize(2);
  }

  @Test
  void aBlockedPartitionIsReportedSteadilyAndContinuesAfterTheOutage() {
    scenario.onPoison = OnPoison.DEFAULT;
    databaseIsDown = true;
    scenario.write(0, "a", "b");
    var worker = scenario.start("pod");
    scenario.runFor(Duration.ofSeconds(5));
    var first = waitOf(worker);
    scenario.runFor(Duration.ofMinutes(5));
    assertThat(waitOf(worker)).isNotNull().isEqualTo(first);
    assertThat(calls).hasSizeLessThan(20);

    databaseIsDown = false;
    scenario.runFor(Duration.ofSeconds(35));

    assertThat(scenario.outputs()).containsExactly("a", "b");
    assertThat(waitOf(worker)).isNull();
  }

  @ParameterizedTest
  @CsvSource({"bad, 120, 120", "bad, 0, 0", "invalid, 120, 0"})
  void aLoneRecordIsTriedForTheSetTimeUnlessItIsRejected(
      String value, int tolerance, long seconds) {
    retryWith(Duration.ofMillis(100), Duration.ofSeconds(tolerance));
    scenario.write(0, value);
    scenario.start("pod");

    scenario.runUntilNoLag();

    assertThat(scenario.texts(Scenario.DEAD)).containsExactly(value);
    assertThat(Duration.ofNanos(scenario.kafka.now()).toSeconds()).isBetween(seconds, seconds + 7);
  }

  @Test
  void theDelayIsASetting() {
    retryWith(Duration.ofSeconds(20), Duration.ZERO);
    scenario.write(0, "bad");
    scenario.start("pod");

    scenario.runFor(Duration.ofSeconds(19));

    assertThat(calls).containsExactly("bad");
  }

  @Test
  void whileOthersSucceedOnlyTheFailingRecordIsRepeatedAndGivenUp() {
    scenario.writeNumbers(0, 20);
    scenario.write(0, "bad", "after");
    scenario.writeNumbers(1, 1_000);
    scenario.start("pod");

    scenario.runFor(Duration.ofSeconds(30));

    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("bad");
    assertThat(calls).filteredOn(value -> !value.equals("bad")).hasSize(1_021);
    assertThat(scenario.outputs()).hasSize(1_021);
    assertThat(header("stack-trace"))
        .contains("SQLException: no luck", "FailingRecordsTest.process");
  }

  @Test
  void aDeadLetterWithoutItsStackTraceKeepsItsFirstReason() {
    scenario.kafka.create(Scenario.DEAD, 1, 2_000);
    scenario.write(0, "bad" + "x".repeat(1_200));
    scenario.start("pod");

    scenario.runUntilNoLag();

    assertThat(header("message")).isEqualTo("java.sql.SQLException: no luck");
    assertThat(header("body")).isEqualTo("whole");
  }

  @Test
  void aMissingClassIsNoFaultOfARecord() {
    classIsMissing = true;
    scenario.write(0, "a");
    var worker = scenario.start("pod");

    scenario.runFor(Duration.ofMinutes(5));

    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();
    assertThat(waitOf(worker).cause()).isEqualTo(ProblemCode.STAGE_FAULT);
    assertThat(waitOf(worker).detail()).contains("gson/Gson");
  }

  @Test
  void failuresAreLoggedAtALimitedRate() {
    retryWith(Duration.ofMillis(100), Duration.ZERO);
    scenario.kafka.write(Scenario.partition(1), Collections.nCopies(30, "bad"));
    var logged = scenario.start("pod").loggedFailures;
    scenario.runFor(Duration.ofSeconds(70));
    scenario.write(1, "invalid");
    scenario.runUntilNoLag();

    assertThat(logged).hasSize(11);
    assertThat(logged.get(0).thrown()).isInstanceOf(SQLException.class);
    assertThat(logged.get(10))
        .isEqualTo(
            new WorkerEvent.RecordFailed(
                Scenario.partition(1),
                30,
                "is sent to the dead-letter topic",
                "invalid",
                null,
                50));
  }

  @Test
  void anOutageDuringTheLookBackDoesNotChangeTheState() {
    var counting =
        new StageProcessor<Integer>() {
          @Override
          public int lookBack() {
            return 10;
          }

          @Override
          public Result<Integer> process(Batch batch, Integer state) throws SQLException {
            if (databaseIsDown) {
              throw new SQLException("no luck");
            }
            int count = (state == null ? 0 : state) + batch.size();
            return new Result.Builder()
                .output(
                    Scenario.OUT,
                    null,
                    String.valueOf(count).getBytes(StandardCharsets.UTF_8),
                    batch.records().get(0))
                .build(count);
          }
        };
    var replaying = Scenario.of(counting, "a", "b", "c");
    replaying.kafka.setOffset(Scenario.partition(0), 2);
    databaseIsDown = true;
    var worker = replaying.start("pod");
    replaying.runFor(Duration.ofSeconds(15));

    databaseIsDown = false;
    replaying.runUntilNoLag();

    assertThat(replaying.outputs()).containsExactly("3");
    assertThat(worker.loggedFailures).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"0, false", "1, true", "-1, true"})
  void aPartialResultThatDoesNotFitItsBatchIsAFailure(int records, boolean hasFailure) {
    var mistaken =
        new StageProcessor<Void>() {
          @Override
          public Result<Void> process(Batch batch, Void state) {
            return new Result.Builder().build();
          }

          @Override
          public PartialResult<Void> processUntilFailure(Batch batch, Void state) {
            return new PartialResult<>(
                process(batch, state), records, hasFailure ? new SQLException("no luck") : null);
          }
        };
    var single = Scenario.of(mistaken, "a");
    single.start("pod");

    single.runUntilNoLag();

    assertThat(single.texts(Scenario.DEAD)).containsExactly("a");
  }

  private void retryWith(Duration delay, Duration tolerance) {
    scenario.onPoison =
        new OnPoison(
            2,
            Scenario.DEAD,
            OnPoison.Then.STOP,
            new OnPoison.Retry(delay, delay.multipliedBy(50), tolerance),
            false,
            0);
  }

  private static PartitionWait waitOf(SimulatedWorker worker) {
    return worker.processingLoop.report().partitions().get(0).waiting();
  }

  private String header(String name) {
    return scenario.kafka.outputs(Scenario.DEAD).get(0).headers().stream()
        .filter(header -> header.name().equals(DeadLetterHeaders.PREFIX + name))
        .map(header -> new String(header.value(), StandardCharsets.UTF_8))
        .findFirst()
        .orElseThrow();
  }
}

package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordConflictException;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.UndecidedFailureException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests each way in which a call can end, with default settings and a stage of whole requests. */
class FailureRuleTest {

  private final List<Batch> calls = new ArrayList<>();
  private final Scenario scenario = Scenario.of(new Requests());
  private Service service = batch -> {};
  private int maxRequestRecords = Integer.MAX_VALUE;
  private long downUntil;
  private int crashes;

  private interface Service {
    void call(Batch batch) throws Exception;
  }

  FailureRuleTest() {
    scenario.batch = BatchSettings.defaults();
    scenario.onPoison = new OnPoison(3, Scenario.DEAD, OnPoison.Then.STOP);
    scenario.kafka.create(Scenario.IN, 2, 1_000_000);
    scenario.kafka.create(Scenario.DEAD, 1, 100_000);
    scenario.kafka.maxFetchRecords(500);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 8})
  void aRejectedRequestIsHalvedWithoutDelayOrProof(int parallelRecords) {
    service =
        batch -> {
          if (batch.records().stream().anyMatch(record -> record.offset() % 100 == 99)) {
            throw new RecordRejectedException("status 422", new SocketException());
          }
        };
    scenario.writeNumbers(0, 300);
    var worker = start(parallelRecords);

    scenario.runFor(Duration.ofSeconds(45));

    assertThat(scenario.texts(Scenario.DEAD)).containsExactly("99", "199", "299");
    assertThat(scenario.outputs()).hasSize(297);
    assertThat(worker.processingLoop.report().lastPoisonRecord().reason()).isEqualTo("status 422");
  }

  @Test
  void aStageMayTakeOnlyTheFirstRecords() {
    maxRequestRecords = 3;
    scenario.writeNumbers(0, 200);
    var worker = start(0);

    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).isEqualTo(numbers(200));
    assertThat(calls.stream().mapToInt(Batch::size).sum()).isEqualTo(200);
    assertThat(worker.loggedFailures).isEmpty();
  }

  @Test
  void requestsStayBelowTheSizeThatHasTimedOut() {
    service =
        batch -> {
          scenario.kafka.advanceTime(Duration.ofMillis(100L * Math.min(batch.size(), 30)));
          if (batch.size() > 30) {
            throw new UndecidedFailureException("no response", null);
          }
        };
    scenario.writeNumbers(0, 400);
    start(0);

    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).isEqualTo(numbers(400));
    assertThat(calls).filteredOn(batch -> batch.size() > 30).hasSize(1);
  }

  @Test
  void requestsGrowAgainWhenTheyAreQuick() {
    service =
        batch -> {
          if (calls.size() == 6) {
            scenario.kafka.advanceTime(Duration.ofSeconds(30));
            throw new UndecidedFailureException("no response", null);
          }
        };
    scenario.writeNumbers(0, 400);
    start(0);

    scenario.runUntilNoLag();

    assertThat(calls).extracting(Batch::size).startsWith(1, 2, 4, 8, 16, 32, 16, 16, 32, 50);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 8})
  void anUndecidedRecordIsNamedAndNeverGivenUp(int parallelRecords) {
    service = batch -> failAt(batch, 70, new UndecidedFailureException("SQL state XX001", null));
    scenario.writeNumbers(0, 100);
    var worker = start(parallelRecords);

    for (int minute = 0; minute < 5; minute++) {
      scenario.write(1, "other");
      scenario.runFor(Duration.ofMinutes(1));
    }

    assertWaitsAt(worker, 70, "SQL state XX001");
    assertThat(scenario.kafka.committed(Scenario.partition(1))).isEqualTo(5);

    service = batch -> {};
    scenario.runUntilNoLag();
    scenario.runFor(Duration.ofSeconds(1));

    assertThat(waitOf(worker, 0)).isNull();
    assertThat(scenario.outputs()).hasSize(105);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0", "8, 0", "8, 1", "8, 2", "8, 3", "8, 4", "8, 5", "8, 6", "8, 7", "8, 8", "8, 9"
  })
  void aRecordThatEndsTheSidecarIsNamedAfterThreeCrashes(int parallelRecords, long seed) {
    scenario.kafka.random().setSeed(seed);
    service =
        batch -> {
          requireUp();
          if (contains(batch, 70)) {
            crashes++;
            downUntil = scenario.kafka.now() + Duration.ofSeconds(3).toNanos();
            throw UndecidedFailureException.ofCrash("the sidecar ended", new SocketException());
          }
        };
    scenario.writeNumbers(0, 100);
    scenario.writeNumbers(1, 2_000);
    var worker = start(parallelRecords);

    scenario.runUntil(() -> waitOf(worker, 0) != null);
    scenario.write(1, "other");
    scenario.runFor(Duration.ofSeconds(55));

    assertThat(crashes).isBetween(2, 3);
    assertWaitsAt(worker, 70, "the sidecar ended");

    scenario.runFor(Duration.ofMinutes(10));

    assertThat(crashes).isBetween(3, 6);
    assertThat(scenario.kafka.committed(Scenario.partition(1))).isEqualTo(2_001);
  }

  @Test
  void aRecordThatWasInACrashIsTriedAlone() {
    var crashed = new HashSet<Integer>();
    var othersRunning = new ArrayList<Integer>();
    service =
        batch -> {
          if (crashed.add(batch.partition().number())) {
            throw UndecidedFailureException.ofCrash("the sidecar ended", null);
          }
          othersRunning.add(scenario.caller().runningBatches());
          scenario.caller().takes(Duration.ofSeconds(2), () -> {});
        };
    scenario.write(0, "first");
    scenario.write(1, "second");
    var worker = start(0);

    scenario.runUntilNoLag();

    assertThat(othersRunning).containsExactly(0, 0);
    assertThat(worker.loggedFailures)
        .noneMatch(
            failure ->
                failure
                    .reaction()
                    .contains("is held, with its partition paused, until the cause is fixed"));
  }

  @Test
  void aRecordThatWasInACrashStartsAfterTheCallsOfOtherPartitions() {
    var hasCrashed = new AtomicBoolean();
    service =
        batch -> {
          if (batch.partition().number() == 1) {
            scenario.caller().takes(Duration.ofSeconds(20), () -> {});
          } else if (!hasCrashed.getAndSet(true)) {
            throw UndecidedFailureException.ofCrash("the sidecar ended", null);
          }
        };
    scenario.write(0, "crashes once");
    scenario.write(1, "slow");
    start(0);

    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 8})
  void aConflictThatEndsCostsNoRecord(int parallelRecords) {
    var failures = new ArrayList<Long>();
    service =
        batch -> {
          if (contains(batch, 70) && failures.size() < 2) {
            failures.add(scenario.kafka.now());
            throw new RecordConflictException("no parent", null);
          }
        };
    scenario.writeNumbers(0, 100);
    start(parallelRecords);

    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).isEqualTo(numbers(100));
    assertThat(failures.get(1) - failures.get(0)).isGreaterThanOrEqualTo(100_000_000);
  }

  @Test
  void theConflictsOfABatchShareTheirAttempts() {
    var delay = Duration.ofSeconds(20);
    scenario.onPoison =
        new OnPoison(
            3,
            Scenario.DEAD,
            OnPoison.Then.STOP,
            new OnPoison.Retry(delay, delay, delay),
            false,
            0);
    service =
        batch -> {
          throw new RecordConflictException("no parent", null);
        };
    scenario.writeNumbers(0, 51);
    start(0);

    scenario.runFor(Duration.ofSeconds(39));
    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();

    scenario.runFor(Duration.ofSeconds(39));
    assertThat(scenario.texts(Scenario.DEAD)).isEqualTo(numbers(50));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 8})
  void anOutageResetsAttemptsAndTolerance(int parallelRecords) {
    scenario.writeNumbers(0, 20);
    scenario.writeNumbers(1, 20);
    start(parallelRecords);

    failFor(Duration.ofSeconds(4), new SocketTimeoutException());
    failFor(Duration.ofSeconds(125), new ConnectException());
    failFor(Duration.ofSeconds(10), new SocketTimeoutException());
    scenario.runUntilNoLag();

    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();
  }

  @Test
  void requestsShrinkUntilTheyFitIntoAQuota() {
    var used = new AtomicInteger();
    service =
        batch -> {
          if (used.addAndGet(batch.size()) >= 16) {
            used.set(0);
            throw new ProcessorUnavailableException("too many requests", null);
          }
        };
    scenario.writeNumbers(0, 200);
    var worker = start(0);

    scenario.runUntilNoLag();

    assertThat(scenario.outputs()).isEqualTo(numbers(200));
    assertThat(worker.loggedFailures).isEmpty();
  }

  @Test
  void aToleratedOutageUsesNoAttempts() {
    scenario.writeNumbers(0, 40);
    start(8);
    failFor(Duration.ofSeconds(60), new IllegalStateException());
    var failedAgain = new HashSet<Long>();
    service =
        batch -> {
          if (batch.partition().number() == 0 && failedAgain.add(batch.records().get(0).offset())) {
            throw new IllegalStateException();
          }
        };
    scenario.write(1, "other");

    scenario.runUntilNoLag();

    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();
  }

  @Test
  void aSecondOutageGetsItsOwnTolerance() {
    scenario.writeNumbers(0, 40);
    start(8);
    failFor(Duration.ofSeconds(100), new IllegalStateException());
    int before = calls.size();
    service =
        batch -> {
          if (calls.size() > before + 1) {
            throw new IllegalStateException();
          }
        };
    scenario.runFor(Duration.ofSeconds(100));
    service = batch -> {};

    scenario.runUntilNoLag();

    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();
  }

  private SimulatedWorker start(int parallelRecords) {
    scenario.recordLimits = new RecordLimits(parallelRecords, 0);
    return scenario.start("pod");
  }

  private void failFor(Duration time, Exception failure) {
    service =
        batch -> {
          throw failure;
        };
    scenario.runFor(time);
    service = batch -> {};
  }

  private void assertWaitsAt(SimulatedWorker worker, long offset, String detail) {
    assertThat(waitOf(worker, 0))
        .returns(WaitReason.POISON_RECORD, PartitionWait::reason)
        .returns(offset, PartitionWait::offset)
        .returns(detail, PartitionWait::detail);
    assertThat(waitOf(worker, 1)).isNull();
    assertThat(scenario.kafka.committed(Scenario.partition(0))).isEqualTo(offset);
    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();
  }

  private static PartitionWait waitOf(SimulatedWorker worker, int partition) {
    return worker.processingLoop.report().partitions().stream()
        .filter(report -> report.partition() == partition && report.waiting() != null)
        .map(report -> report.waiting())
        .findAny()
        .orElse(null);
  }

  private void requireUp() throws ProcessorUnavailableException {
    if (scenario.kafka.now() < downUntil) {
      throw new ProcessorUnavailableException("the sidecar cannot be reached", null);
    }
  }

  private static void failAt(Batch batch, long offset, Exception failure) throws Exception {
    if (contains(batch, offset)) {
      throw failure;
    }
  }

  private static boolean contains(Batch batch, long offset) {
    return batch.partition().number() == 0
        && batch.records().stream().map(InputRecord::offset).anyMatch(each -> each == offset);
  }

  private static List<String> numbers(int count) {
    return IntStream.range(0, count).mapToObj(String::valueOf).toList();
  }

  /** Copies records, with one request to the service for each call. */
  private final class Requests implements StageProcessor<Void> {

    @Override
    public void prepare() throws ProcessorUnavailableException {
      requireUp();
    }

    @Override
    public Result<Void> process(Batch batch, Void state) throws Exception {
      calls.add(batch);
      service.call(batch);
      var result = new Result.Builder();
      batch.records().forEach(record -> result.output(Scenario.OUT, null, record.value(), record));
      return result.build();
    }

    @Override
    public PartialResult<Void> processUntilStopped(
        Batch batch, Void state, BooleanSupplier shouldStop) throws Exception {
      int taken = Math.min(batch.size(), maxRequestRecords);
      var request = new Batch(batch.partition(), batch.records().subList(0, taken));
      return new PartialResult<>(process(request, state), taken, null);
    }
  }
}

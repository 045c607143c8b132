package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.StageProcessor;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Malformed records, busy services and many dead letters, with default settings. */
@ParameterizedClass(name = "{0} partitions, {1} parallel records")
@CsvSource({"1, 0", "12, 0", "1, 8", "12, 8"})
class EverydayFailuresTest {

  private static final IntPredicate NONE = number -> false;
  private static final IntPredicate ONE_PERCENT = number -> number % 101 == 50;

  private final int partitions;
  private final Scenario scenario;
  private SimulatedWorker worker;
  private Code code;
  private int written;
  private int calls;

  /** What the stage does after it has copied the record with this number. */
  private interface Code {
    void run(int number, RecordOutput output) throws IOException;
  }

  EverydayFailuresTest(int partitions, int parallelRecords) {
    this.partitions = partitions;
    scenario =
        Scenario.of(
            StageProcessor.of(
                (record, output) -> {
                  calls++;
                  output.send(Scenario.OUT, null, record.value());
                  code.run(Integer.parseInt(record.text().strip()), output);
                }));
    scenario.kafka.create(Scenario.IN, partitions, Integer.MAX_VALUE);
    scenario.kafka.create(Scenario.DEAD, 1, 1 << 20);
    scenario.kafka.maxFetchRecords(500);
    scenario.batch = BatchSettings.defaults();
    scenario.recordLimits = new RecordLimits(parallelRecords, 0);
    scenario.onPoison = OnPoison.DEFAULT.withDeadLetterTopic(Scenario.DEAD).rejectingDataErrors();
  }

  @Test
  void malformedRecordsAreGivenUpAfterOneCall() {
    var isBad = ONE_PERCENT.or(number -> number >= 951);
    write(1_000);

    start(parsing(isBad));

    assertEndsWith(isBad);
    assertThat(calls).isEqualTo(written);
  }

  @Test
  void aNewExceptionIsLoggedOnceAlthoughOthersHaveUsedUpTheLimit() {
    write(30);
    start(parsing(number -> true));
    scenario.runUntilNoLag();

    code =
        (number, output) -> {
          throw new ArithmeticException();
        };
    write(5);
    scenario.runUntilNoLag();

    assertThat(worker.loggedFailures).hasSize(11);
    assertThat(worker.loggedFailures.get(10).thrown()).isInstanceOf(ArithmeticException.class);
  }

  @Test
  void aVersionOnTrialGivesUpNoMalformedRecord() {
    write(300);
    start(parsing(ONE_PERCENT));
    worker.isOnTrial = true;

    scenario.runFor(Duration.ofSeconds(20));

    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();
    assertThat(scenario.outputs()).contains("49");
    worker.isOnTrial = false;
    assertEndsWith(ONE_PERCENT);
  }

  @Test
  void withoutTheSettingAMalformedRecordWaitsAndTheReportNamesIt() {
    scenario.onPoison = OnPoison.DEFAULT.withDeadLetterTopic(Scenario.DEAD);
    write(1);
    start(parsing(number -> true));

    scenario.runFor(Duration.ofSeconds(20));

    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();
    assertThat(problem().orElseThrow())
        .contains("NumberFormatException", "onPoison.rejectDataErrors", "rejects valid records");
  }

  @ParameterizedTest
  @CsvSource({"rejection, EXPLICIT_REJECTION", "data error, BAD_RECORD", "status, BAD_RECORD"})
  void aCanaryReportsWhetherItsCodeHasRejectedTheRecord(String failure, ProblemCode expected) {
    write(1);
    start(
        (_, _) -> {
          var status = new IOException("Server returned HTTP response code: 500");
          switch (failure) {
            case "rejection" -> throw new RecordRejectedException("no price", status);
            case "data error" -> throw new NumberFormatException("<html>");
            default -> throw status;
          }
        });
    worker.isOnTrial = true;

    scenario.runFor(Duration.ofSeconds(10));

    assertThat(ReportedProblem.in(worker.processingLoop.report()))
        .filteredOn(ReportedProblem::blocksAtRecord)
        .extracting(ReportedProblem::code)
        .containsExactly(expected);
  }

  @Test
  void aCanaryReportsItsRejectionOfARecordThatTimedOutBefore() {
    write(1);
    start(
        (_, _) -> {
          throw new SocketTimeoutException("no response");
        });
    worker.isOnTrial = true;
    scenario.runFor(Duration.ofSeconds(10));

    code =
        (_, _) -> {
          throw new RecordRejectedException("no price");
        };
    scenario.runFor(Duration.ofSeconds(40));

    assertThat(ReportedProblem.in(worker.processingLoop.report()))
        .filteredOn(ReportedProblem::blocksAtRecord)
        .singleElement()
        .returns(ProblemCode.EXPLICIT_REJECTION, ReportedProblem::code)
        .returns("no price", ReportedProblem::detail);
  }

  @Test
  void aServiceThatFewRecordsNeedIsAwaitedAndReported() {
    long end = scenario.kafka.now() + Duration.ofSeconds(30).toNanos();
    start(
        (number, output) -> {
          if (number % 10 == 0 && scenario.kafka.now() < end) {
            throw SimulatedService.status(503);
          }
        });

    trickle(200);

    assertThat(problem().orElseThrow()).contains("status 503");
    assertEndsWith(NONE);
  }

  @Test
  void aQuotaCostsNoRecord() {
    var callsBySecond = new HashMap<Long, Integer>();
    write(300);

    start(
        (number, output) -> {
          long second = Duration.ofNanos(scenario.kafka.now()).toSeconds();
          if (callsBySecond.merge(second, 1, Integer::sum) > 20) {
            throw SimulatedService.status(429);
          }
        });

    assertEndsWith(NONE);
  }

  @Test
  void aRecordThatAlwaysCausesA502BlocksAfterTheTolerance() {
    write(30);
    start(
        (number, output) -> {
          if (number == 3) {
            throw SimulatedService.status(502);
          }
        });

    scenario.runFor(Duration.ofSeconds(115));
    assertThat(report().partitions()).allMatch(partition -> partition.waiting() == null);
    scenario.runFor(Duration.ofSeconds(25));

    assertThat(report().partitions()).filteredOn(one -> one.waiting() != null).hasSize(1);
    assertThat(problem()).isEmpty();
    code = parsing(NONE);
    assertEndsWith(NONE);
  }

  @Test
  void deadLettersShareTransactions() {
    var isBad = ONE_PERCENT.and(number -> number < 3_000 || number >= 6_000);
    start(rejecting(isBad));
    transactionsFor(3_000);

    long clean = transactionsFor(3_000);

    assertThat(transactionsFor(3_000)).isLessThanOrEqualTo(2 * clean);
    assertEndsWith(isBad);
  }

  @Test
  void aDeniedDeadLetterTopicStopsOnlyThePartitionThatNeedsIt() {
    IntPredicate isBad = number -> number == 0 || number == 60;
    start(rejecting(isBad));
    trickle(48);
    scenario.runUntilNoLag();

    scenario.kafka.deniedTopics.add(Scenario.DEAD);
    trickle(100);
    scenario.runFor(Duration.ofSeconds(30));

    assertThat(committed(Scenario.OUT))
        .isEqualTo(numbers(number -> (number > 0 && number < 60) || number % partitions > 0));
    scenario.kafka.deniedTopics.clear();
    assertEndsWith(isBad);
  }

  @Test
  void aDeniedOutputIsReportedAndBlamesNoRecord() {
    IntPredicate isBad = number -> number % 3 == 0;
    start(rejecting(isBad));
    trickle(48);

    scenario.kafka.deniedTopics.add(Scenario.OUT);
    trickle(48);
    scenario.runUntil(
        () ->
            report().recovery() != null
                && report().recovery().cause() == FailureKind.NOT_AUTHORIZED);

    scenario.kafka.deniedTopics.clear();
    assertEndsWith(isBad);
  }

  @Test
  void anOutputAboveTheRequestSizeIsNotSent() {
    IntPredicate isBad = number -> number % 499 == 250;
    write(1_500);

    start(sending(isBad, 1 << 20));

    assertEndsWith(isBad);
    assertThat(report().counters().aborts()).isZero();
    assertThat(calls).isLessThan(written + 3 * 200);
  }

  @Test
  void aDeadLetterAboveTheRequestSizeIsNotSent() {
    scenario.write(0, "0" + " ".repeat(1 << 20));

    start(rejecting(number -> true));
    scenario.runFor(Duration.ofSeconds(10));

    assertThat(scenario.texts(Scenario.DEAD)).isEmpty();
    assertThat(report().partitions().get(0).waiting().detail()).contains("max.request.size is");
    assertThat(report().counters().aborts()).isZero();
  }

  @Test
  void anOutputThatItsTopicRefusesIsFoundAmongDeadLetters() {
    IntPredicate isLarge = number -> number == 400;
    write(600);

    start(
        (number, output) -> {
          sending(isLarge, 3_000).run(number, output);
          parsing(ONE_PERCENT).run(number, output);
        });

    assertEndsWith(ONE_PERCENT.or(isLarge));
  }

  private static Code parsing(IntPredicate isBad) {
    return (number, output) -> output.partition(Integer.parseInt(isBad.test(number) ? "-" : "0"));
  }

  private static Code rejecting(IntPredicate isBad) {
    return (number, output) -> {
      if (isBad.test(number)) {
        throw new RecordRejectedException("bad");
      }
    };
  }

  private static Code sending(IntPredicate isLarge, int bytes) {
    return (number, output) -> {
      if (isLarge.test(number)) {
        output.send(Scenario.OUT, null, new byte[bytes]);
      }
    };
  }

  private void start(Code stage) {
    code = stage;
    worker = scenario.start("pod");
  }

  private void write(int count) {
    for (int i = 0; i < count; i++) {
      scenario.write(written % partitions, String.valueOf(written++));
    }
  }

  /** Each batch then has one record, and each transaction several batches. */
  private void trickle(int count) {
    for (int i = 0; i < count; i++) {
      write(1);
      scenario.runFor(Duration.ofMillis(30));
    }
  }

  private long transactionsFor(int count) {
    long before = report().counters().commits();
    write(count);
    scenario.runUntilNoLag();
    scenario.runFor(Duration.ofSeconds(1));
    return report().counters().commits() - before;
  }

  private void assertEndsWith(IntPredicate isDeadLetter) {
    scenario.runUntilNoLag();
    scenario.runFor(Duration.ofSeconds(1));
    assertThat(committed(Scenario.DEAD)).isEqualTo(numbers(isDeadLetter));
    assertThat(committed(Scenario.OUT)).isEqualTo(numbers(isDeadLetter.negate()));
  }

  private List<Integer> committed(String topic) {
    return scenario.texts(topic).stream().map(Integer::valueOf).sorted().toList();
  }

  private List<Integer> numbers(IntPredicate which) {
    return IntStream.range(0, written).filter(which).boxed().toList();
  }

  private WorkerReport report() {
    return worker.processingLoop.report();
  }

  private Optional<String> problem() {
    return report()
        .diagnostics()
        .problem(WorkerProblem.Kind.NO_RECORD_SUCCEEDS)
        .map(WorkerProblem::detail);
  }
}

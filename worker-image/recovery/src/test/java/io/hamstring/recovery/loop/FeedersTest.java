package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.LookupReport;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.Feeder;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.client.TableUnavailableException;
import io.hamstring.recovery.simulation.ResponseTimes.Request;
import io.hamstring.recovery.simulation.SimulatedTable;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTable;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.internal.storage.LookupTableStore;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker whose table is written by the stage feed, which reads the output of the stage parse. */
class FeedersTest {

  private static final int PARSE = 0;
  private static final int FEED = 1;

  private final SimulatedTable topic = new SimulatedTable(1, 7);
  private final SimulatedFeeders feeders = new SimulatedFeeders("parse", "feed");
  private final LookupTableStore store = new LookupTableStore("merchants");
  private final LookupTable table = LookupTables.of(List.of(store)).get("merchants");
  private Scenario scenario;
  private SimulatedWorker worker;
  private boolean isServiceDown;

  private void enrich(InputRecord record, RecordOutput output)
      throws ProcessorUnavailableException {
    if (isServiceDown) {
      throw new ProcessorUnavailableException("the service is down", null);
    }
    output.sendText(Scenario.OUT, record.key(), String.valueOf(table.getText(record.text())));
  }

  @BeforeEach
  void start() {
    topic.write(0, "other", "row");
    start(_ -> {});
  }

  private void start(Consumer<Scenario> setUp) {
    scenario = Scenario.of(StageProcessor.of(this::enrich), new String[0]);
    setUp.accept(scenario);
    scenario.tables =
        List.of(SimulatedTable.source(store, SimulatedTable.TOPIC, topic.newClient()));
    worker = scenario.start("pod");
    worker.processingLoop.waitFor(feeders::list, feeders);
  }

  private void writeMerchantAndPayment(String category) {
    feeders.write(() -> topic.write(0, "m1", category));
    scenario.write(0, "m1");
  }

  private Optional<LookupReport.Wait> waitAfter(int seconds) {
    scenario.runFor(Duration.ofSeconds(seconds));
    return worker.processingLoop.report().extensions().lookup().firstWait();
  }

  private void assertWaitsFor(String stage) {
    var wait = waitAfter(10).orElseThrow();
    assertThat(wait.cause()).isEqualTo(ProblemCode.TABLE_FEEDER);
    assertThat(wait.detail())
        .contains("lookup table merchants", "stage " + stage + " feeds", "waitForFeeder: false");
    assertThat(scenario.outputs()).isEmpty();
  }

  private List<String> finish() {
    scenario.runUntilNoLag();
    assertThat(waitAfter(1)).isEmpty();
    return scenario.outputs();
  }

  @Test
  void recordWaitsForEachStageFromTheSourceButNotForLaterInput() {
    writeMerchantAndPayment("books");
    assertWaitsFor("parse");
    feeders.write(() -> topic.write(0, "m1", "later"));
    feeders.commit(PARSE, 1);
    assertWaitsFor("feed");
    feeders.commit(FEED, 1);

    assertThat(finish()).containsExactly("books");
  }

  @Test
  void removingTheFeedersReleasesTheRecords() {
    writeMerchantAndPayment("books");
    assertWaitsFor("parse");

    feeders.listed = List.of();

    assertThat(finish()).containsExactly("null");
  }

  @ParameterizedTest
  @CsvSource({"other, parse-in", "parse, other-in"})
  void heldRecordsWaitForTheNewGroupOrInputOfAFeeder(String group, String input) {
    writeMerchantAndPayment("books");
    assertWaitsFor("parse");
    var changed = new Feeder("parse", group, List.of(input), SimulatedTable.TOPIC);

    feeders.replace(PARSE, changed);
    assertWaitsFor("parse");
    feeders.commitAll();

    assertThat(finish()).containsExactly("books");
  }

  @Test
  void recordsWaitUntilTheFeedersAreKnown() {
    var listed = feeders.listed;
    feeders.listed = null;
    worker.processingLoop.waitFor(feeders::list, feeders);
    assertThat(waitAfter(10)).isEmpty();
    assertThat(worker.processingLoop.report().ready()).isTrue();
    writeMerchantAndPayment("books");

    assertThat(waitAfter(10).orElseThrow().detail()).contains("rollout ConfigMap");
    feeders.listed = listed;
    assertWaitsFor("parse");
    feeders.commitAll();

    assertThat(finish()).containsExactly("books");
  }

  @Test
  void theLatestKnownFeedersApplyWhileTheListIsUnreadable() {
    feeders.listed = null;
    writeMerchantAndPayment("books");
    assertWaitsFor("parse");

    feeders.commitAll();

    assertThat(finish()).containsExactly("books");
  }

  /** All versions of a stage read the same list. */
  @Test
  void feederOfATableThatOnlyAnotherVersionHasIsNotAwaited() {
    feeders.listed = List.of(forTable(feeders.listed.get(PARSE), "cards"));
    scenario.runFor(Duration.ofSeconds(2));
    writeMerchantAndPayment("books");

    assertThat(waitAfter(10)).isEmpty();
    assertThat(scenario.outputs()).containsExactly("null");
  }

  @Test
  void feederOfSeveralTablesIsCheckedOnce() {
    var parse = feeders.listed.get(PARSE);
    feeders.listed =
        List.of(
            forTable(parse, "cards"),
            forTable(parse, parse.topic()),
            forTable(parse, parse.topic()));
    scenario.runFor(Duration.ofSeconds(2));

    scenario.write(0, "other");

    assertThat(finish()).containsExactly("row");
    assertThat(feeders.requests).isEqualTo(1);
  }

  private static Feeder forTable(Feeder feeder, String topic) {
    return new Feeder(feeder.stage(), feeder.group(), feeder.inputs(), topic);
  }

  @Test
  void inputThatWasRecreatedIsNotAwaitedForever() {
    writeMerchantAndPayment("books");
    assertWaitsFor("parse");

    feeders.recreateInput(PARSE);

    assertThat(finish()).containsExactly("null");
  }

  @Test
  void rewindHoldsReleasedRecordsAgain() {
    isServiceDown = true;
    feeders.write(() -> topic.write(0, "m1", "old"));
    writeMerchantAndPayment("new");
    feeders.commitAll();
    assertThat(waitAfter(10)).isEmpty();

    feeders.rewind(FEED);
    scenario.runFor(Duration.ofSeconds(2));
    feeders.commit(FEED, 1);
    isServiceDown = false;
    scenario.runFor(Duration.ofMinutes(1));
    assertWaitsFor("feed");
    feeders.commitAll();

    assertThat(finish()).containsExactly("new");
  }

  @Test
  void unreadableOffsetsHoldTheRecordsAndNameTheRemedy() {
    feeders.failure = TableUnavailableException.forbiddenFeeder(feeders.listed.get(0), "User:a");
    writeMerchantAndPayment("books");
    feeders.commitAll();

    var wait = waitAfter(10).orElseThrow();

    assertThat(wait.cause()).isEqualTo(ProblemCode.TABLE_FORBIDDEN);
    assertThat(wait.detail()).contains("Describe on the group parse and the topics parse-in");
    assertThat(scenario.outputs()).isEmpty();
    feeders.failure = null;
    assertThat(finish()).containsExactly("books");
  }

  /**
   * A record requires a response for each feeder, and a check and a read of the table. It can also
   * wait for each of these to finish for earlier records, and for one renewal of the table's check.
   */
  @ParameterizedTest
  @ValueSource(ints = {300, 3_000, 8_000})
  void slowResponsesDelayRecordsInProportionWhileTheFeedersStayBusy(int millis) {
    scenario.write(0, "other");
    finish();
    var response = Duration.ofMillis(millis);
    scenario.kafka.responseTimes.set(Request.LEADER_OFFSETS, response);
    int maxDelayInResponses = 16;

    for (int written = 1; written <= 60; written++) {
      // The feeders never catch up, because they commit each row only after the next one arrives.
      feeders.commitAll();
      writeMerchantAndPayment(Integer.toString(written));
      scenario.runFor(response);
      assertThat(scenario.outputs().size()).isGreaterThanOrEqualTo(written - maxDelayInResponses);
    }

    var outputs = scenario.outputs();
    for (int record = 1; record < outputs.size(); record++) {
      assertThat(Integer.parseInt(outputs.get(record))).isGreaterThanOrEqualTo(record);
    }
    assertThat(topic.loads).isOne();
  }

  /** The input of ten seconds is ten times as large as the memory in which records can wait. */
  @Test
  void feederThatLagsSteadilyDoesNotLimitTheThroughput() {
    restartWithSmallMemory();
    int lagSeconds = 10;

    for (int second = 0; second < 6 * lagSeconds; second++) {
      var merchant = "m" + second;
      feeders.write(() -> topic.write(0, merchant, "books"));
      writePayments(merchant, 500);
      feeders.commit(PARSE, 1);
      feeders.commit(FEED, second < lagSeconds ? 0 : 1);
      scenario.runFor(Duration.ofSeconds(1));
      assertThat(worker.processingLoop.usedMemory())
          .isLessThan(scenario.memoryBudget.records() + scenario.memoryBudget.poll());
    }

    assertThat(scenario.kafka.lag()).isLessThan(3 * lagSeconds * 500);
    assertThat(scenario.outputs()).containsOnly("books");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void inputThatFollowsOrReplacesTheUnfetchedBacklogWaitsForTheFeeder(boolean replaces) {
    restartWithSmallMemory();
    feeders.write(() -> topic.write(0, "m1", "books"));
    writePayments("m1", 5_000);
    assertWaitsFor("parse");
    feeders.commit(PARSE, 1);
    assertWaitsFor("feed");

    feeders.write(() -> topic.write(0, "m2", "travel"));
    if (replaces) {
      scenario.kafka.electUncleanLeader(Scenario.partition(0), 3_000);
    }
    writePayments("m2", 1_000);
    feeders.commit(FEED, 1);
    scenario.runFor(Duration.ofMinutes(1));

    assertThat(scenario.outputs()).hasSizeGreaterThan(2_000).containsOnly("books");
    feeders.commitAll();
    assertThat(finish()).containsOnly("books", "travel");
  }

  @Test
  void rewindHoldsTheUnfetchedBacklogAgain() {
    restartWithSmallMemory();
    isServiceDown = true;
    feeders.write(() -> topic.write(0, "m1", "old"));
    feeders.write(() -> topic.write(0, "m1", "new"));
    writePayments("m1", 5_000);
    assertWaitsFor("parse");
    feeders.commitAll();
    assertThat(waitAfter(10)).isEmpty();

    feeders.rewind(FEED);
    scenario.runFor(Duration.ofSeconds(2));
    feeders.commit(FEED, 1);
    isServiceDown = false;
    scenario.runFor(Duration.ofMinutes(1));
    assertWaitsFor("feed");
    feeders.commitAll();

    assertThat(finish()).hasSize(5_000).containsOnly("new");
  }

  /** About 500 records fit in the half of the memory in which records can wait. */
  private void restartWithSmallMemory() {
    start(
        small -> {
          small.memoryBudget = new MemoryBudget(700_000);
          small.batch = BatchSettings.defaults();
          small.kafka.maxFetchRecords(200);
        });
  }

  private void writePayments(String merchant, int count) {
    scenario.kafka.write(Scenario.partition(0), Collections.nCopies(count, merchant));
  }

  @Test
  void idleFeedersCostOneRequestEachPerPollAndNoneWithoutInput() {
    scenario.runFor(Duration.ofMinutes(1));
    assertThat(feeders.requests).isZero();

    scenario.write(0, "other");

    assertThat(finish()).containsExactly("row");
    scenario.runFor(Duration.ofMinutes(1));
    assertThat(feeders.requests).isEqualTo(2);
  }
}

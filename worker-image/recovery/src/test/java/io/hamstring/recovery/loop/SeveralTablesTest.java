package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.LookupReport;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.recovery.client.TableUnavailableException;
import io.hamstring.recovery.simulation.SimulatedTable;
import io.hamstring.recovery.simulation.SimulatedTableClient;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.internal.storage.LookupTableStore;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker with the tables cards and shops, which share one client. */
class SeveralTablesTest {

  private final SimulatedTable cards = new SimulatedTable("cards", 1, 7);
  private final SimulatedTable shops = new SimulatedTable("shops", 2, 8);
  private final SimulatedTableClient client = new SimulatedTableClient(List.of(cards, shops));
  private final List<LookupTableStore> stores =
      List.of(new LookupTableStore("cards"), new LookupTableStore("shops"));
  private final LookupTables tables = LookupTables.of(stores);
  private Scenario scenario;
  private SimulatedWorker worker;

  private void enrich(InputRecord record, RecordOutput output) {
    var rows = tables.get("cards").getText("key") + " " + tables.get("shops").getText("key");
    output.sendText(Scenario.OUT, record.key(), rows);
  }

  private void start() {
    scenario = Scenario.of(StageProcessor.of(this::enrich), new String[0]);
    scenario.tables =
        stores.stream().map(store -> SimulatedTable.source(store, store.name(), client)).toList();
    worker = scenario.start("pod");
    writeRowsAndRecord("1");
  }

  private void writeRowsAndRecord(String value) {
    cards.write(0, "key", value);
    shops.write(1, "key", value);
    scenario.write(0, "record");
  }

  private List<LookupReport.Table> reportsAfter(int seconds) {
    scenario.runFor(Duration.ofSeconds(seconds));
    return worker.processingLoop.report().extensions().lookup().tables();
  }

  private List<String> finish() {
    scenario.runUntilNoLag();
    return scenario.outputs();
  }

  @Test
  void eachRequestCoversAllTables() {
    start();
    finish();
    writeRowsAndRecord("2");

    assertThat(finish()).containsExactly("1 1", "2 2");
    assertThat(client.requests).containsOnly(Set.of("cards", "shops"));
  }

  @Test
  void aMissingTableIsNamedAndCheckedAloneWhileTheOtherLoads() {
    cards.failure = TableUnavailableException.missing();
    start();
    reportsAfter(1);
    client.requests.clear();

    var reports = reportsAfter(60);

    assertThat(reports.get(0).waiting().cause()).isEqualTo(ProblemCode.TABLE_MISSING);
    assertThat(reports.get(1).waiting()).isNull();
    assertThat(reports.get(1).rows()).isOne();
    assertThat(client.requests).containsOnly(Set.of("cards"));
    cards.failure = null;
    assertThat(finish()).containsExactly("1 1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTableThatCannotBeReadIsReportedSteadilyWhileTheOtherAdvances(boolean isLoaded) {
    var forbidden = TableUnavailableException.forbidden("User:shop");
    cards.readFailure = isLoaded ? null : forbidden;
    start();
    reportsAfter(10);
    cards.readFailure = forbidden;
    writeRowsAndRecord("2");
    var since = reportsAfter(10).get(0).waiting().since();

    for (int row = 1; row <= 60; row++) {
      shops.write(0, "row" + row, "value");
      var reports = reportsAfter(1);
      assertThat(reports.get(0).waiting().cause()).isEqualTo(ProblemCode.TABLE_FORBIDDEN);
      assertThat(reports.get(0).waiting().since()).isEqualTo(since);
      assertThat(reports.get(1).waiting()).isNull();
    }

    assertThat(reportsAfter(2).get(1).rows()).isEqualTo(61);
    cards.readFailure = null;
    assertThat(finish()).hasSize(2).endsWith("2 2");
  }

  @Test
  void aReadFailureThatIsOverDoesNotHideAnOpenTransaction() {
    start();
    finish();
    cards.readFailure = TableUnavailableException.forbidden("User:shop");
    cards.writeInTransaction(0, "key", "2");
    scenario.write(0, "record");
    assertThat(reportsAfter(10).get(0).waiting().cause()).isEqualTo(ProblemCode.TABLE_FORBIDDEN);

    cards.readFailure = null;

    assertThat(reportsAfter(20).get(0).waiting().cause())
        .isEqualTo(ProblemCode.TABLE_OPEN_TRANSACTION);
  }

  @Test
  void aRecreatedTopicReloadsOnlyItsOwnTable() {
    start();
    finish();
    cards.recreate(1);
    scenario.runFor(Duration.ofSeconds(1));
    writeRowsAndRecord("2");

    assertThat(finish()).containsExactly("1 1", "2 2");
    assertThat(cards.loads).isEqualTo(2);
    assertThat(shops.loads).isOne();
  }

  @Test
  void inputContinuesWithinTwoSecondsWhenAnOfflinePartitionGetsALeader() {
    start();
    finish();
    for (int outages = 1; outages <= 5; outages++) {
      shops.checkFailure = TableUnavailableException.unreachable("shops-0 has no leader");
      scenario.write(0, "record");
      scenario.runFor(Duration.ofSeconds(20 + outages));
      assertThat(scenario.outputs()).hasSize(outages);

      shops.checkFailure = null;
      scenario.runFor(Duration.ofSeconds(2));

      assertThat(scenario.outputs()).hasSize(outages + 1);
    }
  }
}

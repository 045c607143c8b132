package io.hamstring.jdbc.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.hamstring.contract.StageType;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.settings.WorkerSettings.NewGroupCheck;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import io.hamstring.jdbc.JdbcSink;
import io.hamstring.jdbc.TestDatabase;
import io.hamstring.jdbc.offsets.PartitionKey;
import io.hamstring.jdbc.offsets.SinkTables;
import io.hamstring.stage.InputLog;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The group {@code former} has applied the offsets 0 to 4 of {@code payments-0}. */
class NewGroupGuardTest {

  private static final SinkTables TABLES = SinkTables.named("hamstring_");
  private static final InputLog EXISTING = backlog("id", 0, 4);

  private final TestDatabase database = TestDatabase.inMemory();

  private record Log(List<Backlog> backlogOfNewGroup) implements InputLog {

    @Override
    public Entry read(Partition partition, long offset) {
      throw new AssertionError("the check reads no record");
    }
  }

  private static InputLog backlog(String topicId, int partition, long first) {
    return new Log(
        List.of(new InputLog.Backlog(topicId, new Partition("payments", partition), first)));
  }

  @BeforeEach
  void createTables() throws Exception {
    JdbcSink.ofRecords(database.dataSource(), (_, _) -> {}).prepare();
    addRow("former", "payments");
  }

  private void addRow(String group, String topic) throws SQLException {
    try (var connection = database.dataSource().getConnection()) {
      TABLES.offsets().insert(connection, new PartitionKey(group, "id", 0), topic, 5);
    }
  }

  private NewGroupGuard guard(String... excused) {
    return guard(new NewGroupCheck(List.of(excused)));
  }

  private NewGroupGuard guard(NewGroupCheck check) {
    var stage =
        new WorkerSettingsBuilder()
            .type(StageType.SQL)
            .group("renamed")
            .inputs(List.of("refunds", "payments"))
            .buildStage();
    return new NewGroupGuard(
        stage.withNewGroupCheck(check), database.dataSource(), TABLES.offsets());
  }

  private static void assertStarts(NewGroupGuard guard, InputLog log) {
    assertThatCode(() -> guard.check(log)).doesNotThrowAnyException();
  }

  @Test
  void aGroupThatWouldRepeatRecordsWaitsWithItsRemedies() {
    assertThatThrownBy(() -> guard("archive").check(EXISTING))
        .isInstanceOf(ProcessorUnavailableException.class)
        .hasMessageContainingAll(
            "payments", "group to former", "start position", "hamstring.io/new-group=renamed");
  }

  @Test
  void theWaitIsNoOutageThatALocalRunCouldOutlast() {
    var wait = catchThrowable(() -> guard().check(EXISTING));

    assertThat(ProblemCode.attachedTo(wait))
        .hasValueSatisfying(code -> assertThat(code.has(ProblemCode.Trait.REQUIRES_EDIT)).isTrue());
  }

  @Test
  void anExcusedGroupAndAMissingSettingHoldNothing() {
    assertStarts(guard("former"), EXISTING);
    assertStarts(guard((NewGroupCheck) null), EXISTING);
  }

  @Test
  void aGroupWithRowsOfItsOwnStarts() throws SQLException {
    addRow("renamed", "orders");

    assertStarts(guard(), EXISTING);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a recreated topic, new-id, 0, 0",
    "another partition, id, 1, 0",
    "expired records, id, 0, 5"
  })
  void recordsThatNoGroupHasAppliedHoldNothing(
      String situation, String topicId, int partition, long first) {
    assertStarts(guard(), backlog(topicId, partition, first));
  }

  @Test
  void aStartWithoutABacklogIsNotCheckedAgain() {
    var guard = guard();

    assertStarts(guard, new Log(List.of()));
    assertStarts(guard, EXISTING);
  }
}

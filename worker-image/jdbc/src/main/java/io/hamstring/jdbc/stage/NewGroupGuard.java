package io.hamstring.jdbc.stage;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.jdbc.dialect.Dialect;
import io.hamstring.jdbc.offsets.OffsetTable;
import io.hamstring.jdbc.offsets.OffsetTable.Progress;
import io.hamstring.jdbc.transaction.Transaction;
import io.hamstring.stage.InputLog;
import io.hamstring.stage.ProcessorUnavailableException;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * Keeps a worker out of a group that has neither offsets nor rows, if the group would read records
 * that another group has already applied to this database. The check must precede the join, because
 * a member commits its start offsets.
 */
final class NewGroupGuard {

  private final Stage stage;
  private final DataSource dataSource;
  private final OffsetTable offsets;
  private volatile boolean hasPassed;

  NewGroupGuard(Stage stage, DataSource dataSource, OffsetTable offsets) {
    this.stage = stage;
    this.dataSource = dataSource;
    this.offsets = offsets;
    this.hasPassed = stage.newGroupCheck() == null;
  }

  /** Fails while the worker has to wait. Does nothing after its first success. */
  void check(InputLog log) throws SQLException, ProcessorUnavailableException {
    if (hasPassed) {
      return;
    }
    var repeated = findRepeated(log);
    if (repeated.isPresent()) {
      throw ProblemCode.APPLIED_BY_OTHER_GROUP.attachTo(
          new ProcessorUnavailableException(repeated.get(), null));
    }
    hasPassed = true;
  }

  private Optional<String> findRepeated(InputLog log)
      throws SQLException, ProcessorUnavailableException {
    var rows =
        Transaction.run(
            dataSource,
            Dialect.CHECK_TIMEOUT,
            transaction ->
                offsets.progressOf(transaction.connection(), stage.group(), stage.inputs()));
    var excused = stage.newGroupCheck().excusedGroups();
    var others = rows.stream().filter(row -> !excused.contains(row.key().group())).toList();
    if (others.isEmpty()
        || rows.stream().anyMatch(row -> row.key().group().equals(stage.group()))) {
      return Optional.empty();
    }
    return log.backlogOfNewGroup().stream()
        .flatMap(
            backlog ->
                others.stream()
                    .filter(row -> overlaps(row, backlog))
                    .map(row -> describe(row.key().group(), backlog.partition().topic())))
        .sorted()
        .findFirst();
  }

  private static boolean overlaps(Progress row, InputLog.Backlog backlog) {
    return row.key().topicId().equals(backlog.topicId())
        && row.key().number() == backlog.partition().number()
        && row.nextOffset() > backlog.firstOffset();
  }

  private String describe(String other, String topic) {
    return ("the new group would repeat records of %s that another group has applied to this"
            + " database (see sql.md#new-consumer-groups); to continue where that group stopped,"
            + " stop its workers and set the stage's group to %s. Otherwise set a start position,"
            + " or apply all records again with the annotation hamstring.io/new-group=%s")
        .formatted(topic, other, stage.group());
  }
}

package io.hamstring.jdbc;

import io.hamstring.contract.report.DatabaseFailure;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.Result;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Delivers one batch. If a record makes its transaction fail, or if that takes too long, each half
 * gets a transaction of its own. Savepoints would not do, because deferred constraints are checked
 * only by the commit.
 */
final class BatchDelivery {

  /** The rule of delivered records in the audit topic. */
  private static final String RULE = "sql";

  private final Batch batch;
  private final PartitionWriter partition;
  private final JdbcBatchWriter writer;
  private final Result.Builder result = new Result.Builder();
  private int finished;

  /** Whether the current transaction has reached the writer, so that a record can be at fault. */
  private boolean hasCalledWriter;

  BatchDelivery(Batch batch, PartitionWriter partition, JdbcBatchWriter writer) {
    this.batch = batch;
    this.partition = partition;
    this.writer = writer;
  }

  /** Ends at the first failure that does not reject a record. */
  PartialResult<Void> run() throws InterruptedException {
    try {
      deliver(batch.records());
      return new PartialResult<>(result.build(), finished, null);
    } catch (InterruptedException cancelled) {
      throw cancelled;
    } catch (Exception failure) {
      return new PartialResult<>(result.build(), finished, failure);
    }
  }

  private void deliver(List<? extends InputRecord> records) throws Exception {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    try {
      hasCalledWriter = false;
      finish(records, partition.write(batch.position(), records, this::callWriter));
    } catch (InterruptedException cancelled) {
      throw cancelled;
    } catch (Exception failure) {
      var rejection = hasCalledWriter ? SqlFailures.rejectionIn(failure) : Optional.<String>empty();
      boolean isTooSlow = hasCalledWriter && SqlFailures.isTooSlow(failure);
      if (rejection.isEmpty() && !isTooSlow) {
        requireAvailable(failure);
      }
      if (records.size() > 1) {
        deliver(records.subList(0, records.size() / 2));
        deliver(records.subList(records.size() / 2, records.size()));
      } else if (isTooSlow) {
        throw new ProcessorUnavailableException(
            DatabaseFailure.BUSY.describe(
                "the record at offset %s of %s takes longer than the stage's or the server's timeout"
                    .formatted(records.get(0).offset(), batch.partition())),
            failure);
      } else if (rejection.isPresent()) {
        reject(records.get(0), rejection.get());
      } else {
        partition.failed(records.get(0), failure);
        throw failure;
      }
    }
  }

  private void callWriter(List<? extends InputRecord> records, Connection connection)
      throws Exception {
    hasCalledWriter = true;
    writer.writeBatch(records, connection);
  }

  /** An SQL state that proves nothing about the record lets the partition wait. */
  private void requireAvailable(Exception failure) throws ProcessorUnavailableException {
    var unavailable =
        SqlFailures.find(ProcessorUnavailableException.class, failure)
            .or(() -> SqlFailures.find(SQLException.class, failure).map(SqlFailures::unavailable));
    if (unavailable.isPresent()) {
      throw unavailable.get();
    }
    if (!hasCalledWriter) {
      throw SqlFailures.unavailable(new SQLException(failure.toString(), failure));
    }
  }

  /** While the worker gives up no record, the row must stay before it for the next attempt. */
  private void reject(InputRecord record, String reason) throws Exception {
    if (!batch.mayReject()) {
      throw new InvalidRecordException(reason);
    }
    try {
      finish(List.of(record), partition.reject(batch.position(), record, reason));
    } catch (SQLException failure) {
      throw SqlFailures.unavailable(failure);
    }
  }

  private void finish(List<? extends InputRecord> records, List<Rejection> rejections) {
    records.forEach(record -> finish(record, rejections));
    finished += records.size();
  }

  private void finish(InputRecord record, List<Rejection> rejections) {
    for (var rejection : rejections) {
      if (rejection.contains(record.offset())) {
        result.reject(record, rejection.reason());
        return;
      }
    }
    result.withoutOutput(record, RecordOutcome.DELIVERED, RULE);
  }
}

package io.hamstring.jdbc.transaction;

import io.hamstring.jdbc.dialect.DatabaseFailure;
import io.hamstring.jdbc.offsets.Rejection;
import io.hamstring.jdbc.offsets.SinkTables;
import io.hamstring.stage.ProcessorUnavailableException;
import java.util.List;

/**
 * Signals that one of the writer's statements committed or rolled back the sink's transaction, so
 * it is unknown which records were applied. A stored rejection with {@link #REASON} blocks the
 * partition, including for later owners, until a user deletes it.
 */
public final class EndedTransactionException extends Exception {

  public static final String REASON = "a statement has ended the transaction";

  private static final long serialVersionUID = 1L;

  EndedTransactionException(Throwable cause) {
    super(REASON, cause);
  }

  public static void requireNoneIn(List<Rejection> rejections, String partition, SinkTables tables)
      throws ProcessorUnavailableException {
    for (var rejection : rejections) {
      if (rejection.reason().equals(REASON)) {
        throw stopAt(rejection, partition, tables);
      }
    }
  }

  public static ProcessorUnavailableException stopAt(
      Rejection stop, String partition, SinkTables tables) {
    return DatabaseFailure.MISCONFIGURED.exception(
        ("%s, so the offsets %d to %d of %s may be applied in part. Remove its COMMIT, ROLLBACK"
                + " or DDL. Then undo what the database has of these records, set next_offset"
                + " in %s to %2$d, and delete their row from %s")
            .formatted(
                REASON,
                stop.firstOffset(),
                stop.lastOffset(),
                partition,
                tables.offsets().name(),
                tables.rejections().name()),
        null);
  }
}

package io.hamstring.jdbc.sink;

import io.hamstring.jdbc.offsets.Rejection;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.Result;
import java.util.List;
import java.util.Set;

/**
 * The outcome of a database transaction for the records of a batch.
 *
 * @param rejections the rejections that a previous owner of the partition stored in the database
 * @param leftOut the offsets of skipped records that are reported as filtered instead of delivered.
 *     They may never have been written.
 */
record Delivery(List<Rejection> rejections, Set<Long> leftOut) {

  void addTo(Result.Builder result, List<? extends InputRecord> records) {
    records.forEach(record -> add(record, result));
  }

  private void add(InputRecord record, Result.Builder result) {
    for (var rejection : rejections) {
      if (rejection.contains(record.offset())) {
        result.reject(record, rejection.reason());
        return;
      }
    }
    if (!leftOut.isEmpty() && leftOut.contains(record.offset())) {
      result.withoutOutput(record, RecordOutcome.FILTERED, "left-out");
    } else {
      result.withoutOutput(record, RecordOutcome.DELIVERED, "sql");
    }
  }
}

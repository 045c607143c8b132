package io.hamstring.jdbc;

import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordConflictException;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.util.List;

/** Calls a stage as a worker does: it halves a failing batch, and gives up a rejected record. */
final class Calls {

  private final StageProcessor<?> stage;
  private final Batch batch;
  private final Result.Builder result = new Result.Builder();

  private Calls(StageProcessor<?> stage, Batch batch) {
    this.stage = stage;
    this.batch = batch;
  }

  /** Throws any other failure, after it has applied the records before the one that causes it. */
  static Result<Void> deliver(StageProcessor<?> stage, Batch batch) throws Exception {
    var calls = new Calls(stage, batch);
    calls.call(batch.records());
    return calls.result.build();
  }

  private void call(List<? extends InputRecord> records) throws Exception {
    try {
      var part =
          stage.process(
              new Batch(batch.partition(), records, batch.topicId(), batch.position(), true), null);
      part.recordsWithoutOutput()
          .forEach(one -> result.withoutOutput(one.record(), one.outcome(), one.rule()));
      part.rejectedRecords().forEach(one -> result.reject(one.record(), one.reason()));
    } catch (RuntimeException failure) {
      if (records.size() > 1) {
        call(records.subList(0, records.size() / 2));
        call(records.subList(records.size() / 2, records.size()));
      } else if (failure instanceof RecordRejectedException
          || failure instanceof RecordConflictException) {
        result.reject(records.get(0), failure.getMessage());
      } else {
        throw failure;
      }
    }
  }
}

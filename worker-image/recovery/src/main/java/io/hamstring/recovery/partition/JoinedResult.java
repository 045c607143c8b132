package io.hamstring.recovery.partition;

import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.RecordWithoutOutput;
import io.hamstring.stage.RejectedRecord;
import io.hamstring.stage.Result;
import java.util.ArrayList;
import java.util.List;

/** Joins the results of consecutive calls of the stage, in order. */
public final class JoinedResult {

  private final List<OutputRecord> outputs;
  private final List<RecordWithoutOutput> withoutOutput = new ArrayList<>();
  private final List<RejectedRecord> rejected = new ArrayList<>();
  private Object state;

  public JoinedResult(int records) {
    outputs = new ArrayList<>(records);
  }

  public JoinedResult add(Result<?> next) {
    outputs.addAll(next.outputs());
    withoutOutput.addAll(next.recordsWithoutOutput());
    rejected.addAll(next.rejectedRecords());
    state = next.state();
    return this;
  }

  public boolean hasRejections() {
    return !rejected.isEmpty();
  }

  public Result<?> build() {
    return new Result<>(outputs, withoutOutput, rejected, state);
  }
}

package io.hamstring.e2e.drill;

import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;

/** The work of the drill's stage: takes 5 ms for each record and writes the name of the worker. */
public final class DrillProcessor implements RecordProcessor {

  private static final long MILLIS_PER_RECORD = 5;

  @Override
  public void process(InputRecord record, RecordOutput output) throws InterruptedException {
    Thread.sleep(MILLIS_PER_RECORD);
    // All values are different, so every worker writes to every output partition.
    output.send(record.value(), System.getenv(WorkerPodConstants.POD_NAME));
  }
}

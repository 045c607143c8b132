package io.hamstring.bench.time;

import io.hamstring.bench.workload.Work;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;

/** The {@code stateful} workload as a stage: it stores and writes the count of each key. */
public final class CountPerKey implements StatefulRecordProcessor {

  @Override
  public void process(InputRecord record, StateStore store, RecordOutput output) {
    var count = Work.increment(store.get(record.key()));
    store.put(record.key(), count);
    output.send(record.key(), count);
  }
}

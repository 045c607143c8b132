package io.hamstring.e2e.scenario;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;

/** Appends to each record how many records its key has had. */
public final class KeyCounter implements StatefulRecordProcessor {

  @Override
  public void process(InputRecord record, StateStore store, RecordOutput output) {
    var before = store.getText(record.keyText());
    var count = Long.toString(before == null ? 1 : Long.parseLong(before) + 1);
    store.putText(record.keyText(), count);
    output.send(record.key(), record.text() + " " + count);
  }
}

package org.example;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;

/** Sends the size of each value, but always to the output of its first call. */
public final class KeepsItsOutput implements RecordProcessor {

  private RecordOutput first;

  @Override
  public void process(InputRecord record, RecordOutput output) {
    first = first == null ? output : first;
    first.send(record.key(), Integer.toString(record.value().length));
  }
}

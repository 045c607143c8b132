package org.example;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import java.util.concurrent.locks.LockSupport;

/** Copies each record after the time in its variable MILLIS. */
public final class SlowCopy implements RecordProcessor {

  @Override
  public void process(InputRecord record, RecordOutput output) {
    LockSupport.parkNanos(Long.parseLong(System.getenv("MILLIS")) * 1_000_000);
    output.send(record.key(), record.text());
  }
}

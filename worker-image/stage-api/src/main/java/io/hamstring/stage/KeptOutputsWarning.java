package io.hamstring.stage;

import java.util.concurrent.atomic.AtomicBoolean;

/** Warns once if a stage rejects a record after sending outputs for it. Thread-safe. */
final class KeptOutputsWarning {

  private final AtomicBoolean hasWarned = new AtomicBoolean();

  void warnOnce(InputRecord record) {
    if (!hasWarned.getAndSet(true)) {
      System.getLogger(RecordOutput.class.getName())
          .log(
              System.Logger.Level.WARNING,
              "the stage called reject after send for the record at offset "
                  + record.offset()
                  + " of "
                  + record.partition()
                  + ": the outputs are still written, but the state updates are rolled"
                  + " back; to discard the outputs as well, throw RecordRejectedException");
    }
  }
}

package io.hamstring.e2e.cluster;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.Timer;
import io.hamstring.stage.TimerProcessor;
import io.hamstring.stage.Timers;

/**
 * Copies each record from a timer that fires three seconds later, so that a lost or repeated timer
 * shows as a lost or duplicated record.
 */
public final class DelayStage implements TimerProcessor {

  private static final long DELAY_MILLIS = 3_000;

  @Override
  public void process(InputRecord record, StateStore store, Timers timers, RecordOutput output) {
    store.putText(record.id(), record.text());
    timers.set(record.key(), record.id(), record.timestamp() + DELAY_MILLIS);
  }

  @Override
  public void onTimer(Timer timer, StateStore store, Timers timers, RecordOutput output) {
    output.send(timer.key(), store.getText(timer.name()));
    store.delete(timer.name());
  }
}

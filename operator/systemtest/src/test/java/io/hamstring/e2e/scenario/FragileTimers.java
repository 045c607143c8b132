package io.hamstring.e2e.scenario;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.Timer;
import io.hamstring.stage.TimerProcessor;
import io.hamstring.stage.Timers;
import java.time.Duration;

/**
 * Sets a timer that is named after each record's value, and sends that name when it fires. The
 * timer {@code poison} fails, and the timer {@code tomorrow} stays pending.
 */
public final class FragileTimers implements TimerProcessor {

  @Override
  public void process(InputRecord record, StateStore store, Timers timers, RecordOutput output) {
    var delay = record.text().equals("tomorrow") ? Duration.ofDays(1) : Duration.ofSeconds(1);
    timers.set("key", record.text(), record.timestamp() + delay.toMillis());
  }

  @Override
  public void onTimer(Timer timer, StateStore store, Timers timers, RecordOutput output) {
    if (timer.name().equals("poison")) {
      throw new IllegalStateException("a bug in onTimer");
    }
    output.send(timer.key(), timer.name());
  }
}

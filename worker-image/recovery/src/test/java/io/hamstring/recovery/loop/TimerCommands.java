package io.hamstring.recovery.loop;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulStageProcessor;
import io.hamstring.stage.Timer;
import io.hamstring.stage.TimerProcessor;
import io.hamstring.stage.Timers;
import io.hamstring.stage.internal.StageInitializer;
import java.util.List;
import java.util.Map;

/**
 * A stage that runs the commands {@code set <name> <time>}, {@code cancel <name>}, {@code echo} and
 * {@code reject}. An echo and a timer write {@code <key> <name> <time>}. A timer named {@code
 * first} sets one named {@code second}.
 */
final class TimerCommands implements TimerProcessor {

  static final long SECOND_AFTER = 50;

  /** Runs after the stage has done its work, and can throw. */
  interface Hook<T> {
    void accept(T cause) throws Exception;
  }

  Hook<InputRecord> afterRecord = _ -> {};
  Hook<Timer> afterTimer = _ -> {};

  /** The size of the value that each timer stores under its key, or 0 for none. */
  int storedBytes;

  StageProcessor<?> asStage() {
    var stage = StatefulStageProcessor.of(this);
    StageInitializer.init(
        stage, new StageContext("stage", List.of(Scenario.OUT), Map.of()), LookupTables.NONE);
    return stage;
  }

  @Override
  public void process(InputRecord record, StateStore store, Timers timers, RecordOutput output)
      throws Exception {
    var words = record.text().split(" ");
    switch (words[0]) {
      case "set" -> timers.set(record.key(), words[1], Long.parseLong(words[2]));
      case "cancel" -> timers.cancel(record.key(), words[1]);
      case "echo" -> output.send(record.key(), record.keyText() + " echo " + record.timestamp());
      default -> output.reject("unknown command");
    }
    afterRecord.accept(record);
  }

  @Override
  public void onTimer(Timer timer, StateStore store, Timers timers, RecordOutput output)
      throws Exception {
    output.send(timer.key(), timer.keyText() + " " + timer.name() + " " + timer.time());
    if (timer.name().equals("first")) {
      timers.set(timer.key(), "second", timer.time() + SECOND_AFTER);
    }
    if (storedBytes > 0) {
      store.put(timer.key(), new byte[storedBytes]);
    }
    afterTimer.accept(timer);
  }
}

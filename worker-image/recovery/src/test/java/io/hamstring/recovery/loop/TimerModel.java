package io.hamstring.recovery.loop;

import io.hamstring.stage.InputRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The outputs of {@link TimerCommands} if it runs once over sorted records, without failures. */
final class TimerModel {

  private record Pending(long time, String key, String name) {}

  private final TreeSet<Pending> timers =
      new TreeSet<>(
          Comparator.comparingLong(Pending::time)
              .thenComparing(Pending::key)
              .thenComparing(Pending::name));
  private final List<String> outputs = new ArrayList<>();
  private final Predicate<String> isSkipped;

  private TimerModel(Predicate<String> isSkipped) {
    this.isSkipped = isSkipped;
  }

  /**
   * The outputs once time has passed all timers.
   *
   * @param isSkipped whether timers with this name are skipped
   */
  static List<String> outputsOf(List<InputRecord> records, Predicate<String> isSkipped) {
    var model = new TimerModel(isSkipped);
    records.forEach(model::process);
    model.fireUpTo(Long.MAX_VALUE);
    return model.outputs;
  }

  private void process(InputRecord record) {
    fireUpTo(record.timestamp());
    var words = record.text().split(" ");
    var key = record.keyText();
    switch (words[0]) {
      case "set" -> set(key, words[1], Math.max(record.timestamp(), Long.parseLong(words[2])));
      case "cancel" -> cancel(key, words[1]);
      case "echo" -> outputs.add(key + " echo " + record.timestamp());
      default -> {}
    }
  }

  private void set(String key, String name, long time) {
    cancel(key, name);
    timers.add(new Pending(time, key, name));
  }

  private void cancel(String key, String name) {
    timers.removeIf(timer -> timer.key().equals(key) && timer.name().equals(name));
  }

  private void fireUpTo(long time) {
    while (!timers.isEmpty() && timers.first().time() <= time) {
      var timer = timers.removeFirst();
      if (!isSkipped.test(timer.name())) {
        outputs.add(timer.key() + " " + timer.name() + " " + timer.time());
      }
      if (timer.name().equals("first")) {
        set(timer.key(), "second", timer.time() + TimerCommands.SECOND_AFTER);
      }
    }
  }
}

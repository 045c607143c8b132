package io.hamstring.e2e.nodes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Runs a script for each fault when its time has come. Not thread-safe. */
final class FaultRunner {

  /** The script's exit code if it found nothing to inject the fault into. */
  private static final int MISSED = 3;

  private static final int SECONDS_BEFORE_NEXT_DRAW = 10;
  private static final int MAX_MISSES = 30;

  private record Running(FaultSchedule.Entry entry, double since, Process process) {}

  private final Path script;
  private final Consumer<Span> onEnded;
  private final List<FaultSchedule.Entry> waiting;
  private final Map<Fault.Target, Running> running = new LinkedHashMap<>();
  private final List<Span> ended = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private int misses;

  FaultRunner(Path script, List<FaultSchedule.Entry> schedule, Consumer<Span> onEnded) {
    this.onEnded = onEnded;
    this.script = script;
    this.waiting = new ArrayList<>(schedule);
  }

  /**
   * Collects the faults that have ended, and starts those that are due at {@code now}. A fault is
   * postponed while another fault with the same target is still running.
   */
  void advanceTo(double now) throws IOException {
    for (var fault : List.copyOf(running.values())) {
      if (!fault.process().isAlive()) {
        end(fault, now);
      }
    }
    for (var entry : List.copyOf(waiting)) {
      if (entry.at() <= now && mayStart(entry.fault())) {
        waiting.remove(entry);
        running.put(entry.fault().target, new Running(entry, now, start(entry)));
      }
    }
  }

  private boolean mayStart(Fault fault) {
    return fault == Fault.LOSE_LEADERS
        ? running.isEmpty() && waiting.size() == 1
        : !running.containsKey(fault.target);
  }

  private Process start(FaultSchedule.Entry entry) throws IOException {
    return new ProcessBuilder(
            script.toString(),
            entry.fault().id(),
            Integer.toString(entry.seconds()),
            Integer.toString(entry.choice()))
        .redirectErrorStream(true)
        .start();
  }

  private void end(Running fault, double now) throws IOException {
    running.remove(fault.entry().fault().target);
    var output = fault.process().getInputStream().readAllBytes();
    var text = new String(output, StandardCharsets.UTF_8).strip();
    if (fault.process().exitValue() == MISSED && ++misses <= MAX_MISSES) {
      var missed = fault.entry();
      int at = (int) now + SECONDS_BEFORE_NEXT_DRAW;
      waiting.add(
          new FaultSchedule.Entry(at, missed.fault(), missed.seconds(), missed.choice() + 1));
      return;
    }
    var span = new Span(fault.entry().fault().id(), fault.since(), now, text);
    ended.add(span);
    onEnded.accept(span);
    if (fault.process().exitValue() != 0) {
      problems.add("the script of the fault " + span.name() + " has failed: " + text);
    }
  }

  boolean isDone() {
    return waiting.isEmpty() && running.isEmpty();
  }

  List<Span> spans(double now) {
    var spans = new ArrayList<>(ended);
    running
        .values()
        .forEach(
            fault ->
                spans.add(new Span(fault.entry().fault().id(), fault.since(), now, "goes on")));
    return spans;
  }

  List<String> problems() {
    return List.copyOf(problems);
  }
}

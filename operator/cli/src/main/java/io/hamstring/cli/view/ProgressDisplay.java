package io.hamstring.cli.view;

import io.hamstring.api.v1alpha1.PipelineCondition;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;

/** Prints the progress of a run: a line every few seconds. Not thread-safe. */
public final class ProgressDisplay {

  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Duration UNCHANGED_INTERVAL = Duration.ofSeconds(30);
  private static final Duration NORMAL_START = Duration.ofMinutes(3);

  private final PrintStream out;
  private Duration lastTime = INTERVAL.negated();
  private String lastFigures = "";
  private List<String> lastProblems = List.of();

  public ProgressDisplay(PrintStream out) {
    this.out = out;
  }

  /**
   * Prints the figures, and the problems that the pipeline reports if they have changed. Does
   * nothing within five seconds after the last line, or 30 seconds if nothing has changed.
   *
   * @param time since the start of the run
   */
  public void show(Duration time, String figures, List<PipelineCondition> conditions) {
    var problems = problems(conditions);
    boolean changed = !figures.equals(lastFigures) || !problems.equals(lastProblems);
    if (time.minus(lastTime).compareTo(changed ? INTERVAL : UNCHANGED_INTERVAL) < 0) {
      return;
    }
    print("%d:%02d %s".formatted(time.toMinutes(), time.toSecondsPart(), figures));
    if (!problems.equals(lastProblems)) {
      problems.forEach(this::print);
    }
    lastTime = time;
    lastFigures = figures;
    lastProblems = problems;
  }

  /**
   * Like {@link #show} while the workers start, when it is normal that they are not ready unless a
   * container has terminated.
   */
  public void showStart(
      Duration time, String figures, List<PipelineCondition> conditions, boolean hasTerminated) {
    boolean isLate = time.compareTo(NORMAL_START) > 0;
    show(
        time,
        figures,
        conditions.stream()
            .filter(c -> isLate || hasTerminated || !c.type.equals("Ready"))
            .toList());
  }

  public void print(String line) {
    out.println(line);
    out.flush();
  }

  /** A line for each condition that reports a problem. */
  public static List<String> problems(List<PipelineCondition> conditions) {
    return conditions.stream()
        .filter(ProgressDisplay::isProblem)
        .map(c -> "%s=%s: %s".formatted(c.type, c.status, ProblemLines.forLocalRun(c)))
        .toList();
  }

  private static boolean isProblem(PipelineCondition condition) {
    return switch (condition.type) {
      case "Ready", "SpecValid" -> condition.status.equals("False");
      // The other conditions say the same in more detail.
      case "Healthy", "Progressing" -> false;
      default -> condition.status.equals("True");
    };
  }
}

package io.hamstring.cli.view;

import static java.util.Objects.requireNonNullElse;

import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.api.v1alpha1.PipelineCondition;
import io.hamstring.api.v1alpha1.StageProblem;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts a problem's remedy on a line of its own. It splits the message at the position that the
 * operator has marked, because a quoted record can contain text that looks like a remedy.
 */
public final class ProblemLines {

  /** The operator ends each problem of a stage with this reference. */
  private static final Pattern RUNBOOK = Pattern.compile(" (?=\\(see \\w+ in the runbook\\)$)");

  private ProblemLines() {}

  /** The cause, the remedy and the runbook reference; the whole message if it marks no remedy. */
  public static Stream<String> of(PipelineCondition problem) {
    var message = requireNonNullElse(problem.message, "");
    int index = problem instanceof StageProblem own ? requireNonNullElse(own.remedyIndex, 0) : 0;
    if (index <= 0 || index >= message.length()) {
      return Stream.of(message);
    }
    return Stream.concat(
        Stream.of(message.substring(0, index).replaceFirst("; $", "")),
        RUNBOOK.splitAsStream("-> " + message.substring(index)));
  }

  /** These lines as indented text, with the remedies for a local run. */
  public static String forLocalRun(PipelineCondition problem) {
    return of(problem).map(LocalRemedies::in).collect(Collectors.joining("\n    "));
  }

  /**
   * The pipeline's conditions. Only the stages' problems mark their remedy, so a condition that
   * begins with the message of such a problem takes over its mark.
   */
  public static List<PipelineCondition> conditionsOf(HamstringPipelineStatus status) {
    var marked =
        Stream.ofNullable(status.stages)
            .flatMap(List::stream)
            .flatMap(stage -> Stream.ofNullable(stage.problems).flatMap(List::stream))
            .filter(problem -> problem.message != null && problem.remedyIndex != null)
            .toList();
    return Stream.ofNullable(status.conditions)
        .flatMap(List::stream)
        .map(
            condition ->
                marked.stream()
                    .filter(
                        problem -> String.valueOf(condition.message).startsWith(problem.message))
                    .findFirst()
                    .map(problem -> withRemedyAt(problem.remedyIndex, condition))
                    .orElse(condition))
        .toList();
  }

  private static PipelineCondition withRemedyAt(int index, PipelineCondition condition) {
    var copy = new StageProblem();
    copy.type = condition.type;
    copy.status = condition.status;
    copy.reason = condition.reason;
    copy.message = condition.message;
    copy.lastTransitionTime = condition.lastTransitionTime;
    copy.observedGeneration = condition.observedGeneration;
    copy.remedyIndex = index;
    return copy;
  }
}

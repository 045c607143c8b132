package io.hamstring.operator.spec;

import java.util.List;
import java.util.Optional;

/**
 * The result of resolving a spec: a pipeline, or all problems of the spec. Both can have warnings
 * about settings without effect.
 *
 * @param lacksOnlySecrets whether every problem is a missing Secret, ConfigMap or key
 */
public record SpecResolution(
    Optional<Pipeline> pipeline,
    List<SpecProblem> specProblems,
    List<SpecProblem> specWarnings,
    boolean lacksOnlySecrets) {

  public SpecResolution {
    specProblems = List.copyOf(specProblems);
    specWarnings = List.copyOf(specWarnings);
  }

  public static SpecResolution of(Pipeline pipeline, List<SpecProblem> warnings) {
    return new SpecResolution(Optional.of(pipeline), List.of(), warnings, false);
  }

  public static SpecResolution invalid(List<SpecProblem> problems, List<SpecProblem> warnings) {
    return new SpecResolution(Optional.empty(), problems, warnings, false);
  }

  static SpecResolution missingSecrets(List<SpecProblem> problems, List<SpecProblem> warnings) {
    return new SpecResolution(Optional.empty(), problems, warnings, true);
  }

  /** The problems as printable messages. */
  public List<String> problems() {
    return specProblems.stream().map(SpecProblem::message).toList();
  }

  /** The warnings as printable messages. */
  public List<String> warnings() {
    return specWarnings.stream().map(SpecProblem::message).toList();
  }

  /** All problems as one text, or all warnings if there is no problem. */
  public String message() {
    return specProblems.isEmpty() ? String.join("; ", warnings()) : String.join(". ", problems());
  }
}

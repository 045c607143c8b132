package io.hamstring.operator.spec;

import java.util.List;
import java.util.Optional;

/**
 * The result of resolving a spec: a pipeline, or all problems of the spec. Both can have warnings
 * about settings without effect.
 *
 * @param problems each names the field, what is wrong, and what to do about it
 * @param lacksOnlySecrets whether every problem is a missing Secret, ConfigMap or key
 */
public record SpecResolution(
    Optional<Pipeline> pipeline,
    List<String> problems,
    List<String> warnings,
    boolean lacksOnlySecrets) {

  public SpecResolution {
    problems = List.copyOf(problems);
    warnings = List.copyOf(warnings);
  }

  public static SpecResolution of(Pipeline pipeline, List<String> warnings) {
    return new SpecResolution(Optional.of(pipeline), List.of(), warnings, false);
  }

  public static SpecResolution invalid(List<String> problems, List<String> warnings) {
    return new SpecResolution(Optional.empty(), problems, warnings, false);
  }

  static SpecResolution missingSecrets(List<String> problems, List<String> warnings) {
    return new SpecResolution(Optional.empty(), problems, warnings, true);
  }

  /** All problems as one text, or all warnings if there is no problem. */
  public String message() {
    return problems.isEmpty() ? String.join("; ", warnings) : String.join(". ", problems);
  }
}

package io.hamstring.operator.resources;

import java.util.List;

/**
 * The result of applying the resources of a pipeline.
 *
 * @param rejected errors that stay until somebody changes something
 * @param transientFailures errors that can disappear on their own, such as conflicts, an overloaded
 *     server or lost connections
 * @param reverted fields that somebody else had changed, with their resource
 * @param hasChangedWorkers whether a Deployment was written or deleted
 */
public record ApplyResult(
    List<String> rejected,
    List<String> transientFailures,
    List<String> reverted,
    boolean hasChangedWorkers) {

  public static final ApplyResult SUCCESS = new ApplyResult(List.of(), List.of(), List.of(), false);

  public ApplyResult {
    rejected = List.copyOf(rejected);
    transientFailures = List.copyOf(transientFailures);
    reverted = List.copyOf(reverted);
  }

  public static ApplyResult rejection(String message) {
    return new ApplyResult(List.of(message), List.of(), List.of(), false);
  }

  public static ApplyResult transientFailure(String message) {
    return new ApplyResult(List.of(), List.of(message), List.of(), false);
  }

  public boolean isSuccess() {
    return rejected.isEmpty() && transientFailures.isEmpty();
  }
}

package io.hamstring.operator.telemetry;

import io.hamstring.contract.report.LookupReport;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ProblemCode.Trait;
import io.hamstring.operator.message.ReportedText;
import java.time.Instant;
import java.util.Optional;

/**
 * Why a pod does not run, or why Kubernetes cannot create it.
 *
 * @param specAdvice generic advice to correct the spec, or empty. It does not apply to a rollout
 *     that was not caused by a spec edit.
 */
public record StartProblem(Kind kind, String reason, String specAdvice, Instant since) {

  /** A problem without advice about the spec. */
  public StartProblem(Kind kind, String reason, Instant since) {
    this(kind, reason, "", since);
  }

  /** The reason, followed by the advice if there is any. */
  public String reasonWithAdvice() {
    return specAdvice.isEmpty() ? reason : reason + "; " + specAdvice;
  }

  /**
   * Why a running worker is not ready, if the cause is a lookup table. Once the worker has loaded
   * its tables, only errors count, such as a missing topic or a table that is too large.
   */
  public static Optional<StartProblem> ofTables(String pod, LookupReport tables) {
    return tables
        .firstWait()
        .map(
            wait ->
                new StartProblem(
                    kindOf(wait.cause()),
                    "pod %s is not ready: %s"
                        .formatted(pod, ReportedText.shortened(String.valueOf(wait.detail()))),
                    wait.since()))
        .filter(problem -> !problem.isOnlyWaiting() || !tables.isLoaded());
  }

  private static Kind kindOf(ProblemCode code) {
    if (code == null || !code.has(Trait.FAILS_TRIAL)) {
      return Kind.TABLE_LOADING;
    }
    return code.has(Trait.REQUIRES_EDIT) ? Kind.INVALID : Kind.TABLE_INACCESSIBLE;
  }

  /** Whether the pod only waits for a node, for capacity, for its image or for a lookup table. */
  public boolean isOnlyWaiting() {
    return kind == Kind.SLOW
        || kind == Kind.NO_NODE
        || kind == Kind.NO_ROOM
        || kind == Kind.TABLE_LOADING;
  }

  /** The kinds of start problem, which differ in what can resolve them. */
  public enum Kind {
    /** There is no error yet, for example while an image is being pulled. */
    SLOW,
    /** No node matches the pod, as with an empty node pool. Stopping another pod does not help. */
    NO_NODE,
    /** There is no capacity for the pod. Stopping another pod of the stage may free some. */
    NO_ROOM,
    /** The worker runs, and is loading a lookup table. This has no time limit. */
    TABLE_LOADING,
    /** The topic of a lookup table is missing, or the worker is not authorized to read it. */
    TABLE_INACCESSIBLE,
    /** The error may clear by itself, for example on the next image pull attempt. */
    ERROR,
    /** Only a different version can fix the problem. */
    INVALID,
    /** A container has terminated several times. */
    CRASHING
  }
}

package io.hamstring.operator.stage;

import io.hamstring.contract.report.RolloutState.Baseline;
import io.hamstring.contract.report.Tolerance;
import io.hamstring.operator.telemetry.LiveStage;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything that the operator stores about the versions of a stage.
 *
 * @param proven the last proven version
 * @param trial null while the version of the spec is the proven one
 * @param failures the latest versions that have failed and not recovered since
 * @param room set if this rollout stops an old worker to free capacity for a new one; otherwise
 *     null
 * @param predecessor the former name of a renamed stage, while the proven version still belongs to
 *     that name; otherwise null
 * @param tolerance how many failing records a canary's first trial tolerates, based on the {@link
 *     FailureRate} of the proven versions
 * @param outputs what is known about the proven version's output, or null
 * @param previous the version that was proven before the current one, or null
 * @param failedSpec the latest spec that has failed on valid records alongside this proven version,
 *     or null
 */
public record RolloutHistory(
    VersionState state,
    String proven,
    Trial trial,
    List<Failure> failures,
    Room room,
    String predecessor,
    Tolerance tolerance,
    OutputHistory outputs,
    String previous,
    FailedSpec failedSpec) {

  private static final int MAX_FAILURES = 3;

  /** Rejects inconsistent values, so that a damaged ConfigMap entry is not used. */
  public RolloutHistory {
    Objects.requireNonNull(state, "state");
    if ((trial == null) != (state == VersionState.FIRST || state == VersionState.PROVEN)) {
      throw new IllegalArgumentException("the trial does not fit the state " + state);
    }
    failures = failures == null ? List.of() : List.copyOf(failures);
    tolerance = Objects.requireNonNullElse(tolerance, new Tolerance.Unknown());
  }

  /**
   * A version that is not proven yet, and what is known about its trial.
   *
   * @param version the version on trial
   * @param hasStarted whether one of its pods has been ready
   * @param hasWrittenState whether the stage's state comes from a version that is not proven
   * @param isOutdated whether the values of the proven version's Secrets have changed, even if they
   *     have since changed back
   * @param brokenSince since when no pod of the proven version has been ready although Kafka
   *     responds
   * @param rolledBackAt when the stage was rolled back to the proven version, or null
   * @param isSpecUnchanged whether an upgrade, a Secret or a restart created the version, with no
   *     spec edit since the proven one
   */
  public record Trial(
      String version,
      boolean hasStarted,
      boolean hasWrittenState,
      boolean isOutdated,
      Baseline baseline,
      Instant brokenSince,
      Instant rolledBackAt,
      boolean isSpecUnchanged,
      RecordFailures recordFailures) {

    public Trial {
      Objects.requireNonNull(version, "version");
      Objects.requireNonNull(baseline, "baseline");
      recordFailures = Objects.requireNonNullElse(recordFailures, RecordFailures.NONE);
    }

    /** The trial of a version of which nothing is known yet. */
    public static Trial of(String version, Baseline baseline) {
      return new Trial(
          version, false, false, false, baseline, null, null, false, RecordFailures.NONE);
    }

    /**
     * The trial of another version. It keeps what is known about the proven version and the stage's
     * state.
     */
    Trial forVersion(String other, boolean keepsSpec, RecordFailures failures) {
      return new Trial(
          other,
          false,
          hasWrittenState,
          isOutdated,
          baseline,
          brokenSince,
          null,
          keepsSpec,
          failures);
    }

    Trial with(Instant rollback, RecordFailures failures) {
      return new Trial(
          version,
          hasStarted,
          hasWrittenState,
          isOutdated,
          baseline,
          brokenSince,
          rollback,
          isSpecUnchanged,
          failures);
    }
  }

  /**
   * Why a version has failed.
   *
   * @param change a description of what the version changes
   * @param isRejection whether the version has explicitly rejected the record on which it failed
   */
  public record Failure(
      String version, Kind kind, String change, String reason, boolean isRejection) {

    /** A failure that is not a rejection. */
    public Failure(String version, Kind kind, String change, String reason) {
      this(version, kind, change, reason, false);
    }

    /** The kinds of failure, which differ in what clears them. */
    public enum Kind {
      /** The pods do not start. This clears when a pod is ready. */
      START,
      /**
       * The cluster has no capacity for a new pod. This clears when a pod is ready, or an old pod
       * is stopped to make room.
       */
      NO_ROOM,
      /** The workers fail on records or crash. This clears only when the version is proven. */
      RECORDS
    }
  }

  /**
   * Records that the rollout of {@code version} stops an old worker first, to free cluster capacity
   * for a new pod.
   *
   * @param isRequested whether the {@code stop-first} annotation requested this
   */
  public record Room(String version, boolean isRequested, Instant since) {}

  /** The history of a stage whose version needs no further proof. */
  public static RolloutHistory proven(String version) {
    return new RolloutHistory(
        VersionState.PROVEN, version, null, List.of(), null, null, null, null, null, null);
  }

  /** The history of a stage that has never had a ready worker. */
  static RolloutHistory first(String version) {
    return proven(version).in(VersionState.FIRST, null);
  }

  /** The history of a renamed stage, which takes over from its predecessor. */
  static RolloutHistory succeeding(LiveStage.Predecessor other) {
    return new RolloutHistory(
        VersionState.PROVEN,
        other.version(),
        null,
        null,
        null,
        other.name(),
        other.tolerance(),
        other.hasUsualOutputs() ? OutputHistory.USUAL : null,
        null,
        null);
  }

  /** Whether a pod of the proven version may have started with different Secret values. */
  public boolean hasOutdatedProof() {
    return trial != null && trial.isOutdated();
  }

  /** Whether this version has failed twice on valid records, and is no longer retried. */
  boolean hasFinalFailureOf(String version) {
    return trial != null && trial.version().equals(version) && trial.recordFailures().isFinal();
  }

  /** Whether this is the version of a spec that has failed on valid records. */
  boolean isOfFailedSpec(String version) {
    return failedSpec != null && failedSpec.version().equals(version);
  }

  /**
   * The proven version's recent or remembered {@link FailureRate} during a trial, if it has one.
   */
  Optional<Tolerance.Measured> measuredFailureRate() {
    return Stream.of(trial.baseline().tolerance(), tolerance)
        .filter(Tolerance.Measured.class::isInstance)
        .map(Tolerance.Measured.class::cast)
        .findFirst();
  }

  Optional<Failure> failureOf(String version) {
    return failures.stream().filter(failure -> failure.version().equals(version)).findFirst();
  }

  /** Returns a copy with a different state and trial. {@code nextTrial} may be null. */
  public RolloutHistory in(VersionState next, Trial nextTrial) {
    return with(next, nextTrial, failures, room);
  }

  /** Returns a copy with a different {@link Room}, which may be null. */
  public RolloutHistory with(Room other) {
    return with(state, trial, failures, other);
  }

  RolloutHistory with(Failure failure) {
    var all =
        Stream.concat(Stream.of(failure), withoutFailureOf(failure.version()).failures.stream());
    return with(state, trial, all.limit(MAX_FAILURES).toList(), room);
  }

  private RolloutHistory with(VersionState next, Trial tried, List<Failure> failed, Room made) {
    return new RolloutHistory(
        next, proven, tried, failed, made, predecessor, tolerance, outputs, previous, failedSpec);
  }

  RolloutHistory withoutFailureOf(String version) {
    var others = failures.stream().filter(failure -> !failure.version().equals(version)).toList();
    return with(state, trial, others, room);
  }

  RolloutHistory withFailedSpec(FailedSpec other) {
    return new RolloutHistory(
        state, proven, trial, failures, room, predecessor, tolerance, outputs, previous, other);
  }

  RolloutHistory withFailureRateAndOutputs(Tolerance rate, OutputHistory other) {
    return new RolloutHistory(
        state, proven, trial, failures, room, predecessor, rate, other, previous, failedSpec);
  }

  /**
   * Returns the history with {@code version} as the proven version. Three facts about the formerly
   * proven version are kept: its hash, whether it produced output, and its failure rate. The rate
   * applies until new records change it.
   */
  RolloutHistory withProofOf(String version) {
    var others = withoutFailureOf(version).failures;
    var fresh = trial == null ? null : Trial.of(trial.version(), Baseline.NONE);
    return new RolloutHistory(
        state,
        version,
        fresh,
        others,
        room,
        null,
        tolerance,
        OutputHistory.ofNextVersion(outputs),
        state == VersionState.FIRST ? null : proven,
        failedSpec != null && version.equals(failedSpec.renewal()) ? failedSpec : null);
  }
}

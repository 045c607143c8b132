package io.hamstring.operator.stage;

import io.hamstring.operator.stage.RolloutHistory.Failure;
import io.hamstring.operator.telemetry.LiveStage;
import java.util.Optional;

/**
 * A spec that has failed on valid records. An upgrade, a restart or a Secret change gives it a new
 * version, but only an edit makes it a different spec.
 *
 * <p>After a Secret change, the old values may be revoked at any time, and this spec cannot be
 * trusted to take over. So the operator first rolls out a <em>renewal</em>: the proven pod template
 * with the new values. Once that is proven, the spec is retried alongside it.
 *
 * @param version the latest version of the spec
 * @param isSpecUnchanged as in the {@linkplain RolloutHistory.Trial trial} that failed
 * @param renewal the version of the latest renewal; null if the proven version needs none
 * @param isRenewing whether the renewal is rolled out instead of the spec
 */
public record FailedSpec(
    String version, Failure failure, boolean isSpecUnchanged, String renewal, boolean isRenewing) {

  /** Returns the failed spec to store in the history, or null. Idempotent. */
  static FailedSpec update(PlanningContext context) {
    var known = newlyFailed(context.history()).orElse(context.history().failedSpec());
    return known == null || !context.request().source().hasTemplate()
        ? known
        : known.follow(context);
  }

  /**
   * The spec that has just failed, if any. If its Secret values differ from those of the proven
   * workers, the spec may not be the cause, so only a final failure counts.
   */
  private static Optional<FailedSpec> newlyFailed(RolloutHistory history) {
    return Optional.ofNullable(history.trial())
        .filter(
            trial ->
                trial.recordFailures().isFinal()
                    || trial.recordFailures().confirmed() > 0 && !trial.isOutdated())
        .filter(trial -> !history.isOfFailedSpec(trial.version()))
        .flatMap(
            trial ->
                history
                    .failureOf(trial.version())
                    .map(
                        failure ->
                            new FailedSpec(
                                trial.version(), failure, trial.isSpecUnchanged(), null, false)));
  }

  private FailedSpec follow(PlanningContext context) {
    var request = context.request();
    if (!isRequested(context)) {
      return with(version, null, false);
    }
    var required = requiredRenewal(context);
    if (required.isEmpty() || request.annotations().trusts(request.version())) {
      return with(request.version(), null, false);
    }
    // The restart annotation skips a failed renewal, because the new Secret values may work only
    // with the latest spec.
    var isSkipped =
        required.get().equals(renewal)
            && (!isRenewing
                || !request.version().equals(version)
                    && context.history().failureOf(renewal).isPresent());
    return with(request.version(), required.get(), !isSkipped);
  }

  /** Whether this spec is still the requested one, possibly under a new version. */
  private boolean isRequested(PlanningContext context) {
    var request = context.request();
    var trial = context.history().trial();
    var wasRequested = isRenewing || trial != null && trial.version().equals(version);
    return request.version().equals(version)
        || wasRequested
            && request.source() != StageRequest.Source.EDIT
            && !request.version().equals(context.history().proven());
  }

  /**
   * The version of the renewal, if the proven version's Secrets have changed and that version is
   * still compatible with the stage's wiring and state.
   */
  private Optional<String> requiredRenewal(PlanningContext context) {
    var history = context.history();
    // State that a renewal has written is compatible, because a renewal runs the proven code.
    var fitsState = isRenewing || history.trial() == null || !history.trial().hasWrittenState();
    return context
        .live()
        .fallback()
        .filter(proven -> proven.hasOtherSecrets() || history.hasOutdatedProof())
        .filter(proven -> proven.wiring().differenceFrom(context.request().wiring()).isEmpty())
        .filter(proven -> fitsState && history.predecessor() == null)
        .flatMap(LiveStage.Fallback::renewal)
        .filter(renewed -> !renewed.equals(history.proven()));
  }

  private FailedSpec with(String latest, String otherRenewal, boolean isRolledOut) {
    return new FailedSpec(latest, failure, isSpecUnchanged, otherRenewal, isRolledOut);
  }
}

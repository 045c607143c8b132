package io.hamstring.operator.stage;

import io.hamstring.operator.stage.RolloutHistory.Failure;
import io.hamstring.operator.telemetry.LiveStage;
import java.util.Optional;

/**
 * A spec whose canary has failed on valid records. An upgrade, a restart or a Secret change gives
 * the spec a new version, but only an edit makes it a different spec.
 *
 * <p>If a Secret changes, the running workers must be replaced, because the old values may be
 * revoked at any time. Their replacements must not run the failed spec. The operator therefore
 * first rolls out a <em>renewal</em>, which is the proven pod template with the new Secret values.
 * Once the renewal is proven, the failed spec is retried alongside it.
 *
 * @param version the latest version of the spec
 * @param isSpecUnchanged whether an upgrade, a Secret or a restart created the failed version, with
 *     no spec edit since the proven one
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
   * The spec whose canary has just failed on valid records, if any. A failure is confirmed once the
   * proven workers have processed the same record, and one confirmed failure is normally enough. If
   * the Secret values have changed since the proven workers started, the new values may be the
   * cause. The spec then counts as failed only once the operator has stopped retrying it.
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
    // If the renewal has failed and the spec then gets a new version, for example from the restart
    // annotation, skip the renewal and roll out the spec. The new Secret values may work only with
    // the latest spec.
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
   * The version of the renewal that must be rolled out first; empty if there is none. A renewal is
   * required if the proven version's Secret values have changed. It is possible only if that
   * version still has the spec's brokers, consumer group and topics, and can read the stage's
   * state.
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
        .filter(_ -> fitsState && history.predecessor() == null)
        .flatMap(LiveStage.Fallback::renewal)
        .filter(renewed -> !renewed.equals(history.proven()));
  }

  private FailedSpec with(String latest, String otherRenewal, boolean isRolledOut) {
    return new FailedSpec(latest, failure, isSpecUnchanged, otherRenewal, isRolledOut);
  }
}

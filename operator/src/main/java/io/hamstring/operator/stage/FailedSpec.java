package io.hamstring.operator.stage;

import io.hamstring.operator.stage.RolloutHistory.Failure;
import io.hamstring.operator.telemetry.LiveStage;
import java.util.Optional;

/**
 * A spec whose canary has failed on valid records. An upgrade, a restart or a Secret change gives
 * the spec a new version, but only an edit makes it a different spec.
 *
 * <p>After a Secret change, the old values may be revoked at any time, so the workers need the new
 * values. The failed spec cannot be trusted to replace those workers. The operator therefore first
 * rolls out a <em>renewal</em>, which is the proven pod template with the new Secret values. Once
 * the renewal is proven, the failed spec is retried alongside it.
 *
 * @param version the latest version of the spec
 * @param isSpecUnchanged copied from the {@linkplain RolloutHistory.Trial trial} that failed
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
   * The spec whose trial has just failed on valid records, if any. One confirmed failure is
   * normally enough. If the Secret values have changed since the proven workers started, they may
   * be the cause, so only a final failure counts.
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
    // Skip a failed renewal if the spec gets a new version, as it does from the restart annotation.
    // The new Secret values may work only with the latest spec.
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
        .filter(proven -> fitsState && history.predecessor() == null)
        .flatMap(LiveStage.Fallback::renewal)
        .filter(renewed -> !renewed.equals(history.proven()));
  }

  private FailedSpec with(String latest, String otherRenewal, boolean isRolledOut) {
    return new FailedSpec(latest, failure, isSpecUnchanged, otherRenewal, isRolledOut);
  }
}

package io.hamstring.operator.stage;

import io.hamstring.operator.stage.RolloutHistory.Failure;
import io.hamstring.operator.telemetry.LiveStage;
import java.util.Optional;

/**
 * A spec that has failed on valid records. An upgrade, a restart or a Secret change gives it a new
 * version, but only an edit makes it another spec.
 *
 * <p>After a Secret change, the old values may be revoked at any time, and this spec cannot be
 * trusted to take over. So the operator first rolls out a <em>renewal</em>: the proven pod template
 * with the new values. Once that is proven, the spec is retried next to it.
 *
 * @param version the latest version of the spec
 * @param isSpecUnchanged as in the {@linkplain RolloutHistory.Trial trial} that failed
 * @param renewal the version of the latest renewal; null if the proven version needs none
 * @param isRenewing whether the renewal is rolled out instead of the spec
 */
public record FailedSpec(
    String version, Failure failure, boolean isSpecUnchanged, String renewal, boolean isRenewing) {

  /** The value to remember, or null. Idempotent. */
  static FailedSpec update(PlanningContext context) {
    var known = newlyFailed(context.history()).orElse(context.history().failedSpec());
    return known == null || !context.request().source().hasTemplate()
        ? known
        : known.follow(context);
  }

  /** If the Secrets differ from those of the proven workers, the spec may not be the cause. */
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
    // A restart skips a failed renewal, because the new values may only suit the latest spec.
    var isSkipped =
        required.get().equals(renewal)
            && (!isRenewing
                || !request.version().equals(version)
                    && context.history().failureOf(renewal).isPresent());
    return with(request.version(), required.get(), !isSkipped);
  }

  /** Whether the stage has this spec, possibly under a new version. */
  private boolean isRequested(PlanningContext context) {
    var request = context.request();
    var trial = context.history().trial();
    var wasRequested = isRenewing || trial != null && trial.version().equals(version);
    return request.version().equals(version)
        || wasRequested
            && request.source() != StageRequest.Source.EDIT
            && !request.version().equals(context.history().proven());
  }

  /** The renewal, if the proven version's Secrets have changed and it still fits the stage. */
  private Optional<String> requiredRenewal(PlanningContext context) {
    var history = context.history();
    // The state that a renewal writes is that of the proven code.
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

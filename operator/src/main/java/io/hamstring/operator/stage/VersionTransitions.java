package io.hamstring.operator.stage;

import static io.hamstring.operator.stage.VersionState.FAILED;
import static io.hamstring.operator.stage.VersionState.FIRST;
import static io.hamstring.operator.stage.VersionState.ON_TRIAL;
import static io.hamstring.operator.stage.VersionState.PROVEN;
import static io.hamstring.operator.stage.VersionState.QUEUED;
import static io.hamstring.operator.stage.VersionState.ROLLED_BACK;
import static java.util.function.Predicate.not;

import io.hamstring.contract.report.RolloutState.Baseline;
import io.hamstring.operator.stage.RolloutHistory.Trial;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The table of all transitions between the states of a stage's version.
 *
 * <p>A failure on records clears only when the version is proven, so a pause in traffic does not
 * clear it. A start failure clears when a pod is ready. A {@linkplain RecordFailures final failure}
 * stays in {@code ROLLED_BACK} until the version is replaced or trusted.
 */
final class VersionTransitions {

  private record Transition(
      Set<VersionState> from, Predicate<PlanningContext> when, VersionState to) {}

  private static final Set<VersionState> UNPROVEN = Set.of(QUEUED, ON_TRIAL, FAILED, ROLLED_BACK);

  /** All transitions. The first row that matches applies. */
  private static final List<Transition> TABLE =
      List.of(
          new Transition(Set.of(FIRST), context -> context.live().hasReadyPods(), PROVEN),
          new Transition(Set.of(PROVEN), not(PlanningContext::isWantedProven), QUEUED),
          new Transition(UNPROVEN, PlanningContext::isWantedProven, PROVEN),
          new Transition(UNPROVEN, PlanningContext::isAnotherVersionWanted, QUEUED),
          new Transition(Set.of(QUEUED), PlanningContext::mayStart, ON_TRIAL),
          new Transition(Set.of(ON_TRIAL), PlanningContext::hasFailed, FAILED),
          new Transition(Set.of(FAILED, ROLLED_BACK), not(PlanningContext::hasFailed), ON_TRIAL),
          new Transition(Set.of(FAILED), PlanningContext::needsRollback, ROLLED_BACK),
          new Transition(Set.of(ROLLED_BACK), PlanningContext::isRetryDue, FAILED),
          new Transition(Set.of(ROLLED_BACK), PlanningContext::isRollbackUseless, FAILED));

  private VersionTransitions() {}

  /** Follows the table until no row matches. */
  static PlanningContext settle(PlanningContext start) {
    var context = HistoryUpdate.apply(start);
    for (int steps = 0; steps <= TABLE.size(); steps++) {
      var current = context;
      var next =
          TABLE.stream()
              .filter(
                  row -> row.from().contains(current.history().state()) && row.when().test(current))
              .findFirst();
      if (next.isEmpty()) {
        return context;
      }
      context = HistoryUpdate.apply(context.with(enter(next.get().to(), context)));
    }
    throw new IllegalStateException("the transitions form a cycle at " + context.history());
  }

  private static Trial nextTrial(PlanningContext context) {
    var earlier = context.history().trial();
    var isEdit = context.request().source() == StageRequest.Source.EDIT;
    var isSpecUnchanged =
        context.hasSpecFailed()
            ? context.history().failedSpec().isSpecUnchanged()
            : !isEdit && (earlier == null || earlier.isSpecUnchanged());
    var hasFailedBefore = context.hasFailedOnRecords() || context.hasSpecFailed();
    return (earlier == null ? Trial.of(context.wanted(), Baseline.NONE) : earlier)
        .forVersion(
            context.wanted(),
            isSpecUnchanged,
            hasFailedBefore ? RecordFailures.INHERITED : RecordFailures.NONE);
  }

  private static RolloutHistory enter(VersionState state, PlanningContext context) {
    var trial = context.history().trial();

    return context
        .history()
        .in(
            state,
            switch (state) {
              case FIRST, PROVEN -> null;
              case QUEUED -> nextTrial(context);
              case ON_TRIAL, FAILED -> trial;
              case ROLLED_BACK -> trial.with(context.now(), trial.recordFailures());
            });
  }
}

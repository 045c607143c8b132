package io.hamstring.operator.stage;

import static io.hamstring.operator.stage.VersionState.FAILED;
import static io.hamstring.operator.stage.VersionState.FIRST;
import static io.hamstring.operator.stage.VersionState.ON_TRIAL;
import static io.hamstring.operator.stage.VersionState.PROVEN;
import static io.hamstring.operator.stage.VersionState.QUEUED;
import static io.hamstring.operator.stage.VersionState.ROLLED_BACK;
import static java.util.function.Predicate.not;

import io.hamstring.contract.report.RolloutState.Baseline;
import io.hamstring.operator.stage.StageMemory.Trial;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The table of all transitions between the states of a stage's version.
 *
 * <p>A failure at records ends only with proof, so a pause of the traffic does not end it. A
 * failure to start ends when a pod is ready.
 */
final class VersionTransitions {

  private record Transition(Set<VersionState> from, Predicate<Situation> when, VersionState to) {}

  private static final Set<VersionState> UNPROVEN = Set.of(QUEUED, ON_TRIAL, FAILED, ROLLED_BACK);

  /** All transitions. The first row that matches applies. */
  private static final List<Transition> TABLE =
      List.of(
          new Transition(Set.of(FIRST), situation -> situation.live().hasReadyPods(), PROVEN),
          new Transition(Set.of(PROVEN), not(Situation::isWantedProven), QUEUED),
          new Transition(UNPROVEN, Situation::isWantedProven, PROVEN),
          new Transition(UNPROVEN, Situation::isAnotherVersionWanted, QUEUED),
          new Transition(Set.of(QUEUED), Situation::mayStart, ON_TRIAL),
          new Transition(Set.of(ON_TRIAL), Situation::hasFailed, FAILED),
          new Transition(Set.of(FAILED, ROLLED_BACK), not(Situation::hasFailed), ON_TRIAL),
          new Transition(Set.of(FAILED), Situation::needsRollback, ROLLED_BACK),
          new Transition(Set.of(ROLLED_BACK), Situation::isRetryDue, FAILED),
          new Transition(Set.of(ROLLED_BACK), Situation::isRollbackUseless, FAILED));

  private VersionTransitions() {}

  /** Follows the table until no row matches. */
  static Situation settle(Situation start) {
    var situation = MemoryUpdate.apply(start);
    for (int steps = 0; steps <= TABLE.size(); steps++) {
      var current = situation;
      var next =
          TABLE.stream()
              .filter(
                  row -> row.from().contains(current.memory().state()) && row.when().test(current))
              .findFirst();
      if (next.isEmpty()) {
        return situation;
      }
      situation = MemoryUpdate.apply(situation.with(enter(next.get().to(), situation)));
    }
    throw new IllegalStateException("the transitions form a cycle at " + situation.memory());
  }

  private static StageMemory enter(VersionState state, Situation situation) {
    var trial = situation.memory().trial();
    var wanted = situation.wanted();
    return situation
        .memory()
        .in(
            state,
            switch (state) {
              case FIRST, PROVEN -> null;
              case QUEUED ->
                  trial == null ? Trial.of(wanted, Baseline.NONE) : trial.forVersion(wanted);
              case ON_TRIAL, FAILED -> trial;
              case ROLLED_BACK -> trial.rolledBack(situation.now());
            });
  }
}

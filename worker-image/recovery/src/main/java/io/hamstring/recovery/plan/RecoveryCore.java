package io.hamstring.recovery.plan;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.WorkerReport.RecoveryReport;
import io.hamstring.recovery.plan.OngoingRecovery.Purpose;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides how a worker reacts to failures and other events. It has no side effects: the next step
 * is part of the returned state, and the loop runs it.
 *
 * <p>A more severe failure replaces the current plan, and a less severe one is ignored. A repeated
 * refusal does not make the worker join again: after a broker's restart, a classic group has
 * several generations in a row, and joining would cause the next one. A worker that loses three
 * producers in five minutes shares its ID with another worker; being fenced while frozen does not
 * count. Committing only positions or metadata does not reset the attempts.
 */
public record RecoveryCore(BackOffPolicy backOff) {

  /** A worker that ran this long without a recovery starts counting attempts from one again. */
  private static final Duration ATTEMPTS_RESET_AFTER = Duration.ofMinutes(1);

  /**
   * A worker that loses this many producers within the window shares its ID with another worker.
   */
  private static final int MAX_LOST_PRODUCERS = 3;

  private static final Duration LOST_PRODUCERS_WINDOW = Duration.ofMinutes(5);

  /**
   * The reaction to an event.
   *
   * @param startsStep whether the first step of {@code state.recovery()} has to be started now
   * @param endedRecovery the recovery that ended with this event, if any
   */
  public record Decision(
      RecoveryState state, boolean startsStep, Optional<RecoveryReport> endedRecovery) {}

  public Decision next(RecoveryState state, RecoveryEvent event) {
    var transition = new Transition(state);
    transition.handle(event);
    return transition.decision();
  }

  /** A copy of the state that one event changes. */
  private final class Transition {

    private OpenClients openClients;
    private OngoingRecovery recovery;
    private OngoingRecovery awaitingPartitions;
    private int attempts;
    private int slowAttempts;
    private int topicAttempts;
    private Moment stableSince;
    private List<Moment> lostProducers;
    private boolean joinsGroup;
    private boolean startsStep;
    private RecoveryReport endedRecovery;

    Transition(RecoveryState state) {
      openClients = state.openClients();
      recovery = state.recovery();
      awaitingPartitions = state.awaitingPartitions();
      attempts = state.attempts();
      slowAttempts = state.slowAttempts();
      topicAttempts = state.topicAttempts();
      stableSince = state.stableSince();
      lostProducers = state.lostProducers();
      joinsGroup = state.joinsGroup();
    }

    Decision decision() {
      var state =
          new RecoveryState(
              openClients,
              recovery,
              awaitingPartitions,
              attempts,
              slowAttempts,
              topicAttempts,
              stableSince,
              lostProducers,
              joinsGroup);
      return new Decision(state, startsStep, Optional.ofNullable(endedRecovery));
    }

    void handle(RecoveryEvent event) {
      switch (event) {
        case RecoveryEvent.Started started ->
            begin(Purpose.START, started.now(), RecoveryStep.open(openClients, joinsGroup));
        case RecoveryEvent.Stopping stopping -> stop(stopping.now());
        case RecoveryEvent.RoleChanged roleChanged ->
            changeRole(roleChanged.joinsGroup(), roleChanged.now());
        case RecoveryEvent.ConsumerOutdated outdated ->
            begin(
                Purpose.CHANGE_ROLE,
                outdated.now(),
                RecoveryStep.replaceConsumer(openClients, joinsGroup));
        case RecoveryEvent.TransactionStarted _ -> openClients = openClients.withTransaction(true);
        case RecoveryEvent.TransactionCommitted committed ->
            transactionCommitted(committed.hasRecords());
        case RecoveryEvent.StepCompleted done -> stepCompleted(done.now());
        case RecoveryEvent.PartitionsAssigned assigned -> partitionsAssigned(assigned.now());
        case RecoveryEvent.StepFailed failed -> stepFailed(failed.failure());
        case RecoveryEvent.TransactionTimedOut timedOut -> failed(timedOut.failure(), false);
        case RecoveryEvent.Failed failed -> failed(failed, true);
      }
    }

    private boolean isStopping() {
      return recovery != null && recovery.purpose() == Purpose.STOP;
    }

    private void begin(Purpose purpose, Moment now, List<RecoveryStep> steps) {
      begin(new OngoingRecovery(purpose, null, null, null, now, 0, Duration.ZERO, steps));
    }

    private void begin(OngoingRecovery plan) {
      recovery = plan;
      awaitingPartitions = null;
      attempts = plan.attempt();
      startsStep = true;
    }

    private void endPlan(Moment now) {
      recovery = null;
      stableSince = now;
    }

    private void report(OngoingRecovery ended, Moment now) {
      endedRecovery = ended.cause() == null ? null : ended.report(now);
    }

    private void stop(Moment now) {
      var steps = RecoveryStep.stop(openClients);
      if (steps.isEmpty()) {
        endPlan(now);
        awaitingPartitions = null;
      } else {
        begin(Purpose.STOP, now, steps);
      }
    }

    /** A running plan only changes its end. A worker that is stopping continues to stop. */
    private void changeRole(boolean joins, Moment now) {
      joinsGroup = joins;
      if (recovery != null) {
        recovery =
            recovery.withSteps(
                recovery.steps().stream().map(step -> step.withJoinsGroup(joins)).toList());
      } else if (joins != openClients.consumer()) {
        begin(
            Purpose.CHANGE_ROLE,
            now,
            joins
                ? RecoveryStep.open(openClients, true)
                : RecoveryStep.replaceConsumer(openClients, false));
      }
    }

    /**
     * The attempts are reset only if records were committed and no plan is being carried out, not
     * after a commit of positions or metadata.
     */
    private void transactionCommitted(boolean hasRecords) {
      openClients = openClients.withTransaction(false);
      if (recovery == null && hasRecords) {
        attempts = 0;
      }
    }

    private void stepCompleted(Moment now) {
      var done = recovery;
      openClients = openClients.after(done.step());

      if (done.steps().size() > 1) {
        begin(done.withSteps(done.steps().subList(1, done.steps().size())));
      } else if (!joinsGroup && openClients.consumer()) {
        // The role changed during a plan that kept the group membership.
        begin(Purpose.CHANGE_ROLE, now, RecoveryStep.replaceConsumer(openClients, false));
        report(done, now);
      } else if (done.purpose() == Purpose.CHANGE_ROLE && openClients.transaction()) {
        // The commit before leaving the group failed, and no other step aborts its transaction.
        begin(Purpose.CHANGE_ROLE, now, List.of(RecoveryStep.ABORT_TRANSACTION));
      } else if (done.step() == RecoveryStep.OPEN_CONSUMER && done.cause() != null) {
        // The recovery ends only when the new consumer has got its partitions.
        endPlan(now);
        awaitingPartitions = done;
      } else {
        endPlan(now);
        report(done, now);
      }
    }

    private void partitionsAssigned(Moment now) {
      if (recovery == null && awaitingPartitions != null) {
        report(awaitingPartitions, now);
        awaitingPartitions = null;
      }
    }

    private void stepFailed(RecoveryEvent.Failed failure) {
      if (isStopping()) {
        // A worker that is stopping closes its clients whatever fails.
        stepCompleted(failure.now());
        return;
      }
      boolean isAbort = recovery.step() == RecoveryStep.ABORT_TRANSACTION;
      if (isAbort) {
        // The next producer with the same transactional ID aborts this transaction.
        openClients = openClients.withTransaction(false);
      }
      // An abort that timed out is caused by an outage, not by another worker with the same ID.
      recover(failure.kind(), failure, !isAbort);
    }

    private void failed(RecoveryEvent.Failed failure, boolean mayShareId) {
      var kind = failure.kind();

      if (recovery == null || (!isStopping() && severity(kind) > severity(recovery.cause()))) {
        recover(kind, failure, mayShareId);
      }
    }

    /**
     * Begins the plan for a failure.
     *
     * @param mayShareId whether another worker with the same ID may have fenced the producer
     */
    private void recover(FailureKind kind, RecoveryEvent.Failed failure, boolean mayShareId) {
      var now = failure.now();
      boolean isFirst =
          recovery == null
              && stableSince != null
              && now.since(stableSince).compareTo(ATTEMPTS_RESET_AFTER) > 0;
      int attempt = isFirst ? 1 : attempts + 1;
      var cause = kind;
      if (kind == FailureKind.PRODUCER_LOST && mayShareId && losesManyProducers(now)) {
        cause = FailureKind.INSTANCE_FENCED;
      }
      var delay =
          nextDelay(
              failure.isRefusedLogin() ? FailureKind.TRANSPORT_LOST : cause,
              attempt,
              failure.random());
      var steps = RecoveryStep.after(kind, openClients, delay, joinsGroup);
      var unfinished = recovery == null ? awaitingPartitions : recovery;
      var since = steps.isEmpty() || unfinished == null ? now : unfinished.since();
      var plan =
          new OngoingRecovery(
              Purpose.RECOVER,
              cause,
              failure.code(),
              failure.detail(),
              since,
              attempt,
              delay,
              steps);
      if (steps.isEmpty()) {
        endPlan(now);
        report(plan, now);
      } else {
        begin(plan);
      }
    }

    /** The many quick attempts of an outage do not lengthen a slow delay that follows it. */
    private Duration nextDelay(FailureKind kind, int attempt, double random) {
      if (attempt == 1) {
        slowAttempts = 0;
        topicAttempts = 0;
      }
      int ofItsPace =
          switch (BackOffPolicy.paceOf(kind)) {
            case SLOW -> ++slowAttempts;
            case QUICK_THEN_SLOW -> ++topicAttempts;
            case AT_ONCE, FIRST_AT_ONCE, ORDINARY -> attempt;
          };
      return backOff.delay(kind, ofItsPace, random);
    }

    private boolean losesManyProducers(Moment now) {
      var lost = new ArrayList<>(lostProducers);
      lost.removeIf(at -> now.since(at).compareTo(LOST_PRODUCERS_WINDOW) > 0);
      lost.add(now);
      lostProducers = List.copyOf(lost);
      return lost.size() >= MAX_LOST_PRODUCERS;
    }
  }

  /**
   * How much has to be rebuilt after a failure. A more severe failure replaces the running plan.
   */
  private static int severity(FailureKind kind) {
    if (kind == null) {
      return 3;
    }
    return switch (kind) {
      case STALE_BATCH, OFFSETS_LOST -> 0;
      case COMMIT_REFUSED, RECORD_REJECTED -> 1;
      case MEMBERSHIP_LOST, INSTANCE_FENCED, ASSIGNOR_REFUSED, PROCESSOR_UNAVAILABLE -> 2;
      case TRANSPORT_LOST,
          NOT_AUTHORIZED,
          MISCONFIGURED,
          TOPIC_MISSING,
          TOPIC_RECREATED,
          PRODUCER_LOST ->
          3;
      case COMMIT_IN_DOUBT -> 4;
    };
  }
}

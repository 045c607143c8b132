package io.hamstring.recovery.membership;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.recovery.client.ClientFactory;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.commit.Committer;
import io.hamstring.recovery.context.ConsumerHolder;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.RecoveryTracker;
import io.hamstring.recovery.plan.RecoveryEvent;
import io.hamstring.recovery.plan.RecoveryStep;
import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Runs the steps of recovery plans: those for the consumer on the loop thread, those for the
 * producer on the producer thread. Used by the loop thread only.
 */
public final class RecoveryRunner {

  private static final Set<RecoveryStep> STEPS_IN_GROUP =
      Set.of(
          RecoveryStep.ABORT_TRANSACTION,
          RecoveryStep.AWAIT_NEW_GENERATION,
          RecoveryStep.RETRY_COMMIT);

  private final Timeouts timeouts;
  private final LoopContext context;
  private final ClientFactory clients;
  private final RecoveryTracker recoveryTracker;
  private final ConsumerHolder consumerHolder;
  private final Committer committer;
  private final BooleanSupplier areTablesLoaded;

  /** Number of the latest step that was started. */
  private long stepNumber;

  private long stepStartedAt;
  private boolean stepEnded;
  private KafkaCallException stepFailure;

  public RecoveryRunner(
      Timeouts timeouts,
      LoopContext context,
      ClientFactory clients,
      RecoveryTracker recoveryTracker,
      ConsumerHolder consumerHolder,
      Committer committer,
      BooleanSupplier areTablesLoaded) {
    this.areTablesLoaded = areTablesLoaded;
    this.timeouts = timeouts;
    this.context = context;
    this.clients = clients;
    this.recoveryTracker = recoveryTracker;
    this.consumerHolder = consumerHolder;
    this.committer = committer;
  }

  /** Whether a step is running on the producer thread. */
  boolean isStepRunning() {
    return !recoveryTracker.isStable()
        && !recoveryTracker.isStepPending()
        && !stepEnded
        && !isNextStep(RecoveryStep.BACK_OFF)
        && !isNextStep(RecoveryStep.AWAIT_NEW_GENERATION);
  }

  /** Whether an abort is running or about to start. */
  boolean isAborting() {
    return isNextStep(RecoveryStep.ABORT_TRANSACTION) && !stepEnded;
  }

  private boolean isNextStep(RecoveryStep step) {
    return !recoveryTracker.isStable() && recoveryTracker.state().recovery().step() == step;
  }

  /** Runs as many steps as possible without waiting. */
  public void runSteps(RebalanceHandler rebalanceHandler) {
    runSteps(step -> !awaitsTables(), rebalanceHandler);
  }

  /** Whether the plan is paused before the consumer opens, until the lookup tables are loaded. */
  public boolean awaitsTables() {
    return (isNextStep(RecoveryStep.OPEN_CONSUMER) || isNextStep(RecoveryStep.PREPARE_CONSUMER))
        && !areTablesLoaded.getAsBoolean();
  }

  /**
   * Runs only the steps that keep the membership, which is possible inside the consumer's
   * callbacks.
   */
  void runStepsInGroup() {
    runSteps(STEPS_IN_GROUP::contains, null);
  }

  /**
   * @param rebalanceHandler needed to open and close the consumer
   */
  private void runSteps(Predicate<RecoveryStep> mayRun, RebalanceHandler rebalanceHandler) {
    while (!recoveryTracker.isStable() && mayRun.test(recoveryTracker.state().recovery().step())) {
      if (recoveryTracker.isStepPending()) {
        startStep(rebalanceHandler);
      }
      if (!stepEnded) {
        endStepIfDue();
      }
      if (!stepEnded) {
        return;
      }
      recoveryTracker.handle(
          stepFailure == null
              ? new RecoveryEvent.StepCompleted(context.moment())
              : new RecoveryEvent.StepFailed(recoveryTracker.failed(stepFailure)));
    }
  }

  void startPendingAbort() {
    if (recoveryTracker.isStepPending() && isNextStep(RecoveryStep.ABORT_TRANSACTION)) {
      startStep(null);
    }
  }

  private void startStep(RebalanceHandler rebalanceHandler) {
    recoveryTracker.stepStarted();
    stepNumber++;
    stepStartedAt = context.nanos();
    stepEnded = false;
    switch (recoveryTracker.state().recovery().step()) {
      case ABORT_TRANSACTION -> committer.abortTransaction(endOfStep());
      case CLOSE_PRODUCER -> committer.closeProducer(endOfStep());
      case OPEN_PRODUCER -> committer.openProducer(clients, endOfStep());
      case CLOSE_CONSUMER -> run(() -> closeConsumer(rebalanceHandler));
      case PREPARE_CONSUMER -> run(consumerHolder::prepareConsumer);
      case OPEN_CONSUMER -> run(() -> consumerHolder.openConsumer(rebalanceHandler));
      case OFFER_ALL_ASSIGNORS -> run(consumerHolder::offerAllAssignors);
      case RENEW_INCARNATION -> run(consumerHolder::renewIncarnation);
      case RETRY_COMMIT -> run(committer::retryCommit);
      case BACK_OFF, AWAIT_NEW_GENERATION -> {
        // endStepIfDue() ends them.
      }
    }
  }

  private void run(Runnable step) {
    try {
      step.run();
      endStep(null);
    } catch (KafkaCallException failed) {
      endStep(failed);
    }
  }

  /** Receives the outcome of the current step from the producer thread. */
  private Consumer<KafkaCallException> endOfStep() {
    long number = stepNumber;
    return failure -> {
      // The plan may have been replaced meanwhile.
      if (number == stepNumber) {
        endStep(failure);
      }
    };
  }

  private void closeConsumer(RebalanceHandler rebalanceHandler) {
    consumerHolder.closeConsumer();
    rebalanceHandler.clearAssignment();
  }

  private void endStep(KafkaCallException failure) {
    stepEnded = true;
    stepFailure = failure;
  }

  private void endStepIfDue() {
    var step = recoveryTracker.state().recovery().step();
    if (step == RecoveryStep.BACK_OFF && hasPassed(recoveryTracker.state().recovery().delay())) {
      endStep(null);
    } else if (step == RecoveryStep.AWAIT_NEW_GENERATION) {
      var membership = consumerHolder.consumer().map(ConsumerClient::membership);
      if (membership.filter(committer::mayRetryCommit).isPresent()) {
        endStep(null);
      } else if (hasPassed(timeouts.session())) {
        endStep(
            new KafkaCallException(
                FailureKind.MEMBERSHIP_LOST,
                "the group refused a commit and had no new generation within " + timeouts.session(),
                null));
      }
    }
  }

  private boolean hasPassed(Duration delay) {
    return context.nanos() - stepStartedAt >= delay.toNanos();
  }
}

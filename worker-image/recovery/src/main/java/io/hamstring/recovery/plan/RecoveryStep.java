package io.hamstring.recovery.plan;

import io.hamstring.contract.FailureKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * One step of a recovery plan, and the plans for each kind of failure. No plan waits while the
 * worker is in its group, and every plan opens the producer before the consumer. Steps that the
 * open clients do not need are left out. {@code RecoveryRunner} runs the steps.
 */
public enum RecoveryStep {
  /** Waits until the open transaction has ended, and aborts it if it was not committed. */
  ABORT_TRANSACTION("AbortTransaction"),

  /** Leaves the group and closes the consumer. All fetched and processed records are dropped. */
  CLOSE_CONSUMER("CloseConsumer"),

  CLOSE_PRODUCER("CloseProducer"),

  /** Waits outside the group. */
  BACK_OFF("BackOff"),

  /**
   * Changes the client IDs, because another client that fenced the current ones would do it again.
   */
  RENEW_INCARNATION("RenewIncarnation"),

  /** Lets the next consumer join a group whose members use another partition assignor. */
  OFFER_ALL_ASSIGNORS("OfferAllAssignors"),

  /** Creates a producer, which aborts any transaction that the previous one left open. */
  OPEN_PRODUCER("OpenProducer"),

  /** Creates a connected consumer that joins the group later. */
  PREPARE_CONSUMER("PrepareConsumer"),

  /** Subscribes the prepared consumer, or a new one. It continues from the committed offsets. */
  OPEN_CONSUMER("OpenConsumer"),

  /** Polls until the group has a new generation, or the partitions were taken away. */
  AWAIT_NEW_GENERATION("AwaitNewGeneration"),

  /** Queues the results of a refused commit again for the next transaction. */
  RETRY_COMMIT("RetryCommit");

  private final String label;

  RecoveryStep(String label) {
    this.label = label;
  }

  /** The name of the step in reports. */
  public String label() {
    return label;
  }

  /** The same step for a worker that joins its group or becomes a standby. */
  RecoveryStep withJoinsGroup(boolean joinsGroup) {
    boolean opensConsumer = this == OPEN_CONSUMER || this == PREPARE_CONSUMER;
    return !opensConsumer ? this : joinsGroup ? OPEN_CONSUMER : PREPARE_CONSUMER;
  }

  /**
   * The steps of a worker that starts, or of a standby worker that joins its group.
   *
   * @param joinsGroup whether the worker joins its group now, or becomes a standby
   */
  static List<RecoveryStep> open(OpenClients openClients, boolean joinsGroup) {
    return needed(openClients, joinsGroup, List.of(OPEN_PRODUCER, OPEN_CONSUMER));
  }

  /** The steps of an active worker that joins with a new consumer, or becomes a standby. */
  static List<RecoveryStep> replaceConsumer(OpenClients openClients, boolean joinsGroup) {
    return needed(
        openClients,
        joinsGroup,
        List.of(ABORT_TRANSACTION, CLOSE_CONSUMER, OPEN_PRODUCER, OPEN_CONSUMER));
  }

  static List<RecoveryStep> stop(OpenClients openClients) {
    return needed(openClients, true, List.of(ABORT_TRANSACTION, CLOSE_CONSUMER, CLOSE_PRODUCER));
  }

  /**
   * @param delay how long to wait outside the group; zero for no waiting
   */
  static List<RecoveryStep> after(
      FailureKind kind, OpenClients openClients, Duration delay, boolean joinsGroup) {
    var steps = new ArrayList<>(needed(openClients, joinsGroup, stepsAfter(kind)));
    if (delay.isZero()) {
      steps.remove(BACK_OFF);
    }
    return steps;
  }

  private static List<RecoveryStep> stepsAfter(FailureKind kind) {
    return switch (kind) {
      // No client has to be replaced: batches are dropped or positions are moved.
      case STALE_BATCH, OFFSETS_LOST -> List.of();
      case COMMIT_REFUSED -> List.of(ABORT_TRANSACTION, AWAIT_NEW_GENERATION, RETRY_COMMIT);
      case RECORD_REJECTED -> List.of(ABORT_TRANSACTION, RETRY_COMMIT);
      case MEMBERSHIP_LOST, INSTANCE_FENCED, PROCESSOR_UNAVAILABLE ->
          List.of(ABORT_TRANSACTION, CLOSE_CONSUMER, BACK_OFF, OPEN_PRODUCER, OPEN_CONSUMER);
      case ASSIGNOR_REFUSED ->
          List.of(
              ABORT_TRANSACTION,
              CLOSE_CONSUMER,
              BACK_OFF,
              OFFER_ALL_ASSIGNORS,
              OPEN_PRODUCER,
              OPEN_CONSUMER);
      // After TOPIC_RECREATED: a producer would continue to send offsets with the old topic ID.
      case TRANSPORT_LOST, NOT_AUTHORIZED, MISCONFIGURED, TOPIC_MISSING, TOPIC_RECREATED ->
          List.of(
              ABORT_TRANSACTION,
              CLOSE_CONSUMER,
              CLOSE_PRODUCER,
              BACK_OFF,
              OPEN_PRODUCER,
              OPEN_CONSUMER);
      // The transaction coordinator may already have prepared the commit, and an abort would
      // contradict it.
      case COMMIT_IN_DOUBT ->
          List.of(CLOSE_CONSUMER, CLOSE_PRODUCER, BACK_OFF, OPEN_PRODUCER, OPEN_CONSUMER);
      // A fenced producer cannot abort.
      case PRODUCER_LOST ->
          List.of(
              CLOSE_CONSUMER,
              CLOSE_PRODUCER,
              BACK_OFF,
              RENEW_INCARNATION,
              OPEN_PRODUCER,
              OPEN_CONSUMER);
    };
  }

  private static List<RecoveryStep> needed(
      OpenClients openClients, boolean joinsGroup, List<RecoveryStep> steps) {
    var needed = new ArrayList<RecoveryStep>();
    var clients = openClients;
    for (var step : steps) {
      if (clients.need(step)) {
        needed.add(step.withJoinsGroup(joinsGroup));
        clients = clients.after(step);
      }
    }
    return needed;
  }
}

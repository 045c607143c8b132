package io.hamstring.recovery.commit;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.recovery.client.ClientFactory;
import io.hamstring.recovery.client.GroupMembership;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.LoopMetrics;
import io.hamstring.recovery.context.RecoveryTracker;
import io.hamstring.recovery.plan.OngoingRecovery;
import io.hamstring.recovery.plan.RecoveryEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Submits transactions to the producer thread and handles their outcome. Used by the loop thread
 * only.
 */
public final class Committer {

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final Timeouts timeouts;
  private final LoopContext context;
  private final TransactionBuilder transactions;
  private final TransactionalWriter transactionalWriter;
  private final AbortHandler abortHandler;
  private final RecoveryTracker recoveryTracker;
  private final LoopMetrics metrics;
  private final MarkerChecks markerChecks;
  private final CopySchedule copies;

  /** Whether the producer can be used again after an abort. */
  private boolean producerUsable;

  /**
   * Supplies the current write problems, such as throttling. They come from the client factory that
   * opened the producer.
   */
  private Supplier<List<WorkerProblem>> writeProblems = List::of;

  /** Runs right after the results of an aborted transaction were queued again. */
  private Runnable afterCommitRetry = () -> {};

  private WorkerProblem unendedTransaction;

  public Committer(
      Timeouts timeouts,
      LoopContext context,
      TransactionBuilder transactions,
      TransactionalWriter transactionalWriter,
      AbortHandler abortHandler,
      RecoveryTracker recoveryTracker,
      LoopMetrics metrics) {
    this.timeouts = timeouts;
    this.context = context;
    this.transactions = transactions;
    this.transactionalWriter = transactionalWriter;
    this.abortHandler = abortHandler;
    this.recoveryTracker = recoveryTracker;
    this.metrics = metrics;
    this.markerChecks = new MarkerChecks(context, transactionalWriter, this::noteObstacle);
    this.copies = new CopySchedule(context, transactions.partitions);
  }

  /** Starts the next transaction, if there is something to commit and none is open. */
  public void commitIfDue(GroupMembership membership, long now) {
    metrics.recordStaleBatches(transactions.dropStaleBatches());
    if (!transactions.hasOpenTransaction()) {
      markerChecks.startIfDue(now);
      copies.requestCommits(now);
    }
    var next = transactions.nextTransaction(membership, now);
    if (next.isPresent()) {
      copies.addSlices(next.get(), now);
      writeTransaction(next.get());
    }
  }

  /**
   * Writes any transaction markers that are still missing at shutdown, because no later worker can
   * repair this worker's transactions. After closing the clients, call this method until it returns
   * true.
   */
  public boolean finish(long now) {
    return markerChecks.finish(now);
  }

  /** The problem that blocks writes while the last transaction cannot be completed, if any. */
  public Optional<WorkerProblem> problem() {
    return Optional.ofNullable(unendedTransaction);
  }

  private void noteObstacle() {
    unendedTransaction =
        transactionalWriter
            .obstacle()
            .map(
                detail ->
                    new WorkerProblem(
                        WorkerProblem.Kind.TRANSACTION_NOT_ENDED,
                        detail,
                        problem().map(WorkerProblem::since).orElseGet(context::now)))
            .orElse(null);
  }

  /**
   * Whether the batches of a commit that the group coordinator refused can be committed again with
   * {@code membership}.
   */
  public boolean mayRetryCommit(GroupMembership membership) {
    return transactions.pending.mayRetryCommit(membership);
  }

  /**
   * Whether offsets can be committed before partitions are revoked: in normal operation, or when
   * the worker leaves.
   */
  public boolean canCommitBeforeRevocation() {
    var state = recoveryTracker.state();
    boolean isLeaving =
        state.isStopping()
            || state
                .ongoing()
                .filter(plan -> plan.purpose() == OngoingRecovery.Purpose.CHANGE_ROLE)
                .isPresent();
    return (recoveryTracker.isStable() || (isLeaving && producerUsable))
        && recoveryTracker.openClients().producer()
        && !recoveryTracker.openClients().transaction();
  }

  public void writeTransaction(Transaction transaction) {
    recoveryTracker.handle(new RecoveryEvent.TransactionStarted());
    // Wake up the loop, which may be waiting for this send before it starts more batches.
    transaction.onQuickBatchSent(() -> context.post(() -> {}));
    context.runOnProducerThread(
        () -> transactionalWriter.write(transaction),
        failure -> transactionEnded(transaction, failure));
  }

  private void transactionEnded(Transaction transaction, KafkaCallException failure) {
    var now = context.nanos();
    noteObstacle();
    boolean isThrottled = isThrottled();
    transactions
        .sizeLimit()
        .transactionEnded(transaction, failure == null, isThrottled, timeouts, now);
    copies.transactionEnded(transaction, failure == null, isThrottled, now);
    if (failure != null) {
      transactionFailed(transaction, failure, now);
      return;
    }
    var at = context.now();
    if (!transaction.isRefresh()) {
      metrics.recordCommit(transaction.startedAt(), at, now);
    }
    for (var batch : transaction.batches()) {
      if (batch.inFlight().isDueWork()) {
        transactions
            .partitions
            .find(batch.inFlight())
            .ifPresent(state -> state.calls.due.committed());
      } else {
        metrics.recordAge(batch.inFlight().firstRecord().timestamp(), at, now);
      }
      metrics.recordCommittedBatch(
          batch.inFlight().batch().size(),
          batch.outputCount(),
          batch.result().recordsWithoutOutput());
    }
    transactions.transactionCommitted(now);
    recoveryTracker.handle(
        new RecoveryEvent.TransactionCommitted(!transaction.batches().isEmpty()));
  }

  private boolean isThrottled() {
    return writeProblems.get().stream()
        .anyMatch(problem -> problem.kind() == WorkerProblem.Kind.THROTTLED);
  }

  private void transactionFailed(Transaction aborted, KafkaCallException failure, long now) {
    var kind = failure.kind();
    transactions.transactionFailed(now);
    metrics.recordAbort(kind);
    producerUsable &= kind == FailureKind.COMMIT_REFUSED || kind == FailureKind.RECORD_REJECTED;
    boolean isTimedOut = now - aborted.startedAt() >= timeouts.transaction().toNanos();
    if (kind == FailureKind.PRODUCER_LOST && isTimedOut) {
      recoveryTracker.handle(
          new RecoveryEvent.TransactionTimedOut(
              recoveryTracker.failed(kind, failure.getMessage())));
    } else if (abortHandler.isPartitionFailure(aborted, failure)) {
      recoveryTracker.fail(FailureKind.RECORD_REJECTED, failure.getMessage());
    } else {
      recoveryTracker.fail(failure);
    }
    // The abort handler may blame a record or a partition for the failure. Skip the handler if the
    // transaction also copied part of a state store to its changelog, because that copy may be the
    // real cause. The transaction is retried without the copy.
    afterCommitRetry =
        aborted.changelogs.copied().isEmpty()
            ? () -> abortHandler.transactionAborted(aborted, failure)
            : () -> {};
  }

  public void retryCommit() {
    metrics.recordStaleBatches(transactions.pending.requeueAbortedBatches());
    afterCommitRetry.run();
    afterCommitRetry = () -> {};
  }

  /**
   * Opens the producer. Here and in the following methods, {@code ended} receives the failure, or
   * null on success.
   */
  public void openProducer(ClientFactory clients, Consumer<KafkaCallException> ended) {
    producerUsable = true;
    writeProblems = clients::writeProblems;
    runOnProducerThread(() -> transactionalWriter.openProducer(clients), ended);
    markerChecks.producerOpened();
  }

  public void abortTransaction(Consumer<KafkaCallException> ended) {
    runOnProducerThread(transactionalWriter::abortOpenTransaction, ended);
  }

  public void closeProducer(Consumer<KafkaCallException> ended) {
    boolean isStopping = recoveryTracker.state().isStopping();
    runOnProducerThread(() -> transactionalWriter.closeProducer(CLOSE_TIMEOUT, isStopping), ended);
  }

  private void runOnProducerThread(Runnable task, Consumer<KafkaCallException> ended) {
    context.runOnProducerThread(
        task,
        failure -> {
          producerUsable &= failure == null;
          noteObstacle();
          ended.accept(failure);
        });
  }
}

package io.hamstring.recovery.poison;

import io.hamstring.contract.report.WaitCause;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.recovery.client.UnreadableRecords;
import io.hamstring.recovery.commit.AuditTrail;
import io.hamstring.recovery.commit.ProcessedBatch;
import io.hamstring.recovery.commit.TransactionBuilder;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Result;

/**
 * Decides whether the running batch of a partition is committed, tried again or given up. Used by
 * the loop thread only.
 */
public final class BatchResultHandler {

  private final LoopContext context;
  private final TransactionBuilder transactions;
  private final AuditTrail auditTrail;
  private final PoisonRecordHandler poisonRecordHandler;
  private final OutageDetector outageDetector;
  private final FailureLog log;

  public BatchResultHandler(
      LoopContext context,
      TransactionBuilder transactions,
      AuditTrail auditTrail,
      PoisonRecordHandler poisonRecordHandler,
      OutageDetector outageDetector,
      FailureLog log) {
    this.context = context;
    this.transactions = transactions;
    this.auditTrail = auditTrail;
    this.poisonRecordHandler = poisonRecordHandler;
    this.outageDetector = outageDetector;
    this.log = log;
  }

  /** Gives up the batch's only record if its failure is already proven, and says so. */
  public boolean giveUpIfProven(PartitionState partitionState) {
    var failure = poisonRecordHandler.giveUpReason(partitionState, partitionState.runningBatch());
    failure.ifPresent(proven -> poisonRecordHandler.giveUp(partitionState, proven));
    return failure.isPresent();
  }

  public void succeeded(PartitionState partitionState, Result<?> result) {
    outageDetector.succeeded(partitionState, result);
    var inFlightBatch = partitionState.runningBatch();
    if (result.rejectedRecords().isEmpty() || inFlightBatch.isReplay()) {
      transactions.add(partitionState, accepted(partitionState, result));
    } else if (poisonRecordHandler.canGiveUp() || inFlightBatch.batch().size() == 1) {
      poisonRecordHandler.giveUp(partitionState, result);
    } else {
      partitionState.batchBisection.processSingleRecords();
      partitionState.requeueRunningBatch();
    }
  }

  /** The running batch has a result without rejections, and would cost little to repeat. */
  public void succeededQuickly(PartitionState partitionState, Result<?> result) {
    outageDetector.succeeded(partitionState, result);
    transactions.add(partitionState, accepted(partitionState, result).asQuick());
  }

  private ProcessedBatch accepted(PartitionState partitionState, Result<?> result) {
    var inFlightBatch = partitionState.runningBatch();
    partitionState.batchBisection.succeeded(inFlightBatch.batch().size());
    var auditRecords = auditTrail.auditRecords(result.recordsWithoutOutput());
    return new ProcessedBatch(inFlightBatch, result, auditRecords, false);
  }

  /** Whether the result of a single record shows that there is no outage. */
  public boolean disprovesOutage(Result<?> result) {
    return outageDetector.disprovesOutage(result, 1);
  }

  /** Logs the first failure of a record that is not in a batch yet. */
  public void logRetry(InputRecord record, Throwable thrown) {
    log.log(new RecordFailure(record, thrown.toString(), thrown, 1), "is tried again");
  }

  /**
   * Handles a failure of the running batch.
   *
   * @param followsSuccess whether another record is known to have succeeded between an earlier
   *     failure of its only record and this attempt
   */
  public void failed(PartitionState partitionState, Throwable thrown, boolean followsSuccess) {
    var batch = partitionState.runningBatch();
    if (thrown instanceof LinkageError
        || thrown instanceof ClassNotFoundException
        || thrown.getCause() instanceof LinkageError) {
      stageFailed(partitionState, thrown);
      return;
    }
    boolean hasAttemptsLeft =
        !partitionState.batchBisection.failed(batch.batch().size(), context.nanos());
    if (batch.batch().size() > 1) {
      partitionState.requeueRunningBatch();
    } else {
      recordFailed(
          partitionState,
          new RecordFailure(
              batch.firstRecord(),
              thrown.toString(),
              thrown,
              partitionState.batchBisection.attempts()),
          hasAttemptsLeft,
          followsSuccess);
    }
  }

  private void recordFailed(
      PartitionState partitionState,
      RecordFailure failure,
      boolean hasAttemptsLeft,
      boolean followsSuccess) {
    if (isFinal(partitionState, failure, hasAttemptsLeft, followsSuccess)) {
      if (partitionState.runningBatch().isReplay()) {
        log.log(failure, "is left out of the look-back");
        var unchanged = new Result.Builder().build(partitionState.stageState());
        transactions.add(partitionState, accepted(partitionState, unchanged));
      } else {
        poisonRecordHandler.giveUp(partitionState, failure);
      }
      return;
    }
    if (failure.attempts() == 1) {
      log.log(failure, "is tried again");
    }
    partitionState.requeueRunningBatch();
  }

  /**
   * Blocking a partition loses nothing, so only passing a record needs the proof that there is no
   * outage.
   */
  private boolean isFinal(
      PartitionState partitionState,
      RecordFailure failure,
      boolean hasAttemptsLeft,
      boolean followsSuccess) {
    boolean passesRecord =
        poisonRecordHandler.canGiveUp() || partitionState.runningBatch().isReplay();
    return passesRecord && !(failure.record() instanceof UnreadableRecords)
        ? outageDetector.failed(partitionState, failure, hasAttemptsLeft, followsSuccess)
        : !hasAttemptsLeft;
  }

  private void stageFailed(PartitionState partitionState, Throwable thrown) {
    var record = partitionState.runningBatch().firstRecord();
    var reason =
        "the stage cannot load its code: "
            + thrown
            + "; check that its class path has all dependencies";
    partitionState.requeueRunningBatch();
    partitionState.block(
        PartitionWait.of(WaitCause.STAGE_FAULT, record.offset(), reason, context.now()),
        context.nanos());
    log.log(new RecordFailure(record, reason, thrown, 1), "waits");
  }
}

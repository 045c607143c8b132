package io.hamstring.recovery.failure;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.Details;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.recovery.client.ClientFactory;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.OutputRecordRejectedException;
import io.hamstring.recovery.client.UnreadableRecords;
import io.hamstring.recovery.commit.AbortHandler;
import io.hamstring.recovery.commit.AuditTrail;
import io.hamstring.recovery.commit.ProcessedBatch;
import io.hamstring.recovery.commit.Transaction;
import io.hamstring.recovery.commit.TransactionBuilder;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.LoopMetrics;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.CallOutcome;
import io.hamstring.recovery.partition.InFlightBatch;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.partition.RecordFailure;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.RecordWithoutOutput;
import io.hamstring.stage.RejectedRecord;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.DueRecord;
import io.hamstring.stage.internal.TimerRecord;
import io.hamstring.stage.internal.TimerStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Handles records that cannot be processed: writes them to the dead-letter topic, skips them, or
 * blocks their partition. A missing dead-letter topic blocks only partitions with poison records.
 * Used by the loop thread only.
 *
 * <p>Dead letters share transactions with other records. If Kafka refuses such a transaction, any
 * of them may be the cause. It is then repeated with the dead letters apart, and only that can
 * count against a record.
 */
public final class PoisonRecordHandler implements AbortHandler, FailurePolicy.PoisonRecords {

  private static final Duration TOPIC_CHECK_INTERVAL = Duration.ofSeconds(5);
  private static final Duration TOPIC_CHECK_VALID_FOR = Duration.ofMinutes(5);

  private final DeadLetters deadLetters;
  private final FailureLog log;
  private final OnPoison onPoison;
  private final LoopContext context;
  private final ClientFactory clients;
  private final AssignedPartitions partitions;
  private final TransactionBuilder transactions;
  private final AuditTrail auditTrail;
  private final LoopMetrics metrics;

  /** Per partition, the offset of the latest record that blocked during the canary trial. */
  private final Map<Partition, Long> blockedByTrial = new HashMap<>();

  /** The latest record that has had to wait for the topic. */
  private RecordFailure latestHeld;

  private boolean topicExists;
  private boolean checkingTopic;
  private long topicCheckedAt;
  private long nextTopicCheckAt;

  public PoisonRecordHandler(
      WorkerSettings settings,
      LoopContext context,
      ClientFactory clients,
      AssignedPartitions partitions,
      TransactionBuilder transactions,
      AuditTrail auditTrail,
      LoopMetrics metrics,
      FailureLog log) {
    this.log = log;
    this.context = context;
    this.clients = clients;
    this.partitions = partitions;
    this.transactions = transactions;
    this.auditTrail = auditTrail;
    this.metrics = metrics;
    this.onPoison = settings.stage().onPoison();
    this.deadLetters = new DeadLetters(settings);
    this.nextTopicCheckAt = context.nanos();
  }

  @Override
  public boolean canGiveUp(PartitionState partition, InputRecord record) {
    return partitions.settings.givesUpRecords()
        && partition.series.hasRoomFor(1)
        && !isHeldByRollout(partition, record);
  }

  /** Neither {@code onPoison.maxConsecutive} nor a rollout holds back a late record. */
  private boolean canGiveUp(PartitionState partition, RecordFailure failure) {
    return failure.isLate()
        ? partitions.settings.givesUpRecords()
        : canGiveUp(partition, failure.record());
  }

  @Override
  public boolean isHeldByRollout(PartitionState partition, InputRecord record) {
    return partition.checkpoint.unprovenSuccessor().isPresent()
        || !trialAllows(partition, record, true);
  }

  /**
   * A trial that may give up the record at which the proven version has reached its limit needs the
   * rest of that series too, or a higher limit could never prove itself.
   */
  private boolean trialAllows(PartitionState partition, InputRecord record, boolean isUnbroken) {
    return context.mayGiveUpRecord(partition.partition, record.offset())
        || (isUnbroken && partition.series.extendsEarlierSeries());
  }

  /**
   * Whether none of the next records could block the partition. A stage with its own offsets cannot
   * take back what it has written behind one.
   */
  public boolean canGiveUpAnyOf(PartitionState partition, List<? extends InputRecord> records) {
    return canGiveUp(partition, records.get(0))
        && partition.series.hasRoomFor(records.size())
        && trialAllows(partition, records.get(records.size() - 1), records.size() == 1)
        && (!partitions.settings.storesDeliveries()
            || onPoison.deadLetterTopic() == null
            || records.stream().allMatch(deadLetters::hasRoomFor));
  }

  /** Whether nothing is known that would keep the partition at its next rejected record. */
  public boolean passesRejections(PartitionState partition, List<? extends InputRecord> records) {
    return canGiveUp(partition, records.get(0))
        && trialAllows(partition, records.get(records.size() - 1), true)
        && isTopicAvailable()
        && !partition.failures().separatesDeadLetterAt(partition.offset.stateOffset());
  }

  @Override
  public void giveUp(PartitionState partitionState, InFlightBatch batch, RecordFailure failure) {
    var unchanged = partitionState.calls.due.withClock(partitionState.checkpoint.latestState());
    var nothing = new Result.Builder().build(unchanged);
    if (failure.record() instanceof UnreadableRecords unreadable
        && !mayOmit(partitionState, batch, unreadable)) {
      log.logBlockWithSkip(partitionState, failure, unreadable.endOffset());
      var wait =
          PartitionWait.of(
              unreadable.cause(), unreadable.offset(), failure.reason(), context.now());
      partitionState.waits.block(wait.upTo(unreadable.endOffset()), context.nanos());
    } else if (batch.isReplay()) {
      log.log(failure, "is omitted from the look-back that rebuilds the state");
      transactions.add(partitionState, new ProcessedBatch(batch, nothing, List.of(), List.of()));
    } else {
      boolean isExplicit = FailureCause.isExplicitRejection(failure.thrown());
      giveUp(partitionState, batch, nothing, List.of(failure), isExplicit, false);
    }
  }

  /**
   * A dead letter cannot contain unreadable records, so a corrupt batch is passed only where no
   * dead letter is expected. An oversized batch is valid, and is never passed.
   */
  private boolean mayOmit(
      PartitionState partition, InFlightBatch batch, UnreadableRecords records) {
    return records.cause() == ProblemCode.CORRUPT_BATCH
        && (batch.isReplay()
            || (onPoison.deadLetterTopic() == null && canGiveUp(partition, records)));
  }

  /**
   * Commits the good part of a batch with rejected records. If they have to block the partition,
   * the first one is searched.
   */
  public void rejected(
      PartitionState partitionState, InFlightBatch batch, Result<?> result, boolean isQuick) {
    var failures =
        result.rejectedRecords().stream()
            .map(one -> new RecordFailure(one.record(), one.reason(), one.cause(), 1))
            .toList();
    var faults = failures.stream().filter(one -> !one.isLate()).toList();
    boolean isUnbroken = faults.size() == batch.batch().size();
    boolean passes =
        canGiveUp(partitionState, (faults.isEmpty() ? failures : faults).getFirst())
            && partitionState.series.allows(batch.batch(), failures)
            && faults.stream()
                .allMatch(one -> trialAllows(partitionState, one.record(), isUnbroken))
            && failures.stream().allMatch(one -> refusalOf(one).isEmpty());
    if (batch.batch().size() > 1 && !passes) {
      partitionState.calls.passSingly();
      return;
    }
    var cause = failures.getFirst().thrown();
    boolean isExplicit =
        cause == null || !onPoison.rejectDataErrors() || !FailureCause.mayBeDataError(cause);
    giveUp(partitionState, batch, result, failures, isExplicit, isQuick);
  }

  private void giveUp(
      PartitionState partitionState,
      InFlightBatch batch,
      Result<?> result,
      List<RecordFailure> failures,
      boolean isExplicit,
      boolean isQuick) {
    if (!canGiveUp(partitionState, failures.get(0))) {
      var code = isExplicit ? ProblemCode.EXPLICIT_REJECTION : ProblemCode.BAD_RECORD;
      block(partitionState, failures.get(0), code);
      return;
    }
    var refusal = refusalOf(failures.get(0));
    if (refusal.isPresent()) {
      blockWithoutDeadLetter(partitionState, failures.get(0), refusal.get());
      return;
    }
    var processedBatch = withDeadLetters(batch, result, failures);
    if (isTopicAvailable()) {
      transactions.add(partitionState, isQuick ? processedBatch.asQuick() : processedBatch);
    } else {
      latestHeld = failures.get(0);
      partitionState.waits.waitForDeadLetterTopic(
          batch.firstRecord().offset(), topicAdvice(), context.now());
      transactions.hold(partitionState, processedBatch);
    }
  }

  private Optional<String> refusalOf(RecordFailure failure) {
    return onPoison.deadLetterTopic() == null ? Optional.empty() : deadLetters.refusalOf(failure);
  }

  private void blockWithoutDeadLetter(
      PartitionState partitionState, RecordFailure failure, String refusal) {
    var reason = FailureReport.deadLetterRefused(failure, refusal);
    block(partitionState, failure.withReason(reason), ProblemCode.DEAD_LETTER_REFUSED);
  }

  /**
   * {@inheritDoc}
   *
   * @param cause a specific code if the settings or a rollout do not allow the record to be given
   *     up
   */
  @Override
  public void block(PartitionState partitionState, RecordFailure failure, ProblemCode cause) {
    boolean isHeld = cause.waitReason() == null;
    // The series ends at the committed offset, so the limit does not apply to a look-back.
    boolean isAtLimit =
        isHeld && !partitionState.isReplaying() && !partitionState.series.hasRoomFor(1);
    var reason =
        isAtLimit
            ? FailureReport.atLimit(failure, partitions.settings.maxConsecutive())
            : failure.reason();
    var code =
        FailureCause.faultOfStage(failure.thrown())
            .orElse(isAtLimit ? ProblemCode.FAILURE_LIMIT : cause);
    long offset = failure.record().offset();
    if (isHeld) {
      log.logBlock(partitionState, failure.withReason(reason));
    } else {
      log.logBlockWithSkip(partitionState, failure, offset + 1);
    }
    var wait =
        partitionState
            .checkpoint
            .unprovenSuccessor()
            .map(
                writer ->
                    "version %s has written state here during its trial, and the record at offset %d fails: %s"
                        .formatted(writer, offset, failure.reason()))
            .map(
                detail ->
                    PartitionWait.of(ProblemCode.UNPROVEN_STATE, offset, detail, context.now()))
            .orElseGet(
                () ->
                    new PartitionWait(
                        WaitReason.POISON_RECORD,
                        offset,
                        reason,
                        context.now(),
                        isHeld ? null : cause,
                        null,
                        code));
    partitionState.waits.block(wait, context.nanos());
    if (!context.mayGiveUpRecord(partitionState.partition, offset)) {
      blockedByTrial.put(partitionState.partition, offset);
    }
  }

  /**
   * Handles a failed call without records, or Kafka's refusal of its output. Nothing is given up,
   * because there is no input record that a dead letter could replay.
   *
   * @param thrown null for a refusal
   */
  public void dueWorkFailed(PartitionState partition, String reason, Throwable thrown) {
    boolean isCrash = thrown != null && FailureCause.of(thrown) == FailureCause.CRASH;
    if (partition.timers.areEnabled()) {
      var wait = partition.timers.failure(reason, context.now());
      // A call with several timers does not show which of them has failed.
      var detail =
          partition.calls.due.maxEntries() > 1 ? "a timer fails: " + reason : wait.detail();
      boolean blocks = partition.calls.due.failed(wait, isCrash, context.nanos());
      log.logTimer(partition.partition, Details.bounded(detail), blocks, thrown);
      return;
    }
    var detail =
        "a buffered record is due, but cannot be written: %s. It is retried, and skipping input records does not help"
            .formatted(reason);
    var wait =
        PartitionWait.of(
            ProblemCode.DUE_WORK_FAILED, partition.offset.stateOffset(), detail, context.now());
    if (partition.calls.due.failed(wait, isCrash, context.nanos())) {
      log.logDueWork(partition.partition, wait.detail());
    }
  }

  /** Begins and ends the waits of due work that no call decides, and logs each new one. */
  public void reviewDueWork(PartitionState partition) {
    var begun = partition.calls.due.reviewWaits(context::now);
    if (begun != null) {
      log.logDueWork(partition.partition, begun.detail());
    }
  }

  /** The outcome of a call that removes the next timer, if a replay request skips that timer. */
  public Optional<CallOutcome> skipTimer(PartitionState partition, StateSnapshot state) {
    var timer = partition.timers.skipped().orElse(null);
    if (timer == null) {
      return Optional.empty();
    }
    log.logSkippedTimer(partition.partition, partition.timers.next().orElseThrow().describe());
    var result = new Result.Builder().build(TimerStore.without(state, timer.key(), timer.name()));
    return Optional.of(
        new CallOutcome(List.of(new CallOutcome.Part(0, result, false)), null, 0, true, 0));
  }

  /**
   * Retries blocking records as soon as the trial releases them, skipping up to 30 s of backoff.
   */
  public void retryAfterTrial(long now) {
    if (blockedByTrial.isEmpty()) {
      return;
    }
    for (var entries = blockedByTrial.entrySet().iterator(); entries.hasNext(); ) {
      var blocked = entries.next();
      if (context.mayGiveUpRecord(blocked.getKey(), blocked.getValue())) {
        partitions.all().stream()
            .filter(state -> state.partition.equals(blocked.getKey()))
            .forEach(state -> state.failures().retryNow(blocked.getValue(), now));
        entries.remove();
      }
    }
  }

  private ProcessedBatch withDeadLetters(
      InFlightBatch inFlightBatch, Result<?> result, List<RecordFailure> failures) {
    boolean hasDeadLetterTopic = onPoison.deadLetterTopic() != null;
    var withoutOutput = new ArrayList<>(result.recordsWithoutOutput());
    var additionalRecords = new ArrayList<OutputRecord>();

    for (var failure : failures) {
      log.log(failure, hasDeadLetterTopic ? "is sent to the dead-letter topic" : "is skipped");
      if (!failure.isLate()) {
        metrics.recordPoisonRecord(new RejectedRecord(failure.record(), failure.reason()));
      }
      if (hasDeadLetterTopic) {
        additionalRecords.add(deadLetters.of(failure));
      }
      withoutOutput.add(
          new RecordWithoutOutput(
              failure.record(),
              hasDeadLetterTopic ? RecordOutcome.DEAD_LETTERED : RecordOutcome.SKIPPED,
              failure.isLate() ? LoopMetrics.LATE_RULE : "poison"));
    }
    additionalRecords.addAll(auditTrail.auditRecords(withoutOutput));
    return new ProcessedBatch(
        inFlightBatch,
        new Result<>(result.outputs(), withoutOutput, List.of(), result.state()),
        additionalRecords,
        failures);
  }

  private boolean isTopicAvailable() {
    return onPoison.deadLetterTopic() == null
        || (topicExists && context.nanos() - topicCheckedAt < TOPIC_CHECK_VALID_FOR.toNanos());
  }

  /** Checks whether the dead-letter topic exists, if a batch waits for it. */
  public void checkDeadLetterTopic(long now) {

    if (transactions.pending.hasHeldBatches() && !checkingTopic && now - nextTopicCheckAt >= 0) {
      checkingTopic = true;
      context.request(
          () -> clients.topicExists(onPoison.deadLetterTopic()),
          (exists, failure) -> topicChecked(failure == null && exists));
    }
  }

  private String topicAdvice() {
    return "check that the dead-letter topic %s exists, and that the worker may write to it"
        .formatted(onPoison.deadLetterTopic());
  }

  private void logWait(RecordFailure failure) {
    log.log(
        new RecordFailure(failure.record(), topicAdvice(), null, failure.attempts()),
        "is held, with its partition paused, until the cause is fixed");
  }

  private void topicChecked(boolean exists) {
    var now = context.nanos();
    checkingTopic = false;
    nextTopicCheckAt = now + TOPIC_CHECK_INTERVAL.toNanos();
    topicExists = exists;
    topicCheckedAt = now;
    if (exists) {
      transactions.pending.releaseHeldBatches();
    } else {
      logWait(latestHeld);
    }
  }

  /** Whether the dead-letter topic may be the cause, which would concern only some partitions. */
  @Override
  public boolean isPartitionFailure(Transaction aborted, KafkaCallException failure) {
    return aborted.hasPoisonRecord()
        && (failure.kind() == FailureKind.TOPIC_MISSING
            || failure.kind() == FailureKind.NOT_AUTHORIZED);
  }

  /**
   * If Kafka rejected a record of a transaction, its batches are processed in smaller parts until
   * the poison record is found. They must already be queued again.
   */
  @Override
  public void transactionAborted(Transaction aborted, KafkaCallException failure) {
    if (!isPartitionFailure(aborted, failure)
        && !(failure instanceof OutputRecordRejectedException)) {
      return;
    }
    if (failure instanceof OutputRecordRejectedException rejected
        && (rejected.source() instanceof DueRecord || rejected.source() instanceof TimerRecord)) {
      var name = rejected.source().partition();
      partitions
          .find(name, aborted.epochs().get(name))
          .ifPresent(partition -> dueOutputRefused(partition, rejected));
      return;
    }
    if (aborted.hasPoisonRecord()) {
      separateDeadLetters(aborted);
      boolean isShared = aborted.batches().size() > 1 || aborted.offsets().size() > 1;
      if (isShared || !aborted.batches().get(0).hasOutputs()) {
        return;
      }
    }
    if (failure instanceof OutputRecordRejectedException rejected) {
      outputRefused(aborted, rejected);
    } else {
      deadLettersRefused(aborted.batches().get(0));
    }
  }

  private void dueOutputRefused(PartitionState partition, OutputRecordRejectedException rejected) {
    transactions.reprocess(partition);
    var source = rejected.source();
    var output =
        source instanceof TimerRecord ? "its output" : "the record from offset " + source.offset();
    dueWorkFailed(
        partition,
        "the topic %s refuses %s: %.300s; if it is too large, raise the topic's max.message.bytes and the producer's max.request.size"
            .formatted(rejected.topic(), output, rejected.getMessage()),
        null);
  }

  private void separateDeadLetters(Transaction aborted) {
    aborted
        .offsets()
        .forEach(
            (name, end) ->
                partitions
                    .find(name, aborted.epochs().get(name))
                    .map(PartitionState::failures)
                    .ifPresent(
                        history -> history.separateDeadLettersBefore(end.position().offset())));
  }

  private void deadLettersRefused(ProcessedBatch refused) {
    // The topic is checked again before the next record.
    topicExists = false;
    nextTopicCheckAt = context.nanos() + TOPIC_CHECK_INTERVAL.toNanos();
    var partitionState = partitions.find(refused.inFlight()).orElse(null);
    if (partitionState == null) {
      return;
    }
    transactions.reprocess(partitionState);
    partitionState.calls.passSingly();
    if (refused.inFlight().batch().size() == 1) {
      partitionState.giveUpWithoutCall(refused.failures().get(0));
    }
  }

  private void outputRefused(Transaction aborted, OutputRecordRejectedException rejected) {
    var source = rejected.source();
    var partitionState = partitions.find(source.partition()).orElse(null);
    if (partitionState == null) {
      return;
    }
    boolean isSingleRecord =
        aborted.batches().stream()
            .map(ProcessedBatch::inFlight)
            .filter(batch -> partitions.find(batch).equals(Optional.of(partitionState)))
            .findFirst()
            .filter(first -> first.batch().size() == 1 && first.firstRecord().equals(source))
            .isPresent();
    transactions.reprocess(partitionState);
    var failure = firstFailure(aborted, source, rejected.getMessage());
    partitionState.calls.commitSingly();
    if (isSingleRecord) {
      partitionState.giveUpWithoutCall(failure);
    }
    var deadLetterTopic = onPoison.deadLetterTopic();
    boolean isDeadLetter = deadLetterTopic != null && deadLetterTopic.equals(rejected.topic());
    if (isDeadLetter && !deadLetters.shrink(failure)) {
      blockWithoutDeadLetter(
          partitionState,
          failure,
          "Its dead letter is refused: %.300s; if it is too large, raise the max.message.bytes of the topic %s, and the producer's max.request.size"
              .formatted(rejected.getMessage(), deadLetterTopic));
    }
  }

  /** Why a record was given up; if it was not, Kafka's refusal is its first failure. */
  private static RecordFailure firstFailure(
      Transaction aborted, InputRecord record, String refusal) {
    return aborted.batches().stream()
        .flatMap(batch -> batch.failures().stream())
        .filter(failure -> failure.record() == record)
        .findFirst()
        .orElseGet(() -> new RecordFailure(record, refusal, null, 1));
  }
}

package io.hamstring.recovery.poison;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.records.DeadLetterHeaders;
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
import io.hamstring.recovery.partition.InFlightBatch;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.RecordWithoutOutput;
import io.hamstring.stage.RejectedRecord;
import io.hamstring.stage.Result;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Handles records that cannot be processed: writes them to the dead-letter topic, skips them, or
 * blocks their partition. A missing dead-letter topic blocks only partitions with poison records.
 * Used by the loop thread only.
 */
public final class PoisonRecordHandler implements AbortHandler {

  private static final int MAX_MESSAGE_LENGTH = 1_000;
  private static final Duration TOPIC_CHECK_INTERVAL = Duration.ofSeconds(5);
  private static final Duration TOPIC_CHECK_VALID_FOR = Duration.ofMinutes(5);

  private final String stage;
  private final OnPoison onPoison;
  private final LoopContext context;
  private final ClientFactory clients;
  private final AssignedPartitions partitions;
  private final TransactionBuilder transactions;
  private final AuditTrail auditTrail;
  private final LoopMetrics metrics;

  /** Records whose output Kafka rejected, with the reason. */
  private final Map<String, String> refusedOutputs = new HashMap<>();

  /** Records whose dead letter was rejected too. The next one leaves out key and value. */
  private final Set<String> deadLettersWithoutBody = new HashSet<>();

  /** Batches with dead letters that wait until the topic exists. */
  private final List<ProcessedBatch> waitingBatches = new ArrayList<>();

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
      LoopMetrics metrics) {
    this.context = context;
    this.clients = clients;
    this.partitions = partitions;
    this.transactions = transactions;
    this.auditTrail = auditTrail;
    this.metrics = metrics;
    this.stage = settings.stage().name();
    this.onPoison = settings.stage().onPoison();
    this.nextTopicCheckAt = context.nanos();
  }

  /** Whether poison records may be removed without a person. */
  public boolean canGiveUp() {
    return onPoison.deadLetterTopic() != null || onPoison.then() == OnPoison.Then.SKIP;
  }

  /** The reason to give up the only record of a batch without another attempt, if there is one. */
  public Optional<String> giveUpReason(PartitionState partitionState, InFlightBatch inFlightBatch) {
    if (inFlightBatch.batch().size() > 1 || inFlightBatch.isReplay()) {
      return Optional.empty();
    }
    if (partitionState.crashTracker.hasNoAttemptsLeft()) {
      return Optional.of(
          "the process crashed "
              + partitionState.crashTracker.attempts()
              + " times while it processed only this record");
    }
    var record = inFlightBatch.firstRecord();
    return record instanceof UnreadableRecords unreadable
        ? Optional.of(unreadable.reason())
        : Optional.ofNullable(refusedOutputs.remove(record.id()));
  }

  /** Commits the good part of a batch with a poison record, or blocks the partition. */
  public void giveUp(PartitionState partitionState, Result<?> result) {
    if (!canGiveUp()) {
      partitionState.requeueRunningBatch();
      var first = result.rejectedRecords().get(0);
      waitForDecision(partitionState, first.record(), first.reason());
      return;
    }
    var inFlightBatch = partitionState.runningBatch();
    int attempts =
        Math.max(
            1,
            Math.max(
                partitionState.batchBisection.attempts(), partitionState.crashTracker.attempts()));
    partitionState.batchBisection.succeeded(inFlightBatch.batch().size());
    partitionState.batchBisection.poisonRecordFound();
    var processedBatch = withDeadLetters(inFlightBatch, result, attempts);
    if (isTopicAvailable()) {
      transactions.add(partitionState, processedBatch);
    } else {
      partitionState.waitFor(
          WaitReason.DEAD_LETTER_TOPIC, inFlightBatch.firstRecord().offset(), null, context.now());
      waitingBatches.add(processedBatch);
    }
  }

  private void waitForDecision(PartitionState partitionState, InputRecord poison, String reason) {
    partitionState.waitFor(WaitReason.POISON_RECORD, poison.offset(), reason, context.now());
  }

  private ProcessedBatch withDeadLetters(
      InFlightBatch inFlightBatch, Result<?> result, int attempts) {
    boolean hasDeadLetterTopic = onPoison.deadLetterTopic() != null;
    var withoutOutput = new ArrayList<>(result.recordsWithoutOutput());
    var additionalRecords = new ArrayList<OutputRecord>();
    for (var rejectedRecord : result.rejectedRecords()) {
      metrics.recordPoisonRecord(rejectedRecord);
      if (hasDeadLetterTopic) {
        additionalRecords.add(deadLetter(rejectedRecord, attempts));
      }
      withoutOutput.add(
          new RecordWithoutOutput(
              rejectedRecord.record(),
              hasDeadLetterTopic ? RecordOutcome.DEAD_LETTERED : RecordOutcome.SKIPPED,
              "poison"));
    }
    additionalRecords.addAll(auditTrail.auditRecords(withoutOutput));
    return new ProcessedBatch(
        inFlightBatch,
        new Result<>(result.outputs(), withoutOutput, List.of(), result.state()),
        additionalRecords,
        true);
  }

  /**
   * Creates the dead letter of a poison record: its key and value, with headers that say where it
   * came from and why it failed. If it was too large, it only names its place in the input topic.
   */
  private OutputRecord deadLetter(RejectedRecord rejected, int attempts) {
    var record = rejected.record();
    var reason = rejected.reason();
    int typeLength = reason.indexOf(':');
    boolean includeBody = !deadLettersWithoutBody.contains(record.id());
    var body =
        record instanceof UnreadableRecords
            ? "unreadable"
            : includeBody ? "whole" : "left out because it is too large for this topic";
    var headers = new ArrayList<RecordHeader>(includeBody ? record.headers() : List.of());
    addHeader(headers, DeadLetterHeaders.PREFIX + "body", body);
    addHeader(headers, DeadLetterHeaders.STAGE, stage);
    addHeader(headers, DeadLetterHeaders.TOPIC, record.partition().topic());
    addHeader(headers, DeadLetterHeaders.PARTITION, record.partition().number());
    addHeader(headers, DeadLetterHeaders.OFFSET, record.offset());
    addHeader(headers, DeadLetterHeaders.PREFIX + "timestamp", record.timestamp());
    addHeader(headers, DeadLetterHeaders.PREFIX + "attempts", attempts);
    addHeader(
        headers,
        DeadLetterHeaders.PREFIX + "exception",
        typeLength > 0 ? reason.substring(0, typeLength) : "rejected");
    addHeader(
        headers,
        DeadLetterHeaders.PREFIX + "message",
        reason.substring(0, Math.min(reason.length(), MAX_MESSAGE_LENGTH)));
    var key = includeBody ? record.key() : null;
    var value = includeBody ? record.value() : null;
    // A header contains the original time. The retention must count from now, so that a person can
    // still read the record.
    return new OutputRecord(onPoison.deadLetterTopic(), key, value, headers, record, 0)
        .withTimestamp(OutputRecord.TIME_OF_WRITING);
  }

  private static void addHeader(List<RecordHeader> headers, String name, Object value) {
    headers.add(new RecordHeader(name, value.toString().getBytes(StandardCharsets.UTF_8)));
  }

  private boolean isTopicAvailable() {
    return onPoison.deadLetterTopic() == null
        || (topicExists && context.nanos() - topicCheckedAt < TOPIC_CHECK_VALID_FOR.toNanos());
  }

  /** Checks whether the dead-letter topic exists, if a batch waits for it. */
  public void checkDeadLetterTopic(long now) {
    if (!waitingBatches.isEmpty() && !checkingTopic && now - nextTopicCheckAt >= 0) {
      checkingTopic = true;
      context.request(
          () -> clients.topicExists(onPoison.deadLetterTopic()),
          (exists, failure) -> topicChecked(failure == null && exists));
    }
  }

  private void topicChecked(boolean exists) {
    var now = context.nanos();
    checkingTopic = false;
    nextTopicCheckAt = now + TOPIC_CHECK_INTERVAL.toNanos();
    topicExists = exists;
    topicCheckedAt = now;
    if (exists) {
      waitingBatches.forEach(this::commitWaiting);
      waitingBatches.clear();
    }
  }

  private void commitWaiting(ProcessedBatch processedBatch) {
    var running = partitions.findRunning(processedBatch.inFlight());
    running.ifPresent(
        partitionState -> {
          partitionState.stopWaiting();
          transactions.add(partitionState, processedBatch);
        });
  }

  /** Whether the dead-letter topic cannot be written. This concerns only one partition. */
  @Override
  public boolean isPartitionFailure(Transaction aborted, KafkaCallException failure) {
    return aborted.batches().stream().anyMatch(ProcessedBatch::hasPoisonRecord)
        && (failure.kind() == FailureKind.TOPIC_MISSING
            || failure.kind() == FailureKind.NOT_AUTHORIZED);
  }

  /**
   * If Kafka rejected a record of a transaction, its batches are processed in smaller parts until
   * the poison record is found. They must already be queued again.
   */
  @Override
  public void transactionAborted(Transaction aborted, KafkaCallException failure) {
    if (isPartitionFailure(aborted, failure)) {
      deadLettersRefused(aborted, failure.getMessage());
    } else if (failure instanceof OutputRecordRejectedException rejected) {
      outputRefused(aborted, rejected);
    }
  }

  private void deadLettersRefused(Transaction aborted, String reason) {
    // The topic is checked again before the next record.
    topicExists = false;
    nextTopicCheckAt = context.nanos() + TOPIC_CHECK_INTERVAL.toNanos();
    for (var processedBatch : aborted.batches()) {
      var inFlightBatch = processedBatch.inFlight();
      var assigned = partitions.find(inFlightBatch);
      assigned.ifPresent(
          partitionState -> {
            transactions.reprocess(partitionState);
            partitionState.batchBisection.processSingleRecords();
            if (inFlightBatch.batch().size() == 1) {
              refusedOutputs.put(inFlightBatch.firstRecord().id(), reason);
            }
          });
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
    partitionState.batchBisection.outputRefused();
    if (isSingleRecord) {
      refusedOutputs.put(source.id(), rejected.getMessage());
    }
    var deadLetterTopic = onPoison.deadLetterTopic();
    boolean isDeadLetter = deadLetterTopic != null && deadLetterTopic.equals(rejected.topic());
    if (isDeadLetter && !deadLettersWithoutBody.add(source.id())) {
      waitForDecision(partitionState, source, rejected.getMessage());
    }
  }
}

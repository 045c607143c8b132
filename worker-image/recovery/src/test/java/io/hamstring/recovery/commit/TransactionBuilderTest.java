package io.hamstring.recovery.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.recovery.client.GroupMembership;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.InFlightBatch;
import io.hamstring.recovery.partition.RecordFailure;
import io.hamstring.recovery.partition.TestPartitions;
import io.hamstring.recovery.simulation.SimulatedRecord;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when processed batches are committed. */
class TransactionBuilderTest {

  private static final Partition FIRST = new Partition("in", 0);
  private static final Partition SECOND = new Partition("in", 1);
  private static final GroupMembership MEMBER =
      new GroupMembership("group", 1, "member", null, null);

  private AssignedPartitions assignedPartitions = TestPartitions.create(100, false);
  private TransactionBuilder transactionBuilder = builder(GroupCommit.DEFAULT, true);
  private long nextOffset;
  private boolean isOnTrial;

  @ParameterizedTest
  @ValueSource(ints = {1, 2_000})
  void steadyTrafficHasOneCommitInEachInterval(int records) {
    assign(FIRST);
    committed(FIRST, records, 1_000);

    for (long due = 1_100; due < 2_000; due += 100) {
      addProcessedBatch(FIRST, records);
      assertThat(next(due - 11)).isEmpty();
      assertThat(transactionBuilder.lingerNanos(nanos(due - 11))).isEqualTo(nanos(1));
      assertThat(next(due - 10).orElseThrow().linger.isPaced()).isTrue();
      assertThat(transactionBuilder.lingerNanos(nanos(due - 10))).isEqualTo(nanos(10));
      transactionBuilder.transactionCommitted(nanos(due + 5));
    }
  }

  @Test
  void theFirstRecordAfterAPauseIsCommittedAtOnce() {
    assign(FIRST);
    committed(FIRST, 1, 1_000);
    addProcessedBatch(FIRST, 1);

    assertCommittedAtOnce(1_100);
  }

  @Test
  void aVersionOnTrialCommitsAtOnce() {
    assign(FIRST);
    committed(FIRST, 1, 1_000);
    addProcessedBatch(FIRST, 1);
    isOnTrial = true;

    assertCommittedAtOnce(1_001);
  }

  @Test
  void aFullMemoryIsFreedAtOnce() {
    assign(FIRST);
    committed(FIRST, 1, 1_000);
    addProcessedBatch(FIRST, 1);
    transactionBuilder.setMemoryFull(true);

    assertCommittedAtOnce(1_001);
  }

  @Test
  void aBacklogIsSentAtOnceAndCommittedWithTheInterval() {
    assign(FIRST);
    committed(FIRST, 1, 1_000);
    transactionBuilder.add(
        assignedPartitions.find(FIRST).orElseThrow(), processed(cut(FIRST, 1), new byte[200_000]));

    assertThat(next(1_001).orElseThrow().linger.isPaced()).isFalse();
    assertThat(transactionBuilder.lingerNanos(nanos(1_001))).isEqualTo(nanos(99));

    // It becomes full, which does not put off the next one.
    transactionBuilder.transactionCommitted(nanos(1_020));
    addProcessedBatch(FIRST, 1);
    assertThat(next(1_109)).isEmpty();
    assertThat(next(1_110)).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"100, 50", "200000, 100"})
  void afterASlowCommitOnlyABacklogGetsAWholeInterval(int waitingBytes, long millisToCommit) {
    assign(FIRST);
    committed(FIRST, 1, 0);
    addProcessedBatch(FIRST, 1);
    next(1_000).orElseThrow().close();
    addQuickBatch(waitingBytes);

    transactionBuilder.transactionCommitted(nanos(1_080));

    long shortlyBefore = 1_080 + millisToCommit - 5;
    assertThat(next(shortlyBefore)).isPresent();
    assertThat(transactionBuilder.lingerNanos(nanos(shortlyBefore))).isEqualTo(nanos(5));
  }

  @Test
  void aQuickStageRunsFourMebibytesAheadOfTheProducer() {
    assign(FIRST);
    committed(FIRST, 1, 0);
    addQuickBatch(3 << 20);
    var transaction = next(1_000).orElseThrow();
    assertThat(transactionBuilder.isFull()).isFalse();

    addQuickBatch(1 << 20);
    assertThat(transactionBuilder.isFull()).isTrue();

    transaction.takeAddedBatches().orElseThrow().forEach(transaction::batchSent);
    assertThat(transactionBuilder.isFull()).isFalse();
  }

  @Test
  void withSmallCallsItRunsOnlyTwoMebibytesAhead() {
    assign(FIRST);
    committed(FIRST, 1, 0);
    for (int call = 0; call < 3; call++) {
      addQuickBatch(512 << 10);
    }
    assertThat(transactionBuilder.isFull()).isFalse();

    addQuickBatch(512 << 10);
    assertThat(transactionBuilder.isFull()).isTrue();
  }

  private void addQuickBatch(int outputBytes) {
    transactionBuilder.add(
        assignedPartitions.find(FIRST).orElseThrow(),
        processed(cut(FIRST, 1), new byte[outputBytes]).asQuick());
  }

  private void assertCommittedAtOnce(long atMillis) {
    assertThat(next(atMillis)).isPresent();
    assertThat(transactionBuilder.lingerNanos(nanos(atMillis))).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void manyEmptyOutputsStopFurtherBatches() {
    assign(FIRST);
    var batch = cut(FIRST, 1);
    var result = new Result.Builder();
    for (int i = 0; i < 200_000; i++) {
      result.output("out", null, null, batch.firstRecord());
    }

    transactionBuilder.add(
        assignedPartitions.find(FIRST).orElseThrow(),
        new ProcessedBatch(batch, result.build(), List.of(), List.of()));

    assertThat(transactionBuilder.isFull()).isTrue();
  }

  @Test
  void asManyRecordsAsATransactionMayHaveAreCommittedWithoutDelay() {
    transactionBuilder = builder(new GroupCommit(true, 10, 1 << 20, Duration.ofMillis(100)), true);
    assign(FIRST);
    committed(FIRST, 1, 0);

    addProcessedBatch(FIRST, 10);

    assertThat(next(0)).isPresent();
  }

  @Test
  void aRefusedDeadLetterDoesNotWait() {
    assign(FIRST);
    committed(FIRST, 100, 1_000);

    transactionBuilder.add(assignedPartitions.find(FIRST).orElseThrow(), givenUp(cut(FIRST, 100)));
    assignedPartitions.find(FIRST).orElseThrow().failures().separateDeadLettersBefore(1_000);

    assertCommittedAtOnce(1_001);
  }

  @Test
  void theFirstOutputOfANewPartitionIsNotDelayed() {
    assign(FIRST);
    committed(FIRST, 1, 0);
    assign(SECOND);

    addProcessedBatch(FIRST, 1);
    assertThat(next(0)).isEmpty();
    addProcessedBatch(SECOND, 1);

    assertThat(next(0).orElseThrow().offsets()).containsKeys(FIRST, SECOND);
  }

  @Test
  void theLastOutputOfAPartitionThatDrainsIsNotDelayed() {
    assign(FIRST);
    committed(FIRST, 1, 0);
    addProcessedBatch(FIRST, 1);
    assertThat(next(0)).isEmpty();

    assignedPartitions.find(FIRST).orElseThrow().calls.revoke();

    assertThat(next(0)).isPresent();
  }

  @Test
  void withoutGroupCommitThereIsNoDelay() {
    transactionBuilder = builder(GroupCommit.OFF, true);
    assign(FIRST);
    committed(FIRST, 1, 0);

    addProcessedBatch(FIRST, 1);

    assertThat(next(0)).isPresent();
  }

  @Test
  void theMaximumDelayIsRespected() {
    transactionBuilder =
        builder(new GroupCommit(true, 50_000, 1 << 20, Duration.ofMillis(5)), true);
    assign(FIRST);
    committed(FIRST, 1, 0);

    addProcessedBatch(FIRST, 1);

    assertThat(next(1)).isPresent();
    assertThat(transactionBuilder.lingerNanos(nanos(1))).isEqualTo(nanos(4));
  }

  @Test
  void theFirstOutputOfANewPartitionDoesNotWaitForTheSecond() {
    var open = openTransaction(SECOND, 10);
    assign(FIRST);

    addProcessedBatch(FIRST, 1);
    addProcessedBatch(FIRST, 1);
    addProcessedBatch(SECOND, 1);

    assertThat(open.batches()).hasSize(2);
    assertThat(open.isOpen()).isFalse();
  }

  @Test
  void batchesAreAddedWhileTheTransactionIsWritten() {
    var open = openTransaction(FIRST, 10);
    assertThat(open.takeAddedBatches()).isPresent();

    addProcessedBatch(FIRST, 1);

    assertThat(open.takeAddedBatches().orElseThrow()).hasSize(1);
    assertThat(open.takenOffsets().get(FIRST).position()).isEqualTo(Position.at(31));
    assertThat(open.batches()).hasSize(2);
    transactionBuilder.transactionCommitted(0);
    assertThat(transactionBuilder.isEmpty()).isTrue();
    assertThat(assignedPartitions.find(FIRST).orElseThrow().offset.committed())
        .isEqualTo(Position.at(31));
  }

  @Test
  void laterBatchesGoIntoTheNextTransaction() {
    var open = openTransaction(FIRST, 10);
    open.takeAddedBatches();
    assertThat(open.takeAddedBatches()).isEmpty();

    addProcessedBatch(FIRST, 20);

    assertThat(open.batches()).hasSize(1);
    transactionBuilder.transactionCommitted(nanos(100));
    assertThat(next(200).orElseThrow().batches()).hasSize(1);
  }

  @Test
  void aFailedTransactionReturnsAllItsBatches() {
    openTransaction(FIRST, 10);
    addProcessedBatch(FIRST, 1);

    transactionBuilder.transactionFailed(0);

    assertThat(transactionBuilder.pending.abortedBatches()).hasSize(2);
    assertThat(transactionBuilder.pending.requeueAbortedBatches()).isZero();
    assertThat(next(1_000).orElseThrow().batches()).hasSize(2);
  }

  @Test
  void batchesWithoutOutputsAndTheirSuccessorsAreProcessedAgain() {
    transactionBuilder = builder(GroupCommit.OFF, false);
    var open = openTransaction(FIRST, 2);
    addProcessedBatch(FIRST, 1);
    assign(SECOND);
    addProcessedBatch(SECOND, 1);

    transactionBuilder.transactionFailed(0);

    assertThat(open.batches()).noneMatch(ProcessedBatch::hasOutputs);
    assertThat(transactionBuilder.pending.requeueAbortedBatches()).isZero();
    assertThat(next(0).orElseThrow().offsets()).containsOnlyKeys(SECOND);
    assertThat(
            TestPartitions.firstBatch(assignedPartitions.find(FIRST).orElseThrow(), 3)
                .batch()
                .records())
        .extracting(InputRecord::offset)
        .containsExactly(20L, 21L, 22L);
  }

  /** Its audit records are not kept either. */
  @Test
  void aBatchWithoutOutputRecordsIsAlsoProcessedAgain() {
    transactionBuilder = builder(GroupCommit.DEFAULT, false);
    openTransaction(FIRST, 2);

    transactionBuilder.transactionFailed(0);

    assertThat(transactionBuilder.pending.abortedBatches())
        .extracting(ProcessedBatch::outputCount)
        .containsExactly(0);
    assertThat(transactionBuilder.pending.requeueAbortedBatches()).isZero();
    assertThat(next(0)).isEmpty();
    assertThat(assignedPartitions.find(FIRST).orElseThrow().load().queued()).isEqualTo(2);
  }

  @Test
  void staleBatchesAreDropped() {
    transactionBuilder = builder(GroupCommit.DEFAULT, false);
    openTransaction(FIRST, 2);
    transactionBuilder.transactionFailed(0);
    assign(FIRST);

    assertThat(transactionBuilder.pending.requeueAbortedBatches()).isEqualTo(1);
    assertThat(assignedPartitions.find(FIRST).orElseThrow().load().queued()).isZero();
  }

  @Test
  void batchesWithPoisonRecordsKeepTheirOutputs() {
    transactionBuilder = builder(GroupCommit.DEFAULT, false);
    assign(FIRST);
    var poison = cut(FIRST, 1);
    transactionBuilder.add(assignedPartitions.find(FIRST).orElseThrow(), givenUp(poison));
    var alone = next(0).orElseThrow();

    transactionBuilder.transactionFailed(0);
    transactionBuilder.pending.requeueAbortedBatches();

    assertThat(next(0).orElseThrow().batches()).isEqualTo(alone.batches());
    assertThat(assignedPartitions.find(FIRST).orElseThrow().load().queued()).isZero();
  }

  @Test
  void aTransactionDropsOutputsThatCanBeRecomputed() {
    transactionBuilder = builder(GroupCommit.DEFAULT, false);
    assign(FIRST);
    transactionBuilder.add(
        assignedPartitions.find(FIRST).orElseThrow(), processed(cut(FIRST, 1), new byte[1]));

    var open = next(0).orElseThrow();

    assertThat(open.batches()).singleElement().extracting(ProcessedBatch::outputCount).isEqualTo(1);
    assertThat(open.batches().get(0).result().outputs()).isEmpty();
    var handedOver = open.takeAddedBatches().orElseThrow();
    assertThat(handedOver).singleElement().matches(ProcessedBatch::hasOutputs);
  }

  @Test
  void aTransactionGrowsUpToItsMaximumNumberOfRecords() {
    transactionBuilder = builder(new GroupCommit(true, 12, 1 << 20, Duration.ofMillis(100)), true);
    var open = openTransaction(FIRST, 10);

    addProcessedBatch(FIRST, 3);
    addProcessedBatch(FIRST, 1);

    assertThat(open.isOpen()).isFalse();
    assertThat(open.batches()).hasSize(1);
    transactionBuilder.transactionCommitted(0);
    assertThat(next(1_000).orElseThrow().batches()).hasSize(2);
  }

  @Test
  void aTransactionGrowsUpToItsMaximumSize() {
    transactionBuilder = builder(new GroupCommit(true, 100, 3, Duration.ofMillis(100)), true);
    var open = openTransaction(FIRST, 10);

    transactionBuilder.add(
        assignedPartitions.find(FIRST).orElseThrow(), processed(cut(FIRST, 1), new byte[4]));

    assertThat(open.isOpen()).isFalse();
    assertThat(open.batches()).hasSize(1);
  }

  @Test
  void aTransactionGrowsUpToItsMaximumDelay() {
    var open = openTransaction(FIRST, 10);
    next(199);
    assertThat(open.isOpen()).isTrue();
    next(200);

    addProcessedBatch(FIRST, 1);

    assertThat(open.batches()).hasSize(1);
  }

  @Test
  void aPartitionThatWaitsForACommitClosesTheTransaction() {
    var open = openTransaction(FIRST, 10);
    assignedPartitions.add(Set.of(SECOND), Instant.EPOCH);
    TestPartitions.locate(assignedPartitions.find(SECOND).orElseThrow(), 0);

    next(1);

    assertThat(open.isOpen()).isFalse();
  }

  @Test
  void aPoisonRecordSharesATransactionWhoseOffsetRemembersIt() {
    var open = openTransaction(FIRST, 10);
    var poison = cut(FIRST, 1);

    transactionBuilder.add(assignedPartitions.find(FIRST).orElseThrow(), givenUp(poison));
    addProcessedBatch(FIRST, 1);

    assertThat(open.batches()).hasSize(3);
    assertThat(OffsetMetadata.parse(open.offsets().get(FIRST).metadata()).lookBackFrom())
        .isEqualTo(poison.lastOffset() + 1);
  }

  @Test
  void aPoisonRecordHasItsOwnTransactionAfterARefusal() {
    var open = openTransaction(FIRST, 10);
    assignedPartitions.find(FIRST).orElseThrow().failures().separateDeadLettersBefore(1_000);
    var poison = cut(FIRST, 1);

    transactionBuilder.add(assignedPartitions.find(FIRST).orElseThrow(), givenUp(poison));

    assertThat(open.batches()).hasSize(1);
    transactionBuilder.transactionCommitted(0);
    var alone = next(1_000).orElseThrow();
    assertThat(alone.batches()).hasSize(1);
    addProcessedBatch(FIRST, 1);
    assertThat(alone.batches()).hasSize(1);
  }

  @Test
  void withoutGroupCommitATransactionDoesNotGrow() {
    transactionBuilder = builder(GroupCommit.OFF, true);
    var open = openTransaction(FIRST, 1);

    addProcessedBatch(FIRST, 1);

    assertThat(open.batches()).hasSize(1);
  }

  @Test
  void withoutGroupCommitATransactionWithOnlyPositionsDoesNotGrow() {
    transactionBuilder = builder(GroupCommit.OFF, true);
    assign(FIRST);
    TestPartitions.fetch(assignedPartitions.find(FIRST).orElseThrow(), List.of(), 5);
    var open = next(10_000).orElseThrow();
    assign(SECOND);

    addProcessedBatch(SECOND, 1);

    assertThat(open.offsets()).containsOnlyKeys(FIRST);
    assertThat(open.batches()).isEmpty();
  }

  @Test
  void aNewGenerationIsUsedForTheCommit() {
    var open = openTransaction(FIRST, 10);
    var later = new GroupMembership("group", 2, "member", null, null);

    transactionBuilder.nextTransaction(later, 0);

    assertThat(open.membership()).isEqualTo(later);
  }

  @Test
  void aNewGenerationCanRetryARefusedCommit() {
    var open = openTransaction(FIRST, 10);
    open.membership();
    var later = new GroupMembership("group", 2, "member", null, null);
    transactionBuilder.nextTransaction(later, 0);

    transactionBuilder.transactionFailed(0);

    assertThat(transactionBuilder.pending.mayRetryCommit(MEMBER)).isFalse();
    assertThat(transactionBuilder.pending.mayRetryCommit(later)).isTrue();
  }

  @Test
  void aNewGenerationIsNotUsedIfAPartitionWasLost() {
    var open = openTransaction(FIRST, 10);
    assign(SECOND);
    assignedPartitions.remove(Set.of(FIRST));
    assign(FIRST);
    transactionBuilder.dropStaleBatches();

    transactionBuilder.nextTransaction(new GroupMembership("group", 2, "member", null, null), 0);
    addProcessedBatch(SECOND, 1);

    assertThat(open.membership()).isEqualTo(MEMBER);
    assertThat(open.batches()).hasSize(1);
  }

  @Test
  void batchesOfDifferentEpochsDoNotShareATransaction() {
    var open = openTransaction(FIRST, 10);
    assignedPartitions.remove(Set.of(FIRST));
    assign(FIRST);

    addProcessedBatch(FIRST, 1);

    assertThat(open.batches()).hasSize(1);
    assertThat(open.isOpen()).isFalse();
  }

  @Test
  void aPartitionWithSingleRecordsClosesTheTransaction() {
    assign(FIRST);
    assignedPartitions.find(FIRST).orElseThrow().calls.commitSingly();
    addProcessedBatch(FIRST, 1);

    assertThat(next(0).orElseThrow().isOpen()).isFalse();
  }

  @Test
  void twentyThousandRecordsCanWait() {
    assign(FIRST);
    for (int batch = 1; batch < 200; batch++) {
      addProcessedBatch(FIRST, 100);
    }
    assertThat(transactionBuilder.isFull()).isFalse();
    addProcessedBatch(FIRST, 100);

    assertThat(transactionBuilder.isFull()).isTrue();
  }

  @Test
  void eightMebibytesCanWait() {
    assign(FIRST);
    for (int batch = 1; batch < 8; batch++) {
      transactionBuilder.add(
          assignedPartitions.find(FIRST).orElseThrow(),
          processed(cut(FIRST, 1), new byte[1 << 20]));
    }
    assertThat(transactionBuilder.isFull()).isFalse();
    transactionBuilder.add(
        assignedPartitions.find(FIRST).orElseThrow(), processed(cut(FIRST, 1), new byte[1 << 20]));

    assertThat(transactionBuilder.isFull()).isTrue();
  }

  @Test
  void aTransactionBeforeARevocationDoesNotGrow() {
    assign(FIRST);
    assign(SECOND);

    var transaction =
        transactionBuilder.revocationTransaction(Set.of(FIRST), false, MEMBER, 0).orElseThrow();
    addProcessedBatch(SECOND, 1);

    assertThat(transaction.batches()).isEmpty();
  }

  private TransactionBuilder builder(GroupCommit groupCommit, boolean keepsOutputs) {
    return new TransactionBuilder(
        groupCommit,
        keepsOutputs,
        assignedPartitions,
        new PendingBatches(assignedPartitions, (partition, position) -> {}),
        partition -> isOnTrial);
  }

  private Transaction openTransaction(Partition partition, int records) {
    assign(partition);
    committed(partition, 20, 0);
    addProcessedBatch(partition, records);
    return next(100).orElseThrow();
  }

  private void assign(Partition partition) {
    assignedPartitions.add(Set.of(partition), Instant.EPOCH);
    TestPartitions.run(assignedPartitions.find(partition).orElseThrow(), 0);
  }

  private void committed(Partition partition, int records, long atMillis) {
    addProcessedBatch(partition, records);
    assertThat(next(atMillis)).isPresent();
    transactionBuilder.transactionCommitted(nanos(atMillis));
  }

  private void addProcessedBatch(Partition partition, int records) {
    transactionBuilder.add(
        assignedPartitions.find(partition).orElseThrow(), processed(cut(partition, records)));
  }

  private InFlightBatch cut(Partition partition, int records) {
    var batch = new ArrayList<InputRecord>();
    for (int i = 0; i < records; i++) {
      batch.add(new SimulatedRecord(partition, nextOffset++, new byte[0]));
    }
    var partitionState = assignedPartitions.find(partition).orElseThrow();
    TestPartitions.fetch(partitionState, batch, nextOffset);
    return TestPartitions.firstBatch(partitionState, records);
  }

  private static ProcessedBatch processed(InFlightBatch inFlightBatch) {
    return new ProcessedBatch(inFlightBatch, new Result.Builder().build(), List.of(), List.of());
  }

  private static ProcessedBatch processed(InFlightBatch inFlightBatch, byte[] output) {
    var result =
        new Result.Builder().output("out", null, output, inFlightBatch.batch().records().get(0));
    return new ProcessedBatch(inFlightBatch, result.build(), List.of(), List.of());
  }

  private Optional<Transaction> next(long atMillis) {
    return transactionBuilder.nextTransaction(MEMBER, nanos(atMillis));
  }

  private static long nanos(long millis) {
    return Duration.ofMillis(millis).toNanos();
  }

  private static ProcessedBatch givenUp(InFlightBatch batch) {
    var failure = new RecordFailure(batch.firstRecord(), "bad", null, 1);
    return new ProcessedBatch(batch, new Result.Builder().build(), List.of(), List.of(failure));
  }
}

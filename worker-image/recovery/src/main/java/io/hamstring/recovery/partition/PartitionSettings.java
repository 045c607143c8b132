package io.hamstring.recovery.partition;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.stage.OffsetStoringProcessor;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.DueProcessor;
import java.time.Duration;
import java.util.Optional;

/**
 * How the records of each partition are divided into calls.
 *
 * @param targetBatchTime batches grow beyond their size until one takes this long; zero if they
 *     must not grow
 * @param allowsPartialBatches whether a batch can start before it is full or its timeout expires
 * @param hasKeyLanes whether records are ordered per key instead of per partition ({@code
 *     parallelRecords})
 * @param isBlocking whether calls run on processing threads, because they may wait for something
 * @param oldestFirst whether the partition with the oldest record comes next
 * @param storesDeliveries whether each offset says how far the stage has delivered its records
 * @param hasLookBack whether earlier records are replayed to fill the state
 * @param checksPartitionCount whether added input partitions block the stage. This applies to the
 *     stores of custom stages and sorts. The state of other built-in stages covers only the recent
 *     past.
 * @param threads how many calls the worker runs at the same time
 * @param dueWork supplies the stage's due work. The loop asks for it several times per turn.
 */
public record PartitionSettings(
    String group,
    int batchSize,
    Duration batchTimeout,
    Duration targetBatchTime,
    boolean allowsPartialBatches,
    boolean hasKeyLanes,
    boolean isBlocking,
    boolean oldestFirst,
    boolean storesDeliveries,
    boolean hasLookBack,
    boolean checksPartitionCount,
    int threads,
    OnPoison onPoison,
    DueProcessor.Wrapper dueWork) {

  /** Only the worker applies this default, so that it is not part of a stage's version. */
  private static final int DEFAULT_MAX_CONSECUTIVE = 100;

  /** Derives the settings from the worker's configuration and the stage's requirements. */
  public static PartitionSettings of(
      WorkerSettings settings, StageProcessor<?> processor, GroupCommit groupCommit) {
    var stage = settings.stage();
    var stageLimits =
        new BatchLimits(processor.batchSize().orElse(null), processor.batchTimeout().orElse(null));
    var batch = settings.effectiveBatchLimits(stageLimits);
    boolean hasStageLimits = stageLimits.size() != null || stageLimits.timeout() != null;
    // With group commit, several batches share a transaction, so small batches are cheap. A batch
    // then waits for more records only if the user has configured a timeout, or the stage sets its
    // own batch size or timeout.
    boolean hasOwnTimeout =
        !batch.timeout().isZero()
            && !batch.timeout().equals(BatchSettings.DEFAULT_LIMITS.timeout());
    boolean hasKeyLanes = stage.recordLimits().isParallel();
    boolean mayGrow = batch.hasDefaultSize() && !hasKeyLanes;
    var due = DueProcessor.of(processor);
    return new PartitionSettings(
        stage.group(),
        batch.size(),
        // Parallel records start one by one, so there is no batch to wait for.
        hasKeyLanes ? Duration.ZERO : batch.timeout(),
        processor.targetBatchTime().filter(_ -> mayGrow).orElse(Duration.ZERO),
        groupCommit.enabled() && !hasStageLimits && !hasOwnTimeout,
        hasKeyLanes,
        hasKeyLanes || !processor.isNonBlocking(),
        !hasKeyLanes && (stage.oldestFirst() || stage.type() == StageType.LOGSERVER),
        processor instanceof OffsetStoringProcessor,
        processor.lookBack() > 0,
        due.isPresent() || (stage.isCustom() && processor.initialState() instanceof StateSnapshot),
        hasKeyLanes ? stage.recordLimits().parallelRecords() : stage.concurrency(),
        stage.onPoison(),
        processor instanceof DueProcessor.Wrapper wrapper ? wrapper : () -> due);
  }

  /** The stage's due work. A sidecar has some only once it has announced timers. */
  public Optional<DueProcessor> dueProcessor() {
    return dueWork.dueProcessor();
  }

  /** See {@link DueProcessor#lateness}; zero if the stage has no due work. */
  public Duration lateness() {
    return dueProcessor().map(DueProcessor::lateness).orElse(Duration.ZERO);
  }

  /**
   * The {@code onPoison.maxConsecutive} limit for a partition, or 0 for none. The dead-letter topic
   * has no limit, because reprocessed dead letters may all fail again.
   */
  int maxConsecutive(Partition partition) {
    return hasDeadLetters(partition) ? 0 : maxConsecutive();
  }

  /** {@code onPoison.maxConsecutive} or its default. */
  public int maxConsecutive() {
    return onPoison.maxConsecutive() == 0 ? DEFAULT_MAX_CONSECUTIVE : onPoison.maxConsecutive();
  }

  /** Whether a poison record is dead-lettered or skipped, instead of blocking its partition. */
  public boolean givesUpRecords() {
    return onPoison.deadLetterTopic() != null || onPoison.then() == OnPoison.Then.SKIP;
  }

  /** Whether the records of this partition are dead letters that the stage reprocesses. */
  boolean hasDeadLetters(Partition partition) {
    return partition.topic().equals(onPoison.deadLetterTopic());
  }

  /** Whether batches can grow beyond the configured batch size. */
  public boolean growsBatches() {
    return !targetBatchTime.isZero();
  }

  /**
   * The size of the first batch. It is 1 if partial batches are allowed, so that the first output
   * is written early.
   */
  public int firstBatchSize() {
    return allowsPartialBatches ? 1 : batchSize;
  }
}

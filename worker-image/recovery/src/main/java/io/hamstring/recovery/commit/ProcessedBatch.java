package io.hamstring.recovery.commit;

import io.hamstring.recovery.client.HeapSize;
import io.hamstring.recovery.partition.InFlightBatch;
import io.hamstring.recovery.partition.RecordFailure;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateSnapshot;
import java.util.List;

/**
 * A processed batch that waits for its commit.
 *
 * @param additionalRecords dead letters and audit records, which are written with its outputs
 * @param failures why its poison records have failed; they are freed with the outputs
 * @param isQuick whether it costs so little to repeat that its transaction need not keep it
 * @param hasOutputs whether its output records are still in memory
 * @param outputBytes the memory of all output records, dead letters and audit records
 * @param retainedBytes further memory that the previous state keeps in use until the commit
 */
public record ProcessedBatch(
    InFlightBatch inFlight,
    Result<?> result,
    List<OutputRecord> additionalRecords,
    List<RecordFailure> failures,
    boolean hasPoisonRecord,
    boolean isQuick,
    boolean hasOutputs,
    int outputCount,
    long outputBytes,
    long retainedBytes) {

  /** Roughly the memory of an exception. */
  public static final long FAILURE_BYTES = 2_048;

  public ProcessedBatch(
      InFlightBatch inFlightBatch,
      Result<?> result,
      List<OutputRecord> additionalRecords,
      List<RecordFailure> failures) {
    this(
        inFlightBatch,
        result,
        additionalRecords,
        failures,
        !failures.isEmpty(),
        false,
        true,
        result.outputs().size(),
        outputBytesOf(result) + additionalBytes(additionalRecords, failures),
        0);
  }

  private static long additionalBytes(List<OutputRecord> records, List<RecordFailure> failures) {
    long bytes = failures.size() * FAILURE_BYTES;
    for (var record : records) {
      bytes += HeapSize.of(record);
    }
    return bytes;
  }

  public ProcessedBatch asQuick() {
    return new ProcessedBatch(
        inFlight,
        result,
        additionalRecords,
        failures,
        hasPoisonRecord,
        true,
        hasOutputs,
        outputCount,
        outputBytes,
        retainedBytes);
  }

  /**
   * What the record limits of transactions count: the input records, or the outputs of due work.
   */
  int records() {
    return inFlight.isDueWork() ? Math.max(1, outputCount) : inFlight.batch().size();
  }

  /** The memory of the outputs and state changes. */
  long memory() {
    return outputBytes + retainedBytes;
  }

  /** The memory of a quick batch's records and outputs; 0 for other batches. */
  long quickBytes() {
    return isQuick ? inFlight.bytes() + outputBytes : 0;
  }

  /**
   * A copy without output records, to save memory. A quick batch also loses its inputs and state.
   */
  ProcessedBatch withoutOutputs() {
    var remaining =
        new Result<>(
            List.of(),
            result.recordsWithoutOutput(),
            result.rejectedRecords(),
            isQuick ? null : (Object) result.state());
    return new ProcessedBatch(
        isQuick ? inFlight.withoutRecords() : inFlight,
        remaining,
        List.of(),
        List.of(),
        hasPoisonRecord,
        isQuick,
        false,
        outputCount,
        outputBytes,
        retainedBytes);
  }

  /** Counts the changes of a state store as output, for the limits of transactions and memory. */
  ProcessedBatch withChangesSince(Object stateBefore) {
    if (stateBefore instanceof StateSnapshot before
        && result.state() instanceof StateSnapshot after) {
      long changed = after.totals().changedBytes() - before.totals().changedBytes();
      // A key that changes often is kept and written only once.
      long kept = Math.min(changed, before.totals().bytes() + after.totals().bytes());
      return new ProcessedBatch(
          inFlight,
          result,
          additionalRecords,
          failures,
          hasPoisonRecord,
          isQuick,
          hasOutputs,
          outputCount,
          outputBytes + kept,
          Math.max(0, after.memoryRetainedBy(before) - kept));
    }
    return this;
  }

  /** The size of the output records, as the limits of transactions and memory count it. */
  public static long outputBytesOf(Result<?> result) {
    long bytes = 0;
    for (var output : result.outputs()) {
      bytes += HeapSize.of(output);
    }
    return bytes;
  }
}

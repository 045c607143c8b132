package io.hamstring.recovery.client;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;

/**
 * Takes the place of records that the client cannot read, because their batch is corrupt or too
 * large for the heap. It blocks its partition.
 *
 * @param offset offset of the first unreadable record
 * @param endOffset offset after the last one
 * @param timestamp when the batch was found
 * @param cause {@link ProblemCode#CORRUPT_BATCH} or {@link ProblemCode#OVERSIZED_BATCH}
 * @param reason why the batch cannot be read
 */
public record UnreadableRecords(
    Partition partition,
    long offset,
    long endOffset,
    long timestamp,
    ProblemCode cause,
    String reason)
    implements InputRecord {

  @Override
  public byte[] key() {
    return null;
  }

  @Override
  public byte[] value() {
    return null;
  }
}

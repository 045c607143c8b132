package io.hamstring.recovery.state;

import io.hamstring.contract.DurationFormat;
import io.hamstring.stage.InputRecord;
import java.time.Duration;

/**
 * Estimates the state memory that a sort requires to continue with a full buffer.
 *
 * @param usedBytes the memory of all the worker's buffers
 * @param earliest the lowest timestamp in the blocked partition's buffer, or {@code Long.MAX_VALUE}
 * @param next the record that does not fit
 * @param waitingRecords the number of records from {@code next} to the end of the partition
 */
record FullBuffer(
    long usedBytes, long earliest, Duration lateness, InputRecord next, long waitingRecords) {

  /** The memory and the remedy, as sentences. */
  String describeNeed() {
    long span = earliest == Long.MAX_VALUE ? 0 : next.timestamp() - earliest;
    if (span > 0 && span < lateness.toMillis()) {
      return "At this rate, the records of one lateness interval (%s) require about %d MiB; increase the worker's memory, or decrease lateness"
          .formatted(
              DurationFormat.format(lateness),
              mebibytes((double) usedBytes * lateness.toMillis() / span));
    }
    return "The input's progress does not release any record yet, and buffering this partition to its end requires about %d MiB; increase the worker's memory"
        .formatted(mebibytes(usedBytes + (double) waitingRecords * next.size()));
  }

  private static long mebibytes(double bytes) {
    return (long) Math.ceil(bytes / (1 << 20));
  }
}

package io.hamstring.jdbc.sink;

import io.hamstring.jdbc.offsets.Fingerprint;
import io.hamstring.stage.InputLog;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.ProcessorUnavailableException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Compares a partition's stored {@link Fingerprint} with the record that Kafka has at its offset,
 * before records are skipped as already applied.
 */
final class FingerprintCheck {

  private final Supplier<Optional<InputLog>> log;

  /**
   * The latest successful comparison, or null. It covers only records from {@code offset} on,
   * because records that are read once more can come from another restore.
   */
  private volatile Accepted accepted;

  /** The fingerprint of the latest comparison if it has failed, and otherwise null. */
  private volatile Fingerprint mismatch;

  private record Accepted(Fingerprint stored, long offset) {}

  /**
   * @param log empty for a sink that runs without a worker
   */
  FingerprintCheck(Supplier<Optional<InputLog>> log) {
    this.log = log;
  }

  /**
   * Compares without asking Kafka, and fails if the record differs.
   *
   * @return false if {@link #compareWithLog} has to decide, because the record is not among these
   */
  boolean compare(InputPosition position, Fingerprint stored, List<? extends InputRecord> records)
      throws ProcessorUnavailableException {
    long first = records.getFirst().offset();
    var same = records.stream().filter(record -> record.offset() == stored.offset()).findFirst();
    if (same.isPresent()) {
      decide(position, stored, first, Fingerprint.of(same.get()).equals(stored));
      return true;
    }
    var known = accepted;
    return log.get().isEmpty()
        || (known != null && known.stored().equals(stored) && known.offset() <= first);
  }

  /**
   * Reads the record from Kafka, and fails if it differs. Call it outside a database transaction.
   */
  void compareWithLog(InputPosition position, Fingerprint stored, long first)
      throws ProcessorUnavailableException, InterruptedException {
    boolean isAccepted =
        switch (log.get().orElseThrow().read(position.partition(), stored.offset())) {
          case InputLog.Committed(var record) -> Fingerprint.of(record).equals(stored);
          case InputLog.NoRecord.NEVER_COMMITTED -> false;
          case InputLog.NoRecord.REMOVED -> true;
        };
    decide(position, stored, first, isAccepted);
  }

  private void decide(InputPosition position, Fingerprint stored, long first, boolean isAccepted)
      throws ProcessorUnavailableException {
    accepted = isAccepted ? new Accepted(stored, first) : null;
    mismatch = isAccepted ? null : stored;
    if (!isAccepted) {
      throw new ProcessorUnavailableException(describe(position, stored), null);
    }
  }

  void passed(long nextOffset) {
    var known = accepted;
    if (known != null) {
      accepted = new Accepted(known.stored(), nextOffset);
    }
  }

  Optional<Fingerprint> mismatch() {
    return Optional.ofNullable(mismatch);
  }

  static String describe(InputPosition position, Fingerprint stored) {
    return ("The database is ahead of Kafka: offset %d of %s no longer contains the record that was"
            + " applied from it, so new records have reused offsets. The partition waits. Find the"
            + " first new records by time, and set the rows of the group %s as the manual describes"
            + " in backup.md#set-sql-offsets-if-producers-started-first")
        .formatted(stored.offset(), position.partition(), position.group());
  }
}

package io.hamstring.jdbc.sink;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.jdbc.dialect.Dialect;
import io.hamstring.jdbc.dialect.SqlFailures;
import io.hamstring.jdbc.dialect.SqlMessages;
import io.hamstring.jdbc.offsets.Fingerprint;
import io.hamstring.jdbc.offsets.Fingerprints;
import io.hamstring.jdbc.offsets.Gap;
import io.hamstring.jdbc.offsets.PartitionKey;
import io.hamstring.jdbc.offsets.Rejection;
import io.hamstring.jdbc.offsets.SinkTables;
import io.hamstring.jdbc.offsets.StoredOffset;
import io.hamstring.jdbc.offsets.Truncation;
import io.hamstring.jdbc.offsets.TruncationMarks;
import io.hamstring.jdbc.offsets.UnappliedOffsets;
import io.hamstring.jdbc.transaction.EndedTransactionException;
import io.hamstring.jdbc.transaction.Transaction;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputLog;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.Result;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the records of one partition, in transactions that also update the partition's row in the
 * offset table. That row is locked and determines which records are new, so concurrent owners
 * cannot write a record twice.
 *
 * <p>Each transaction begins with a single update that succeeds only if the row is at the batch's
 * first offset. One statement is used because each extra round trip costs about a tenth of the
 * throughput.
 *
 * <p>The same transaction stores a {@link Fingerprint} of its last record. Records are skipped as
 * already applied only after a {@link FingerprintCheck}.
 *
 * <p>If the row is behind the batch, the offsets in between are stored as rejected, because the
 * worker may have dead-lettered or skipped a record there. If the worker dies before the dead
 * letter is committed to Kafka, the next owner then knows that the record was not written.
 *
 * <p>If {@link Dialect#takesSnapshotAtFirstRead}, the sink must not perform a non-locking read
 * before the writer runs in the same transaction.
 */
public final class PartitionWriter {

  private static final Logger LOG = LoggerFactory.getLogger(PartitionWriter.class);

  private final TransactionRunner transactions;
  private final BatchWriter writer;
  private final boolean takesSingleRecords;
  private final SinkTables tables;
  private final PartitionKey key;
  private final UnappliedOffsets unapplied;
  private final Fingerprints fingerprints;
  private final FingerprintCheck check;

  /**
   * The progress that this process has committed to the database. Kafka's offset catches up only
   * with the next Kafka transaction.
   */
  private volatile Written written = new Written(0, 0);

  /** The lowest offset that this process has passed to the writer. */
  private final AtomicLong firstApplied = new AtomicLong(Long.MAX_VALUE);

  private volatile TransactionSize size = TransactionSize.FIRST;

  private record Written(long rewindNumber, long nextOffset) {}

  /**
   * Offsets that must still be stored as unapplied, from the offset of {@code row} up to {@code
   * offset}. {@link UnappliedOffsets#passOver} stores them after the user's writer has run.
   */
  private record Postponed(StoredOffset row, long offset) {}

  /** Which records share a transaction. */
  public enum Grouping {
    WHOLE_BATCH,
    ABOUT_A_SECOND,
    SINGLE_RECORDS
  }

  public PartitionWriter(
      TransactionRunner transactions,
      BatchWriter writer,
      boolean takesSingleRecords,
      SinkTables tables,
      PartitionKey key,
      Supplier<Optional<InputLog>> log) {
    this.transactions = transactions;
    this.writer = writer;
    this.takesSingleRecords = takesSingleRecords;
    this.tables = tables;
    this.key = key;
    this.unapplied = new UnappliedOffsets(tables, key);
    this.fingerprints = new Fingerprints(tables, key);
    this.check = new FingerprintCheck(log);
  }

  /**
   * Applies the records that are new, until a transaction fails or {@code shouldStop} returns true.
   */
  public PartialResult<Void> write(Batch batch, Grouping grouping, BooleanSupplier shouldStop)
      throws InterruptedException {
    var records = batch.records();
    var result = new Result.Builder();
    int done = 0;
    do {
      // Within a batch, any gap between two records contains only transaction markers.
      long first = done == 0 ? records.getFirst().offset() : records.get(done - 1).offset() + 1;
      var attempt =
          new Attempt(batch.position(), first, records.subList(done, records.size()), grouping);
      try {
        commit(attempt).addTo(result, attempt.taken());
      } catch (InterruptedException cancelled) {
        throw cancelled;
      } catch (Exception failure) {
        int failed = Math.max(1, attempt.end);
        return new PartialResult<>(result.build(), done, outcomeOf(attempt, failure), failed);
      }
      done += attempt.end;
    } while (done == 0 || (done < records.size() && !shouldStop.getAsBoolean()));
    return new PartialResult<>(result.build(), done, null);
  }

  private Delivery commit(Attempt attempt) throws Exception {
    long startedAt = System.nanoTime();
    var delivery = transactions.write(attempt.records.getFirst(), writer, attempt::run);
    if (attempt.end > 0) {
      size = size.after(attempt.applied, System.nanoTime() - startedAt);
      written =
          new Written(attempt.position.rewind().number(), attempt.taken().getLast().offset() + 1);
      unapplied.passed(written.nextOffset());
      check.passed(written.nextOffset());
    } else if (attempt.toCompare != null) {
      check.compareWithLog(
          attempt.position, attempt.toCompare, attempt.records.getFirst().offset());
    }
    return delivery;
  }

  /** Describes why the partition is blocked, if a fingerprint that still counts did not match. */
  public Optional<String> findMismatch(InputPosition position) throws SQLException {
    var mismatch = check.mismatch();
    if (mismatch.isEmpty()) {
      return Optional.empty();
    }
    return transactions
        .withoutFramework(
            transaction -> {
              var connection = transaction.connection();
              var row =
                  tables
                      .offsets()
                      .read(connection, key)
                      .map(read -> read.after(position.rewind()))
                      .filter(read -> read.nextOffset() > position.committedOffset());
              return row.isEmpty()
                  ? Optional.<Fingerprint>empty()
                  : fingerprints.find(connection, row.get());
            })
        .filter(mismatch.get()::equals)
        .map(stored -> FingerprintCheck.describe(position, stored));
  }

  /** Translates the failure of an attempt to an exception of the stage API. */
  private Exception outcomeOf(Attempt attempt, Exception failure) {
    if (failure instanceof EndedTransactionException) {
      return stop(attempt);
    }
    if (!attempt.mayBlameRecord) {
      return SqlFailures.unavailable(failure);
    }
    var outcome = SqlFailures.outcomeOf(failure);
    if (outcome instanceof ProcessorUnavailableException) {
      // The worker logs only the message of an outage, which omits what may quote a record.
      SqlFailures.find(SQLException.class, failure)
          .map(SqlMessages::whole)
          .filter(whole -> !String.valueOf(outcome.getMessage()).contains(whole))
          .ifPresent(whole -> LOG.warn("cannot write {}: {}", key.lockName(), whole));
    }
    if (attempt.end == 1) {
      unapplied.failed(attempt.records.getFirst().offset(), SqlFailures.reasonOf(outcome));
    }
    return outcome;
  }

  /**
   * Advances the offset row past dead-lettered or skipped records. Normally the next batch does
   * that, but none may arrive, and a dead letter cannot be replayed until the row is past its
   * offset. Does nothing while the database is missing delivered records.
   */
  public void passGivenUp(Connection connection, InputPosition position)
      throws SQLException, ProcessorUnavailableException {
    long end = Math.min(position.givenUpOffset(), position.committedOffset());
    if (end == 0) {
      return;
    }
    var seen = tables.offsets().read(connection, key);
    if (seen.filter(row -> end <= row.nextOffset()).isPresent()
        || Gap.between(seen, position, Math.min(end, deliveredOffset(position, seen)))
            .isPresent()) {
      return;
    }
    var row = lockRow(connection, position, end);
    if (row.nextOffset() < end) {
      long lastRejection = unapplied.passOver(connection, position, row, end);
      tables.offsets().update(connection, key, row.at(end, lastRejection));
      fingerprints.follow(connection, row, end);
      unapplied.passed(end);
    }
  }

  /**
   * Blocks the partition after one of the writer's statements committed or rolled back the
   * transaction. A retry could apply some of the transaction's records twice. This method therefore
   * stores a rejection for them, and advances the offset row past them.
   *
   * <p>The end of the transaction unlocked the row, so another owner may have advanced it further.
   * In that case the row keeps its offset, and the rejection also covers the other owner's records.
   * The manual repair that the error describes reprocesses those records too.
   */
  private ProcessorUnavailableException stop(Attempt attempt) {
    var position = attempt.position;
    var records = attempt.taken();
    long first = records.getFirst().offset();
    var stop = new Rejection(first, records.getLast().offset(), EndedTransactionException.REASON);
    try {
      stop =
          transactions.withoutFramework(
              transaction -> {
                var connection = transaction.connection();
                var row = lockRow(connection, position, first);
                var passed =
                    row.hasPassed(records.getLast()) ? row : row.passing(records.getLast(), -1);
                long end = passed.nextOffset();
                var stored = new Rejection(first, end - 1, EndedTransactionException.REASON);
                // The rejections for the offsets before these records may have been deferred until
                // after the writer. Store them now, because the writer's statement may have
                // committed the offset row without them.
                var from =
                    attempt.postponed == null
                        ? row
                        : StoredOffset.resetTo(
                            attempt.postponed.row().nextOffset(), position.rewind());
                unapplied.passOver(connection, position, from, first);
                tables.rejections().add(connection, key, stored);
                tables.offsets().update(connection, key, passed.at(end, stored.lastOffset()));
                fingerprints.follow(connection, row, end);
                return stored;
              });
    } catch (SQLException | ProcessorUnavailableException failure) {
      LOG.error("cannot store that a statement has ended the transaction of {}", stop, failure);
    }
    return EndedTransactionException.stopAt(stop, position.partition().toString(), tables);
  }

  /**
   * Locks the offset row. Fails if the database is missing delivered records before {@code offset}.
   */
  private StoredOffset lockRow(Connection connection, InputPosition position, long offset)
      throws ProcessorUnavailableException, SQLException {
    return requireRow(connection, tables.offsets().lock(connection, key), position, offset);
  }

  /**
   * Like {@link #lockRow}, for a row that was already locked or found missing. Inserts a missing
   * row.
   */
  private StoredOffset requireRow(
      Connection connection, Optional<StoredOffset> row, InputPosition position, long offset)
      throws ProcessorUnavailableException, SQLException {
    long delivered = Math.min(offset, deliveredOffset(position, row));
    var gap = Gap.between(row, position, delivered);
    if (gap.isPresent()) {
      throw ProblemCode.DATABASE_BEHIND.attachTo(
          new ProcessorUnavailableException(Gap.describe(List.of(gap.get())), null));
    }
    if (row.isPresent()) {
      return row.get().after(position.rewind());
    }
    long start = Math.min(offset, Gap.startWithoutRow(position, delivered).orElse(0));
    tables.offsets().insert(connection, key, position.partition().topic(), start);
    return StoredOffset.resetTo(start, position.rewind());
  }

  /**
   * The offset after the last delivered record. This includes the records that this process has
   * written but not yet committed to Kafka, unless a rewind or a log truncation has happened since.
   */
  private long deliveredOffset(InputPosition position, Optional<StoredOffset> row) {
    var own = written;
    boolean isCurrent =
        own.rewindNumber() == position.rewind().number()
            && row.filter(StoredOffset::isReset).isEmpty();
    return Math.max(position.deliveredOffset(), isCurrent ? own.nextOffset() : 0);
  }

  /**
   * One database transaction, which covers a prefix of {@code records}. The records of that prefix
   * are either all new, or all already processed.
   */
  private final class Attempt {

    private final InputPosition position;
    private final List<? extends InputRecord> records;
    private final Grouping grouping;
    private final Set<Long> leftOut = new HashSet<>();

    /** The offset at which the partition's row is expected to be. */
    private final long first;

    /**
     * The number of leading records that this transaction covers; 0 if it only moves the offset row
     * back after a log truncation, or only finds {@link #toCompare}.
     */
    private int end;

    private int applied;
    private Postponed postponed;

    /**
     * The stored fingerprint, if its record must be read from Kafka before any record is skipped.
     */
    private Fingerprint toCompare;

    /** Whether a record can be at fault for a failure. */
    private boolean mayBlameRecord;

    Attempt(
        InputPosition position,
        long first,
        List<? extends InputRecord> records,
        Grouping grouping) {
      this.position = position;
      this.first = first;
      this.records = records;
      this.grouping = grouping;
      this.end =
          switch (grouping) {
            case WHOLE_BATCH -> records.size();
            case ABOUT_A_SECOND -> Math.min(records.size(), size.records());
            case SINGLE_RECORDS -> 1;
          };
      // Give each replayed dead letter its own transaction if the transaction can end after any
      // record. The stored rejections are removed before the writer runs, so a later transaction
      // would skip the dead letters that this one has not reached.
      if (takesSingleRecords) {
        end =
            Math.max(
                1, (int) taken().stream().takeWhile(each -> each.original().isEmpty()).count());
      }
    }

    List<? extends InputRecord> taken() {
      return records.subList(0, end);
    }

    Delivery run(Transaction transaction, BatchWriter target) throws Exception {
      var next =
          new StoredOffset(first, -1, position.rewind().number(), -1)
              .passing(taken().getLast(), -1);
      // Usually the row is at the batch's first offset, and one statement checks, locks and
      // advances it.
      var advance = tables.offsets().advance(transaction.dialect(), key, first, next);
      try {
        if (!fingerprints.claim(
            transaction.dialect(),
            transaction.session(),
            advance,
            Fingerprint.of(taken().getLast()))) {
          var row = lockOrAddRow(transaction);
          if (row.hasPassed(records.getFirst())) {
            return repeatOutcomes(transaction.connection(), row);
          }
          if (records.getFirst().offset() < row.nextOffset()) {
            return moveBack(transaction.connection(), row);
          }
          advanceFrom(row, transaction);
        }
      } finally {
        transaction.session().restoreSettings();
      }
      if (postponed == null) {
        apply(transaction, target);
      } else {
        applyAndPassOver(transaction, target);
      }
      return new Delivery(List.of(), leftOut);
    }

    private StoredOffset lockOrAddRow(Transaction transaction)
        throws SQLException, ProcessorUnavailableException {
      var connection = transaction.connection();
      var stored = tables.offsets().lock(connection, key);
      if (stored.isEmpty()) {
        transaction.dialect().unlockMissingRow(connection);
      }
      return requireRow(connection, stored, position, first);
    }

    /**
     * Skips the records that the offset row has already passed, and reports their stored outcomes.
     */
    private Delivery repeatOutcomes(Connection connection, StoredOffset row)
        throws SQLException, ProcessorUnavailableException {
      long logEnd = requireBelowTruncation(connection, row);
      // A stored truncation already shows where the new records begin.
      var stored =
          logEnd == Long.MAX_VALUE
              ? fingerprints.find(connection, row)
              : Optional.<Fingerprint>empty();
      if (stored.isPresent() && !check.compare(position, stored.get(), records)) {
        toCompare = stored.get();
        end = 0;
        return new Delivery(List.of(), leftOut);
      }
      end =
          (int)
              records.stream()
                  .takeWhile(record -> row.hasPassed(record) && record.offset() < logEnd)
                  .count();
      var rejections = new ArrayList<Rejection>();
      if (row.lastRejection() >= first) {
        rejections.addAll(unapplied.uncommitted(connection, first, taken().getLast().offset()));
        EndedTransactionException.requireNoneIn(
            rejections, position.partition().toString(), tables);
      }
      // Also report the rejections whose dead letters were committed to Kafka earlier. If a worker,
      // not a tool, committed the current offset, reading these records again means that Kafka
      // lost the later offset commits. Kafka then also lost the dead letters committed with them.
      if (position.deliveredOffset() > 0 && records.getFirst().original().isEmpty()) {
        rejections.addAll(unapplied.committed(connection, first, taken().getLast().offset()));
      }
      leaveOut(taken());
      return new Delivery(rejections, leftOut);
    }

    /**
     * Returns the offset at which the log was truncated, or {@code Long.MAX_VALUE} if it was not.
     * Records from that offset on are new, although the offset row has passed them. Fails if the
     * first record is one of these new records.
     */
    private long requireBelowTruncation(Connection connection, StoredOffset row)
        throws SQLException, ProcessorUnavailableException {
      var truncation = new TruncationMarks(tables, key).find(connection, position, row);
      long logEnd = truncation.map(Truncation::logEnd).orElse(Long.MAX_VALUE);
      if (records.getFirst().offset() >= logEnd) {
        throw new ProcessorUnavailableException(
            Truncation.describe(List.of(truncation.orElseThrow())), null);
      }
      return logEnd;
    }

    /**
     * After a log truncation, moves the offset row back to just after the last delivered record.
     * Records are written only in the next transaction. Otherwise a rejected record would also roll
     * back the update of the row, and the rejection could then not be stored.
     */
    private Delivery moveBack(Connection connection, StoredOffset row) throws SQLException {
      long delivered =
          position.deliveredOffset() > 0 ? position.deliveredOffset() : position.committedOffset();
      long own = written.nextOffset();
      long offset = Math.min(first, Math.max(delivered, own <= first ? own : 0));
      tables.offsets().update(connection, key, row.at(offset, -1).reset());
      end = 0;
      return new Delivery(List.of(), leftOut);
    }

    private void advanceFrom(StoredOffset row, Transaction transaction) throws SQLException {
      var connection = transaction.connection();
      long offset = Math.max(first, row.nextOffset());
      long lastRejection = UnappliedOffsets.lastRejection(position, row, offset);
      if (!transaction.dialect().takesSnapshotAtFirstRead()) {
        unapplied.passOver(connection, position, row, offset);
      } else if (!row.at(offset, lastRejection).equals(row)) {
        // Storing the skipped offsets requires a read, which would take the snapshot too early, so
        // defer it until after the writer. If there is nothing to store, the cleanup of old
        // rejections is left to a later transaction.
        postponed = new Postponed(row, offset);
      }
      tables.offsets().update(connection, key, row.passing(taken().getLast(), lastRejection));
      fingerprints.store(connection, Fingerprint.of(taken().getLast()));
    }

    private void applyAndPassOver(Transaction transaction, BatchWriter target) throws Exception {
      var session = transaction.session();
      var catalog = session.connection().getCatalog();
      apply(transaction, target);
      mayBlameRecord = false;
      try {
        transaction.dialect().resumeAfterWriter(session, catalog);
        unapplied.passOver(session.connection(), position, postponed.row(), postponed.offset());
      } finally {
        session.restoreSettings();
      }
      mayBlameRecord = applied > 0;
    }

    /**
     * Reports already processed records as filtered instead of delivered, if a tool has set the
     * group's committed offset. Such an offset has no delivery metadata. It may lie before the
     * first record that the stage processed, so these records may never have been written.
     *
     * <p>Records that are read again after a crash do count as delivered, because their first
     * delivery was never committed to Kafka. If they were the stage's first, the position has a
     * first offset but no delivered one.
     */
    private void leaveOut(List<? extends InputRecord> earlier) {
      if (position.deliveredOffset() == 0
          && position.firstOffset() < 0
          && position.rewind().number() == 0) {
        earlier.stream()
            .map(InputRecord::offset)
            .filter(offset -> offset < firstApplied.get())
            .forEach(leftOut::add);
      }
    }

    private void apply(Transaction transaction, BatchWriter target) throws Exception {
      var due = new ArrayList<InputRecord>(end);
      for (var record : taken()) {
        if (unapplied.claim(transaction.connection(), record)) {
          due.add(record);
        } else {
          leftOut.add(record.offset());
        }
      }
      if (due.isEmpty()) {
        return;
      }
      firstApplied.accumulateAndGet(due.getFirst().offset(), Math::min);
      mayBlameRecord = true;
      applied =
          transaction.callWriter(
              guarded -> write(due, transaction, target, guarded), this::isOffsetUnchanged);
      if (applied < due.size()) {
        end = applied;
        tables.offsets().endAfter(transaction.connection(), key, taken().getLast());
        fingerprints.store(transaction.connection(), Fingerprint.of(taken().getLast()));
      }
    }

    private boolean isOffsetUnchanged(Transaction transaction) throws SQLException {
      var row = tables.offsets().lock(transaction.connection(), key);
      return row.isEmpty() || !row.get().after(position.rewind()).hasPassed(records.getFirst());
    }

    /**
     * Calls the writer, and returns the number of records written. A writer that takes single
     * records is stopped if the transaction accepts no further record, and with {@link
     * Grouping#ABOUT_A_SECOND} after about a second.
     */
    private int write(
        List<InputRecord> due, Transaction transaction, BatchWriter target, Connection guarded)
        throws Exception {
      if (!takesSingleRecords) {
        target.writeBatch(due, guarded);
        return due.size();
      }
      boolean takesAll = grouping != Grouping.ABOUT_A_SECOND;
      long startedAt = System.nanoTime();
      int count = 0;
      do {
        target.writeBatch(List.of(due.get(count++)), guarded);
      } while (count < due.size()
          && (takesAll || System.nanoTime() - startedAt < TransactionSize.TARGET_NANOS)
          && transaction.beginNextRecord());
      return count;
    }
  }
}

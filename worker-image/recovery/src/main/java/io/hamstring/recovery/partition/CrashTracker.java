package io.hamstring.recovery.partition;

import io.hamstring.contract.offsets.CrashMark;
import io.hamstring.stage.InputRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds a record that crashes the worker process. Each commit names the owner of the partition, and
 * an owner that leaves removes its name. After each crash in a row, the next owner keeps fewer
 * records uncommitted, until it has passed all that the previous one may have processed. After the
 * third, it tries each record while nothing else runs. Such an attempt is committed before it
 * begins and withdrawn when it ends, and only a crash in between counts against the record. A
 * version of the program that has not tried the record gets new attempts. Used by the loop thread
 * only.
 *
 * <p>A due timer counts like a record, and its attempts are committed with its ID.
 *
 * <p>A kill or a lost membership during such an attempt counts too, because the next owner cannot
 * tell them from a crash. The limits assume that {@code groupCommit.maxRecords} is not above its
 * default.
 */
public final class CrashTracker {

  /**
   * By the number of crashes. The first is what default transactions hold, and is not enforced. The
   * second is enough for full speed.
   */
  private static final int[] UNCOMMITTED_RECORDS = {200_000, 10_000, 50, 1};

  private static final int MAX_CRASHES = UNCOMMITTED_RECORDS.length - 1;

  /** Each version resets the attempts only once, so that several that take turns come to an end. */
  private static final int MAX_VERSIONS = 16;

  private final String process;
  private final Supplier<String> version;
  private final int maxAttempts;
  private int crashes;
  private int failedAttempts;
  private long recordOffset;

  /** The ID of the timer that the attempts belong to; empty if they belong to a record. */
  private String timer = "";

  private List<String> triedBy = List.of();

  /** The previous owner cannot have processed more records than these, or reached this offset. */
  private long suspectRecords;

  private long suspectUntil;
  private boolean startCommitted;
  private boolean isAttemptCommitted;
  private boolean chosen;

  /**
   * @param version names the program and its resources, without spaces or commas
   */
  public CrashTracker(String process, Supplier<String> version, int maxAttempts) {
    this.version = version;
    this.process = process;
    this.maxAttempts = maxAttempts;
  }

  /**
   * Starts at a committed offset, in a log whose readable records end before {@code end}.
   *
   * @param hasTimers whether the previous owner may have fired timers, which requires no records
   */
  void continueFrom(CrashMark mark, long offset, long end, boolean hasTimers) {
    int crashed = mark.owner().isEmpty() || isOwn(mark) ? 0 : 1;
    crashes = offset >= end && !hasTimers ? 0 : Math.min(MAX_CRASHES, mark.crashes() + crashed);
    failedAttempts = crashes == 0 ? 0 : mark.failedAttempts() + (mark.isAttempting() ? crashed : 0);
    triedBy = failedAttempts == 0 ? List.of() : mark.triedBy();
    if (failedAttempts > 0 && !triedBy.contains(version.get())) {
      // Earlier releases name no version, so their attempts count, but cannot be the last.
      failedAttempts = triedBy.isEmpty() ? Math.min(failedAttempts, maxAttempts - 1) : 0;
    }
    suspectRecords = crashes == 0 ? 0 : UNCOMMITTED_RECORDS[crashes - 1];
    suspectUntil = end;
    timer = failedAttempts == 0 ? "" : mark.timer();
    recordOffset = mark.recordOffset() < 0 ? offset : mark.recordOffset();
    startCommitted = false;
    isAttemptCommitted = false;
  }

  /** Attempts belong to one record, which may have been deleted or passed since. */
  void nextRecordIs(long offset) {
    if (offset != recordOffset && timer.isEmpty()) {
      forgetAttempts();
    }
    recordOffset = offset;
  }

  private void forgetAttempts() {
    failedAttempts = 0;
    triedBy = List.of();
  }

  private CrashMark mark(String owner, boolean isAttempting) {
    return isAttempting || failedAttempts > 0
        ? new CrashMark(
            owner,
            crashes,
            failedAttempts,
            isAttempting,
            timer.isEmpty() ? recordOffset : -1,
            withOwnVersion(),
            timer)
        : new CrashMark(owner, crashes, 0, false, -1);
  }

  private List<String> withOwnVersion() {
    return Stream.concat(Stream.of(version.get()), triedBy.stream())
        .distinct()
        .limit(MAX_VERSIONS)
        .toList();
  }

  private boolean isOwn(CrashMark mark) {
    return mark.owner().equals(process);
  }

  String version() {
    return version.get();
  }

  /** Whether the next records may have crashed a worker. */
  boolean followsCrash() {
    return crashes > 0;
  }

  /** Whether each record is tried on its own. */
  boolean isSuspect() {
    return crashes == MAX_CRASHES;
  }

  int maxUncommittedRecords() {
    return followsCrash() ? UNCOMMITTED_RECORDS[crashes] : Integer.MAX_VALUE;
  }

  /**
   * Begins an attempt. No other batch may run while {@link #hasAttempt} is true.
   *
   * @param dueTimer the ID of the timer to attempt, or empty for the next record
   */
  void choose(String dueTimer) {
    if (!dueTimer.equals(timer)) {
      timer = dueTimer;
      forgetAttempts();
    }
    chosen = true;
  }

  /** The process has survived the attempt, if there was one. */
  void endAttempt() {
    chosen = false;
  }

  /** Whether a crash could count against the next record. */
  boolean isAttempting() {
    return hasAttempt() && timer.isEmpty();
  }

  /** Whether a crash could count against the next record or timer. */
  boolean hasAttempt() {
    return chosen || isAttemptCommitted;
  }

  /** If so, this comes before the output is written, which can fail for other reasons. */
  boolean mustWithdrawAttempt() {
    return !chosen && isAttemptCommitted;
  }

  /** Whether the next record has crashed a worker in each attempt. */
  boolean hasNoAttemptsLeft() {
    return hasNoAttemptsLeftFor("");
  }

  /** Whether the timer with this ID has crashed a worker in each attempt. */
  boolean hasNoAttemptsLeftFor(String dueTimer) {
    return isSuspect() && failedAttempts >= maxAttempts && dueTimer.equals(timer);
  }

  int attempts() {
    return failedAttempts;
  }

  /** Why the next record blocks its partition, if it has used its attempts. */
  Optional<RecordFailure> failureOf(InputRecord record) {
    if (!hasNoAttemptsLeft()) {
      return Optional.empty();
    }
    var reason =
        "the process crashed or was killed "
            + failedAttempts
            + " times while it processed only this record";
    return Optional.of(new RecordFailure(record, reason, null, failedAttempts));
  }

  boolean mayProcess() {
    boolean mayTry = chosen && isAttemptCommitted;
    return startCommitted && (!isSuspect() || mayTry || hasNoAttemptsLeft());
  }

  /** Whether the next owner would notice a crash of the next timer. */
  boolean mayFireTimer() {
    return startCommitted && (!isSuspect() || (chosen && isAttemptCommitted));
  }

  /** The mark that must be committed before a batch can start, if any. */
  Optional<CrashMark> markToCommit() {
    return !startCommitted || chosen != isAttemptCommitted
        ? Optional.of(startMark())
        : Optional.empty();
  }

  /** The mark while the offset stays where it is. */
  CrashMark startMark() {
    return mark(process, chosen);
  }

  /**
   * The mark of a later offset. A record keeps its failed attempts until it has been passed.
   *
   * @param hasDueTimer whether a timer remains that the previous owner may have fired
   */
  CrashMark markAt(long offset, boolean hasDueTimer) {
    if (failedAttempts > 0 && timer.isEmpty() && offset <= recordOffset) {
      return mark(process, false);
    }
    boolean isPassed = (offset >= suspectUntil && !hasDueTimer) || suspectRecords <= 0;
    return new CrashMark(process, isPassed ? 0 : crashes, 0, false, -1);
  }

  /** The mark for a normal revocation. It keeps the crashes of earlier owners. */
  CrashMark markOnRevocation() {
    return mark("", false);
  }

  boolean hasCommittedStart() {
    return startCommitted;
  }

  void recordsCommitted(int count) {
    suspectRecords -= count;
  }

  void committed(CrashMark mark) {
    if (isOwn(mark)) {
      startCommitted = true;
      crashes = Math.min(crashes, mark.crashes());
      failedAttempts = Math.min(failedAttempts, mark.failedAttempts());
    }
    isAttemptCommitted = startCommitted && mark.isAttempting();
  }
}

package io.hamstring.recovery.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.CrashMark;
import org.junit.jupiter.api.Test;

class CrashTrackerTest {

  private static final int MAX_ATTEMPTS = 2;
  private static final long END = 1_000;

  @Test
  void processingStartsAfterTheStartIsCommitted() {
    var fresh = new CrashTracker("a", () -> "v1", MAX_ATTEMPTS);
    fresh.continueFrom(CrashMark.NONE, 0, END, false);
    assertThat(fresh.mayProcess()).isFalse();

    fresh.committed(fresh.markToCommit().orElseThrow());

    assertThat(fresh.mayProcess()).isTrue();
    assertThat(fresh.isSuspect()).isFalse();
    assertThat(fresh.markToCommit()).isEmpty();
  }

  @Test
  void aRecordHasAllItsAttempts() {
    assertThat(afterCrashes(3).attempts()).isZero();
    assertThat(afterCrashes(4).hasNoAttemptsLeft()).isFalse();

    var last = afterCrashes(3 + MAX_ATTEMPTS);

    assertThat(last.hasNoAttemptsLeft()).isTrue();
    assertThat(last.mayProcess()).isTrue();
    assertThat(last.markToCommit()).as("no further try").isEmpty();
  }

  @Test
  void aSuspectedRecordWaitsUntilItIsChosen() {
    var suspect = afterCrashes(3);
    assertThat(suspect.mayProcess()).isFalse();

    attempt(suspect);

    assertThat(suspect.mayProcess()).isTrue();
  }

  @Test
  void aWorkerIgnoresItsOwnStart() {
    var mark = attempt(afterCrashes(3));

    assertThat(started("worker-3", mark).attempts()).isZero();
    assertThat(started("another", mark).attempts()).isEqualTo(1);
  }

  @Test
  void anOwnerThatLeavesHasNotCrashed() {
    assertThat(started("next", afterCrashes(0).markOnRevocation()).followsCrash()).isFalse();
  }

  @Test
  void theSuspicionEndsAfterAllRecordsThatTheCrashedWorkerMayHaveProcessed() {
    var suspect = afterCrashes(3);
    suspect.recordsCommitted(49);
    suspect.committed(suspect.markAt(50, false));
    assertThat(suspect.isSuspect()).isTrue();

    suspect.recordsCommitted(1);
    suspect.committed(suspect.markAt(51, false));

    assertThat(suspect.followsCrash()).isFalse();
    assertThat(suspect.mayProcess()).isTrue();
  }

  /** The owner after workers that crashed as soon as they could process records. */
  private static CrashTracker afterCrashes(int count) {
    return started(
        "worker-" + count, count == 0 ? CrashMark.NONE : attempt(afterCrashes(count - 1)));
  }

  private static CrashTracker started(String process, CrashMark found) {
    var crashTracker = new CrashTracker(process, () -> "v1", MAX_ATTEMPTS);
    crashTracker.continueFrom(found, 0, END, false);
    crashTracker.committed(crashTracker.markToCommit().orElseThrow());
    return crashTracker;
  }

  /** Returns the mark that is committed while the next record is processed. */
  private static CrashMark attempt(CrashTracker crashTracker) {
    if (crashTracker.isSuspect()) {
      crashTracker.choose("");
      crashTracker.committed(crashTracker.markToCommit().orElseThrow());
    }
    return crashTracker.startMark();
  }
}

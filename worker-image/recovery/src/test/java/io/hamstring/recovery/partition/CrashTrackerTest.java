package io.hamstring.recovery.partition;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CrashTrackerTest {

  private static final int MAX_ATTEMPTS = 2;

  @Test
  void processingStartsAfterTheStartIsCommitted() {
    var fresh = new CrashTracker("a", MAX_ATTEMPTS);
    fresh.continueFrom(OffsetMetadata.NONE);
    assertThat(fresh.mayProcess()).isFalse();

    fresh.committed(fresh.metadataToCommit().orElseThrow());

    assertThat(fresh.mayProcess()).isTrue();
    assertThat(fresh.isSuspect()).isFalse();
    assertThat(fresh.metadataToCommit()).isEmpty();
  }

  @Test
  void aRecordHasAllItsAttempts() {
    var committed = crashed("a", OffsetMetadata.NONE);
    committed = crashed("b", committed);
    assertThat(committed.attempts()).isEqualTo(1);
    committed = crashed("c", committed);
    assertThat(committed.attempts()).isEqualTo(MAX_ATTEMPTS);

    var last = new CrashTracker("d", MAX_ATTEMPTS);
    last.continueFrom(committed);
    last.committed(last.metadataToCommit().orElseThrow());
    last.choose();

    assertThat(last.hasNoAttemptsLeft()).isTrue();
    assertThat(last.mayProcess()).isTrue();
    assertThat(last.metadataToCommit()).as("no further try").isEmpty();
  }

  @Test
  void aSuspectedRecordWaitsUntilItIsChosen() {
    var suspect = new CrashTracker("b", MAX_ATTEMPTS);
    suspect.continueFrom(crashed("a", OffsetMetadata.NONE));
    suspect.committed(suspect.metadataToCommit().orElseThrow());

    assertThat(suspect.isSuspect()).isTrue();
    assertThat(suspect.mayProcess()).isFalse();
  }

  @Test
  void aCommitEndsTheSuspicion() {
    var suspect = new CrashTracker("b", MAX_ATTEMPTS);
    suspect.continueFrom(crashed("a", OffsetMetadata.NONE));
    suspect.committed(suspect.metadataToCommit().orElseThrow());
    suspect.choose();
    suspect.committed(suspect.metadataToCommit().orElseThrow());
    assertThat(suspect.mayProcess()).isTrue();

    suspect.committed(OffsetMetadata.parse(suspect.clearedMetadata()));

    assertThat(suspect.isSuspect()).isFalse();
    assertThat(suspect.isChosen()).isFalse();
    assertThat(suspect.hasCommittedStart()).isFalse();
    assertThat(suspect.mayProcess()).isTrue();
  }

  @Test
  void theClearedMetadataFollowsTheLatestMetadata() {
    var crashTracker = new CrashTracker("a", MAX_ATTEMPTS);
    crashTracker.continueFrom(OffsetMetadata.NONE);
    crashTracker.committed(crashTracker.metadataToCommit().orElseThrow());
    assertThat(crashTracker.clearedMetadata()).isEmpty();

    crashTracker.committed(OffsetMetadata.parse(crashTracker.metadataAfterPoison(7)));
    assertThat(OffsetMetadata.parse(crashTracker.clearedMetadata()).lookBackFrom()).isEqualTo(8);

    crashTracker.continueFrom(OffsetMetadata.NONE.withTopic("c", "id", 3));
    assertThat(OffsetMetadata.parse(crashTracker.clearedMetadata()))
        .isEqualTo(OffsetMetadata.NONE.withTopic("c", "id", 3));
  }

  /** The metadata that a worker leaves if it crashes as soon as it may process records. */
  private static OffsetMetadata crashed(String incarnation, OffsetMetadata found) {
    var crashTracker = new CrashTracker(incarnation, MAX_ATTEMPTS);
    crashTracker.continueFrom(found);
    var committed = crashTracker.metadataToCommit().orElseThrow();
    crashTracker.committed(committed);
    if (crashTracker.isSuspect()) {
      crashTracker.choose();
      committed = crashTracker.metadataToCommit().orElse(committed);
    }
    return committed;
  }
}

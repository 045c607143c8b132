package io.hamstring.recovery.partition;

import java.util.Optional;

/**
 * Finds a record that crashes the worker process. Before a worker processes a partition, it stores
 * a start counter with the committed offset; the next commit clears it. If a new owner finds the
 * counter of a dead worker, it suspects the record at that offset and tries it on its own, while no
 * other suspected record is tried. Each attempt is committed before it is made, and only these
 * attempts count. Used by the loop thread only.
 */
public final class CrashTracker {

  private final String incarnation;
  private final int maxAttempts;
  private OffsetMetadata offsetMetadata = OffsetMetadata.NONE;

  private OffsetMetadata foundMetadata = OffsetMetadata.NONE;
  private boolean startCommitted;
  private boolean suspect;
  private boolean chosen;
  private boolean attemptCommitted;

  public CrashTracker(String incarnation, int maxAttempts) {
    this.incarnation = incarnation;
    this.maxAttempts = maxAttempts;
  }

  public void continueFrom(OffsetMetadata committedMetadata) {
    this.foundMetadata = committedMetadata;
    offsetMetadata = committedMetadata;
    suspect = committedMetadata.isSuspect(incarnation);
    startCommitted = false;
  }

  /** The topic ID of the committed offset, or empty if it is unknown. */
  String topicId() {
    return offsetMetadata.topicId();
  }

  boolean isSuspect() {
    return suspect;
  }

  /** Whether the record is being tried. */
  boolean isChosen() {
    return chosen;
  }

  void choose() {
    chosen = true;
    attemptCommitted = false;
  }

  public boolean hasNoAttemptsLeft() {
    return suspect && offsetMetadata.attempts() >= maxAttempts;
  }

  public int attempts() {
    return offsetMetadata.attempts();
  }

  boolean mayProcess() {
    return startCommitted && (!suspect || (chosen && (attemptCommitted || hasNoAttemptsLeft())));
  }

  /** The metadata that must be committed before a batch can start, if any. */
  Optional<OffsetMetadata> metadataToCommit() {
    if (!startCommitted) {
      return Optional.of(startMetadata());
    }
    boolean isNextTry = suspect && chosen && !attemptCommitted && !hasNoAttemptsLeft();
    return isNextTry ? Optional.of(offsetMetadata.attempted(incarnation)) : Optional.empty();
  }

  OffsetMetadata startMetadata() {
    return offsetMetadata.started(incarnation);
  }

  /** The encoded metadata after a successful batch. */
  public String clearedMetadata() {
    return offsetMetadata.cleared().encoded();
  }

  public String metadataAfterPoison(long offset) {
    return offsetMetadata.afterPoison(offset).encoded();
  }

  /**
   * The metadata for a normal revocation. It keeps the starts of crashed workers and removes the
   * start of this one.
   */
  OffsetMetadata metadataOnRevocation() {
    return suspect ? foundMetadata : offsetMetadata.cleared();
  }

  boolean hasCommittedStart() {
    return startCommitted && offsetMetadata.starts() > 0;
  }

  public void committed(OffsetMetadata committed) {
    if (committed.starts() == 0) {
      suspect = false;
      chosen = false;
    }
    attemptCommitted = committed.attempts() > offsetMetadata.attempts();
    startCommitted = true;
    offsetMetadata = committed;
  }
}

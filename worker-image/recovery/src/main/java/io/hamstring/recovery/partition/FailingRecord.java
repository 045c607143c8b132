package io.hamstring.recovery.partition;

import java.time.Duration;

/** What is known about a record that has failed on its own. Times are monotonic. */
public final class FailingRecord {

  private final long firstStartedAt;
  private long latestStartedAt;
  private int failures;
  private int attempts;
  private int crashes;
  private long retryAt;
  private boolean isUndecided;
  private boolean timesOut;
  private boolean isAtFault;
  private boolean hasBeenAtFault;
  private boolean isBeyondAttempts;
  private boolean hasTolerance;
  private long toleratedSince;

  FailingRecord(long startedAt) {
    this.firstStartedAt = startedAt;
    this.retryAt = startedAt;
  }

  void callFailed(long startedAt) {
    latestStartedAt = startedAt;
  }

  /** Counts a failure that can lead to giving the record up. */
  public void failed(boolean isProven, boolean isTimeout, int maxAttempts) {
    // Attempts without any success around them may all have been those of an outage.
    attempts = isProven && isBeyondAttempts && !hasBeenAtFault ? 1 : attempts + 1;
    failures++;
    crashes = 0;
    isUndecided = false;
    timesOut = isTimeout;
    isAtFault = isProven;
    hasBeenAtFault |= isProven;
    isBeyondAttempts = !isProven && attempts >= maxAttempts;
  }

  /** Counts a failure that says nothing against the record. */
  public void failedUndecided(boolean isCrash) {
    failures++;
    crashes = isCrash ? crashes + 1 : 0;
    attempts = 0;
    isUndecided = true;
    timesOut = false;
    isAtFault = false;
    isBeyondAttempts = false;
    hasTolerance = false;
  }

  /** How often it has failed, for whatever reason. */
  public int failures() {
    return failures;
  }

  /** How many of its failures count against it. */
  public int attempts() {
    return attempts;
  }

  /** How many of its latest calls in a row have ended the stage's process. */
  public int crashes() {
    return crashes;
  }

  /** Whether its latest failure is proven to be no outage. */
  public boolean isAtFault() {
    return isAtFault;
  }

  public boolean timesOut() {
    return timesOut;
  }

  /** Whether it has used its attempts, and is still tried because there may be an outage. */
  public boolean isBeyondAttempts() {
    return isBeyondAttempts;
  }

  boolean isUndecided() {
    return isUndecided;
  }

  public boolean hasFailedFor(Duration time, long now) {
    return now - firstStartedAt >= time.toNanos();
  }

  /**
   * Starts its tolerance unless that runs, and returns whether a call that began after its end has
   * failed. Only the first record of a partition is asked, so that a long outage costs few.
   */
  public boolean useTolerance(Duration tolerance, long now) {
    toleratedSince = hasTolerance ? toleratedSince : now;
    hasTolerance = true;
    return tolerance.isZero() || latestStartedAt - toleratedSince >= tolerance.toNanos();
  }

  long retryAt() {
    return retryAt;
  }

  void cancelDelay(long now) {
    retryAt = now;
  }

  /** It is not tried again before this time. */
  public void delayUntil(long time) {
    retryAt = time - retryAt > 0 ? time : retryAt;
  }
}

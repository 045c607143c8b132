package io.hamstring.operator.stage;

/**
 * The rollout state of the version in the spec. {@link VersionTransitions} defines the transitions.
 */
public enum VersionState {
  /**
   * No worker of the stage has ever been ready, so there is no working version that a canary trial
   * would protect.
   */
  FIRST,
  PROVEN,
  /** The version waits for its rollout, so the Deployment does not have it yet. */
  QUEUED,
  ON_TRIAL,
  /** The version has failed. The Deployment still has it, and its workers retry periodically. */
  FAILED,
  /** The version has failed, and the Deployment has the proven version again. */
  ROLLED_BACK;

  /** The stable name of this state in the status. */
  public String id() {
    return switch (this) {
      case FIRST -> "First";
      case PROVEN -> "Proven";
      case QUEUED -> "Queued";
      case ON_TRIAL -> "OnTrial";
      case FAILED -> "Failed";
      case ROLLED_BACK -> "RolledBack";
    };
  }
}

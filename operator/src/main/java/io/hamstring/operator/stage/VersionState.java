package io.hamstring.operator.stage;

/**
 * How far the version of the spec has come. {@link VersionTransitions} moves between the states.
 */
public enum VersionState {
  /** No worker of the stage has ever been ready, so there is nothing to protect. */
  FIRST,
  PROVEN,
  /** The version waits for its rollout, so the Deployment does not have it yet. */
  QUEUED,
  ON_TRIAL,
  /**
   * The version has failed. The Deployment still has it, and its workers try again from time to
   * time.
   */
  FAILED,
  /** The version has failed, and the Deployment has the proven version again. */
  ROLLED_BACK;

  /** Its name in the status, which stays stable. */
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

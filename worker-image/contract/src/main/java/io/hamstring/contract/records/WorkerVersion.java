package io.hamstring.contract.records;

/**
 * A worker's version and its stage's last known good (proven) version. A version is the hash of a
 * pod template.
 */
public record WorkerVersion(String own, String proven) {

  /** The version of a worker that is not managed by an operator. */
  public static final WorkerVersion NONE = proven("");

  public static WorkerVersion proven(String version) {
    return new WorkerVersion(version, version);
  }

  public boolean isOnTrial() {
    return !own.equals(proven);
  }
}

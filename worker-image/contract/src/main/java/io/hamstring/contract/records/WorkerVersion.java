package io.hamstring.contract.records;

/**
 * The version of a worker, and the last proven one of its stage. A version is the hash of a pod
 * template.
 */
public record WorkerVersion(String own, String proven) {

  /** For a worker that no operator runs. */
  public static final WorkerVersion NONE = proven("");

  public static WorkerVersion proven(String version) {
    return new WorkerVersion(version, version);
  }

  public boolean isOnTrial() {
    return !own.equals(proven);
  }
}

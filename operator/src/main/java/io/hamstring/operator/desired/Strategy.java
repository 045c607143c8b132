package io.hamstring.operator.desired;

/** How Kubernetes replaces pods. */
public enum Strategy {
  /** A new pod must be ready before an old one is terminated. */
  START_FIRST,
  /** All new pods start at once, and each replaces an old one when it is ready. */
  START_ALL,
  /**
   * One old pod is terminated before its replacement starts, because the cluster has no capacity
   * for both.
   */
  STOP_FIRST,
  /** All old pods are terminated at once, because they do not work. */
  REPLACE_ALL,
  /**
   * No new pod starts until all old ones are gone, because old and new pods would each process
   * every record.
   */
  RECREATE
}

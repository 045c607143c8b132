package io.hamstring.contract.settings;

/** The percentage of a worker's heap that its state stores can use. */
public record StateMemory(int percent) {

  public static final StateMemory DEFAULT = new StateMemory(25);

  public static final int MAX_PERCENT = 50;

  /**
   * The smallest container memory limit at which the percentage can be raised above the default.
   * Below this limit, the fixed overhead of the JVM and the Kafka clients leaves too little room
   * for a backlog.
   */
  public static final String MIN_CONTAINER_LIMIT = "1Gi";

  /**
   * The smallest heap, in bytes, at which the percentage can be raised. It is slightly less than
   * the heap of a container with {@link #MIN_CONTAINER_LIMIT}, with any garbage collector.
   */
  private static final long MIN_HEAP = 640L << 20;

  public boolean isRaised() {
    return percent > DEFAULT.percent;
  }

  /** Throws {@link InvalidSettingsException} if the maximum heap size is too small. */
  public void requireHeap(long bytes) {
    if (isRaised() && bytes < MIN_HEAP) {
      throw new InvalidSettingsException(
          ("stateMemoryPercent: %d requires a heap of at least %d MiB, but the heap is %d MiB; set the memory limit to"
                  + " at least %s and remove JVM options that reduce the heap, or remove stateMemoryPercent")
              .formatted(percent, MIN_HEAP >> 20, bytes >> 20, MIN_CONTAINER_LIMIT));
    }
  }
}

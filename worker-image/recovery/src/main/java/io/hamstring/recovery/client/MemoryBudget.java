package io.hamstring.recovery.client;

import io.hamstring.contract.settings.StateMemory;

/**
 * How a worker divides its heap. By default, about half of it stays free for the stage, the client
 * library and garbage collection.
 *
 * @param heap maximum size of the heap in bytes
 */
public record MemoryBudget(long heap) {

  private static final long MEBIBYTE = 1 << 20;

  /** For fetched records until they are committed, and for their results. */
  public long records() {
    return heap / 4;
  }

  /** For state stores. Half of what they use is taken from {@link #records}, up to half of that. */
  public long state(StateMemory share) {
    return (long) (heap * (share.percent() / 100.0));
  }

  /** For the key, value and headers of the records of one poll. */
  public long poll() {
    return heap / 16;
  }

  /**
   * For one response of a broker. A larger record batch is still returned, on its own. Larger
   * responses are slower, because they outlive young collections and then cause full ones.
   */
  public int response() {
    return (int) Math.max(MEBIBYTE, Math.min(heap / 256, 50 * MEBIBYTE));
  }

  /**
   * For one partition in a response. A response contains several partitions, so that a partition
   * with few records does not wait until all others have had a whole response.
   */
  public int partitionInResponse() {
    return response() / 4;
  }

  /** For responses that the client keeps, because it fetched them for paused partitions. */
  public long keptResponses() {
    return heap / 10;
  }

  /** For records that the producer has not sent yet. */
  public long producer() {
    return Math.min(heap / 8, 32 * MEBIBYTE);
  }
}

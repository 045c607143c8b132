package io.hamstring.formats.runtime;

import io.hamstring.formats.schema.Codec;
import io.hamstring.stage.ProcessorUnavailableException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits how many large records are converted and processed concurrently. The worker's memory
 * budget counts only their encoded size, but their JSON can be far larger, and a stage copies it
 * several times. Thread-safe.
 */
public final class LargeRecords {

  /** A record with more bytes of JSON than this counts as large. */
  public static final int JSON_BYTES = 1 << 20;

  /**
   * The size in bytes above which a conversion requires a permit. A parsed tree can use up to a
   * hundred times the size of its input.
   */
  private static final int CONVERTED_BYTES = 64 << 10;

  /** The heap required per maximum-size record. A default pod has room for one. */
  private static final long HEAP_PER_RECORD = 200L << 20;

  private static final Duration PERMIT_TIMEOUT = Duration.ofSeconds(5);

  private final int capacity;
  private final Semaphore jsonBytes;
  private final Semaphore conversions;

  /** A permit to use memory for a large record, released by {@link #end}. */
  @FunctionalInterface
  public interface Turn {

    /** The permit for a small record, which never has to wait. */
    Turn FREE = () -> {};

    void end();
  }

  public LargeRecords(long heapBytes) {
    int records =
        (int)
            Math.max(
                1, Math.min(heapBytes / HEAP_PER_RECORD, Integer.MAX_VALUE / Codec.MAX_JSON_BYTES));
    capacity = records * Codec.MAX_JSON_BYTES;
    jsonBytes = new Semaphore(capacity, true);
    conversions = new Semaphore(records, true);
  }

  /**
   * Waits for a permit to convert this many bytes between JSON and the wire format. There is no
   * timeout, so the holder of a permit must not wait for anything else.
   */
  public Turn toConvert(int bytes) throws InterruptedException {
    if (bytes <= CONVERTED_BYTES) {
      return Turn.FREE;
    }
    conversions.acquire();
    return conversions::release;
  }

  /**
   * Acquires a permit to pass this many bytes of JSON to the stage. Waits at most five seconds,
   * because the stage call that holds the permit may hang.
   */
  public Turn toProcess(int bytes) throws InterruptedException, ProcessorUnavailableException {
    int share = Math.min(bytes, capacity);
    if (!jsonBytes.tryAcquire(share, PERMIT_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
      throw new ProcessorUnavailableException(
          "a record of more than 1 MiB as JSON waits until the stage has finished other large records; raise the memory limit of the workers to process more of them at once",
          null);
    }
    return () -> jsonBytes.release(share);
  }
}

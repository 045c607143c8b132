package io.hamstring.formats.runtime;

import io.hamstring.formats.schema.Codec;
import io.hamstring.stage.ProcessorUnavailableException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Lets large records take turns. The worker's memory budget only knows their encoded size, but
 * their JSON can be far larger, and a stage copies it several times. Thread-safe.
 */
public final class LargeRecords {

  /** More JSON than this is large. */
  public static final int JSON_BYTES = 1 << 20;

  /** A tree needs up to a hundred times the bytes that it is made of. */
  private static final int CONVERTED_BYTES = 64 << 10;

  /** A default pod has room for one record at the limit. */
  private static final long HEAP_PER_RECORD = 200L << 20;

  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private final int capacity;
  private final Semaphore jsonBytes;
  private final Semaphore conversions;

  /** A share of the memory. */
  @FunctionalInterface
  public interface Turn {

    /** That of a small record, which never waits. */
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

  /** Waits until these bytes may be converted. A conversion must wait for nothing else. */
  public Turn toConvert(int bytes) throws InterruptedException {
    if (bytes <= CONVERTED_BYTES) {
      return Turn.FREE;
    }
    conversions.acquire();
    return conversions::release;
  }

  /** Waits until the stage may get this much JSON. Another call may hang, so the wait is short. */
  public Turn toProcess(int bytes) throws InterruptedException, ProcessorUnavailableException {
    int share = Math.min(bytes, capacity);
    if (!jsonBytes.tryAcquire(share, PATIENCE.toNanos(), TimeUnit.NANOSECONDS)) {
      throw new ProcessorUnavailableException(
          "a record of more than 1 MiB as JSON waits until the stage has finished other large records; raise the memory limit of the workers to process more of them at once",
          null);
    }
    return () -> jsonBytes.release(share);
  }
}

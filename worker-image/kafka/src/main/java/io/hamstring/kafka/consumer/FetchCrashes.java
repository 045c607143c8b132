package io.hamstring.kafka.consumer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts how often a worker died during the first fetches of its partitions, in a file that
 * survives a container restart. The JVM exits as soon as it runs out of memory, so a crash is
 * written before those fetches, and withdrawn after them. Offset metadata cannot hold the count,
 * because the first fetch precedes the first commit. Used by the loop thread only.
 */
public final class FetchCrashes {

  private static final Logger LOG = LoggerFactory.getLogger(FetchCrashes.class);

  private static final int CRASHES_TO_SCAN = 2;

  /** With this many crashes, a record can have an eighth of the heap. */
  private static final int MAX_CRASHES = 4;

  private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(10);

  private final Path file;
  private final long heap;
  private final LongSupplier clock;
  private final long startedAt;
  private int crashes;
  private boolean isAtRisk;
  private boolean isExplained;
  private boolean hasCrashed;

  /**
   * @param clock monotonic nanoseconds
   */
  public FetchCrashes(Path folder, long heap, LongSupplier clock) {
    this.file = folder.resolve("fetch-crashes");
    this.heap = heap;
    this.clock = clock;
    this.startedAt = clock.getAsLong();
    this.crashes = read(file);
  }

  private static int read(Path file) {
    try {
      return Math.min(MAX_CRASHES, Integer.parseUnsignedInt(Files.readString(file).strip()));
    } catch (IOException | NumberFormatException none) {
      return 0;
    }
  }

  boolean hasAny() {
    return crashes > 0;
  }

  /** Whether a partition must be scanned for oversized records before it is fetched. */
  boolean requiresScan() {
    return crashes >= CRASHES_TO_SCAN;
  }

  /**
   * The size above which a record is blamed for the crashes. The client holds two copies of a
   * record, so more than half of the heap cannot fit. Each further crash halves the size.
   */
  long maxRecordBytes() {
    return heap >> (crashes - CRASHES_TO_SCAN + 1);
  }

  long heap() {
    return heap;
  }

  boolean isAtRisk() {
    return isAtRisk;
  }

  /** From now on, the end of the process counts as a crash. */
  void riskBegins() {
    if (!isAtRisk) {
      isAtRisk = true;
      write(crashes + 1);
    }
  }

  void riskEnds() {
    if (isAtRisk && !hasCrashed) {
      isAtRisk = false;
      write(crashes);
    }
  }

  /** Counts a crash that an application's JVM survives. */
  void ranOutOfMemory() {
    hasCrashed = true;
    riskBegins();
  }

  /** Keeps the count, because a scan has found an oversized record that can be assigned again. */
  void explained() {
    isExplained = true;
  }

  /** Forgets crashes that have not recurred, unless they are {@linkplain #explained explained}. */
  void expire() {
    if (crashes > 0
        && !isAtRisk
        && !isExplained
        && clock.getAsLong() - startedAt > FORGOTTEN_AFTER.toNanos()) {
      crashes = 0;
      write(0);
    }
  }

  private void write(int count) {
    try {
      Files.writeString(file, count + "\n");
    } catch (IOException failure) {
      LOG.debug("cannot write {}", file, failure);
    }
  }
}

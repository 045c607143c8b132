package io.hamstring.cli.inspect;

import io.hamstring.contract.DurationFormat;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Reports the progress of a long read, and fails a read that has stalled. */
final class ReadProgress {

  private static final Duration INTERVAL = Duration.ofSeconds(3);
  private static final Duration MAX_STALL = Duration.ofSeconds(30);

  private final Consumer<String> notes;
  private final LongSupplier nanoTime;
  private long total;
  private long done;
  private long reportedAt;
  private long movedAt;

  ReadProgress(Consumer<String> notes, LongSupplier nanoTime) {
    this.notes = notes;
    this.nanoTime = nanoTime;
  }

  /** Adds to the total number of offsets that will be read. */
  void expect(long offsets) {
    total += offsets;
    reportedAt = nanoTime.getAsLong();
  }

  /**
   * Restarts the stall timer. Call it before reading a partition, so that time spent blocked on a
   * pager such as {@code less} does not count as a stall.
   */
  void resume() {
    movedAt = nanoTime.getAsLong();
  }

  /** Records that a poll advanced by this many offsets, and fails if the read has stalled. */
  void advance(long offsets) throws IOException {
    long now = nanoTime.getAsLong();
    done += offsets;
    if (offsets > 0) {
      movedAt = now;
    } else if (now - movedAt > MAX_STALL.toNanos()) {
      throw new IOException(
          ("no data received from Kafka for %s, so the output is incomplete; check the brokers,"
                  + " and run the command again")
              .formatted(DurationFormat.format(MAX_STALL)));
    }
    if (now - reportedAt >= INTERVAL.toNanos()) {
      reportedAt = now;
      notes.accept("read %d of %d offsets (%d %%)".formatted(done, total, 100 * done / total));
    }
  }
}

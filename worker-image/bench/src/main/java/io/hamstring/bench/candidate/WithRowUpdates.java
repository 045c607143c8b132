package io.hamstring.bench.candidate;

import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.workload.Merchants;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs a candidate while 1,000 of the {@code rows} per second are rewritten with the same values.
 */
public record WithRowUpdates(Candidate candidate, BenchBroker broker, Merchants rows)
    implements Candidate {

  private static final Duration INTERVAL = Duration.ofMillis(1);
  private static final int LINGER_MILLIS = 5;

  @Override
  public String name() {
    return candidate.name();
  }

  @Override
  public boolean runsInThisJvm() {
    return candidate.runsInThisJvm();
  }

  @Override
  public int warmUpRecords() {
    return candidate.warmUpRecords();
  }

  @Override
  public RunningTask start(CopyTask task) throws IOException {
    var running = candidate.start(task);
    var writer = broker.producer(LINGER_MILLIS);
    var timer = Executors.newSingleThreadScheduledExecutor();
    var next = new AtomicInteger();
    var updates =
        timer.scheduleAtFixedRate(
            () -> writer.send(rows.rowFor(next.getAndIncrement())),
            0,
            INTERVAL.toNanos(),
            TimeUnit.NANOSECONDS);
    return () -> {
      try (writer;
          running) {
        if (!updates.cancel(false)) {
          throw new IllegalStateException("cannot write to " + rows.topic());
        }
      } finally {
        timer.shutdown();
      }
    };
  }
}

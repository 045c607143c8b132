package io.hamstring.bench.time;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.bench.support.BenchBroker;
import java.time.Duration;
import java.util.BitSet;
import java.util.Locale;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Observes a stage with one partition while it fires {@link Reminders} that are due together. */
final class Firing {

  private static final double MEBIBYTE = 1 << 20;

  private final BenchBroker kafka;
  private final TimerStage stage;
  private final long due;
  private final JsonNode before;
  private final long start = System.nanoTime();
  private final BitSet fired = new BitSet();
  private Duration duration;
  private long peakBytes;
  private long outputs;
  private long nextOffset = -1;
  private int transactions;
  private int transactionSize;
  private int largestTransaction;

  Firing(BenchBroker kafka, TimerStage stage, long due) {
    this.kafka = kafka;
    this.stage = stage;
    this.due = due;
    before = report();
  }

  private JsonNode report() {
    return stage.workers().reports().getFirst();
  }

  void sample() {
    if (duration == null) {
      peakBytes = Math.max(peakBytes, stage.workers().sum("/memory/used"));
      duration = stage.hasReached(due + 1) ? Duration.ofNanos(System.nanoTime() - start) : null;
    }
  }

  boolean isComplete() {
    return duration != null;
  }

  /** Fails unless each timer has fired once without a rebalance, and returns the figures. */
  String check(int timers) {
    var after = report();
    if (!after.path("rebalances").equals(before.path("rebalances"))) {
      throw new IllegalStateException(
          "the %s stage rebalanced while its timers fired; it reports %s"
              .formatted(stage.language(), after));
    }
    kafka.read(stage.workers().output(), this::accept);
    if (outputs != timers || fired.cardinality() != timers) {
      throw new IllegalStateException(
          "%d timers in %s have %d outputs with %d different keys"
              .formatted(timers, stage.language(), outputs, fired.cardinality()));
    }
    return String.format(
        Locale.ROOT,
        "due timers, %s: %,d fired once each in %.1f s, in %,d transactions of at most %,d outputs; peak record"
            + " memory %.1f of %.1f MiB; no rebalance; longest poll interval %.2f s",
        stage.language(),
        timers,
        duration.toMillis() / 1e3,
        transactions,
        largestTransaction,
        peakBytes / MEBIBYTE,
        after.at("/memory/limit").asLong() / MEBIBYTE,
        Duration.parse(after.at("/latencies/pollIntervalMax").asText()).toMillis() / 1e3);
  }

  /** A transaction's marker takes an offset, so a gap separates two transactions. */
  private void accept(ConsumerRecord<byte[], byte[]> record) {
    if (record.timestamp() == due) {
      if (record.offset() != nextOffset) {
        transactions++;
        transactionSize = 0;
      }
      nextOffset = record.offset() + 1;
      largestTransaction = Math.max(largestTransaction, ++transactionSize);
      fired.set(Reminders.numberIn(record.key()));
      outputs++;
    }
  }
}

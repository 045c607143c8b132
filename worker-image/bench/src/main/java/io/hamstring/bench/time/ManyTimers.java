package io.hamstring.bench.time;

import io.hamstring.bench.support.BenchBroker;
import io.hamstring.contract.settings.TimeChain;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Sets many timers in one partition, measures what they cost while they are pending, and lets them
 * all become due at the same time. The sources' final time, as in a local run, holds the chain's
 * time between these steps.
 */
public final class ManyTimers {

  /** The heap of a pod with a memory limit of 1Gi. */
  private static final int HEAP_MEBIBYTES = 676;

  private static final Duration LATENESS = Duration.ofSeconds(1);
  private static final Duration AGE = Duration.ofDays(1);

  /** A prime above any count, so that multiplying by it shuffles the keys. */
  private static final long SHUFFLE = 2_654_435_761L;

  private static final int STEPS = 10;

  private final BenchBroker kafka;
  private final String source;
  private final int count;
  private final long due = Instant.now().minus(AGE.dividedBy(2)).toEpochMilli();

  /** The timestamp of the next record. Records are a millisecond apart. */
  private long time = Instant.now().minus(AGE).toEpochMilli();

  private ManyTimers(BenchBroker kafka, int count) {
    this.kafka = kafka;
    this.count = count;
    source = kafka.newTopic("reminders", 1);
  }

  public static void measure(Testbed testbed, int count) throws IOException {
    new ManyTimers(testbed.kafka(), count).run(testbed);
  }

  private void run(Testbed testbed) throws IOException {
    var sorted = testbed.chain(source, 1, LATENESS);
    release(sorted, time);
    var large = new Testbed(kafka, testbed.folder(), HEAP_MEBIBYTES);
    try (var chain = TimerChain.start(large, sorted, Reminders.class, Map.of())) {
      int step = count / STEPS;
      // These timers only warm up the workers, and fire before the measurement.
      set(chain, 0, step, time + step - 1);
      var emptyHeap = liveHeapBytes(chain);
      var firstStep = set(chain, 0, step, due);
      set(chain, step, count - step, due);
      var lastStep = set(chain, count - step, count, due);
      var fullHeap = liveHeapBytes(chain);
      for (int i = 0; i < chain.stages().size(); i++) {
        var stage = chain.stages().get(i);
        System.out.printf(
            Locale.ROOT,
            "pending timers, %s: %,d timers take %.0f bytes of heap and %.0f bytes of state memory each; a record"
                + " takes %.1f microseconds of CPU for the first tenth and %.1f for the last tenth%n",
            stage.language(),
            count,
            (double) (fullHeap.get(i) - emptyHeap.get(i)) / count,
            (double) stage.workers().sum("/diagnostics/state/bytes") / count,
            firstStep.get(i) * 1e6 / step,
            lastStep.get(i) * 1e6 / step);
      }
      fire(chain);
    }
  }

  /** Sets the timers with the numbers in a range, and returns each stage's CPU seconds for it. */
  private List<Double> set(TimerChain chain, int from, int to, long dueAt) throws IOException {
    var seconds = new ArrayList<Double>();
    for (var stage : chain.stages()) {
      seconds.add(stage.cpuSeconds());
    }
    long start = time;
    kafka.write(
        to - from,
        i -> Reminders.record(source, (int) ((from + i) * SHUFFLE % count), start + i, dueAt));
    time += to - from;
    release(chain.sorted(), time);
    chain.await("the timers are set", () -> chain.hasReached(time));
    for (int i = 0; i < seconds.size(); i++) {
      seconds.set(i, chain.stages().get(i).cpuSeconds() - seconds.get(i));
    }
    return seconds;
  }

  private void fire(TimerChain chain) throws IOException {
    var firings = chain.stages().stream().map(stage -> new Firing(kafka, stage, due)).toList();
    release(chain.sorted(), due + 1);
    chain.await(
        "the timers have fired",
        () -> {
          firings.forEach(Firing::sample);
          return firings.stream().allMatch(Firing::isComplete);
        });
    firings.forEach(firing -> System.out.println(firing.check(count)));
  }

  /** Lets the clock of the {@code sort} stage advance to this time, but no further. */
  private static void release(SortedChain sorted, long clock) throws IOException {
    sorted
        .repartition()
        .setEntry(TimeChain.FINAL_TIME_ENTRY, String.valueOf(clock + LATENESS.toMillis()));
  }

  private static List<Long> liveHeapBytes(TimerChain chain) throws IOException {
    var bytes = new ArrayList<Long>();
    for (var stage : chain.stages()) {
      bytes.add(stage.workers().first().liveHeapBytes());
    }
    return bytes;
  }
}

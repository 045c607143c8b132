package io.hamstring.bench.measure;

import io.hamstring.bench.candidate.Candidate;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.workload.Input;
import io.hamstring.bench.workload.Merchants;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;

/** Measures how long a candidate takes to start with a lookup table, and how much heap it keeps. */
public record TableLoadMeasurement(BenchBroker broker, Path folder, Input input) {

  private static final int ORDERS = 60;

  /**
   * The result of one run.
   *
   * @param seconds from the start until the first orders are committed
   * @param heapBytes live objects of the whole JVM while the candidate runs
   */
  public record Load(String candidate, double seconds, long heapBytes) {}

  /** Runs a candidate once, and checks the categories in its output. */
  public Load measure(Candidate candidate, Merchants merchants) throws IOException {
    var topic = broker.newTopic("input", Input.PARTITIONS);
    broker.write(ORDERS, number -> input.record(topic, number));
    var run = CandidateRun.prepare(broker, candidate, topic, folder);
    long began = System.nanoTime();
    Load result;
    var running = run.start();
    try (running) {
      CandidateRun.awaitThat("it commits", () -> run.committedRecords() == ORDERS);
      double seconds = (System.nanoTime() - began) / 1e9;
      result = new Load(candidate.name(), seconds, liveHeap());
    }
    run.finish(merchants.newCheck(input));
    broker.deleteTopics(List.of(topic));
    return result;
  }

  private static long liveHeap() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}

package io.hamstring.bench.time;

/** A {@code repartition} stage, and the {@code sort} stage that reads its output. */
record SortedChain(StageWorkers repartition, StageWorkers sort) implements AutoCloseable {

  /** Starts one worker per stage, and waits until both have this number of partitions. */
  void startAndAwait(int partitions) {
    repartition.start(1);
    sort.start(1);
    repartition.awaitPartitions(partitions);
    sort.awaitPartitions(partitions);
  }

  @Override
  public void close() {
    repartition.close();
    sort.close();
  }
}

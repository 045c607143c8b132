package io.hamstring.worker.runtime;

import java.util.concurrent.ForkJoinPool;

/**
 * Sizes the pool in which a stage's asynchronous tasks run by default. Java gives it one thread on
 * one or two cores, so tasks that wait for a service would run one after another.
 */
public final class CommonPoolSize {

  private static final String PROPERTY = "java.util.concurrent.ForkJoinPool.common.parallelism";

  /** The pool starts a thread only when it has a task for it. */
  private static final int MIN_THREADS = 32;

  private CommonPoolSize() {}

  /** Enlarges the pool, unless the user has set its size. */
  public static void apply() {
    if (System.getProperty(PROPERTY) == null) {
      // Setting the property would have no effect if an agent has already used the pool.
      var pool = ForkJoinPool.commonPool();
      pool.setParallelism(Math.max(MIN_THREADS, pool.getParallelism()));
    }
  }
}

package io.hamstring.bench.throughput;

import io.hamstring.bench.support.WorkerJvm;

/**
 * The workers that are measured, and their settings.
 *
 * @param label the prefix for the names of the results measured with these settings
 * @param batchTimeout how long the collector stage gathers log lines for one batch
 */
record ChainSettings(String label, WorkerJvm jvm, Tuning tuning, String batchTimeout) {

  enum Tuning {
    DEFAULT,
    /** The collector has {@code lookBackLines: 0}. */
    NO_LOOK_BACK,
    /** The collector has {@code lookBackLines: 0}, and the workers compress with LZ4. */
    SAMPLE
  }

  ChainSettings withBatchTimeout(String other) {
    return new ChainSettings(label, jvm, tuning, other);
  }
}

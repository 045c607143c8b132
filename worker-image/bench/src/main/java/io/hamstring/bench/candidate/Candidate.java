package io.hamstring.bench.candidate;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** An implementation that is measured. */
public interface Candidate {

  String name();

  RunningTask start(CopyTask task) throws IOException;

  /** Whether it also commits outputs of records that come after its committed offsets. */
  default boolean commitsLaterOutputs() {
    return false;
  }

  /** Whether it needs the dead-letter topic of its task. */
  default boolean writesDeadLetters() {
    return false;
  }

  /** Whether it runs in the JVM of the benchmark, which can then count its allocations. */
  default boolean runsInThisJvm() {
    return true;
  }

  /** The number of records that it must have committed before its timed warm-up starts. */
  default int warmUpRecords() {
    return 1;
  }

  /** The time between the first commit and the measurement, given the workload's default. */
  default Duration warmUp(Duration scheduled) {
    return scheduled;
  }

  /**
   * The work of a candidate: read all records of a topic, process them and write the results to
   * another topic.
   *
   * @param group a new consumer group
   * @param folder an empty folder for the candidate
   */
  record CopyTask(
      String bootstrapServers, String inputTopic, String outputTopic, String group, Path folder) {

    public String deadLetterTopic() {
      return group + "-dead-letters";
    }
  }

  /** A task that runs until it is closed. */
  interface RunningTask extends AutoCloseable {

    /** Whether all of its threads have their partitions. */
    default boolean isBalanced() {
      return true;
    }

    /** Stops the task. Open transactions are committed or aborted first. */
    @Override
    void close();
  }
}

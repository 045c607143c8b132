package io.hamstring.bench.measure;

import static org.awaitility.Awaitility.await;

import io.hamstring.bench.candidate.Candidate;
import io.hamstring.bench.candidate.Candidate.CopyTask;
import io.hamstring.bench.candidate.Candidate.RunningTask;
import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.workload.Input;
import io.hamstring.bench.workload.OutputCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionTimeoutException;

/** One run of a candidate, with a consumer group and an output topic of its own. */
record CandidateRun(BenchBroker broker, Candidate candidate, CopyTask task) {

  static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  static CandidateRun prepare(BenchBroker broker, Candidate candidate, String input, Path folder)
      throws IOException {
    var output = broker.newTopic(candidate.name(), Input.PARTITIONS);
    var own = Files.createDirectories(folder.resolve(output));
    var task = new CopyTask(broker.servers(), input, output, "group-" + output, own);
    if (candidate.writesDeadLetters()) {
      broker.createTopic(task.deadLetterTopic(), 1);
    }
    // Run the garbage collector now, so that this run does not pay for the previous run's garbage.
    System.gc();
    return new CandidateRun(broker, candidate, task);
  }

  RunningTask start() throws IOException {
    return candidate.start(task);
  }

  long committedRecords() {
    return IntStream.of(committedOffsets()).sum();
  }

  private int[] committedOffsets() {
    var offsets = new int[Input.PARTITIONS];
    broker
        .committedOffsets(task.group())
        .forEach((partition, offset) -> offsets[partition.partition()] = Math.toIntExact(offset));
    return offsets;
  }

  /** Checks the whole output after the candidate has stopped, and deletes its topics. */
  void finish(OutputCheck check) {
    broker.read(task.outputTopic(), record -> check.accept(record.key(), record.value()));
    if (candidate.writesDeadLetters()) {
      broker.read(
          task.deadLetterTopic(), record -> check.acceptDeadLetter(record.key(), record.value()));
    }
    check.requireComplete(committedOffsets(), candidate.commitsLaterOutputs());
    var topics = new ArrayList<>(broker.topics(task.group() + "-"));
    topics.add(task.outputTopic());
    broker.deleteTopics(topics);
  }

  static void awaitThat(String description, Callable<Boolean> condition) {
    try {
      await().pollInSameThread().pollInterval(POLL_INTERVAL).atMost(TIMEOUT).until(condition);
    } catch (ConditionTimeoutException late) {
      throw new IllegalStateException(
          "waited %d s until %s".formatted(TIMEOUT.toSeconds(), description), late);
    }
  }

  static void parkUntil(long nanoTime) {
    while (nanoTime - System.nanoTime() > 0) {
      LockSupport.parkNanos(nanoTime - System.nanoTime());
    }
  }
}

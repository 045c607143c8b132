package io.hamstring.bench.newworker;

import io.hamstring.bench.support.BenchBroker;
import io.hamstring.bench.support.CpuByThread;
import io.hamstring.bench.support.WorkerImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Measures workers from their start, and verifies their output. */
public record NewWorkerRuns(BenchBroker kafka, Path folder) {

  /**
   * How often each event is repeated in the backlog. Repetition reduces the number of distinct IDs,
   * so that the state of a large backlog fits into a default pod.
   */
  public static final int COPIES_IN_BACKLOG = 10;

  /** A worker image that is measured. */
  public record Build(String name, WorkerImage image) {}

  /** The CPU time that a worker has used in the first {@code seconds} after its start. */
  public record Cost(String build, double seconds, CpuByThread cpu) {}

  /**
   * Runs one worker of each build side by side, on the same input.
   *
   * @param rate records per second
   * @param ages seconds after the start, in ascending order
   * @param results receives the costs of all builds at each age
   */
  public void underTraffic(
      List<Build> builds, int rate, List<Integer> ages, Consumer<List<Cost>> results)
      throws IOException {
    var input = kafka.newTopic("events", EventStage.PARTITIONS);
    var stages = new ArrayList<EventStage>();
    try (var producer = kafka.producer(5)) {
      for (var build : builds) {
        stages.add(new EventStage(kafka, folder, input, build.image));
      }
      long startedAt = System.nanoTime();
      int sent = 0;
      for (int age : ages) {
        for (; sent < age * rate; sent++) {
          LockSupport.parkNanos(
              startedAt + TimeUnit.SECONDS.toNanos(sent) / rate - System.nanoTime());
          producer.send(EventStage.event(input, sent));
        }
        var costs = new ArrayList<Cost>();
        for (int i = 0; i < builds.size(); i++) {
          costs.add(new Cost(builds.get(i).name, age, CpuByThread.of(stages.get(i).pid())));
        }
        results.accept(costs);
      }
      for (var stage : stages) {
        stage.awaitCommitted(sent);
        stage.finish(sent);
      }
    } finally {
      stages.forEach(EventStage::close);
    }
  }

  /**
   * Returns a topic with this many records, which must be a multiple of {@link #COPIES_IN_BACKLOG}.
   */
  public String writeBacklog(int records) {
    var input = kafka.newTopic("events", EventStage.PARTITIONS);
    kafka.write(records, record -> EventStage.event(input, record / COPIES_IN_BACKLOG));
    return input;
  }

  /** Runs one worker until it has committed the whole backlog. */
  public Cost throughBacklog(Build build, String input, int records) throws IOException {
    try (var stage = new EventStage(kafka, folder, input, build.image)) {
      double seconds = stage.awaitCommitted(records);
      var cost = new Cost(build.name, seconds, CpuByThread.of(stage.pid()));
      stage.finish(records / COPIES_IN_BACKLOG);
      return cost;
    }
  }
}
